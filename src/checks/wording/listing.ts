// This module labels the lines of a quotation, for both a terminal and a page.

import type { Messages } from '../../i18n/messages.ts'
import type { Mark } from './marks.ts'
import type { Quotation, QuotedLine } from './quotations.ts'

export interface ListingRow {
  /** The label is a line number, a word such as "missing", or an empty text. */
  readonly label: string
  readonly text: string
  readonly mark?: Mark | undefined
  /** An aside only helps to read the controller's own lines. */
  readonly isAside: boolean
}

export const listLines = (
  { lines, omitted }: Pick<Quotation, 'lines' | 'omitted'>,
  { check: { report: words } }: Messages
): readonly ListingRow[] => {
  const unnumbered = lines.some(({ absence, replaces }) => absence ?? replaces) ? words.found : ''
  const toRow = ({ absence, number, text, mark }: QuotedLine): ListingRow => ({
    label: absence ? words[absence] : String(number ?? unnumbered),
    text,
    mark,
    isAside: absence !== undefined
  })
  const aside = (text: string): ListingRow => ({ label: '', text, isAside: true })
  return [
    ...lines.flatMap((line, at) => [
      ...(line.context && line.context !== lines[at - 1]?.context ? [aside(line.context.replace(/:$/, ''))] : []),
      toRow(line),
      ...(line.replaces ? [toRow(line.replaces)] : [])
    ]),
    ...(omitted ? [aside(words.moreLines(omitted))] : [])
  ]
}
