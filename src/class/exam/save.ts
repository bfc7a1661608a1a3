// Saves a learner's exam where the learner cannot reach it: the controllers as copies in the project of the class, and the files
// on the instructor's machine. It needs nothing of the desk, which may be wrecked.

import { environmentError, Interrupted, QuorateError } from '../../common/errors.ts'
import { forEachNode, nodeNames } from '../../common/topology.ts'
import { removeInstance } from '../../engine/lxd/template.ts'
import { drillPoint, endSnapshotName, sittingKey } from '../../lab/snapshots/snapshot-names.ts'
import type { Home } from '../../lab/store/home.ts'
import { appendJournal } from '../../lab/store/journal.ts'
import { readRecord, type SnapshotRecord, writeRecord } from '../../lab/store/record.ts'
import { allOf } from '../../runtime/all-of.ts'
import { withDesk } from '../acts.ts'
import { copyController, findLab, type Original, originalOf, type Running, readRunning } from '../copies/controllers.ts'
import { fetchHostFiles, hasHostFiles, removeHostFiles } from '../copies/host-files.ts'
import { classProject, savedName } from '../names.ts'
import { copyHome, fetchHome } from '../seats/home-copy.ts'
import type { SeatOnSite } from '../seats/seat.ts'
import type { Site } from '../servers/reach.ts'
import { fetchedHome, type Learner } from '../store.ts'
import type { ClassWork } from '../work.ts'
import { type ClassAttempt, keptHome, listClassAttempts, writeClassAttempt } from './attempt.ts'
import { sittingOf } from './clock.ts'

/** One learner's exam, and the seat on which it was taken. */
export interface Sitting {
  readonly work: ClassWork
  readonly seat: SeatOnSite
  readonly learner: Learner
  readonly exam: string
}

export const savedOriginal = ({ open }: ClassWork, learner: Learner, exam: string): Original => ({
  project: classProject(open.record.id),
  nameOf: (node) => savedName(learner.id, exam, node)
})

const none = { type: 'none' }

const copyToClass = ({ work, seat, learner, exam }: Sitting, original: Original): Promise<void> => {
  const { project, nameOf } = savedOriginal(work, learner, exam)
  const [client, devices] = [work.serverPool.client(seat.site, project), { eth0: none, eth1: none, archive: none }]
  return allOf(
    nodeNames.map((node) => copyController(client, original, node, { name: nameOf(node), devices }, work.job.signal))
  )
}

const store = async ({ work, learner, exam }: Sitting, attempt: ClassAttempt): Promise<ClassAttempt> => {
  await writeClassAttempt(work.open.home, learner, exam, attempt)
  return attempt
}

const placeOf = ({ seat: { id, server, member } }: Learner): ClassAttempt['seat'] => ({ id, server, member })

/** Whether work on the desk succeeds, at the second try at the latest. */
const succeeds = async (ask: () => Promise<unknown>, tries = 2): Promise<boolean> => {
  try {
    await ask()
    return true
  } catch (error) {
    if (error instanceof Interrupted) throw error
    return tries > 1 && succeeds(ask, tries - 1)
  }
}

/** What runs on the controllers. It takes seconds, so it is asked before the end. */
export const lookAhead = async ({ work: { open }, seat, learner }: Sitting): Promise<Running> => {
  const fetched = fetchedHome(open.home, learner)
  const record = await findLab(seat, fetched, open.record.release)
  return record === undefined ? {} : readRunning(seat, fetched, record)
}

/** Dates the end of an exam whose seat has just been frozen, and keeps its journal. */
export const stopAttempt = async (sitting: Sitting, attempt: ClassAttempt, running: Running): Promise<ClassAttempt> => {
  const { work, seat, learner, exam } = sitting
  const { home } = work.open
  const kept = keptHome(home, learner, exam)
  const stoppedAt = new Date().toISOString()
  const { begunAt, endsAt } = attempt
  await copyHome(fetchedHome(home, learner), kept)
  // They may be those of an earlier sitting.
  await removeHostFiles(kept)
  const desk: Pick<SeatOnSite, 'run'> = { run: (script, options) => seat.run(script, { ...options, seconds: 30 }) }
  // A desk that is stopped was fetched when it was closed.
  const isWhole = (await seat.deskState()) === 'stopped' || (await succeeds(() => fetchHome(desk, kept)))
  await appendJournal(
    kept,
    { event: 'exam-stopped', exam, begunAt, endsAt, at: stoppedAt },
    { event: 'exam-ended', exam }
  )
  return store(sitting, {
    ...attempt,
    stoppedAt,
    seat: placeOf(learner),
    running,
    ...(!isWhole && { isPartial: true })
  })
}

/** A drill that runs at the end has put its fault into the controllers, so the state from before it is the learner's work. */
const findBeforeDrill = async ({ seat }: Sitting, kept: Home): Promise<SnapshotRecord | undefined> => {
  const said = (await readRecord(kept).catch(() => undefined))?.snapshots.find(({ name }) => name === drillPoint)
  return said && /^s-[0-9a-f]{10}$/.test(said.key) && (await seat.hasSnapshots(said.key)) ? said : undefined
}

