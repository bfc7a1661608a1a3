// This module lays the remarks on a passed lab out for a terminal, for the command line, the UI and `regrade`.

import { fitText } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { Remark } from '../judge/outcome.ts'
import { nameNodes, namePlace, quoteText } from './quotations.ts'
import type { FailurePage } from './rows.ts'

export const listShownRemarks = (remarks: readonly Remark[] = []): readonly Remark[] =>
  remarks.filter(({ isDismissed }) => !isDismissed)

/** A first screen shows at most this many remarks. */
export const firstRemarks = 5

/** @param isBrief cuts a long line, so that each remark takes two rows */
const remarkRows = (
  { id, kind, nodes, place, number, context, line }: Remark,
  { messages, columns, paint }: FailurePage,
  isBrief = false
): readonly string[] => {
  // In `regrade`, every text comes from a student's file.
  const plain = (text = ''): string => quoteText(text, messages)
  const where = [plain(namePlace(place, messages)), number].filter(Boolean).join(':')
  const title = messages.remarks.kinds[kind]({ place: where, nodes: nameNodes(nodes, messages) })
  const text = [plain(context), plain(line)].filter(Boolean).join(' ')
  const margin = ' '.repeat(id.length + 2)
  const width = Math.max(10, columns - margin.length)
  return [
    ...wrapText(title, width).map((row, at) => (at === 0 ? `${paint('quiet', id)}  ` : margin) + row),
    ...(isBrief ? [fitText(text, width)] : wrapText(text, width)).map((row) => margin + paint('accent', row))
  ]
}

/** @param most the number of remarks to list. Without it, all remarks are listed */
export const layOutRemarks = (remarks: readonly Remark[], page: FailurePage, most?: number): readonly string[] => {
  if (remarks.length === 0) return []
  const listed = remarks.slice(0, most)
  return [
    ...wrapText(page.messages.remarks.title(remarks.length), page.columns).map((row) => page.paint('strong', row)),
    ...listed.flatMap((remark) => remarkRows(remark, page, most !== undefined))
  ]
}
