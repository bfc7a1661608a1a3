import { isUtf8 } from 'node:buffer'
import { parse } from 'csv-parse/sync'
import { stringify } from 'csv-stringify/sync'
import { callError, getMessage } from '../../base/errors.ts'
import { readNamedFile, requireSize } from '../../base/files/in-file.ts'
import { decodeText, type ReadFile } from '../../base/text/decode.ts'
import { findMeaning } from './columns.ts'
import { detectKind, readWorkbook } from './workbook.ts'

/** This table of another program keeps the details that are needed to write it back in the same form. */
export interface TableFile extends ReadFile {
  readonly header: readonly string[]
  readonly rows: readonly (readonly string[])[]
  readonly hasBom: boolean
  readonly delimiter: string
  readonly lineEnd: string
}

/** The limit is more than any class needs. Each row becomes a student, who costs much more than the row's bytes. */
const maxRows = 100_000

const requireFewRows = (path: string, rows: readonly unknown[]): void => {
  if (rows.length > maxRows) throw callError('table-too-long', { path, most: maxRows })
}

const delimiters = [',', ';', '\t', '|']

/** All line ends are accepted, because one pasted table may mix them. */
const lineEnds = ['\r\n', '\n', '\r']

/** Reads a table of text, such as CSV. The table is written back, so it is no pipe. @throws call errors naming it */
export const readTable = async (path: string): Promise<TableFile> => {
  requireSize(path, 'table')
  return parseTable(path, await readNamedFile(path, 'table'))
}

/** Reads a table that is not written back, or each sheet of an Excel workbook. @throws call errors naming the file */
export const readTables = async (path: string, signal?: AbortSignal): Promise<readonly TableFile[]> => {
  const content = await readNamedFile(path, 'table', signal)
  if (detectKind(content) !== 'xlsx') return [parseTable(path, content)]
  const sheets = await readWorkbook(path, content)
  requireFewRows(path, sheets.flat())
  return sheets.map(([header = [], ...rows]) => ({ path, header, rows, hasBom: false, delimiter: ',', lineEnd: '\n' }))
}

/** @throws call errors that name the file */
export const parseTable = (path: string, content: Buffer): TableFile => {
  const kind = detectKind(content)
  if (kind !== undefined) throw callError('table-kind', { path, kind })
  const { text: whole, hasBom, guessed } = decodeText(content)
  // The replacement character stands for bytes that are no text in the encoding.
  if (whole.includes('\ufffd') && !isUtf8(content)) throw callError('table-encoding', { path })
  const { text, delimiter } = withoutSeparatorLine(whole)
  const records = parseRows(path, text, delimiter ?? delimiterOf(path, text), maxRows + 1)
  requireFewRows(path, records.rows)
  const [header, ...rows] = records.rows
  if (header === undefined) throw callError('table-empty', { path })
  return {
    path,
    header,
    rows,
    hasBom,
    // Learning platforms read no other delimiters. Excel writes tabs as "Unicode text".
    delimiter: records.delimiter === ';' ? ';' : ',',
    lineEnd: text.includes('\r\n') ? '\r\n' : '\n',
    guessed
  }
}

/** Excel reads the separator from a first line like `sep=;`, and never shows that line. */
const withoutSeparatorLine = (text: string): { readonly text: string; readonly delimiter?: string } => {
  const [line, delimiter] = /^"?sep=(.)"?[^\S\r\n]*(?:\r\n|\n|\r)/i.exec(text) ?? []
  return line === undefined || delimiter === undefined ? { text } : { text: text.slice(line.length), delimiter }
}

interface DelimitedRows {
  readonly rows: readonly (readonly string[])[]
  readonly delimiter: string
}

/** @param most the number of rows to read */
const parseRows = (path: string, text: string, delimiter: string, most: number): DelimitedRows => {
  const read = (ltrim: boolean): string[][] =>
    parse(text, {
      delimiter,
      ltrim,
      record_delimiter: lineEnds,
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
      to: most
    })
  try {
    const rows = read(false)
    // Quotes after a space count as text, and their separators would divide the cell.
    const hasSpaces = rows.some((cells) => cells.some((cell) => /^\s+"/.test(cell)))
    return { rows: hasSpaces ? read(true) : rows, delimiter }
  } catch (error) {
    throw callError('table-unreadable', { path, detail: getMessage(error) }, error)
  }
}

/**
 * Chooses the delimiter that gives most rows the same number of cells. On a tie, the delimiter that shows more names of
 * columns wins. A title above the table has other delimiters, or none.
 */
const delimiterOf = (path: string, text: string): string => {
  const scored = delimiters.map((delimiter) => {
    const { rows } = parseRows(path, text, delimiter, 100)
    const groups = Map.groupBy(rows, (cells) => cells.length)
    groups.delete(1)
    const alike = [...groups.values()].reduce((most, next) => (next.length > most.length ? next : most), [])
    const names = Math.max(0, ...rows.map((cells) => cells.filter((cell) => findMeaning(cell) !== undefined).length))
    return { delimiter, order: [alike.length, names, alike[0]?.length ?? 0] as const }
  })
  const isBetter = (one: readonly number[], other: readonly number[]): boolean => {
    const at = one.findIndex((value, index) => value !== other[index])
    return at >= 0 && (one[at] ?? 0) > (other[at] ?? 0)
  }
  return scored.reduce((best, next) => (isBetter(next.order, best.order) ? next : best)).delimiter
}

/** Takes the first row with the highest score above 0 as the header, and drops the rows above it, such as a title. */
export const cutAboveHeader = (table: TableFile, score: (cells: readonly string[]) => number): TableFile => {
  const rows = [table.header, ...table.rows]
  const scores = rows.slice(0, 50).map(score)
  const best = Math.max(...scores)
  const at = best > 0 ? scores.indexOf(best) : 0
  return { ...table, header: rows[at] ?? [], rows: rows.slice(at + 1) }
}

/** Formats the table in its original form, as UTF-8. */
export const formatTableFile = ({ header, rows, hasBom, delimiter, lineEnd }: TableFile): string =>
  stringify([header, ...rows], { bom: hasBom, delimiter, record_delimiter: lineEnd })

/** Replaces cells. `fillPlaceholders` returns the new values of a row by column number. */
export const fillTable = (
  table: TableFile,
  fill: (cells: readonly string[], index: number) => ReadonlyMap<number, string>
): TableFile => ({
  ...table,
  rows: table.rows.map((cells, row) => {
    const filled = fill(cells, row)
    return filled.size === 0 ? cells : table.header.map((_, index) => filled.get(index) ?? cells[index] ?? '')
  })
})
