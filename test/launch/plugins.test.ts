import { build, type Plugin } from 'esbuild'
import { describe, expect, it } from 'vitest'
import { patchFile, replaceImports } from '../../src/launch/plugins.ts'
import { folderWith } from '../support/folder.ts'

const bundleWith = async (plugin: Plugin) => {
  const folder = folderWith({
    'main.js': "import { word } from 'library'\nconsole.log(word)",
    'node_modules/library/index.js': "export const word = 'slow'"
  })
  const options = { absWorkingDir: folder, bundle: true, logLevel: 'silent' } as const
  const { outputFiles } = await build({ ...options, entryPoints: ['main.js'], write: false, plugins: [plugin] })
  return outputFiles[0]?.text
}

const toFast = (source: string) => source.replace('slow', 'fast')
const fastSource = () => "export const word = 'fast'"

describe('a plugin of the bundler', () => {
  it.each([
    ['a file', patchFile('word', /library.index\.js$/, 'slow', toFast)],
    ['an import', replaceImports('word', /^library$/, fastSource)]
  ])('changes %s of its library', async (_, plugin) => {
    expect(await bundleWith(plugin)).toContain('"fast"')
  })

  it.each([
    ['has moved its file', patchFile('word', /library.old\.js$/, 'slow', toFast)],
    ['has changed its source', patchFile('word', /library.index\.js$/, 'sluggish', toFast)],
    ['is not imported', replaceImports('word', /^old-library$/, fastSource)]
  ])('fails the build if its library %s', async (_, plugin) => {
    await expect(bundleWith(plugin)).rejects.toThrow('The plugin "word" has found nothing to change')
  })
})
