// The instructor's own record of a learner's exam, with the journal and the files from its end.

import { join } from 'node:path'
import * as z from 'zod'
import { namesIn } from '../../course/sources.ts'
import { environmentError, type QuorateError } from '../../errors.ts'
import { readJson, writeJson } from '../../lab/store/files.ts'
import { type Home, homeOf } from '../../lab/store/home.ts'
import { machinesSchema } from '../../lab/store/record.ts'
import { fetchedHome, type Learner } from '../store.ts'

/** Times are by the instructor's clock. Each step of the saving adds a key, so that it goes on where it was interrupted. */
const attemptSchema = z.object({
  begunAt: z.iso.datetime(),
  /** Since then the controllers are frozen, and the journal is kept. */
  stoppedAt: z.iso.datetime().optional(),
  /** Where that was. Earlier releases have none: their exams are snapshots of the learner's own controllers. */
  seat: z.object({ id: z.string(), server: z.string(), member: z.string().optional() }).optional(),
  running: machinesSchema.partial().optional(),
  isCopied: z.literal(true).optional(),
  savedAt: z.iso.datetime().optional(),
  /** The learner had no controllers at the end. */
  isLost: z.literal(true).optional(),
  /** The desk did not give its files at the end: the journal is that of the last fetch, and the backup store may be missing. */
  isPartial: z.literal(true).optional(),
  /** Why the last try to save it failed. */
  trouble: z.string().optional(),
  gradedAt: z.iso.datetime().optional()
})
export type ClassAttempt = z.infer<typeof attemptSchema>

const examsFolder = (home: Home, learner: Learner): string => join(fetchedHome(home, learner).folder, 'exams')

export const keptHome = (home: Home, learner: Learner, exam: string): Home =>
  homeOf({ QUORATE_HOME: join(examsFolder(home, learner), exam) })

const fileOf = (home: Home, learner: Learner, exam: string): string =>
  join(keptHome(home, learner, exam).folder, 'attempt.json')

export const readClassAttempt = (home: Home, learner: Learner, exam: string): Promise<ClassAttempt | undefined> =>
  readJson(fileOf(home, learner, exam), attemptSchema)

export const writeClassAttempt = (home: Home, learner: Learner, exam: string, attempt: ClassAttempt): Promise<void> =>
  writeJson(fileOf(home, learner, exam), attempt)

/** All exams that a learner has begun, the latest first. */
export const listClassAttempts = async (
  home: Home,
  learner: Learner
): Promise<readonly (ClassAttempt & { readonly exam: string })[]> => {
  const exams = await namesIn(examsFolder(home, learner))
  const all = await Promise.all(
    exams.map(async (exam) => ({ exam, read: await readClassAttempt(home, learner, exam) }))
  )
  return all
    .flatMap(({ exam, read }) => (read ? { ...read, exam } : []))
    .sort((one, other) => other.begunAt.localeCompare(one.begunAt))
}

/** Whether nothing is left to save. */
export const isSettled = ({ savedAt, isLost }: ClassAttempt): boolean => savedAt !== undefined || isLost === true

/** The exam whose only state is on the controllers that a learner has now. */
export const findUnsaved = async (home: Home, learner: Learner) =>
  (await listClassAttempts(home, learner)).find(
    (one) => !isSettled(one) && (one.seat === undefined || one.seat.id === learner.seat.id)
  )

/** For work that would thaw the controllers. @throws environment error `class-exam-unsaved` */
export const refuseWhileFrozen = async (home: Home, learner: Learner): Promise<void> => {
  const unsaved = await findUnsaved(home, learner)
  if (unsaved?.stoppedAt !== undefined) throw environmentError('class-exam-unsaved', unsaved)
}

/** The error for an exam that cannot be graded, if it is one. */
export const errorOfAttempt = (exam: string, attempt: ClassAttempt): QuorateError | undefined => {
  if (attempt.isLost) return environmentError('class-exam-lost', { exam })
  return attempt.savedAt === undefined ? environmentError('class-exam-unsaved', { ...attempt, exam }) : undefined
}
