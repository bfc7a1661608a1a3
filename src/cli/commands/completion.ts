import { callError } from '../../base/errors.ts'
import { scripts, shells } from '../completion/shells.ts'
import type { CommandHandler } from '../context.ts'

/** Runs `quorate completion SHELL`, which prints the completion script for a shell. */
export const run: CommandHandler<[string]> = async (context, name) => {
  const shell = shells.find((known) => known === name)
  if (shell === undefined) throw callError('shell-unknown', { name: name.slice(0, 80), known: shells.join(', ') })
  if (context.json) context.printJson({ shell, script: scripts[shell] })
  else context.print(scripts[shell].trimEnd())
  return 0
}
