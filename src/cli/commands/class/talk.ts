// These commands send the instructor's messages to learners, and show what learners have typed.

import { callError, environmentError } from '../../../base/errors.ts'
import { readShortText } from '../../../base/files/read-text.ts'
import { stripControl } from '../../../base/text/control.ts'
import { deskHome } from '../../../class/names.ts'
import { sendMessage } from '../../../class/seats/briefing.ts'
import type { ShellHistory } from '../../../class/seats/history.ts'
import type { SeatOnMachine } from '../../../class/seats/seat.ts'
import { type ClassMember, requireNamedLearners } from '../../../class/store.ts'
import { atSeat, type ClassWork } from '../../../class/work.ts'
import { formatCourseDate } from '../../../course/grading/due.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { printResults, requireLearner, runForLearners, withClass } from './common.ts'

/** The length is in characters. */
const maxMessageLength = 20_000

/** Sends a message. A message to one learner is a reply, and lowers the hand. @returns whether the desk has got it */
export const tellLearner = async (
  { messages }: CliContext,
  { open }: ClassWork,
  seat: SeatOnMachine,
  learner: ClassMember,
  { text, isReply }: { readonly text: string; readonly isReply: boolean }
): Promise<boolean> => {
  const isThere = await sendMessage(open, seat, learner, text, messages.class.desk.message(text))
  if (isThere && isReply) await seat.run(`rm -f ${deskHome.hand}`, { seconds: 10 })
  return isThere
}

interface SayOptions {
  readonly to?: readonly string[]
  readonly file?: string
}

/** Runs `quorate class say TEXT… [--to LEARNER…]`, which sends a message to some learners or to all. */
export const say: CommandHandler<[string[], SayOptions]> = (context, words, { to = [], file }) =>
  withClass(context, async (work) => {
    const ofFile = file === undefined ? '' : await readShortText(file, context.job.signal)
    const text = stripControl([words.join(' '), ofFile].join('\n')).trim()
    if (text === '' || text.length > maxMessageLength) throw callError('class-message', { most: maxMessageLength })
    const texts = context.messages.class
    const results = await runForLearners(
      context,
      work,
      requireNamedLearners(work.open.register, to),
      async (seat, learner) =>
        (await tellLearner(context, work, seat, learner, { text, isReply: to.length > 0 }))
          ? texts.sent
          : texts.sentLater
    )
    return printResults(context, results)
  })

const historyText = (
  { paint, locale, messages }: CliContext,
  { machine, commands, times, failures }: ShellHistory & { readonly machine: string }
): string => {
  const dated = (at: string | null | undefined, text: string): string =>
    at ? `  ${paint('quiet', formatCourseDate(at, undefined, locale))}  ${text}` : `  ${text}`
  return [
    paint('strong', machine),
    ...commands.map((command, index) => dated(times[index], command)),
    ...failures.flatMap(({ at, command, output }) => [
      dated(at, paint('bad', messages.class.room.failed(command))),
      ...output.map((line) => `    ${line}`)
    ])
  ].join('\n')
}

/** Runs `quorate class history LEARNER`, which shows the last commands of all shells. The learner is told. */
export const history: CommandHandler<[string]> = (context, name) =>
  withClass(context, (work) => {
    const learner = requireLearner(work, name)
    return atSeat(work, learner.seat, async (seat) => {
      const { desk: texts } = context.messages.class
      if ((await seat.deskState()) !== 'running')
        throw environmentError('class-desk-stopped', { name: learner.student })
      await sendMessage(work.open, seat, learner, texts.historyRead)
      const shells = await seat.histories()
      if (context.json) context.printJson({ student: learner.student, shells })
      else for (const shell of shells) context.print(historyText(context, shell))
      return 0
    })
  })
