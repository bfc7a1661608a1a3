import { readFile } from 'node:fs/promises'
import { unseal } from './seal.ts'

/**
 * A name for a submission of these labs: `BASE.quorate`, `BASE-2.quorate` and so on. It is that of an existing file only if the
 * new one has all of its labs.
 */
export const fileFor = async (base: string, labs: readonly string[]): Promise<string> => {
  for (let number = 1; ; number += 1) {
    const file = `${base}${number === 1 ? '' : `-${number}`}.quorate`
    const content = await readFile(file).catch(() => undefined)
    if (content === undefined) return file
    const opened = unseal(content)
    if (typeof opened !== 'string' && opened.submission.labs.every((lab) => labs.includes(lab))) return file
  }
}
