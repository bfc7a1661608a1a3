import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  findPaneAt,
  gutter,
  type LabLayout,
  layOutLab,
  layOutPanes,
  type Pane,
  type PaneChoice,
  panes
} from '../../../src/tui/lab/pane-layout.ts'

const view = (focus: Pane, hidden: readonly Pane[] = [], isZoomed = false): PaneChoice => ({ focus, hidden, isZoomed })

/** Every cell of the panes and of their heads, as often as it is used. */
const cellsOf = (layout: LabLayout): Map<string, number> => {
  const cells = new Map<string, number>()
  for (const { x, y, columns, rows } of layOutPanes(layout)) {
    for (let row = y - 1; row < y + rows; row += 1) {
      for (let column = x; column < x + columns; column += 1) {
        const cell = `${column},${row}`
        cells.set(cell, (cells.get(cell) ?? 0) + 1)
      }
    }
  }
  return cells
}

describe('the layout of a lab', () => {
  const someView = fc.record({
    focus: fc.constantFrom(...panes),
    isZoomed: fc.boolean(),
    hidden: fc.subarray([...panes]),
    split: fc.integer({ min: -4, max: 4 })
  })
  const someSize = fc.record({ columns: fc.integer({ min: 60, max: 220 }), rows: fc.integer({ min: 16, max: 70 }) })

  it('fills the window and overlaps nowhere, whatever its size and whatever is hidden', async () => {
    await fc.assert(
      fc.property(someSize, fc.integer({ min: 1, max: 3 }), someView, (size, notice, shown) => {
        const layout = layOutLab(size, notice, shown)
        const cells = cellsOf(layout)
        const inner = size.rows - 2 - notice
        const between = layout.kind === 'panes' && layout.columns.length === 2 ? gutter * inner : 0
        expect([...cells.values()].every((times) => times === 1)).toBe(true)
        expect(cells.size + between).toBe(size.columns * inner)
        expect(layOutPanes(layout).map(({ pane }) => pane)).toContain(shown.focus)
        const found = Array.from({ length: size.rows * size.columns }, (_, cell) =>
          findPaneAt(layOutPanes(layout), { x: cell % size.columns, y: Math.floor(cell / size.columns) })
        )
        expect(found.filter((pane) => pane !== undefined)).toHaveLength(cells.size)
        for (const { rows } of layOutPanes(layout)) expect(rows).toBeGreaterThanOrEqual(7)
      }),
      { numRuns: 60 }
    )
  })

  it('leaves a lesson the 76 columns of its diagrams where other panes stand beside it', () => {
    for (let columns = 116; columns <= 220; columns += 1) {
      const lesson = layOutPanes(layOutLab({ columns, rows: 40 }, 1, view('lesson'))).find(
        ({ pane }) => pane === 'lesson'
      )
      expect(lesson?.columns).toBeGreaterThanOrEqual(76)
    }
  })

  it('leaves the lesson the room of the shell until there is one', () => {
    const rowsOf = (hasShell: boolean) =>
      layOutPanes(layOutLab({ columns: 120, rows: 36 }, 1, view('lesson'), { hasShell })).map(({ pane, rows }) => [
        pane,
        rows
      ])
    expect(rowsOf(true).slice(0, 2)).toEqual([
      ['lesson', 20],
      ['shell', 11]
    ])
    expect(rowsOf(false).slice(0, 2)).toEqual([
      ['lesson', 29],
      ['shell', 2]
    ])
  })

  it('gives the shell more room than the lesson while somebody types in it', () => {
    const [lesson, shell] = layOutPanes(layOutLab({ columns: 120, rows: 36 }, 1, view('shell')))
    expect(shell).toMatchObject({ pane: 'shell', rows: 20 })
    expect(lesson).toMatchObject({ pane: 'lesson', rows: 11 })
  })

  it('moves the line between lesson and shell as far as both stay readable', () => {
    const rowsWith = (split: number) =>
      layOutPanes(layOutLab({ columns: 120, rows: 36 }, 1, { ...view('lesson'), split }))
        .slice(0, 2)
        .map(({ rows }) => rows)
    expect([-4, -1, 0, 1, 4].map(rowsWith)).toEqual([
      [10, 21],
      [17, 14],
      [20, 11],
      [23, 8],
      [24, 7]
    ])
  })

  it('does so, too, where nothing stands beside them', () => {
    const alone = layOutLab({ columns: 120, rows: 36 }, 1, view('lesson', ['tasks', 'cluster']), { hasShell: false })
    expect(layOutPanes(alone).map(({ rows }) => rows)).toEqual([29, 2])
  })

  it('has one pane and tabs in a small window, and all panes in a large one', () => {
    const small = layOutLab({ columns: 80, rows: 24 }, 1, view('tasks', ['cluster']))
    expect(small).toMatchObject({
      kind: 'tabs',
      tabs: ['lesson', 'tasks', 'shell'],
      area: { pane: 'tasks', rows: 20 }
    })
    const large = layOutLab({ columns: 120, rows: 36 }, 1, view('lesson'))
    expect(layOutPanes(large).map(({ pane }) => pane)).toEqual(['lesson', 'shell', 'tasks', 'cluster'])
  })

  it('gives a zoomed pane all the room', () => {
    expect(layOutPanes(layOutLab({ columns: 120, rows: 36 }, 1, view('shell', [], true)))).toEqual([
      { pane: 'shell', x: 0, y: 2, columns: 120, rows: 32 }
    ])
  })
})
