import { finished } from 'node:stream/promises'
import readSheets from 'read-excel-file/node'
import { fromBufferPromise } from 'yauzl'
import { callError, getMessage, QuorateError } from '../../base/errors.ts'
import { getMaxBytes, sizeLimits } from '../../base/files/in-file.ts'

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

/** A workbook is an archive, which may unpack to a thousand times its size. @throws call error `file-too-large` */
const requireUnpackedSize = async (path: string, content: Buffer): Promise<void> => {
  const zip = await fromBufferPromise(content, { decodeStrings: false })
  let bytes = 0
  for await (const entry of zip.eachEntry()) {
    bytes += entry.uncompressedSize
    if (bytes > getMaxBytes('unpackedWorkbook'))
      throw callError('file-too-large', { path, mebibytes: sizeLimits.unpackedWorkbook, needsSize: false })
    // The stream fails as soon as it has more bytes than the entry states.
    await finished((await zip.openReadStreamPromise(entry)).resume())
  }
}

/** Reads the rows of each sheet of a workbook, without empty rows. @throws call error `table-unreadable` */
export const readWorkbook = async (path: string, content: Buffer): Promise<readonly (readonly string[][])[]> => {
  try {
    await requireUnpackedSize(path, content)
    const sheets = await readSheets(content)
    const tables = sheets.map(({ data }) =>
      data.map((cells) => cells.map(textOf)).filter((cells) => cells.some((cell) => cell.trim() !== ''))
    )
    return tables.filter((rows) => rows.length > 0)
  } catch (error) {
    throw error instanceof QuorateError
      ? error
      : callError('table-unreadable', { path, detail: getMessage(error) }, error)
  }
}

const textOf = (value: unknown): string =>
  value === null || value === undefined ? '' : value instanceof Date ? value.toISOString().slice(0, 10) : String(value)
