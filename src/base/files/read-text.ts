import { readFile } from 'node:fs/promises'
import { readNamedFile, requireSize } from './in-file.ts'

/** The decoder is loaded only here, because most commands read no such file and would start slower. */
const decode = async (content: Buffer): Promise<string> => (await import('../text/decode.ts')).decodeText(content).text

/** Reads a text file of a course. @throws call error `file-too-large`, and the errors of the system */
export const readText = async (file: string): Promise<string> => {
  requireSize(file, 'courseText')
  return decode(await readFile(file))
}

/** Reads a key or a message from a file or a pipe that a call names. @throws the errors of `readNamedFile` */
export const readShortText = async (file: string, signal?: AbortSignal): Promise<string> =>
  decode(await readNamedFile(file, 'keyOrMessage', signal))
