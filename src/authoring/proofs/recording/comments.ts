import { print } from 'unbash/printer'
import { parseOrGiveUp } from '../../../course/lint/shell.ts'

/** Prints the commands of a script in a standard form, or returns undefined if the parser does not understand it. */
const commandsOf = (text: string): string | undefined => {
  const script = parseOrGiveUp(text)
  return script === undefined || script.errors?.length ? undefined : print(script)
}

/** Lists the forms of a line without something that looks like a comment, the shortest first. */
const shorterForms = (line: string): readonly string[] => [
  ...(/^\s*(?:#|$)/.test(line) ? [''] : []),
  ...[...line.matchAll(/(?<=\S)[ \t]+#/g)].map(({ index }) => line.slice(0, index) + (line.endsWith('\n') ? '\n' : ''))
]

const strip = (text: string): string => {
  const hasInterpreter = text.startsWith('#!')
  const commands = hasInterpreter && !/^.*\b(?:ba)?sh\b/.test(text) ? undefined : commandsOf(text)
  if (commands === undefined) return text
  const lines = text.split(/(?<=\n)/)
  for (const [at, line] of lines.entries()) {
    if (at === 0 && hasInterpreter) continue
    lines[at] = shorterForms(line).find((form) => commandsOf(lines.with(at, form).join('')) === commands) ?? line
  }
  return lines.join('').replace(/\n$/, '')
}

const stripped = new Map<string, string>()

/**
 * Removes the comments and empty lines of a shell script, except in strings and here-documents, where they are data.
 * The parser only decides what may go, because a digest of its own output would change with its next version.
 */
export const stripShellComments = (text: string): string => {
  return stripped.getOrInsertComputed(text, () => strip(text))
}