const atSnapshot = ({ project, nameOf }: Original, snapshot: Pick<SnapshotRecord, 'key'>): Original => ({
  project,
  nameOf: (node) => `${nameOf(node)}/${snapshot.key}`
})

/** A cluster that was frozen needs a moment to form again, so its health is that from before. */
const merge = (before: Running, after: Running): Promise<Running> =>
  forEachNode(async (node) => {
    const now = after[node] ?? before[node]
    const health = Object.entries({ ...now?.health, ...before[node]?.health })
    return now && { ...now, health: Object.fromEntries(health.filter(([service]) => now.services.includes(service))) }
  })

/** Whether the learner's controllers still have the end of this sitting. */
export const hasEndSnapshots = (
  { seat, exam }: Pick<Sitting, 'seat' | 'exam'>,
  attempt: ClassAttempt
): Promise<boolean> => seat.hasSnapshots(sittingKey(exam, sittingOf(attempt)))

/**
 * Saves an exam that is stopped. Its gate stays frozen.
 * @param inTurn runs the copying when the machine has room for it
 */
export const saveAttempt = async (
  sitting: Sitting,
  stopped: ClassAttempt,
  inTurn: (copy: () => Promise<void>) => Promise<void>
): Promise<ClassAttempt> => {
  const { work, seat, learner, exam } = sitting
  const kept = keptHome(work.open.home, learner, exam)
  let attempt: ClassAttempt = { ...stopped, trouble: undefined }
  const record = await findLab(seat, kept, work.open.record.release)
  const beforeDrill = record && (await findBeforeDrill(sitting, kept))
  if (!attempt.isCopied) {
    if (record === undefined) return store(sitting, { ...attempt, isLost: true })
    await writeRecord(kept, { ...record, snapshots: beforeDrill ? [beforeDrill] : [] })
    const hasFiles = hasHostFiles(kept) || (await succeeds(() => withDesk(seat, () => fetchHostFiles(seat, kept))))
    await inTurn(async () => {
      const key = sittingKey(exam, sittingOf(attempt))
      if (!(await seat.hasSnapshots(key))) {
        // Again, for a controller that was just starting.
        await seat.freeze()
        await seat.saveSnapshots(key)
      }
      await copyToClass(sitting, atSnapshot(originalOf(seat, record), beforeDrill ?? { key }))
    })
    attempt = await store(sitting, { ...attempt, isCopied: true, ...(!hasFiles && { isPartial: true }) })
  }
  await seat.thawControllers()
  // Asked again for the services that the learner has started in the last seconds.
  const ask = async (): Promise<Running> => (record ? readRunning(seat, kept, record) : {})
  const after = await ((await seat.deskState()) === 'stopped' ? withDesk(seat, ask) : ask())
  const running = beforeDrill?.machines ?? (await merge(attempt.running ?? {}, after))
  return store(sitting, { ...attempt, running, savedAt: new Date().toISOString() })
}

/**
 * Earlier releases saved an exam as a snapshot of the learner's own controllers. This copies it out of the learner's reach.
 * @throws environment error `class-exam-lost`
 */
export const adoptAttempt = async (sitting: Sitting, attempt: ClassAttempt): Promise<ClassAttempt> => {
  const { work, seat, learner, exam } = sitting
  if (attempt.savedAt === undefined || attempt.seat !== undefined) return attempt
  const record = await readRecord(keptHome(work.open.home, learner, exam))
  const snapshot = record?.snapshots.find(({ name }) => name === endSnapshotName({ id: exam }))
  const present = await findLab(seat, keptHome(work.open.home, learner, exam), work.open.record.release)
  if (snapshot === undefined || present === undefined || present.id !== record?.id)
    throw environmentError('class-exam-lost', { exam })
  await copyToClass(sitting, atSnapshot(originalOf(seat, present), snapshot))
  return store(sitting, { ...attempt, seat: placeOf(learner), running: snapshot.machines, isCopied: true })
}

/** Adopts all exams of a learner that still exist. */
export const adoptAttempts = async (work: ClassWork, seat: SeatOnSite, learner: Learner): Promise<void> => {
  for (const { exam, ...attempt } of await listClassAttempts(work.open.home, learner)) {
    await adoptAttempt({ work, seat, learner, exam }, attempt).catch((error: unknown) => {
      if (!(error instanceof QuorateError && error.code === 'class-exam-lost')) throw error
    })
  }
}

/** Removes saved exams of a learner from one machine. */
export const removeSaved = async (
  work: ClassWork,
  site: Site,
  learner: Learner,
  exams: readonly string[]
): Promise<void> => {
  const project = classProject(work.open.record.id)
  if ((await work.serverPool.client(site).find(`/1.0/projects/${project}`)) === undefined) return
  const client = work.serverPool.client(site, project)
  for (const exam of exams)
    for (const node of nodeNames) await removeInstance(client, savedName(learner.id, exam, node), work.job.signal)
}
