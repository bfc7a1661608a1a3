import { stringify } from 'csv-stringify/sync'
import { stripControl } from '../../base/text/control.ts'

export type CsvValue = string | number

/** Keeps a text on one line and without control characters. */
const sanitized = (cell: CsvValue): CsvValue =>
  typeof cell === 'string' ? stripControl(cell).replace(/\s+/g, ' ').trim() : cell

/**
 * Writes a table as CSV (RFC 4180). An apostrophe before a text that looks like a formula keeps spreadsheets from
 * running it. A file for another program has no apostrophes, because there they would belong to the text. Excel needs
 * the byte order mark to read Chinese.
 */
export const toCsv = (
  header: readonly string[],
  rows: readonly (readonly CsvValue[])[],
  { isForPrograms = false }: { readonly isForPrograms?: boolean } = {}
): string =>
  stringify([header, ...rows.map((row) => row.map(sanitized))], {
    bom: true,
    record_delimiter: 'windows',
    escape_formulas: !isForPrograms
  })
