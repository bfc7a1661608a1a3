// The instructor's own record of a learner's exam: its start, and the journal and the snapshot at its end.

import { randomBytes } from 'node:crypto'
import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import type { ScheduledExam } from '../../course/schema.ts'
import { deskPrefix } from '../../desk.ts'
import { ClassEngine } from '../../engine/lxd/class-engine.ts'
import { environmentError, QuorateError } from '../../errors.ts'
import type { Job } from '../../job.ts'
import { endSnapshotName, findSnapshot } from '../../lab/snapshots/snapshot-names.ts'
import { readJson, writeJson } from '../../lab/store/files.ts'
import { type Home, homeOf } from '../../lab/store/home.ts'
import { appendJournal } from '../../lab/store/journal.ts'
import { identityOf, readRecord, writeRecord } from '../../lab/store/record.ts'
import { saveExam } from '../../lab/study/exam.ts'
import { maxSlowness } from '../limits.ts'
import { fetchHome } from '../seats/home-copy.ts'
import type { SeatOnSite } from '../seats/seat.ts'
import { fetchedHome, type Learner } from '../store.ts'

/** By the instructor's clock. */
const attemptSchema = z.object({ begunAt: z.iso.datetime(), savedAt: z.iso.datetime().optional() })
export type ClassAttempt = z.infer<typeof attemptSchema>

const keptHome = (home: Home, learner: Learner, exam: string): Home =>
  homeOf({ QUORATE_HOME: join(fetchedHome(home, learner).folder, 'exams', exam) })

const fileOf = (home: Home, learner: Learner, exam: string): string =>
  join(keptHome(home, learner, exam).folder, 'attempt.json')

export const readClassAttempt = (home: Home, learner: Learner, exam: string): Promise<ClassAttempt | undefined> =>
  readJson(fileOf(home, learner, exam), attemptSchema)

export const writeClassAttempt = (home: Home, learner: Learner, exam: string, attempt: ClassAttempt): Promise<void> =>
  writeJson(fileOf(home, learner, exam), attempt)

/** Saves the learner's controllers and journal as they are now. It needs nothing of the desk, which may be wrecked. */
export const saveAttempt = async (
  { home, job }: { readonly home: Home; readonly job: Job },
  seat: SeatOnSite,
  learner: Learner,
  exam: ScheduledExam,
  { begunAt }: ClassAttempt
): Promise<void> => {
  const [copy, kept] = [fetchedHome(home, learner), keptHome(home, learner, exam.id)]
  const known = await readRecord(copy).catch(() => undefined)
  await fetchHome({ run: (script, options) => seat.run(script, { ...options, seconds: 20 }) }, copy).catch(
    (error: unknown) => {
      if (!(error instanceof QuorateError)) throw error
    }
  )
  const found = (await readRecord(copy).catch(() => undefined)) ?? known
  if (found === undefined) throw environmentError('class-no-lab', {})
  await copyFile(copy.journal, kept.journal)
  const record = { ...found, prefix: deskPrefix, snapshots: [] }
  const controllers = await new ClassEngine(seat.target).controllers(identityOf(record))
  try {
    // A gate passes no snapshot with a capital letter, so the learner can neither replace nor delete this one.
    const key = `Exam-${randomBytes(5).toString('hex')}`
    await saveExam({ home: kept, record, controllers, slowness: maxSlowness }, exam, job, key)
  } finally {
    controllers.close()
  }
  await appendJournal(kept, { event: 'exam-stopped', exam: exam.id, begunAt }, { event: 'exam-ended', exam: exam.id })
  await writeClassAttempt(home, learner, exam.id, { begunAt, savedAt: new Date().toISOString() })
}

/** Puts the saved journal and snapshot into the home of a visit, in place of what the desk says now. */
export const putSavedAttempt = async (home: Home, learner: Learner, exam: string, visited: Home): Promise<void> => {
  const kept = keptHome(home, learner, exam)
  const [saved, now] = await Promise.all([readRecord(kept), readRecord(visited)])
  if (saved === undefined || now?.id !== saved.id) throw environmentError('class-exam-lost', { exam })
  const snapshot = findSnapshot(saved, endSnapshotName({ id: exam }))
  await copyFile(kept.journal, visited.journal)
  await writeRecord(visited, {
    ...now,
    snapshots: [...now.snapshots.filter(({ name }) => name !== snapshot.name), snapshot]
  })
}
