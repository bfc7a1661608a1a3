import { createWriteStream } from 'node:fs'
import { pipeline } from 'node:stream/promises'
import { ZipFile } from 'yazl'

export const writeZip = async (
  path: string,
  entries: Iterable<readonly [string, Buffer | string]>
): Promise<string> => {
  const zip = new ZipFile()
  for (const [name, content] of entries) zip.addBuffer(Buffer.from(content), name, { compress: content.length > 0 })
  zip.end()
  await pipeline(zip.outputStream, createWriteStream(path))
  return path
}
