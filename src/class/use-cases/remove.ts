// This module removes seats, saved exams, or the whole class. Fetched work is kept.

import { callError, environmentError, QuorateError } from '../../base/errors.ts'
import { acquireLock } from '../../progress/store/lock.ts'
import { fetchWork } from '../acts.ts'
import { removeSchedule } from '../backup/scheduler.ts'
import { listBegunExams, readClassAttempt } from '../exam/attempt.ts'
import { refuseWhileGrading } from '../locks.ts'
import type { LockedWork } from '../open.ts'
import {
  archiveClass,
  leaveServer,
  listUngradedExams,
  listUngradedWork,
  removeAbandonedSeats,
  removeExam,
  removeLearner
} from '../remove.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import { type ClassMember, getShellLock, requireNamedLearners } from '../store.ts'
import { type ClassWork, type Done, forLearners, type OnDone } from '../work.ts'

/** The removal would lose this work. */
export interface Losses {
  readonly unfetched: readonly ClassMember[]
  readonly ungraded: readonly { readonly learner: ClassMember; readonly labs: readonly string[] }[]
  readonly ungradedExams: readonly { readonly learner: ClassMember; readonly exam: string }[]
}

export interface RemovalListener {
  readonly onFetching: () => void
  readonly confirm: (learners: readonly ClassMember[], losses: Losses) => Promise<boolean>
  readonly onDone: OnDone<void>
}

export interface ClassRemovalListener extends RemovalListener {
  /** Parts of the class stay on its servers because of these errors. */
  readonly onStaying: (errors: readonly QuorateError[]) => void
  readonly onScheduleStaying: (error: unknown) => void
}

export interface RemovedClass {
  /** The results have only the learners whose seats are gone. */
  readonly results: readonly Done<void>[]
  /** This file has the register of the class. */
  readonly archive: string
  /** The text names the servers that still have parts of the class. It is empty if there are none. */
  readonly forgotten: string
}

/** Fetches the work a last time, and finds the learners who would lose something. */
const findLosses = async (
  work: ClassWork,
  learners: readonly ClassMember[],
  onFetching: () => void
): Promise<Losses> => {
  const used = learners.filter(({ fetchedAt }) => fetchedAt !== undefined)
  if (used.length > 0) onFetching()
  const fetches = await forLearners(work, used, (seat, learner) => fetchWork(work, seat, learner))
  const labsOfEach = await Promise.all(
    used.map(async (learner) => ({ learner, labs: await listUngradedWork(work.open, learner) }))
  )
  const ungradedExams: Losses['ungradedExams'][number][] = []
  for (const learner of learners)
    for (const exam of await listUngradedExams(work.open, learner)) ungradedExams.push({ learner, exam })
  return {
    unfetched: fetches.flatMap((done) => ('error' in done ? done.learner : [])),
    ungraded: labsOfEach.filter(({ labs }) => labs.length > 0),
    ungradedExams
  }
}

/** No names mean all learners. @throws environment error `class-grading` */
const requireIdleLearners = async (work: LockedWork, names: readonly string[]): Promise<readonly ClassMember[]> => {
  const learners = requireNamedLearners(work.open.register, names)
  await refuseWhileGrading(work.home, names.length === 0 ? undefined : learners)
  return learners
}

const removeSeats = async (work: LockedWork, learners: readonly ClassMember[], listener: RemovalListener) => {
  if (!(await listener.confirm(learners, await findLosses(work, learners, listener.onFetching)))) return undefined
  const results = await forLearners(
    work,
    learners,
    (seat, learner) => removeLearner(work, seat, learner),
    listener.onDone
  )
  return { results, errors: await removeAbandonedSeats(work) }
}

/** Removes the seats of some learners. @returns undefined if the instructor declines */
export const removeLearners = async (
  work: LockedWork,
  names: readonly string[],
  listener: RemovalListener
): Promise<readonly Done<void>[] | undefined> =>
  (await removeSeats(work, await requireIdleLearners(work, names), listener))?.results

/**
 * Removes all seats, leaves the servers, and archives the register.
 * @param mayForget lets the class end although a server still has parts of it
 * @returns undefined if the instructor declines
 * @throws environment error `class-remains`
 */
export const removeClass = async (
  work: LockedWork,
  mayForget: boolean,
  listener: ClassRemovalListener
): Promise<RemovedClass | undefined> => {
  const { open } = work
  const learners = await requireIdleLearners(work, [])
  // The copy of an open shell would stay on its server.
  await (await acquireLock(getShellLock(work.home), work.command)).release()
  const removed = await removeSeats(work, learners, listener)
  if (removed === undefined) return undefined
  const stays = [...removed.errors]
  for (const server of open.register.servers) {
    const seats = [...open.register.learners.map(({ seat }) => seat), ...open.register.abandoned]
    if (seats.some((seat) => seat.server === server.fingerprint)) continue
    await leaveServer(work, server).catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error
      stays.push(error)
    })
  }
  listener.onStaying(stays)
  const left = open.register.servers.map(({ addresses }) => addresses[0]).join(', ')
  if (left !== '' && !mayForget) throw environmentError('class-remains', { servers: left })
  await removeSchedule(open).catch(listener.onScheduleStaying)
  const archive = await archiveClass(open, learners)
  return { results: removed.results.filter((done) => !('error' in done)), archive, forgotten: left }
}

/**
 * Removes the saved controllers of a graded exam. Each result says whether the learner has taken the exam.
 * @returns undefined if the instructor declines
 */
export const removeGradedExams = async (
  work: LockedWork,
  names: readonly string[],
  exam: string,
  listener: { readonly confirm: () => Promise<boolean>; readonly onDone: OnDone<boolean> }
): Promise<readonly Done<boolean>[] | undefined> => {
  const learners = await requireIdleLearners(work, names)
  // The course may have lost an exam that is still saved.
  const known = new Set((await Promise.all(learners.map((learner) => listBegunExams(work.home, learner)))).flat())
  if (!known.has(exam))
    throw callError('class-exam-not-begun', { exam: exam.slice(0, 80), known: [...known].join(', ') })
  if (work.open.register.exam === exam) throw callError('exam-other-held', { exam })
  if (!(await listener.confirm())) return undefined
  const remove = async (seat: SeatOnMachine, learner: ClassMember): Promise<boolean> => {
    const attempt = await readClassAttempt(work.home, learner, exam)
    if (attempt === undefined) return false
    if (attempt.gradedAt === undefined && !attempt.isLost) throw environmentError('class-exam-ungraded', { exam })
    await removeExam(work, seat, learner, exam, attempt)
    return true
  }
  return forLearners(work, learners, remove, listener.onDone)
}
