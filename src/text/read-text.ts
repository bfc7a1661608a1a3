import { readFile } from 'node:fs/promises'

/** Reads a user's text file. The decoder is loaded only here, because most commands read no such file and would start slower. */
export const readText = async (file: string): Promise<string> => {
  const [content, { decodeText }] = await Promise.all([readFile(file), import('./decode.ts')])
  return decodeText(content).text
}
