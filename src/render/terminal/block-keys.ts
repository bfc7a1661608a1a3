// This module turns a block of a lesson into keys for bash.

import { measureWidth } from './cells.ts'
import { stopOnError } from './shell-integration.ts'

/** These control characters are removed from pastes, because they would act as keys. Line ends and tabs stay. */
const controlKeys = /[^\P{Cc}\t\n\r]/gu

/** @param isBracketed whether the program can tell a paste from typed keys */
export const encodePaste = (text: string, isBracketed: boolean): string => {
  const lines = text.replace(controlKeys, '').replace(/\r?\n/g, '\r')
  return isBracketed ? `\u001b[200~${lines}\u001b[201~` : lines
}

/** The prompt and the braces may need these rows beside the code. */
const spareRows = 4

const countRows = (text: string, columns: number): number =>
  text.split('\n').reduce((sum, line) => sum + Math.floor(measureWidth(line) / columns) + 1, 0)

interface Shell {
  readonly size: { readonly columns: number; readonly rows: number }
  readonly isBracketed: boolean
  /** If this flag is set, the block has to stop at its first failing command. */
  readonly stops: boolean
}

/** The last Enter is left to the learner. */
export const encodeBlock = (commands: string, { size, isBracketed, stops }: Shell): string => {
  const hasLines = commands.includes('\n')
  // readline cannot draw more lines than the screen has. In braces, bash takes single lines and runs them at the end.
  const isTall = hasLines && countRows(commands, size.columns) + spareRows > size.rows
  const opening = stops ? `{ ${stopOnError}` : '{'
  const text = isTall || (stops && hasLines) ? `${opening}\n${commands}\n}` : commands
  return (isTall ? text.split('\n') : [text]).map((piece) => encodePaste(piece, isBracketed)).join('\r')
}
