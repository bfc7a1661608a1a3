import { fetchWork } from '../../../class/acts.ts'
import {
  archiveClass,
  hasUngradedWork,
  leaveServer,
  removeAbandoned,
  removeLearner,
  ungradedExams
} from '../../../class/remove.ts'
import { type Learner, learnersNamed } from '../../../class/store.ts'
import { type ClassWork, forLearners } from '../../../class/work.ts'
import { environmentError, QuorateError } from '../../../errors.ts'
import { confirm } from '../../confirm.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { changingClass, conclude, eachLearner, errorText } from './common.ts'

/** Fetches a last time, and names those who would lose something. */
const warn = async (context: CliContext, work: ClassWork, learners: readonly Learner[]): Promise<void> => {
  const texts = context.messages.class.remove
  const used = learners.filter(({ fetchedAt }) => fetchedAt !== undefined)
  if (used.length > 0) context.remark(texts.fetching)
  const fetches = await forLearners(work, used, (seat, learner) => fetchWork(work, seat, learner))
  const unfetched = fetches.flatMap((done) => ('error' in done ? done.learner.student : []))
  const marks = await Promise.all(used.map((learner) => hasUngradedWork(work.open, learner)))
  const ungraded = used.flatMap(({ student }, index) => (marks[index] ? student : []))
  if (unfetched.length > 0) context.remark(context.paint('warning', texts.unfetched(unfetched.join(', '))))
  if (ungraded.length > 0) context.remark(context.paint('warning', texts.ungraded(ungraded.join(', '))))
  for (const learner of learners)
    for (const exam of await ungradedExams(work.open, learner))
      context.remark(context.paint('warning', texts.ungradedExam({ name: learner.student, exam })))
}

/** `quorate class remove [LEARNER…]`: removes seats; without names, the whole class. Fetched work stays on this machine. */
export const run: CommandHandler<[string[], { readonly forget?: boolean }]> = (context, names, { forget = false }) =>
  changingClass(context, async (work) => {
    const { open } = work
    const texts = context.messages.class.remove
    const learners = learnersNamed(open.record, names)
    await warn(context, work, learners)
    if (!(await confirm(context, names.length === 0 ? texts.all(learners.length) : texts.some(learners.length))))
      return 1
    const results = await eachLearner(context, work, learners, async (seat, learner) => {
      await removeLearner(work, seat, learner)
      return texts.removed
    })
    const stays = [...(await removeAbandoned(work))]
    if (names.length > 0) return conclude(context, results)
    for (const server of open.record.servers) {
      const seats = [...open.record.learners.map(({ seat }) => seat), ...open.record.abandoned]
      if (seats.some((seat) => seat.server === server.fingerprint)) continue
      await leaveServer(work, server).catch((error: unknown) => {
        if (!(error instanceof QuorateError)) throw error
        stays.push(error)
      })
    }
    for (const text of new Set(stays.map((error) => errorText(context, error)))) context.remark(text)
    const left = open.record.servers.map(({ addresses }) => addresses[0]).join(', ')
    if (left !== '' && !forget) throw environmentError('class-remains', { servers: left })
    const file = await archiveClass(open, learners)
    if (left !== '') context.remark(texts.forgotten(left))
    return conclude(
      context,
      results.filter((done) => !('error' in done)),
      texts.archived(file)
    )
  })
