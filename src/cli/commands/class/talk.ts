// These commands send the instructor's messages to learners, and show what learners have typed.

import { callError } from '../../../base/errors.ts'
import { readShortText } from '../../../base/files/read-text.ts'
import { stripControl } from '../../../base/text/control.ts'
import { withClass } from '../../../class/open.ts'
import type { ShellHistory } from '../../../class/seats/history.ts'
import { requireNamedLearners } from '../../../class/store.ts'
import { readHistories, tellLearners } from '../../../class/use-cases/talk.ts'
import { requireLearner } from '../../../class/work.ts'
import { formatCourseDate } from '../../../course/grading/due.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { printResults, remarkOnEachLearner, toClassCall } from './common.ts'

/** The length is in characters. */
const maxMessageLength = 20_000

interface SayOptions {
  readonly to?: readonly string[]
  readonly file?: string
}

/** Runs `quorate class say TEXT… [--to LEARNER…]`, which sends a message to some learners or to all. */
export const say: CommandHandler<[string[], SayOptions]> = (context, words, { to = [], file }) =>
  withClass(toClassCall(context), async (work) => {
    const ofFile = file === undefined ? '' : await readShortText(file, context.job.signal)
    const text = stripControl([words.join(' '), ofFile].join('\n')).trim()
    if (text === '' || text.length > maxMessageLength) throw callError('class-message', { most: maxMessageLength })
    const texts = context.messages.class
    const learners = requireNamedLearners(work.open.register, to)
    const message = { text, shown: texts.desk.message(text), isReply: to.length > 0 }
    const onDone = remarkOnEachLearner(context, (isThere: boolean) => (isThere ? texts.sent : texts.sentLater))
    return printResults(context, await tellLearners(work, learners, message, onDone))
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
  withClass(toClassCall(context), async (work) => {
    const learner = requireLearner(work, name)
    const shells = await readHistories(work, learner, context.messages.class.desk.historyRead)
    if (context.json) context.printJson({ student: learner.student, shells })
    else for (const shell of shells) context.print(historyText(context, shell))
    return 0
  })
