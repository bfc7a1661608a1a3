// The bundled program starts faster, because Node reads and compiles a few files instead of a thousand.

import { relative, resolve } from 'node:path'
import * as esbuild from 'esbuild'
import { plugins } from './plugins.ts'

const root = resolve(import.meta.dirname, '../..')

type Bundle = esbuild.BuildResult<{ metafile: true }>

/** CommonJS packages expect these variables, which ES modules lack. */
const commonJsNames = `
import { createRequire as createRequireOfBundle } from 'node:module'
const require = createRequireOfBundle(import.meta.url)
const __filename = import.meta.filename
const __dirname = import.meta.dirname
`

/** Nearly every command loads these modules, with all that they import. */
const coreModules: readonly string[] = ['src/cli/main.ts', 'src/progress/study/study.ts']

/** These files load code before the core is loaded, or without the core. */
const beforeCore = /[\\/]src[\\/](?:bin\.ts|launch|i18n)/

/**
 * esbuild puts two modules into one file only if exactly the same `import()` calls lead to both. The core would become
 * eighty small files, which Node loads one by one. So each module that is loaded on demand imports the whole core.
 */
const oneFileForCore: esbuild.Plugin = {
  name: 'core',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^\..*\.tsx?$/ }, ({ kind, importer, path, resolveDir }) =>
      kind === 'dynamic-import' && !beforeCore.test(importer.slice(root.length))
        ? { path: relative(root, resolve(resolveDir, path)), namespace: 'with-core' }
        : undefined
    )
    onLoad({ filter: /./, namespace: 'with-core' }, ({ path }) => ({
      contents: [
        ...coreModules.map((file) => `import './${file}'`),
        `export * from ${JSON.stringify(`./${path}`)}`
      ].join('\n'),
      resolveDir: root
    }))
  }
}

/** Bundles a program for Node into a folder. */
export const bundle = (entry: string, folder: string): Promise<Bundle> =>
  esbuild.build({
    absWorkingDir: root,
    entryPoints: [entry],
    outdir: folder,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    minifySyntax: true,
    minifyWhitespace: true,
    lineLimit: 200,
    sourcemap: true,
    metafile: true,
    chunkNames: '[name]-[hash]',
    logLevel: 'warning',
    // This value selects the production build of React.
    define: { 'process.env.NODE_ENV': '"production"' },
    banner: { js: commonJsNames },
    plugins: [oneFileForCore, ...plugins],
    // The bundle leaves out native code, which ssh2 does not need, an optional package of Ink that is not installed,
    // and the package with which marked-terminal would draw images.
    external: ['@lydell/node-pty', '*.node', 'cpu-features', 'react-devtools-core', 'terminal-image']
  })

const forBrowsers = {
  absWorkingDir: root,
  bundle: true,
  target: 'es2022',
  minify: true,
  metafile: true,
  logLevel: 'warning'
} as const

/** Bundles the script and the style of the page of `quorate class web`. */
export const bundlePage = (folder: string): Promise<Bundle> =>
  esbuild.build({
    ...forBrowsers,
    entryPoints: ['src/class/web/browser/main.ts', 'src/class/web/browser/main.css'],
    outdir: folder,
    format: 'esm'
  })

/**
 * Bundles the script of the course's site, once for each language. A browser loads no module from a folder, so the
 * script is a classic script.
 */
export const bundleSite = (folder: string): Promise<Bundle> =>
  esbuild.build({
    ...forBrowsers,
    entryPoints: ['src/authoring/site/browser/en.ts', 'src/authoring/site/browser/zh-CN.ts'],
    outdir: folder,
    format: 'iife',
    charset: 'utf8'
  })
