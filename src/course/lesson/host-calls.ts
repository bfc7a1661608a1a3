// This module decides which host blocks the UI runs. A course is not trusted, so no lab host's shell sees a block.

import { hasGap } from '../../base/text/code-kind.ts'
import { parseScript } from '../lint/shell.ts'

/** These commands work only on the learner's controllers and progress, and ask before they replace any work. */
const commands = 'check exec fault goto labs packages pager quiz rebuild reset shell snapshot status undo'.split(' ')

/** Other options could agree to a question, choose another course or mirror, or write a file of this machine. */
const options = '--all --clear --experiments --explain --needed --only --verbose'.split(' ')

/** A plain line has no pipes, redirections, expansions or anything else that needs a shell. */
const isPlain = (line: string): boolean =>
  !/[|&;<>()$`*?[\]\\{}~'"]/.test(line.replace(/'[^']*'|"[^"$`\\]*"|\s#.*/g, ''))

const parseCall = (line: string): readonly string[] | undefined => {
  const [program, ...call] = parseScript(line).commands[0]?.words ?? []
  const own = call[0] === 'exec' && call[2] === '--' ? call.slice(0, 2) : call
  const isAllowed =
    commands.includes(call[0] ?? '') && own.every((word) => !word.startsWith('-') || options.includes(word))
  return program === 'quorate' && line.startsWith(program) && isPlain(line) && isAllowed ? call : undefined
}

/** Returns the arguments of each call of Quorate in a block, or undefined if the block has anything else. */
export const parseHostCalls = (block: string): readonly (readonly string[])[] | undefined => {
  const lines = block.split('\n').map((line) => line.trim())
  const calls = lines.filter((line) => line !== '' && !line.startsWith('#')).map(parseCall)
  return calls.length > 0 && !hasGap(block) && calls.every((call) => call !== undefined) ? calls : undefined
}
