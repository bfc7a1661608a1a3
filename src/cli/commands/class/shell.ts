import { attachShell } from '../../../base/programs/terminal.ts'
import { stripControl } from '../../../base/text/control.ts'
import type { NodeName } from '../../../base/topology.ts'
import { withClass } from '../../../class/open.ts'
import { withLearnerCopy } from '../../../class/use-cases/shell.ts'
import { requireLearner } from '../../../class/work.ts'
import type { Testbed } from '../../../progress/store/testbed.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { parseNodeName } from '../exec.ts'
import { explainError, toClassCall } from './common.ts'

/** Opens a shell. Without a terminal, the shell runs the commands from standard input. */
const enter = async (
  { interactive, job, print }: CliContext,
  { controllers }: Testbed,
  node: NodeName
): Promise<number> => {
  if (interactive) return attachShell((size) => controllers.openShell(node, size), job.signal)
  const { exitCode, stdout, stderr } = await controllers.exec(node, ['bash'], {
    stdin: process.stdin,
    signal: job.signal
  })
  process.stdin.destroy()
  print(stripControl(stdout + stderr).trimEnd())
  return exitCode
}

/** Runs `quorate class shell LEARNER [--lab EXAM]`: a shell in a temporary copy of the testbed or of a saved exam. */
export const run: CommandHandler<[string, { readonly lab?: string; readonly on?: string }]> = (
  context,
  name,
  { lab: exam, on = 'controller1' }
) =>
  withClass(toClassCall(context), (work) => {
    const texts = context.messages.class.shell
    const [learner, node] = [requireLearner(work, name), parseNodeName(on, false)]
    return withLearnerCopy(work, learner, {
      exam,
      announcement: texts.told,
      onCopying: () => context.remark(texts.copying),
      onTrouble: (error) => context.remark(context.paint('warning', explainError(context, error, learner))),
      use: (copy) => {
        context.remark(texts.ready(node))
        return enter(context, copy, node).finally(() => context.remark(texts.removing))
      }
    })
  })
