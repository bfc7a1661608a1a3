import type { Messages } from '../../i18n/messages.ts'
import { fitExactly, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { findFirstRow, type Size } from '../frame/layout.ts'
import { cursorSign } from '../frame/theme.ts'

/** The cursor and the gap to the next column take this many columns. */
const margin = 4

/** Draws a menu in as many columns as it needs and has room for. The entry at the cursor always shows. */
export const drawMenu = (
  labels: readonly string[],
  cursor: number,
  { columns, rows }: Size,
  messages: Messages,
  paint: Paint
): readonly string[] => {
  if (rows < 1) return []
  const width = paint.spoken ? columns : Math.min(columns, Math.max(0, ...labels.map(measureWidth)) + margin)
  const capacity = rows * Math.floor(columns / width)
  const first = findFirstRow(labels.length, capacity, cursor)
  const cells = labels.slice(first, first + capacity).map((label, index) => {
    if (first + index !== cursor) return fitExactly(`  ${label}`, width)
    if (paint.spoken) return fitExactly(messages.tui.spoken.chosen(label), width)
    return `${paint('accent', cursorSign)} ${paint('strong', fitExactly(label, width - 2))}`
  })
  return cells.slice(0, rows).map((_, row) => cells.filter((_, index) => index % rows === row).join(''))
}
