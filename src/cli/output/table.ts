import { measureWidth } from '../../render/terminal/cells.ts'

/** Aligns rows in columns. Widths are measured in terminal cells, so a Chinese character takes two cells. */
export const formatTable = (rows: readonly (readonly string[])[]): string[] => {
  const widths: number[] = []
  for (const row of rows) {
    for (const [column, cell] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, measureWidth(cell))
  }
  return rows.map((row) =>
    row
      .map((cell, column) =>
        column === row.length - 1 ? cell : cell + ' '.repeat((widths[column] ?? 0) - measureWidth(cell))
      )
      .join('  ')
      .trimEnd()
  )
}
