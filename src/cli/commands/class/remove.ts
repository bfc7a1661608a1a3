import { callError, environmentError, QuorateError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { fetchWork } from '../../../class/acts.ts'
import { removeSchedule } from '../../../class/backup/scheduler.ts'
import { listBegunExams, readClassAttempt } from '../../../class/exam/attempt.ts'
import { refuseWhileGrading } from '../../../class/locks.ts'
import {
  archiveClass,
  leaveServer,
  listUngradedExams,
  listUngradedWork,
  removeAbandonedSeats,
  removeExam,
  removeLearner
} from '../../../class/remove.ts'
import { type ClassMember, getShellLock, requireNamedLearners } from '../../../class/store.ts'
import { type ClassWork, forLearners } from '../../../class/work.ts'
import { acquireLock } from '../../../progress/store/lock.ts'
import { fitText } from '../../../render/terminal/cells.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { changeClass, explainError, printResults, runForLearners } from './common.ts'
import { remarkOnSchedule } from './schedule.ts'

/** Fetches the work a last time, and names the learners who would lose something. */
const warn = async (context: CliContext, work: ClassWork, learners: readonly ClassMember[]): Promise<void> => {
  const texts = context.messages.class.remove
  const used = learners.filter(({ fetchedAt }) => fetchedAt !== undefined)
  if (used.length > 0) context.remark(context.messages.class.fetching)
  const fetches = await forLearners(work, used, (seat, learner) => fetchWork(work, seat, learner))
  const unfetched = fetches.flatMap((done) => ('error' in done ? done.learner.student : []))
  const labs = await Promise.all(used.map((learner) => listUngradedWork(work.open, learner)))
  const ungraded = used.flatMap(({ student }, index) =>
    labs[index]?.length ? `${student} (${fitText(stripControl(labs[index].join(' ')).replace(/\s+/g, ' '), 200)})` : []
  )
  if (unfetched.length > 0) context.remark(context.paint('warning', texts.unfetched(unfetched.join(', '))))
  if (ungraded.length > 0) context.remark(context.paint('warning', texts.ungraded(ungraded.join(', '))))
  for (const learner of learners)
    for (const exam of await listUngradedExams(work.open, learner))
      context.remark(context.paint('warning', texts.ungradedExam({ name: learner.student, exam })))
}

const removeGradedExams = async (
  context: CliContext,
  work: ClassWork,
  learners: readonly ClassMember[],
  exam: string
): Promise<number> => {
  const texts = context.messages.class
  // The course may have lost an exam that is still saved.
  const known = new Set((await Promise.all(learners.map((learner) => listBegunExams(context.home, learner)))).flat())
  if (!known.has(exam))
    throw callError('class-exam-not-begun', { exam: exam.slice(0, 80), known: [...known].join(', ') })
  if (work.open.register.exam === exam) throw callError('exam-other-held', { exam })
  if (!(await confirm(context, texts.remove.exam(exam)))) return 1
  const results = await runForLearners(context, work, learners, async (seat, learner) => {
    const attempt = await readClassAttempt(context.home, learner, exam)
    if (attempt === undefined) return texts.exam.notTaken
    if (attempt.gradedAt === undefined && !attempt.isLost) throw environmentError('class-exam-ungraded', { exam })
    await removeExam(work, seat, learner, exam, attempt)
    return texts.remove.examRemoved
  })
  return printResults(context, results)
}

/** Runs `quorate class remove [LEARNER…]`, which removes seats, or else the whole class. Fetched work is kept. */
export const run: CommandHandler<[string[], { readonly forget?: boolean; readonly exam?: string }]> = (
  context,
  names,
  { forget = false, exam }
) =>
  changeClass(context, async (work) => {
    const { open } = work
    const texts = context.messages.class.remove
    const learners = requireNamedLearners(open.register, names)
    await refuseWhileGrading(context.home, names.length === 0 ? undefined : learners)
    if (exam !== undefined) return removeGradedExams(context, work, learners, exam)
    // The copy of an open shell would stay on its server.
    if (names.length === 0) await (await acquireLock(getShellLock(context.home), context.lab.command)).release()
    await warn(context, work, learners)
    if (
      !(await confirm(
        context,
        names.length === 0 ? texts.all(learners.length) : texts.some(learners.map(({ student }) => student))
      ))
    )
      return 1
    const results = await runForLearners(context, work, learners, async (seat, learner) => {
      await removeLearner(work, seat, learner)
      return texts.removed
    })
    const stays = [...(await removeAbandonedSeats(work))]
    if (names.length > 0) return printResults(context, results)
    for (const server of open.register.servers) {
      const seats = [...open.register.learners.map(({ seat }) => seat), ...open.register.abandoned]
      if (seats.some((seat) => seat.server === server.fingerprint)) continue
      await leaveServer(work, server).catch((error: unknown) => {
        if (!(error instanceof QuorateError)) throw error
        stays.push(error)
      })
    }
    for (const text of new Set(stays.map((error) => explainError(context, error)))) context.remark(text)
    const left = open.register.servers.map(({ addresses }) => addresses[0]).join(', ')
    if (left !== '' && !forget) throw environmentError('class-remains', { servers: left })
    await removeSchedule(open).catch((error: unknown) => remarkOnSchedule(context, error))
    const file = await archiveClass(open, learners)
    if (left !== '') context.remark(texts.forgotten(left))
    return printResults(
      context,
      results.filter((done) => !('error' in done)),
      texts.archived(file)
    )
  })
