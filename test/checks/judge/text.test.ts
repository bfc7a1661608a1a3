import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { makeExcerpt, toOneLine } from '../../../src/checks/judge/text.ts'

describe('an excerpt', () => {
  it('is the beginning, and says that there was more', () => {
    const output = Array.from({ length: 50 }, (_, index) => `line ${index}`).join('\n')
    expect(makeExcerpt(output).split('\n')).toHaveLength(13)
    expect(makeExcerpt(output)).toMatch(/^line 0\n.*\n…$/s)
    expect(makeExcerpt('one\n\n  two  \n')).toBe('one\n  two')
    expect(makeExcerpt('x'.repeat(300))).toHaveLength(200)
    expect(makeExcerpt('')).toBe('')
  })

  it('is bounded, whatever the output', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 5000 }), (output) => {
        const lines = makeExcerpt(output, { lines: 3, columns: 20 }).split('\n')
        expect(lines.length).toBeLessThanOrEqual(4)
        for (const line of lines) expect([...line].length).toBeLessThanOrEqual(20)
      })
    )
  })

  it('of one line has no others', () => {
    expect(toOneLine(' a\n\tb  c ')).toBe('a b c')
    expect(toOneLine('abcdef', 4)).toBe('abc…')
  })
})
