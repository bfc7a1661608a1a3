// This module has the commands for a day of teaching.

import { callError, exitCodeOf } from '../../../base/errors.ts'
import { changeClass, withClass } from '../../../class/open.ts'
import { backUpOnSchedule, closeSeats, fetchSeats, openSeats, renewPasswords } from '../../../class/use-cases/day.ts'
import type { Done } from '../../../class/work.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { printResults, remarkOnEachLearner, remarkOnFailure, toClassCall } from './common.ts'

/** Runs `quorate class open [LEARNER…]`, which starts desks and controllers. */
export const open: CommandHandler<[string[], { readonly desksOnly?: boolean }?]> = (
  context,
  names,
  { desksOnly } = {}
) =>
  changeClass(toClassCall(context), async (work) => {
    const onDone = remarkOnEachLearner(context, () => context.messages.class.opened)
    return printResults(context, await openSeats(work, names, desksOnly, onDone))
  })

/** Runs `quorate class close [LEARNER…]`, which warns working learners, fetches the work, and stops everything. */
export const close: CommandHandler<[string[], { readonly in?: string }]> = (context, names, options) =>
  changeClass(toClassCall(context), async (work) => {
    const minutes = Number(options.in ?? 2)
    if (!(minutes >= 0 && minutes <= 120)) throw callError('class-number', { name: '--in', least: 0, most: 120 })
    const texts = context.messages.class
    const results = await closeSeats(work, names, {
      minutes,
      warning: texts.closing.warning(minutes),
      confirm: async (present) => {
        context.remark(texts.closing.present({ names: present.map(({ student }) => student).join(', '), minutes }))
        return !context.interactive || confirm(context, texts.closing.question)
      },
      onDone: remarkOnEachLearner(context, () => texts.closed)
    })
    return results === undefined ? 1 : printResults(context, results)
  })

/** Runs `quorate class fetch [LEARNER…]`, which copies the learners' progress to this machine. */
export const fetch: CommandHandler<[string[]]> = (context, names) =>
  changeClass(toClassCall(context), async (work) => {
    const texts = context.messages.class
    const onDone = remarkOnEachLearner(context, (hasGrown: boolean) => (hasGrown ? texts.fetched : texts.nothingNew))
    return printResults(context, await fetchSeats(work, names, onDone))
  })

/** Names the learners whose progress could not be fetched. @returns the exit code */
export const remarkOnBackup = (context: CliContext, results: readonly Done<unknown>[]): number => {
  const failures = results.filter((done) => 'error' in done)
  for (const { learner, error } of failures) remarkOnFailure(context, learner, error)
  return failures.length === 0 ? 0 : exitCodeOf.environment
}

/** Runs `quorate class back-up`, the command of the scheduler. */
export const backUp: CommandHandler<[]> = async (context) =>
  remarkOnBackup(context, await withClass(toClassCall(context), backUpOnSchedule))

/** Runs `quorate class password LEARNER…`, which gives learners new passwords. */
export const password: CommandHandler<[string[]]> = (context, names) =>
  changeClass(toClassCall(context), async (work) => {
    const onDone = remarkOnEachLearner(context, context.messages.class.newPassword)
    return printResults(context, await renewPasswords(work, names, onDone))
  })
