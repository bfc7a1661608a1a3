import { callError, QuorateError } from '../../base/errors.ts'
import { attachShell } from '../../base/programs/terminal.ts'
import type { NodeName } from '../../base/topology.ts'
import { noteActivity } from '../../progress/store/activity.ts'
import { keepStartBeforeShell } from '../../testbed/checking/lab-start.ts'
import { withTestbed } from '../../testbed/machines/session.ts'
import { openLearnerShell, startController } from '../../testbed/machines/shell.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { confirm } from '../output/confirm.ts'
import { parseNodeName } from './exec.ts'

/** Output is noted after this many milliseconds. Each note makes a terminal UI beside this shell run its checks. */
const noteAfter = 8000

/** Runs `quorate shell NODE`, which opens a login shell as root. */
export const run: CommandHandler<[string]> = async (context, name) => {
  const node = parseNodeName(name, false)
  if (!process.stdin.isTTY || !process.stdout.isTTY) throw callError('needs-terminal', { node })
  return enter(context, node).catch(async (error: unknown) => {
    if (!(error instanceof QuorateError && error.code === 'controller-off')) throw error
    if (!(await confirm(context, context.messages.accidents.start(node)))) throw error
    // A line of progress would be drawn into the shell.
    await startController(context.lab, node, { ...context.job, report: () => undefined })
    return enter(context, node)
  })
}

const enter = (context: CliContext, node: NodeName): Promise<number> =>
  withTestbed(context.lab, 'to-enter', context.job, async (testbed) => {
    // A line of progress would be drawn into the shell.
    await keepStartBeforeShell(testbed, context.courseFolder, context.lab.command, {
      ...context.job,
      report: () => undefined
    })
    let noting: NodeJS.Timeout | undefined
    const note = (): void => {
      noting = undefined
      void noteActivity(context.home)
    }
    const over = new AbortController()
    // If the course cannot be read, only the warnings are lost.
    void import('../../testbed/exam/exam-notices.ts')
      .then(({ followExam }) => followExam(context, (text) => process.stdout.write(`\r\n${text}\r\n`), over.signal))
      .catch(() => undefined)
    return attachShell(async (size) => {
      const shell = await openLearnerShell(testbed, node, size)
      const onOutput: typeof shell.onOutput = (listener) =>
        shell.onOutput((chunk) => {
          if (noting === undefined) noting = setTimeout(note, noteAfter).unref()
          listener(chunk)
        })
      return { ...shell, onOutput }
    }, context.job.signal).finally(() => over.abort())
  })
