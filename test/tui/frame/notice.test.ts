import { describe, expect, it } from 'vitest'
import { environmentError } from '../../../src/base/errors.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { bindings } from '../../../src/tui/frame/keys.ts'
import { drawNotice, formatError } from '../../../src/tui/frame/notice.ts'

const paint = createPaint(false, true)

describe('a notice', () => {
  it('keeps one row free where there is nothing to say', () => {
    expect(drawNotice({ text: '', tone: 'quiet' }, 40, paint)).toEqual([''])
  })

  it('takes three rows at most, and shows that there is more', () => {
    const rows = drawNotice({ text: 'word '.repeat(60).trim(), tone: 'quiet' }, 30, paint)
    expect(rows).toHaveLength(3)
    expect(rows.at(-1)).toMatch(/…$/)
    expect(rows.every((row) => measureWidth(row) <= 30)).toBe(true)
  })

  it('says what an error says, and what to do', () => {
    expect(formatError(environmentError('prefix-invalid', { prefix: 'x' }), en)).toBe(
      'x is not a prefix for the networks of the controllers. Give the first two numbers of a private network, from 10.0 to 10.255, such as 10.78.'
    )
    expect(formatError(environmentError('engine-permission', {}), zhCN)).toMatch(/。[^ ]/)
  })

  it('names a key where there is one for it, and not the command that does the same', () => {
    expect(formatError(environmentError('lab-absent', {}), en)).toBe(
      'There are no controllers yet. Press u, in a lab or in the list of labs, to set up three controllers.'
    )
    expect(formatError(environmentError('lab-absent', {}), zhCN)).toBe(
      '实验环境还没有创建。在实验或实验列表里按 u，创建三个控制节点。'
    )
  })

  it('names keys that do it, and each error by its code', () => {
    const keysIn = (text: string): readonly string[] =>
      text.match(/(?<![\w'])[a-z](?![\w'])/g)?.filter((key) => key !== 'a') ?? []
    for (const { tui, errors } of [en, zhCN]) {
      for (const [code, fix] of Object.entries(tui.fixes)) {
        expect(Object.keys(errors)).toContain(code)
        for (const key of keysIn(fix)) expect(bindings.flatMap(({ keys }) => Object.keys(keys))).toContain(key)
      }
    }
  })

  it('says what another error says, in one line without control sequences', () => {
    expect(formatError(new Error('a\n\u001b[31mb'), en)).toBe('a b')
  })
})
