import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cutText, fitExactly, fitText, measureWidth, splitCells } from '../../../src/render/terminal/cells.ts'
import { mixedText } from './text.ts'

describe('the cells of a text', () => {
  it('are those of the characters that a reader counts', () => {
    expect(splitCells('仲é👩‍💻e\u0301').map(({ text, width }) => [text, width])).toEqual([
      ['仲', 2],
      ['é', 1],
      ['👩‍💻', 2],
      ['e\u0301', 1]
    ])
  })
})

describe('cutting text to cells', () => {
  it('counts a Chinese character as two cells and a character of several code points as one', () => {
    expect([measureWidth('VIP'), measureWidth('仲裁'), measureWidth('e\u0301'), measureWidth('👩‍💻')]).toEqual([
      3, 4, 1, 2
    ])
  })

  it('cuts into pieces that fit and loses nothing', async () => {
    await fc.assert(
      fc.property(mixedText, fc.integer({ min: 2, max: 40 }), (text, columns) => {
        const pieces = cutText(text, columns)
        expect(pieces.join('')).toBe(text)
        expect(pieces.every((piece) => measureWidth(piece) <= columns)).toBe(true)
      })
    )
  })

  it('never cuts a wide character in two', () => {
    expect(cutText('仲裁ab', 3)).toEqual(['仲', '裁a', 'b'])
  })

  it('shows by an ellipsis that something is left out, within the width', () => {
    expect(fitText('controller1', 8)).toBe('control…')
    expect(fitText('三个节点', 6)).toBe('三个…')
    expect(fitText('VIP', 3)).toBe('VIP')
    expect(fitText('VIP', 0)).toBe('')
  })

  it('fills exactly the cells asked for', async () => {
    await fc.assert(
      fc.property(mixedText, fc.integer({ min: 1, max: 40 }), (text, columns) => {
        expect(measureWidth(fitExactly(text, columns))).toBe(columns)
      })
    )
  })
})
