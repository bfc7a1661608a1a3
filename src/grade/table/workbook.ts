import readSheets from 'read-excel-file/node'
import { callError, getMessage } from '../../common/errors.ts'

/** People take these kinds of files for a table of text. */
export type FileKind = 'xlsx' | 'xls' | 'ods' | 'zip' | 'pdf' | 'html'

/** Detects the kind of a file that is no text table, by its first bytes. */
export const detectKind = (content: Uint8Array): FileKind | undefined => {
  const start = Buffer.from(content.subarray(0, 4096)).toString('latin1')
  if (start.startsWith('PK\x03\x04')) {
    if (start.includes('opendocument')) return 'ods'
    return Buffer.from(content).includes('xl/workbook') ? 'xlsx' : 'zip'
  }
  if (start.startsWith('\xd0\xcf\x11\xe0')) return 'xls'
  if (start.startsWith('%PDF')) return 'pdf'
  return /^(?:\xef\xbb\xbf)?\s*<(?:!doctype|html|table|\?xml)/i.test(start) ? 'html' : undefined
}

/** Reads the rows of each sheet of a workbook, without empty rows. @throws call error `table-unreadable` */
export const readWorkbook = async (path: string, content: Buffer): Promise<readonly (readonly string[][])[]> => {
  try {
    const sheets = await readSheets(content)
    const tables = sheets.map(({ data }) =>
      data.map((cells) => cells.map(textOf)).filter((cells) => cells.some((cell) => cell.trim() !== ''))
    )
    return tables.filter((rows) => rows.length > 0)
  } catch (error) {
    throw callError('table-unreadable', { path, detail: getMessage(error) }, error)
  }
}

const textOf = (value: unknown): string =>
  value === null || value === undefined ? '' : value instanceof Date ? value.toISOString().slice(0, 10) : String(value)
