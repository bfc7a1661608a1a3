import { once } from 'node:events'
import { toAscii } from '../../render/terminal/paint.ts'

/** These functions write the output of the program, in the characters that the terminal can show. */
export interface Output {
  /** Writes to standard output. */
  readonly print: (text: string) => void
  /** Writes to standard error. */
  readonly remark: (text: string) => void
  /** Writes the one document of `--json`. */
  readonly printJson: (document: object) => void
  /** Writes the parts of one long document to standard output, no faster than the reader takes them. */
  readonly printParts: (parts: Iterable<string>) => Promise<void>
  /** Draws progress on standard error. Unlike `remark`, this function adds no line feed. */
  readonly draw: (text: string) => void
  /** Sets the function that removes a drawn line. That function is called before anything is printed. */
  readonly clearWith: (clear: () => void) => void
  readonly clear: () => void
}

export const createOutput = (unicode: boolean): Output => {
  const { stdout, stderr } = process
  const encode = (text: string): string => (unicode ? text : toAscii(text))
  let clear = (): void => undefined
  return {
    print: (text) => {
      clear()
      stdout.write(`${encode(text)}\n`)
    },
    remark: (text) => {
      clear()
      stderr.write(`${encode(text)}\n`)
    },
    printJson: (document) => {
      clear()
      stdout.write(`${JSON.stringify({ version: 1, ...document })}\n`)
    },
    printParts: async (parts) => {
      clear()
      for (const part of parts) if (!stdout.write(part)) await once(stdout, 'drain')
    },
    draw: (text) => void stderr.write(encode(text)),
    clearWith: (newClear) => {
      clear = newClear
    },
    clear: () => clear()
  }
}
