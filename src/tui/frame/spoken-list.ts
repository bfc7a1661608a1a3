import type { Messages } from '../../i18n/messages.ts'
import { wrapText } from '../../render/terminal/wrap.ts'

/** A list has its rows, and the first row of its chosen item. */
export interface ListRows {
  readonly rows: readonly string[]
  readonly chosenRow: number
}

/** Words a list as sentences for screen readers, and marks one sentence as chosen. */
export const speakList = (
  items: readonly { readonly text: string; readonly isChosen: boolean }[],
  columns: number,
  { tui }: Messages
): ListRows => {
  const rows: string[] = []
  let chosenRow = 0
  for (const { text, isChosen } of items) {
    if (isChosen) chosenRow = rows.length
    rows.push(...wrapText(isChosen ? tui.spoken.chosen(text) : text, columns))
  }
  return { rows, chosenRow }
}
