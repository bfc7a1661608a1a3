import { runInForeground } from '../../base/programs/foreground.ts'
import type { CliContext } from '../context.ts'

/** A shell ends with these codes if it cannot run a program, or does not find the program. */
const notStarted = [126, 127]

/** Shows a text in the pager of `PAGER`, or else in less. Without a terminal or a pager, the text is printed. */
export const printPaged = async (
  { interactive, print }: Pick<CliContext, 'interactive' | 'print'>,
  text: string,
  { PAGER: pager = 'less', LESS: options = 'FX', TERM: term }: NodeJS.ProcessEnv = process.env
): Promise<void> => {
  // Windows has no sh, and reports a missing program as a failed program.
  if (!interactive || process.platform === 'win32' || pager === '' || term === 'dumb') return print(text)
  // R shows colours. K ends less at Ctrl-C, which also reaches this process. F and X leave the last screen visible.
  const environment = { LESS: `${options} -R -K` }
  const exitCode = await runInForeground('sh', ['-c', pager], { environment, input: `${text}\n` })
  if (notStarted.includes(exitCode)) print(text)
}
