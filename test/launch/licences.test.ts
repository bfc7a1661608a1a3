import { describe, expect, it } from 'vitest'
import { collectNotices } from '../../src/launch/licences.ts'
import { folderWith } from '../support/folder.ts'

const input = (bytesInOutput: number) => ({ bytesInOutput })

describe('the licence notices of a bundle', () => {
  it('are those of the packages whose code is in it, once each', () => {
    const root = folderWith({
      'node_modules/a/package.json': '{ "name": "a", "version": "1.0.0", "license": "MIT" }',
      'node_modules/a/LICENSE.md': 'Copyright A',
      'node_modules/a/node_modules/@s/b/package.json':
        '{ "name": "@s/b", "version": "2.0.0", "author": { "name": "B" } }',
      'node_modules/a/node_modules/@s/b/licence': 'Copyright B',
      'node_modules/unused/package.json': '{ "name": "unused" }'
    })
    const inputs = {
      'src/bin.ts': input(5),
      'node_modules/a/one.js': input(5),
      'node_modules/a/two.js': input(5),
      'node_modules/a/node_modules/@s/b/index.js': input(5),
      'node_modules/unused/index.js': input(0)
    }
    const notices = collectNotices(root, { outputs: { 'bin.js': { inputs } } })
    expect(notices.split('\n').filter((line) => /[a-z]/i.test(line))).toEqual([
      'a 1.0.0, MIT',
      'Copyright A',
      '@s/b 2.0.0, B',
      'Copyright B'
    ])
  })
})
