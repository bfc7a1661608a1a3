import { callError } from '../../../base/errors.ts'
import { attachShell } from '../../../base/programs/terminal.ts'
import { stripControl } from '../../../base/text/control.ts'
import type { NodeName } from '../../../base/topology.ts'
import { listBegunExams, readClassAttempt } from '../../../class/exam/attempt.ts'
import { type Examine, Grader } from '../../../class/grade.ts'
import { sendMessage } from '../../../class/seats/briefing.ts'
import { getShellLock, withClassLock } from '../../../class/store.ts'
import { atSeat, shellTurn } from '../../../class/work.ts'
import { acquireLock } from '../../../progress/store/lock.ts'
import { readOpenWorkspace } from '../../../progress/store/manifest.ts'
import type { Testbed } from '../../../progress/store/testbed.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { parseNodeName } from '../exec.ts'
import { createSeatLocker, explainError, requireLearner, withClass } from './common.ts'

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
  withClass(context, async (work) => {
    const { home, messages } = context
    const texts = messages.class.shell
    const [learner, node] = [requireLearner(work, name), parseNodeName(on, false)]
    const begun = await listBegunExams(home, learner)
    const attempt = exam !== undefined && begun.includes(exam) ? await readClassAttempt(home, learner, exam) : undefined
    if (exam !== undefined && attempt === undefined)
      throw callError('class-exam-not-begun', { exam: exam.slice(0, 80), known: begun.join(', ') })
    const copier = new Grader(
      work,
      createSeatLocker(context),
      true,
      (_, error) => context.remark(context.paint('warning', explainError(context, error, learner))),
      shellTurn
    )
    const lock = await acquireLock(getShellLock(home), context.lab.command)
    return withClassLock(home, context.lab.command, async (releaseClass) => {
      await work.open.reload()
      context.remark(texts.copying)
      const use: Examine<number> = async (_, boot) => {
        // A shell may stay open for hours.
        await releaseClass()
        return boot(async (copy) => {
          context.remark(texts.ready(node))
          return enter(context, copy, node).finally(() => context.remark(texts.removing))
        })
      }
      return atSeat(work, learner.seat, async (seat) => {
        if (exam !== undefined && attempt !== undefined) return copier.exam(seat, learner, exam, attempt, use)
        await sendMessage(work.open, seat, learner, texts.told)
        return copier.homework(seat, learner, readOpenWorkspace, use)
      })
    }).finally(lock.release)
  })
