import { describe, expect, it } from 'vitest'
import { findSourceFaults } from './sources.ts'

describe('Chinese text in a source file', () => {
  it('is a fault, named with its line', () => {
    expect(findSourceFaults('src/cli/up.ts', "const a = 1\nprint('控制节点')\n")).toEqual([
      'src/cli/up.ts:2: text for people belongs in src/i18n'
    ])
  })

  it.each(['src/i18n/zh-CN/cli.ts', 'src/bin.ts', 'src/launch/messages.js'])('is at home in %s', (path) => {
    expect(findSourceFaults(path, "'控制节点'")).toEqual([])
  })

  it('is not punctuation, which is data for line breaking and parsing', () => {
    expect(findSourceFaults('src/render/terminal/wrap.ts', "const closing = '，。；：、）」'")).toEqual([])
  })
})
