import { runProgram } from '../../../base/programs/run.ts'
import { stripControl } from '../../../base/text/control.ts'
import { parseScript } from '../../../course/lint/shell.ts'
import type { TestbedContext } from '../../../testbed/machines/session.ts'

/** These commands work only on this run's testbed. `solve` and `goto` are missing, because they apply solutions. */
const allowedCommands: readonly string[] = [
  'check',
  'exec',
  'fault',
  'packages',
  'pager',
  'rebuild',
  'snapshot',
  'status'
]

/** These options would name another course, or a file of this machine. */
const forbiddenOption = /^--(?:course|junit)\b/

const isAllowed = ([program, command = '', ...rest]: readonly string[]): boolean =>
  program === 'quorate' && allowedCommands.includes(command) && !rest.some((word) => forbiddenOption.test(word))

/** Lists the arguments of each call of Quorate in a block, or returns undefined if the block has another command. */
export const listCalls = (text: string): readonly (readonly string[])[] | undefined => {
  const { commands } = parseScript(text)
  return commands.every(({ words, writes }) => isAllowed(words) && writes.length === 0)
    ? commands.map(({ words }) => words.slice(1))
    : undefined
}

/** Runs calls until a call fails. No shell of the lab host sees the calls, because a course may come from anybody. */
export const runCalls = async (
  { program, home, courseFolder }: TestbedContext,
  calls: readonly (readonly string[])[],
  signal: AbortSignal
): Promise<{ readonly exitCode: number; readonly output: string }> => {
  let output = ''
  for (const call of calls) {
    const options = ['--yes', '--lang', 'en', '--course', courseFolder]
    const environment = { QUORATE_HOME: home.folder }
    const result = await runProgram(process.execPath, [program, ...options, ...call], { environment, signal })
    if (result.kind !== 'ended') return { exitCode: 1, output }
    output += stripControl(`${result.stderr}\n${result.stdout}\n`)
    if (result.exitCode !== 0) return { exitCode: result.exitCode, output }
  }
  return { exitCode: 0, output }
}
