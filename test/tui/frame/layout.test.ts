import { describe, expect, it } from 'vitest'
import { findFirstRow, isTooSmall } from '../../../src/tui/frame/layout.ts'

describe('the size of the window', () => {
  it('is too small below 60 columns and 16 rows', () => {
    expect(isTooSmall({ columns: 60, rows: 16 })).toBe(false)
    expect(isTooSmall({ columns: 59, rows: 16 })).toBe(true)
    expect(isTooSmall({ columns: 60, rows: 15 })).toBe(true)
  })
})

describe('the part of a list that shows', () => {
  it('has what is chosen in it and no empty rows', () => {
    for (let chosen = 0; chosen < 20; chosen += 1) {
      const start = findFirstRow(20, 7, chosen)
      expect(start).toBeGreaterThanOrEqual(0)
      expect(start + 7).toBeLessThanOrEqual(20)
      expect(chosen >= start && chosen < start + 7).toBe(true)
    }
    expect(findFirstRow(3, 7, 2)).toBe(0)
  })
})
