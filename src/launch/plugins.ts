// These plugins of the bundler change libraries, so that the program starts and draws faster. Each one fails the build
// if its library has changed. docs/decisions/034-bundle.md has their gains.

import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import type { Plugin, PluginBuild } from 'esbuild'

const quotePath = (path: string): string => JSON.stringify(resolve(import.meta.dirname, '..', path))

/** Makes a plugin that fails the build unless `setup` has called `onMatch` by its end. */
const requireMatch = (name: string, setup: (build: PluginBuild, onMatch: () => void) => void): Plugin => ({
  name,
  setup: (build) => {
    let hasMatched = false
    setup(build, () => {
      hasMatched = true
    })
    const text = `The plugin "${name}" has found nothing to change. Adapt it to its library, or remove it.`
    // After another error, the bundler may not have reached the library.
    build.onEnd(({ errors }) =>
      hasMatched || errors.length > 0 ? undefined : { errors: [{ text, location: { file: 'src/launch/plugins.ts' } }] }
    )
  }
})

/** Changes the file of a library that matches `filter`, if its source still has the `expected` text. */
export const patchFile = (name: string, filter: RegExp, expected: string, change: (source: string) => string): Plugin =>
  requireMatch(name, ({ onLoad }, onMatch) =>
    onLoad({ filter }, async ({ path }) => {
      const source = await readFile(path, 'utf8')
      if (!source.includes(expected)) return undefined
      onMatch()
      return { contents: change(source) }
    })
  )

/** Replaces the module of each import statement that matches `filter`. */
export const replaceImports = (name: string, filter: RegExp, makeSource: (imported: string) => string): Plugin =>
  requireMatch(name, ({ onResolve, onLoad }, onMatch) => {
    onResolve({ filter }, ({ path, kind }) => (kind === 'import-statement' ? { path, namespace: name } : undefined))
    onLoad({ filter: /./, namespace: name }, ({ path }) => {
      onMatch()
      return { contents: makeSource(path), resolveDir: import.meta.dirname }
    })
  })

const exportOfOutput = 'export default class Output'

export const plugins: readonly Plugin[] = [
  // Ink draws each frame with this class. The wrapper lets unchanged rows cost no time.
  patchFile('row-cache', /ink.build.output\.js$/, exportOfOutput, (source) =>
    [
      source.replace(exportOfOutput, 'class Output'),
      `import { cacheRows } from ${quotePath('tui/frame/row-cache.ts')}`,
      'export default cacheRows(Output)'
    ].join('\n')
  ),
  // Ink has several copies of string-width, each with tables of emoji. Our own function gives the same widths, and loads
  // tables only for texts that need them.
  replaceImports(
    'width',
    /^string-width$/,
    () => `export { measureWidth as default } from ${quotePath('render/terminal/cells.ts')}`
  ),
  // Yoga, Ink's layout engine, decodes its WebAssembly with `fetch` if there is one, and the first `fetch` loads Node's
  // whole HTTP client. Without `fetch`, Yoga decodes the text itself.
  patchFile('yoga', /yoga-wasm-base64-esm\.js$/, 'typeof fetch', (source) => `const fetch = undefined\n${source}`),
  // An import statement reads all exports of these modules, and one export loads a second HTTP client.
  replaceImports(
    'http',
    /^(?:node:)?https?$/,
    (imported) => `module.exports = process.getBuiltinModule('${imported}')`
  ),
  // Zod would load its error messages in fifty languages. Quorate has texts of its own.
  patchFile('zod', /zod.v4.locales.index\.js$/, 'export { default as en }', () => 'export {}')
]
