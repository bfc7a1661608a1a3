// The bundled program starts faster, because Node reads and compiles a few files instead of a thousand.

import { readFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import * as esbuild from 'esbuild'

const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * Yoga, Ink's layout engine, decodes its WebAssembly with `fetch` if there is one. The first `fetch` loads Node's whole
 * HTTP client, which takes a third of the time to the first frame. Without `fetch`, Yoga decodes the text itself.
 * @type {esbuild.Plugin}
 */
const yogaPlugin = {
  name: 'yoga',
  setup: ({ onLoad }) =>
    onLoad({ filter: /yoga-wasm-base64-esm\.js$/ }, async ({ path }) => ({
      contents: `const fetch = undefined\n${await readFile(path, 'utf8')}`
    }))
}

/**
 * Replaces Ink's five copies of string-width, whose tables of emoji take 100 ms to load. Our own function gives the
 * same widths, and loads tables only for texts that need them.
 * @type {esbuild.Plugin}
 */
const widthPlugin = {
  name: 'width',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^string-width$/ }, () => ({ path: 'string-width', namespace: 'ours' }))
    onLoad({ filter: /./, namespace: 'ours' }, () => ({
      contents: `export { measureWidth as default } from './src/render/terminal/cells.ts'`,
      resolveDir: root
    }))
  }
}

/**
 * Wraps the class with which Ink draws a frame, so that unchanged rows cost no time.
 * @type {esbuild.Plugin}
 */
const rowCachePlugin = {
  name: 'row-cache',
  setup: ({ onLoad }) =>
    onLoad({ filter: /ink.build.output\.js$/ }, async ({ path }) => ({
      contents: [
        (await readFile(path, 'utf8')).replace('export default class Output', 'class Output'),
        `import { cacheRows } from ${JSON.stringify(join(root, 'src/tui/frame/row-cache.ts'))}`,
        'export default cacheRows(Output)'
      ].join('\n')
    }))
}

/**
 * Gets `node:http` and `node:https` as values. An import statement would read all their exports, and one of them loads
 * a second HTTP client: 60 ms.
 * @type {esbuild.Plugin}
 */
const builtinPlugin = {
  name: 'builtin',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^(?:node:)?https?$/ }, ({ path, kind }) =>
      kind === 'import-statement' ? { path: path.replace(/^(?:node:)?/, 'node:'), namespace: 'builtin' } : undefined
    )
    onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule('${path}')`
    }))
  }
}

/**
 * Leaves out Zod's error messages in fifty languages, half of its loading time. Quorate has texts of its own.
 * @type {esbuild.Plugin}
 */
const zodPlugin = {
  name: 'zod',
  setup: ({ onLoad }) => onLoad({ filter: /zod\/v4\/locales\/index\.js$/ }, () => ({ contents: 'export {}' }))
}

/**
 * Keeps jschardet's models out of each command that reads a text. The models become files that are read when
 * needed. jschardet's last step is left out, because it takes 60 ms to unpack all models and name a text's language.
 * @type {esbuild.Plugin}
 */
const encodingPlugin = {
  name: 'encoding',
  setup: ({ onResolve, onLoad }) => {
    onLoad({ filter: /jschardet.build.pipeline.language\.js$/ }, () => ({
      contents: 'export const fillLanguages = (_, results) => results'
    }))
    onLoad({ filter: /jschardet.build.models.\w+\.bin\.js$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8')
      const [line = '', data] = /^const data = (".*");$/m.exec(source) ?? []
      const lazy = `require('${basename(path, '.js')}.json')`
      return { contents: source.replace(line, '').replaceAll('(data', `(${lazy}`), pluginData: data }
    })
    onResolve({ filter: /^\w+\.bin\.json$/ }, ({ path, pluginData }) => ({ path, namespace: 'model', pluginData }))
    onLoad({ filter: /./, namespace: 'model' }, ({ pluginData }) => ({ contents: pluginData, loader: 'copy' }))
  }
}

/** CommonJS packages expect these variables, which ES modules lack. */
const commonJsNames = `
import { createRequire as createRequireOfBundle } from 'node:module'
const require = createRequireOfBundle(import.meta.url)
const __filename = import.meta.filename
const __dirname = import.meta.dirname
`

/**
 * @param {string} entry the file to run
 * @param {string} folder the output folder
 */
export const bundle = (entry, folder) =>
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
    plugins: [yogaPlugin, widthPlugin, rowCachePlugin, builtinPlugin, zodPlugin, encodingPlugin],
    // The bundle leaves out native code, which ssh2 does not need, an optional package of Ink that is not installed,
    // and the package with which marked-terminal would draw images.
    external: ['@lydell/node-pty', '*.node', 'cpu-features', 'react-devtools-core', 'terminal-image']
  })

const forBrowsers = /** @type {const} */ ({
  absWorkingDir: root,
  bundle: true,
  target: 'es2022',
  minify: true,
  metafile: true,
  logLevel: 'warning'
})

/**
 * Bundles the script and the style of the page of `quorate class web`.
 * @param {string} folder the output folder
 */
export const bundlePage = (folder) =>
  esbuild.build({
    ...forBrowsers,
    entryPoints: ['src/class/web/browser/main.ts', 'src/class/web/browser/main.css'],
    outdir: folder,
    format: 'esm'
  })

/**
 * Bundles the script of the course's site, once for each language. A browser loads no module from a folder, so the
 * script is a classic script.
 * @param {string} folder the output folder
 */
export const bundleSite = (folder) =>
  esbuild.build({
    ...forBrowsers,
    entryPoints: ['src/authoring/site/browser/en.ts', 'src/authoring/site/browser/zh-CN.ts'],
    outdir: folder,
    format: 'iife',
    charset: 'utf8'
  })
