// This module saves a learner's exam: the controllers as copies in the project of the class, and the files on the
// instructor's machine. The save does not depend on the desk, which may be broken.

import { waitForAll } from '../../base/all-of.ts'
import { environmentError, Interrupted, QuorateError } from '../../base/errors.ts'
import { nodeNames } from '../../base/topology.ts'
import { removeInstance } from '../../engines/lxd/template.ts'
import { findAttempts } from '../../progress/journal/attempts.ts'
import { appendJournal, readAllLines } from '../../progress/journal/journal.ts'
import { drillPoint, nameEndSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import type { Home } from '../../progress/store/home.ts'
import { readManifest, type SavedSnapshot, writeManifest } from '../../progress/store/manifest.ts'
import { withDesk } from '../acts.ts'
import { copyController, findManifest, locateOriginal, type Original, readRunning } from '../copies/controllers.ts'
import { fetchHostFiles, removeHostFiles } from '../copies/host-files.ts'
import { deskHome, nameClassProject, nameSavedController } from '../names.ts'
import { copyHome, fetchHome } from '../seats/home-copy.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import type { ServerMachine } from '../servers/reach.ts'
import { type ClassMember, locateFetchedDesk } from '../store.ts'
import type { ClassWork } from '../work.ts'
import { type ClassAttempt, listClassAttempts, locateExamHome, writeClassAttempt } from './attempt.ts'
import { countSittings, dateSittingEnd } from './clock.ts'

/** This object has one learner's exam, and the seat on which the exam was taken. */
export interface Sitting {
  readonly work: ClassWork
  readonly seat: SeatOnMachine
  readonly learner: ClassMember
  readonly exam: string
}

export const locateSavedExam = ({ open }: ClassWork, learner: ClassMember, exam: string): Original => ({
  project: nameClassProject(open.register.id),
  nameOf: (node) => nameSavedController(learner.id, exam, node)
})

const none = { type: 'none' }

const copyToClass = ({ work, seat, learner, exam }: Sitting, original: Original): Promise<void> => {
  const { project, nameOf } = locateSavedExam(work, learner, exam)
  const [client, devices] = [work.serverPool.client(seat.machine, project), { eth0: none, eth1: none, archive: none }]
  return waitForAll(
    nodeNames.map((node) => copyController(client, original, node, { name: nameOf(node), devices }, work.job.signal))
  )
}

const store = async ({ work, learner, exam }: Sitting, attempt: ClassAttempt): Promise<ClassAttempt> => {
  await writeClassAttempt(work.open.home, learner, exam, attempt)
  return attempt
}

const placeOf = ({ seat: { id, server, member } }: ClassMember): ClassAttempt['seat'] => ({ id, server, member })

/** Tells whether work on the desk succeeds, at the second try at the latest. */
const succeeds = async (ask: () => Promise<unknown>, tries = 2): Promise<boolean> => {
  try {
    await ask()
    return true
  } catch (error) {
    if (error instanceof Interrupted) throw error
    return tries > 1 && succeeds(ask, tries - 1)
  }
}

/** The desk gets these seconds to end the exam in good order. A save counts as late only after a longer time. */
const deskTime = 90

/** Waits until the desk has switched the controllers off. A broken desk does not hold up the save. */
export const waitForDesk = (seat: SeatOnMachine, attempt: ClassAttempt, endsAt: number): Promise<unknown> => {
  const seconds = Math.max(5, deskTime - Math.max(0, Math.round((Date.now() - endsAt) / 1000)))
  const hasEnded = `[ "$(grep -c '"event":"exam-ended"' ${deskHome.journal})" -ge ${countSittings(attempt)} ]`
  return succeeds(() => seat.run(`until ${hasEnded}; do sleep 0.3; done`, { seconds }), 1)
}

/** Cuts the power of controllers that still run, keeps the files of the desk, and dates the end of the exam. */
export const stopAttempt = async (sitting: Sitting, attempt: ClassAttempt, endsAt: number): Promise<ClassAttempt> => {
  const { work, seat, learner, exam } = sitting
  const { home, register: ofClass } = work.open
  const [fetched, kept] = [locateFetchedDesk(home, learner), locateExamHome(home, learner, exam)]
  const wasOff = !(await seat.controllers()).some(({ isOn }) => isOn)
  const manifest = await findManifest(seat, fetched, ofClass.release)
  const ask = () => (manifest ? readRunning(seat, fetched, manifest) : Promise.resolve({}))
  const running = await (wasOff ? withDesk(seat, ask) : ask()).catch(() => ({}))
  // The desk stops, too, because its program could start a controller again.
  if (!wasOff) await seat.stop()
  const now = Date.now()
  const desk: Pick<SeatOnMachine, 'run'> = { run: (script, options) => seat.run(script, { ...options, seconds: 30 }) }
  await copyHome(fetched, kept)
  // The files may be from an earlier sitting.
  await removeHostFiles(kept)
  const fetchFiles = async (): Promise<void> => {
    await fetchHome(desk, kept)
    await fetchHostFiles(seat, kept)
  }
  const partial = (await succeeds(() => withDesk(seat, fetchFiles))) ? {} : ({ isPartial: true } as const)
  const deskMinutes = findAttempts(await readAllLines(kept)).get(exam)?.extraMinutes
  const dated = dateSittingEnd(attempt, { now, endsAt, wasOff, deskMinutes })
  const times = { begunAt: dated.begunAt, endsAt: dated.endsAt, stoppedAt: dated.stoppedAt }
  await appendJournal(kept, { event: 'exam-stopped', exam, ...times, ...partial }, { event: 'exam-ended', exam })
  return store(sitting, { ...dated, seat: placeOf(learner), running, ...partial })
}

/** If a drill runs at the end, the controllers have its fault, so the learner's work is the state before the drill. */
const findBeforeDrill = async ({ seat }: Sitting, kept: Home): Promise<SavedSnapshot | undefined> => {
  const said = (await readManifest(kept).catch(() => undefined))?.snapshots.find(({ name }) => name === drillPoint)
  return said && /^s-[0-9a-f]{10}$/.test(said.key) && (await seat.hasSnapshots(said.key)) ? said : undefined
}

/** Copies the controllers of a stopped exam. `inTurn` runs the copy when the machine has room for it. */
export const saveAttempt = async (
  sitting: Sitting,
  stopped: ClassAttempt,
  inTurn: (copy: () => Promise<void>) => Promise<void>
): Promise<ClassAttempt> => {
  const { work, seat, learner, exam } = sitting
  const kept = locateExamHome(work.open.home, learner, exam)
  const attempt: ClassAttempt = { ...stopped, trouble: undefined }
  const manifest = await findManifest(seat, kept, work.open.register.release)
  if (manifest === undefined) return store(sitting, { ...attempt, isLost: true })
  const beforeDrill = await findBeforeDrill(sitting, kept)
  await writeManifest(kept, { ...manifest, snapshots: beforeDrill ? [beforeDrill] : [] })
  await inTurn(() => copyToClass(sitting, locateOriginal(seat, manifest, beforeDrill?.key)))
  const running = beforeDrill?.machines ?? attempt.running
  return store(sitting, { ...attempt, running, savedAt: new Date().toISOString() })
}

/**
 * Earlier releases saved an exam as a snapshot of the learner's own controllers. This function copies such an exam out
 * of the learner's reach.
 * @throws environment error `class-exam-lost`
 */
export const adoptAttempt = async (sitting: Sitting, attempt: ClassAttempt): Promise<ClassAttempt> => {
  const { work, seat, learner, exam } = sitting
  if (attempt.savedAt === undefined || attempt.seat !== undefined) return attempt
  const manifest = await readManifest(locateExamHome(work.open.home, learner, exam))
  const snapshot = manifest?.snapshots.find(({ name }) => name === nameEndSnapshot({ id: exam }))
  const present = await findManifest(seat, locateExamHome(work.open.home, learner, exam), work.open.register.release)
  if (snapshot === undefined || present === undefined || present.id !== manifest?.id)
    throw environmentError('class-exam-lost', { exam })
  await copyToClass(sitting, locateOriginal(seat, present, snapshot.key))
  return store(sitting, { ...attempt, seat: placeOf(learner), running: snapshot.machines })
}

/** Adopts all exams of a learner that still exist. */
export const adoptAttempts = async (work: ClassWork, seat: SeatOnMachine, learner: ClassMember): Promise<void> => {
  for (const { exam, ...attempt } of await listClassAttempts(work.open.home, learner)) {
    await adoptAttempt({ work, seat, learner, exam }, attempt).catch((error: unknown) => {
      if (!(error instanceof QuorateError && error.code === 'class-exam-lost')) throw error
    })
  }
}

/** Removes saved exams of a learner from one machine. */
export const removeSavedExams = async (
  work: ClassWork,
  machine: ServerMachine,
  learner: ClassMember,
  exams: readonly string[]
): Promise<void> => {
  const project = nameClassProject(work.open.register.id)
  if ((await work.serverPool.client(machine).find(`/1.0/projects/${project}`)) === undefined) return
  const client = work.serverPool.client(machine, project)
  for (const exam of exams)
    for (const node of nodeNames)
      await removeInstance(client, nameSavedController(learner.id, exam, node), work.job.signal)
}
