// This module stores the instructor's own data on a learner's exam, with the journal and the files from its end.

import { join } from 'node:path'
import * as z from 'zod'
import { environmentError, QuorateError, toQuorateError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import { listFolderNames } from '../../course/load/files.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import { type Home, locateHome } from '../../progress/store/home.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { machinesSchema } from '../../progress/store/manifest.ts'
import { type ClassMember, getExamLock, locateFetchedHome } from '../store.ts'

const reopeningSchema = z.object({
  at: z.iso.datetime(),
  minutes: z.number(),
  reason: z.string(),
  /** The learner continued at this time. Until then, the exam stays saved as it was. */
  begunAt: z.iso.datetime().optional()
})
export type Reopening = z.infer<typeof reopeningSchema>

/** Times are by the instructor's clock. Each step of the save adds a key, so that an interrupted save can continue. */
const attemptSchema = z.object({
  begunAt: z.iso.datetime(),
  /** The clock has granted this extra time. A mistake in the adjustments does not take it back. */
  extraMinutes: z.number().optional(),
  reopenings: z.array(reopeningSchema).optional(),
  /** The exam's time ended, or would have ended, at this time. The key is written together with `stoppedAt`. */
  endsAt: z.iso.datetime().optional(),
  /** The work on the controllers ended at this time. The journal is kept from then on. */
  stoppedAt: z.iso.datetime().optional(),
  /** The exam was taken on this seat. Earlier releases lack the key, and saved exams as the learner's snapshots. */
  seat: z.object({ id: z.string(), server: z.string(), member: z.string().optional() }).optional(),
  running: machinesSchema.partial().optional(),
  /** Only earlier releases wrote this key. It means that the learner could continue until the exam was saved. */
  isThawedEarly: z.literal(true).optional(),
  savedAt: z.iso.datetime().optional(),
  /** The learner had no controllers at the end. */
  isLost: z.literal(true).optional(),
  /** The desk did not deliver its files. The journal comes from the last fetch, and the backups may be missing. */
  isPartial: z.literal(true).optional(),
  /** The last try to save the exam failed for this reason. */
  trouble: z.string().optional(),
  gradedAt: z.iso.datetime().optional(),
  /** The instructor has deleted the saved controllers. */
  isRemoved: z.literal(true).optional()
})
export type ClassAttempt = z.infer<typeof attemptSchema>

const examsFolder = (home: Home, learner: ClassMember): string => join(locateFetchedHome(home, learner).folder, 'exams')

export const locateExamHome = (home: Home, learner: ClassMember, exam: string): Home =>
  locateHome({ QUORATE_HOME: join(examsFolder(home, learner), exam) })

const fileOf = (home: Home, learner: ClassMember, exam: string): string =>
  join(locateExamHome(home, learner, exam).folder, 'attempt.json')

/** A learner's time depends on this one file, so it is kept twice. @throws environment error `class-attempt-damaged` */
export const readClassAttempt = (home: Home, learner: ClassMember, exam: string): Promise<ClassAttempt | undefined> => {
  const path = fileOf(home, learner, exam)
  return readJson(path, attemptSchema).catch(async (error: unknown) => {
    const backup = await readJson(`${path}.backup`, attemptSchema).catch(() => undefined)
    if (backup === undefined) throw environmentError('class-attempt-damaged', { path, exam }, error)
    return backup
  })
}

export const writeClassAttempt = async (
  home: Home,
  learner: ClassMember,
  exam: string,
  attempt: ClassAttempt
): Promise<void> => {
  await writeJson(`${fileOf(home, learner, exam)}.backup`, attempt)
  await writeJson(fileOf(home, learner, exam), attempt)
}

const grantFile = (home: Home, learner: ClassMember, exam: string): string =>
  join(locateFetchedHome(home, learner).folder, `extra-time-${exam}.json`)

/** Reads the minutes of extra time that the clock has last granted to a learner, who need not have begun. */
export const readGrant = async (home: Home, learner: ClassMember, exam: string): Promise<number> =>
  (await readJson(grantFile(home, learner, exam), z.object({ minutes: z.number() })).catch(() => undefined))?.minutes ??
  0

export const writeGrant = (home: Home, learner: ClassMember, exam: string, minutes: number): Promise<void> =>
  writeJson(grantFile(home, learner, exam), { minutes })

export const changeClassAttempt = async (
  home: Home,
  learner: ClassMember,
  exam: string,
  changes: Partial<Omit<ClassAttempt, 'begunAt'>>
): Promise<void> => {
  const attempt = await readClassAttempt(home, learner, exam)
  if (attempt !== undefined) await writeClassAttempt(home, learner, exam, { ...attempt, ...changes })
}

/** Returns an error instead of throwing it, so that the file of one learner cannot stop work on the whole class. */
export const readAttemptOrError = (
  home: Home,
  learner: ClassMember,
  exam: string
): Promise<ClassAttempt | QuorateError | undefined> =>
  readClassAttempt(home, learner, exam).catch((error: unknown) => toQuorateError(error, home.folder))

/** Lists the ids of all exams that a learner has begun. */
export const listBegunExams = async (home: Home, learner: ClassMember): Promise<readonly string[]> =>
  listFolderNames(examsFolder(home, learner))

const readAll = async (home: Home, learner: ClassMember) =>
  Promise.all(
    (await listBegunExams(home, learner)).map(async (exam) => ({
      exam,
      read: await readAttemptOrError(home, learner, exam)
    }))
  )

export type ListedAttempt = ClassAttempt & { readonly exam: string }

/** Lists the readable attempts of a learner, the latest first. */
export const listClassAttempts = async (home: Home, learner: ClassMember): Promise<readonly ListedAttempt[]> =>
  (await readAll(home, learner))
    .flatMap(({ exam, read }) => (read === undefined || read instanceof QuorateError ? [] : { ...read, exam }))
    .sort((one, other) => other.begunAt.localeCompare(one.begunAt))

export const listDamagedAttempts = async (
  home: Home,
  learner: ClassMember
): Promise<readonly { readonly exam: string; readonly error: QuorateError }[]> =>
  (await readAll(home, learner)).flatMap(({ exam, read }) =>
    read instanceof QuorateError ? { exam, error: read } : []
  )

/** An attempt is settled when nothing is left to save. */
export const isSettled = ({ savedAt, isLost }: ClassAttempt): boolean => savedAt !== undefined || isLost === true

/** Such an exam exists only on its server. */
export const isAwaitingGrade = ({ savedAt, gradedAt, isRemoved }: ClassAttempt): boolean =>
  savedAt !== undefined && gradedAt === undefined && !isRemoved

/** Finds the attempt whose only state is on the controllers that a learner has now. */
const findUnsavedAttempt = async (home: Home, learner: ClassMember) =>
  (await listClassAttempts(home, learner)).find(
    (one) => !isSettled(one) && (one.seat === undefined || one.seat.id === learner.seat.id)
  )

/**
 * Earlier releases held exams on the learner's own seat, where a return to the homework would destroy an unsaved exam.
 * @throws environment error `class-exam-too-old`
 */
export const refuseExamsOnOwnSeats = async (home: Home, learners: readonly ClassMember[]): Promise<void> => {
  for (const learner of learners.filter(({ seat }) => seat.exam === undefined)) {
    const unsaved = await findUnsavedAttempt(home, learner)
    if (unsaved) throw environmentError('class-exam-too-old', { exam: unsaved.exam, name: learner.student })
  }
}

/**
 * Waits while `class exam` saves the controllers. Work that would start the controllers calls this function first.
 * @throws environment error `class-exam-unsaved` if nothing saves the controllers, or the save has failed
 */
export const waitUntilSaved = async (home: Home, learner: ClassMember, signal: AbortSignal): Promise<void> => {
  // An exam on the learner's own seat is not saved by any command, so no wait would help.
  if (learner.seat.exam === undefined) return refuseExamsOnOwnSeats(home, [learner])
  for (; ; await pause(500, signal)) {
    const isSaving = (await findHolder(getExamLock(home))) !== undefined
    const unsaved = await findUnsavedAttempt(home, learner)
    if (unsaved?.stoppedAt === undefined) return
    if (!isSaving || unsaved.trouble !== undefined) throw environmentError('class-exam-unsaved', unsaved)
  }
}

/** Returns an error if the exam cannot be graded. */
export const findAttemptError = (exam: string, attempt: ClassAttempt | QuorateError): QuorateError | undefined => {
  if (attempt instanceof QuorateError) return attempt
  if (attempt.isRemoved) return environmentError('class-exam-removed', { exam })
  if (attempt.isLost) return environmentError('class-exam-lost', { exam })
  return attempt.savedAt === undefined ? environmentError('class-exam-unsaved', { ...attempt, exam }) : undefined
}
