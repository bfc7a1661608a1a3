import type { Tone } from '../terminal/paint.ts'
import { getRowWidth, type Span, type StyledRow, wrapSpans } from '../terminal/wrap.ts'

/** The cells of a table are listed by row. The first row is the header. */
export type Cells = readonly (readonly (readonly Span[])[])[]

const gap = 2
/** If a column would be narrower, a list is easier to read than a table. */
const minColumnWidth = 6

/** Shrinks the widest columns until all fit. @returns undefined if the columns become too narrow */
const columnWidths = (natural: readonly number[], columns: number): readonly number[] | undefined => {
  const room = columns - gap * (natural.length - 1)
  const widths = [...natural]
  for (let total = widths.reduce((sum, width) => sum + width, 0); total > room; total -= 1) {
    const widest = widths.indexOf(Math.max(...widths))
    const width = widths[widest] ?? 0
    if (width <= minColumnWidth) return undefined
    widths[widest] = width - 1
  }
  return widths
}

const padded = (row: StyledRow, width: number): StyledRow => {
  const missing = width - getRowWidth(row)
  return missing > 0 ? [...row, { text: ' '.repeat(missing), tones: [] }] : row
}

const emphasized = (spans: readonly Span[], tone: Tone): readonly Span[] =>
  spans.map((span) => ({ ...span, tones: [tone, ...span.tones] }))

/** Lays out a table without a frame, or as a list if the table does not fit. */
export const layOutTable = (cells: Cells, columns: number, rule: string): StyledRow[] => {
  const [head = [], ...body] = cells
  const natural = head.map((_, column) =>
    Math.max(1, ...cells.map((row) => getRowWidth(wrapSpans(row[column] ?? [], Number.POSITIVE_INFINITY)[0] ?? [])))
  )
  const widths = columnWidths(natural, columns)
  if (widths === undefined) return layOutAsList(cells, columns)
  const line = (row: readonly (readonly Span[])[]): StyledRow[] => {
    const wrapped = widths.map((width, column) => wrapSpans(row[column] ?? [], width))
    const height = Math.max(...wrapped.map((rows) => rows.length))
    return Array.from({ length: height }, (_, at) =>
      wrapped.flatMap((rows, column): StyledRow => {
        const isLast = column === widths.length - 1
        const cell = rows[at] ?? []
        return isLast ? cell : [...padded(cell, widths[column] ?? 0), { text: ' '.repeat(gap), tones: [] }]
      })
    )
  }
  const ruled: StyledRow = widths.map((width, column) => ({
    text: rule.repeat(width) + (column === widths.length - 1 ? '' : ' '.repeat(gap)),
    tones: ['quiet']
  }))
  return [...line(head.map((cell) => emphasized(cell, 'strong'))), ruled, ...body.flatMap(line)]
}

/** Lays out each row of a table as a list of cells, each after its column's header. */
export const layOutAsList = ([head = [], ...body]: Cells, columns: number): StyledRow[] =>
  body.flatMap((row, index) => {
    const rows = row.flatMap((cell, column) =>
      wrapSpans([...emphasized(head[column] ?? [], 'strong'), { text: ': ', tones: [] }, ...cell], columns)
    )
    return index === 0 ? rows : [[], ...rows]
  })
