// This module has the commands for a day of teaching.

import { callError, environmentError, exitCodeOf } from '../../../base/errors.ts'
import { pause } from '../../../base/pause.ts'
import { closeSeat, fetchWork, noteOpening, openSeat, withDesk } from '../../../class/acts.ts'
import { fetchRunningDesks } from '../../../class/backup/fetch.ts'
import { createPassword } from '../../../class/enrol.ts'
import { waitUntilSaved } from '../../../class/exam/attempt.ts'
import { adoptAttempts } from '../../../class/exam/save.ts'
import { getBackupLock } from '../../../class/locks.ts'
import { briefDesk, isLoggedIn, sendMessage } from '../../../class/seats/briefing.ts'
import type { SeatOnMachine } from '../../../class/seats/seat.ts'
import { type ClassMember, requireNamedLearners } from '../../../class/store.ts'
import { type ClassWork, forLearners } from '../../../class/work.ts'
import { acquireLock } from '../../../progress/store/lock.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { changeClass, explainError, loadRulesAndWarn, printResults, runForLearners, withClass } from './common.ts'

const runForNamed = async (
  context: CliContext,
  work: ClassWork,
  names: readonly string[],
  task: (seat: SeatOnMachine, learner: ClassMember) => Promise<string>
): Promise<number> => {
  const results = await runForLearners(
    context,
    work,
    requireNamedLearners(work.open.register, names),
    (seat, learner) => {
      if (!learner.seat.isReady) throw environmentError('class-seat-unfinished', {})
      return task(seat, learner)
    }
  )
  return printResults(context, results)
}

/** Runs `quorate class open [LEARNER…]`, which starts desks and controllers. */
export const open: CommandHandler<[string[], { readonly desksOnly?: boolean }?]> = (
  context,
  names,
  { desksOnly } = {}
) =>
  changeClass(context, async (work) => {
    const { adjustmentsOf } = await loadRulesAndWarn(context, work)
    return runForNamed(context, work, names, async (seat, learner) => {
      await waitUntilSaved(context.home, learner, context.job.signal)
      await adoptAttempts(work, seat, learner)
      await noteOpening(work, learner)
      await openSeat(seat, desksOnly)
      await briefDesk(work.open, seat, learner, adjustmentsOf(learner))
      return context.messages.class.opened
    })
  })

/** Gives some minutes to the learners who are logged in. @returns false if the instructor declines */
const warn = async (
  context: CliContext,
  work: ClassWork,
  learners: readonly ClassMember[],
  minutes: number
): Promise<boolean> => {
  const texts = context.messages.class.closing
  const asked = await forLearners(
    work,
    learners,
    async (seat) => (await seat.deskState()) === 'running' && isLoggedIn(seat)
  )
  const present = asked.flatMap((done) => ('result' in done && done.result ? done.learner : []))
  if (present.length === 0) return true
  context.remark(texts.present({ names: present.map(({ student }) => student).join(', '), minutes }))
  if (context.interactive && !(await confirm(context, texts.question))) return false
  await forLearners(work, present, (seat, learner) => sendMessage(work.open, seat, learner, texts.warning(minutes)))
  await pause(minutes * 60_000, context.job.signal)
  return true
}

/** Runs `quorate class close [LEARNER…]`, which warns working learners, fetches the work, and stops everything. */
export const close: CommandHandler<[string[], { readonly in?: string }]> = (context, names, options) =>
  changeClass(context, async (work) => {
    const minutes = Number(options.in ?? 2)
    if (!(minutes >= 0 && minutes <= 120)) throw callError('class-number', { name: '--in', least: 0, most: 120 })
    const { register } = work.open
    // A job that closes the class each evening must not end an exam.
    if (register.exam !== undefined && names.length === 0) throw callError('exam-other-held', { exam: register.exam })
    if (minutes > 0 && !(await warn(context, work, requireNamedLearners(register, names), minutes))) return 1
    return runForNamed(context, work, names, async (seat, learner) => {
      await closeSeat(work, seat, learner)
      return context.messages.class.closed
    })
  })

/** Runs `quorate class fetch [LEARNER…]`, which copies the learners' progress to this machine. */
export const fetch: CommandHandler<[string[]]> = (context, names) =>
  changeClass(context, (work) =>
    runForNamed(context, work, names, async (seat, learner) =>
      (await fetchWork(work, seat, learner)) ? context.messages.class.fetched : context.messages.class.nothingNew
    )
  )

/** Fetches the progress of the running desks, and names the learners for whom that has failed. */
export const backUpClass = async (context: CliContext, work: ClassWork): Promise<number> => {
  const failures = (await fetchRunningDesks(work)).flatMap((done) => ('error' in done ? done : []))
  for (const { learner, error } of failures)
    context.remark(`${learner.student}: ${context.paint('bad', explainError(context, error, learner))}`)
  return failures.length === 0 ? 0 : exitCodeOf.environment
}

/** Runs `quorate class back-up`, the command of the scheduler. */
export const backUp: CommandHandler<[]> = (context) =>
  withClass(context, async (work) => {
    // A server that hangs must not let the runs pile up.
    const lock = await acquireLock(getBackupLock(context.home), context.lab.command)
    return backUpClass(context, work).finally(lock.release)
  })

/** Runs `quorate class password LEARNER…`, which gives learners new passwords. */
export const password: CommandHandler<[string[]]> = (context, names) =>
  changeClass(context, (work) =>
    runForNamed(context, work, names, async (seat, learner) => {
      const password = createPassword()
      await withDesk(seat, () => seat.setPassword(password))
      await work.open.changeLearner(learner, () => ({ password }))
      return context.messages.class.newPassword(password)
    })
  )
