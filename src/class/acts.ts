// This module has the instructor's actions on the seat of one learner.

import { existsSync } from 'node:fs'
import { environmentError } from '../base/errors.ts'
import type { Course } from '../course/course.ts'
import type { Adjustment } from '../i18n/subjects/submission-finding.ts'
import { appendJournal, parseJournal, readJournal } from '../progress/journal/journal.ts'
import { writeLearner } from '../progress/store/learner.ts'
import { readManifest, removeManifest } from '../progress/store/manifest.ts'
import { waitUntilSaved } from './exam/attempt.ts'
import { deskHome, examService } from './names.ts'
import { planRebuild } from './rebuild.ts'
import { briefDesk } from './seats/briefing.ts'
import { fetchHome, putFiles, restoreFetchedFiles } from './seats/home-copy.ts'
import type { SeatOnMachine } from './seats/seat.ts'
import type { LowLevel } from './servers/restore-trial.ts'
import { type ClassMember, locateFetchedDesk } from './store.ts'
import type { ClassWork } from './work.ts'

/** On a busy server, starting controllers and solving the whole course may take these numbers of seconds. */
const limits = { start: 600, solve: 7200 } as const

/** @throws environment error `class-desk-stopped` */
export const requireRunningDesk = async (seat: SeatOnMachine, { student }: ClassMember): Promise<void> => {
  if ((await seat.deskState()) !== 'running') throw environmentError('class-desk-stopped', { name: student })
}

/** Starts a stopped desk for as long as `use` takes. */
export const withDesk = async <T>(seat: SeatOnMachine, use: () => Promise<T>): Promise<T> => {
  const wasStopped = (await seat.deskState()) !== 'running'
  if (wasStopped) await seat.start()
  try {
    return await use()
  } finally {
    if (wasStopped) await seat.stopDesk()
  }
}

/** @param isCopyFinal is true if the desk is stopped after the fetch */
const describeFetch = (isCopyFinal: boolean): Partial<ClassMember> => ({
  fetchedAt: new Date().toISOString(),
  isCopyFinal: isCopyFinal || undefined
})

const noteFetch = ({ open }: ClassWork, learner: ClassMember, isCopyFinal: boolean): Promise<void> =>
  open.changeLearner(learner, () => describeFetch(isCopyFinal))

/** Fetches a learner's work. @returns whether there was new work */
export const fetchWork = async (work: ClassWork, seat: SeatOnMachine, learner: ClassMember): Promise<boolean> => {
  const hasGrown = await withDesk(seat, () => fetchHome(seat, locateFetchedDesk(work.open.home, learner)))
  await noteFetch(work, learner, (await seat.deskState()) !== 'running')
  return hasGrown
}

/** Call this function before a desk starts. A final copy is up to date until then, and ages from then on. */
export const noteOpening = async (work: ClassWork, learner: ClassMember): Promise<void> => {
  if (learner.isCopyFinal) await noteFetch(work, learner, false)
}

/** Starts the desk and the controllers. A learner who has none gets them, unless `isDeskOnly`. */
export const openSeat = async (seat: SeatOnMachine, isDeskOnly = false): Promise<void> => {
  await seat.start()
  const controllers = await seat.controllers()
  // A running testbed is left alone, because its learner may have switched a controller off on purpose.
  const isLeft = controllers.length === 0 ? isDeskOnly : controllers.some(({ isOn }) => isOn)
  await seat.run(isLeft ? 'true' : 'quorate up', { seconds: limits.start })
}

/** Stops a learner's seat, and fetches the work. The power goes off even if the desk fails. */
export const closeSeat = async (work: ClassWork, seat: SeatOnMachine, learner: ClassMember): Promise<void> => {
  try {
    if ((await seat.deskState()) !== 'running') return
    // `down` freezes the controllers first, from which clusters recover best. It fails without a testbed, or when busy.
    await seat.run('quorate down || true; sync')
    await fetchWork(work, seat, learner)
  } finally {
    await seat.stop()
  }
  await noteFetch(work, learner, true)
}

const buildDesk = async (
  { open }: ClassWork,
  seat: SeatOnMachine,
  learner: ClassMember,
  { hash, lowLevel, ofExam, adjustments = [] }: Building
): Promise<void> => {
  const { hostKey, hostSecret } = await seat.build(learner, hash, lowLevel, learner.seat.exam && ofExam?.volume)
  const known = { version: 1, seed: learner.seed } as const
  await writeLearner(locateFetchedDesk(open.home, learner), known)
  await putFiles(seat, [[deskHome.learner, Buffer.from(JSON.stringify(known))]])
  await briefDesk(open, seat, learner, adjustments)
  await open.changeLearner(learner, (now) => ({ seat: { ...now.seat, hostKey }, hostSecret }))
}

const markReady = async ({ open }: ClassWork, seat: SeatOnMachine, learner: ClassMember): Promise<void> => {
  // The service starts only now, because a learner who logs in earlier would work on a home that is then replaced.
  if (learner.seat.exam !== undefined) await seat.run(`systemctl enable --quiet --now ${examService}; sync`)
  const fetch = describeFetch((await seat.deskState()) !== 'running')
  await open.changeLearner(learner, (now) => ({ seat: { ...now.seat, isReady: true }, ...fetch }))
}

export interface Building {
  /** The hash identifies the recipe of the template. */
  readonly hash: string
  readonly lowLevel: LowLevel
  readonly course: Course
  /** This key names the volume for the desks of an exam, if they have a separate volume. */
  readonly ofExam?: { readonly volume: string } | undefined
  /** These adjustments belong to this learner. */
  readonly adjustments?: readonly Adjustment[]
  /** With this flag, the learner creates the controllers with the first start. */
  readonly isDeskOnly?: boolean | undefined
}

/**
 * Builds a seat and leaves it stopped, unless it is the seat of an exam. A seat that is ready gets back what it has
 * lost, such as the trust of its server.
 */
export const buildSeat = async (
  work: ClassWork,
  seat: SeatOnMachine,
  learner: ClassMember,
  building: Building
): Promise<void> => {
  const state = await seat.deskState()
  const [copy, isForExam] = [locateFetchedDesk(work.open.home, learner), learner.seat.exam !== undefined]
  const wasUsed = isForExam ? existsSync(copy.journal) : learner.fetchedAt !== undefined
  // The recovery of such a seat was interrupted, or its desk is gone.
  if (wasUsed && (state === 'absent' || !learner.seat.isReady)) {
    await recoverSeat(work, seat, learner, building)
    return
  }
  await buildDesk(work, seat, learner, building)
  if (learner.seat.isReady) {
    if (state !== 'running') await seat.stopDesk()
    return
  }
  if (!building.isDeskOnly) await seat.run(`quorate up${isForExam ? '' : '; quorate down'}`, { seconds: limits.start })
  await fetchHome(seat, copy)
  if (!isForExam) await seat.stop()
  await markReady(work, seat, learner)
}

/**
 * Gives a learner a new desk with the work that was fetched last, and leaves it running. Existing controllers stay.
 * @returns whether the controllers were kept, and otherwise the lab in which the learner continues
 */
export const recoverSeat = async (
  work: ClassWork,
  seat: SeatOnMachine,
  learner: ClassMember,
  building: Building
): Promise<{ readonly isKept: boolean; readonly lab: string | undefined }> => {
  const copy = locateFetchedDesk(work.open.home, learner)
  await waitUntilSaved(work.open.home, learner, work.job.signal)
  await work.open.changeLearner(learner, (now) => ({ seat: { ...now.seat, isReady: false } }))
  await seat.removeDesk()
  await buildDesk(work, seat, learner, building)
  const manifest = await readManifest(copy).catch(() => undefined)
  const isKept = (await seat.controllers()).filter(({ lab }) => lab === manifest?.id).length === 3
  // The seat of an exam gets its start when the learner logs in, so nothing is redone there.
  const rebuild = planRebuild(
    learner.seat.exam === undefined ? building.course : { ...building.course, labs: [] },
    await readJournal(copy)
  )
  if (!isKept) {
    await seat.removeControllers()
    await briefDesk(work.open, seat, learner, [], { isRebuilding: true })
    // The solutions run with an empty journal, which is replaced below, so that they cost the learner no credit.
    const written = await seat.run(`{ quorate up\n${rebuild.script}} >&2; cat ${deskHome.journal}`, {
      seconds: limits.solve
    })
    await briefDesk(work.open, seat, learner, building.adjustments ?? [])
    // The fetched manifest describes the lost controllers, and would name their open workspace.
    await removeManifest(copy)
    await appendJournal(copy, ...rebuild.toEvents(parseJournal(written).lines))
  }
  await restoreFetchedFiles(seat, copy, isKept ? 'with-lab' : 'without-lab')
  if (isKept) await seat.run('quorate up', { seconds: limits.start })
  await fetchHome(seat, copy)
  await markReady(work, seat, learner)
  return { isKept, lab: isKept ? undefined : rebuild.lab }
}
