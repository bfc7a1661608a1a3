// The instructor's machine grades a copy of a learner's testbed. The desk has no influence, and the learner works on.

import { copyFile } from 'node:fs/promises'
import { deskPrefix } from '../base/desk.ts'
import { environmentError, Interrupted, type QuorateError, toQuorateError } from '../base/errors.ts'
import { loadSigningKey } from '../grading/submission/key.ts'
import { findReturnPoint } from '../progress/snapshots/snapshot-names.ts'
import type { Home } from '../progress/store/home.ts'
import { writeLearner } from '../progress/store/learner.ts'
import {
  createManifest,
  findWorkspaceSnapshots,
  readManifest,
  type SavedSnapshot,
  writeManifest
} from '../progress/store/manifest.ts'
import { courseWorkspace } from '../progress/store/workspace-id.ts'
import { fetchWork, withDesk } from './acts.ts'
import { findManifest, locateOriginal, type Running, readRunning } from './copies/controllers.ts'
import { copyHostFiles, fetchHostFiles } from './copies/host-files.ts'
import { GradingPlace, type UseCopy } from './copies/place.ts'
import { type ClassAttempt, findAttemptError, locateExamHome } from './exam/attempt.ts'
import { adoptAttempt, locateSavedExam } from './exam/save.ts'
import { maxSlowness } from './limits.ts'
import type { LockSeat } from './locks.ts'
import { copyHome } from './seats/home-copy.ts'
import type { SeatOnMachine } from './seats/seat.ts'
import { fetchCapacity } from './servers/capacity.ts'
import { countCopies } from './servers/placement.ts'
import { runOnServer, type ServerMachine } from './servers/reach.ts'
import { type ClassMember, locateFetchedDesk, locateFetchedHome, type Seat } from './store.ts'
import { Turns } from './turns.ts'
import { withTestbedLock } from './visit.ts'
import { type ClassWork, getMachineKey, shellTurn } from './work.ts'

/** This callback grades the copy in a home, and writes the submission. `boot` starts the controllers, if needed. */
export type Examine<T> = (home: Home, boot: <R>(use: UseCopy<R>) => Promise<R>) => Promise<T>

/** These values say what the copies in a place are, and how they are to be booted. */
type Copied = Omit<Parameters<GradingPlace['boot']>[0], 'seed'>

/** This callback gets errors that do not stop a grade. `isLeft` means that the copy could not be removed. */
type OnTrouble = (learner: ClassMember, error: QuorateError, isLeft: boolean) => void

/** Finds the snapshot of a parked workspace. The result is undefined if the workspace is open. */
const findStateToCopy = async (copy: Home, workspace: string): Promise<SavedSnapshot | undefined> => {
  const manifest = await readManifest(copy)
  const point = manifest && findReturnPoint(findWorkspaceSnapshots(manifest, workspace))
  // The key comes from the desk, and goes into a path and a script.
  return point && /^s-[0-9a-f]{10}$/.test(point.key) ? point : undefined
}

export class Grader {
  readonly #work: ClassWork
  readonly #needsControllers: boolean
  readonly #onTrouble: OnTrouble
  readonly #lockSeat: LockSeat
  readonly #fixedTurn: number | undefined
  readonly #placeCounts = new Map<ServerMachine, Promise<number>>()
  readonly #turns = new Turns()

  /** @param fixedTurn is the number of the place, for a single copy */
  constructor(
    work: ClassWork,
    lockSeat: LockSeat,
    needsControllers: boolean,
    onTrouble: OnTrouble,
    fixedTurn?: number
  ) {
    this.#fixedTurn = fixedTurn
    this.#lockSeat = lockSeat
    this.#work = work
    this.#needsControllers = needsControllers
    this.#onTrouble = onTrouble
  }

  /**
   * Grades one workspace of the testbed as it is now. The lock of the testbed is held only during the copy.
   * @param choose gets the learner's files, and returns the workspace, or undefined if no controllers are needed
   */
  homework<T>(
    seat: SeatOnMachine,
    learner: ClassMember,
    choose: (home: Home) => Promise<string | undefined>,
    examine: Examine<T>
  ): Promise<T> {
    const work = this.#work
    return this.#inPlace(learner.seat, learner, examine, async (place) => {
      const hasControllers = (await seat.controllers()).length > 0
      if (!hasControllers && this.#needsControllers) throw environmentError('class-no-lab', {})
      const copy = this.#needsControllers ? await place.build(learner.seat.id) : undefined
      if ((await seat.deskState()) !== 'running') await place.note(learner.seat.id)
      const copyLab = async (): Promise<Copied> => {
        await fetchWork(work, seat, learner)
        await copyHome(locateFetchedDesk(work.open.home, learner), place.home)
        const workspace = await choose(place.home)
        const saved = workspace === undefined ? undefined : await findStateToCopy(place.home, workspace)
        // A submission has to name a testbed. A submission with only answers names the seat.
        const manifest = hasControllers
          ? await findManifest(seat, place.home, work.open.register.release)
          : { ...createManifest('lxd', deskPrefix), id: learner.seat.id }
        if (manifest === undefined) throw environmentError('class-no-lab', {})
        if (copy === undefined || workspace === undefined) return { manifest, running: {}, stopsOthers: true }
        const running: Running = saved?.machines ?? (await readRunning(seat, place.home, manifest))
        await fetchHostFiles(seat, place.home, saved?.key)
        await copy(locateOriginal(seat, manifest, saved?.key), manifest)
        return { manifest, running, stopsOthers: true }
      }
      const copied = await withDesk(seat, () => (hasControllers ? withTestbedLock(seat, copyLab) : copyLab()))
      await place.note()
      return copied
    })
  }

  /** Grades an exam as it was saved. @throws environment errors `class-exam-…` if the exam was not saved */
  async exam<T>(
    seat: SeatOnMachine,
    learner: ClassMember,
    exam: string,
    found: ClassAttempt,
    examine: Examine<T>
  ): Promise<T> {
    const work = this.#work
    const error = findAttemptError(exam, found)
    if (error !== undefined) throw error
    const lock = await this.#lockSeat(learner.seat)
    const attempt = await adoptAttempt({ work, seat, learner, exam }, found).finally(lock.release)
    const { seat: where = learner.seat, running = {} } = attempt
    const kept = locateExamHome(work.open.home, learner, exam)
    return this.#inPlace(where, learner, examine, async (place) => {
      const saved = await readManifest(kept)
      if (saved === undefined) throw environmentError('class-exam-lost', { exam })
      const manifest = {
        ...saved,
        workspace: courseWorkspace,
        snapshots: [],
        parked: [],
        homework: undefined,
        slowness: Math.min(saved.slowness, maxSlowness)
      }
      await copyHome(kept, place.home)
      await copyHostFiles(kept, place.home)
      if (this.#needsControllers) await (await place.build(where.id))(locateSavedExam(work, learner, exam), manifest)
      // A service that the learner was restarting in the last second must not cost everything.
      return { manifest, running, stopsOthers: false }
    })
  }

  async #countPlaces(machine: ServerMachine): Promise<number> {
    const { open, serverPool } = this.#work
    const count = countCopies(await fetchCapacity(serverPool, machine, open.register), open.register)
    // A cluster makes no bridges while a member is away, and only the first places have their bridges in advance.
    const isComplete = (await serverPool.machinesOf(machine.server)).every(({ isOnline }) => isOnline)
    return isComplete ? count : Math.min(count, shellTurn)
  }

  #inPlace<T>(
    where: Pick<Seat, 'server' | 'member'>,
    learner: ClassMember,
    examine: Examine<T>,
    fill: (place: GradingPlace) => Promise<Copied>
  ): Promise<T> {
    const work = this.#work
    const { open, serverPool } = work
    return serverPool.at(where, async (machine) => {
      // The learners of a machine arrive together, and share one answer.
      const places = await this.#placeCounts.getOrInsertComputed(machine, () =>
        this.#countPlaces(machine).finally(() => this.#placeCounts.delete(machine))
      )
      return this.#turns.take(getMachineKey(where), places, async (turn) => {
        if (work.job.signal.aborted) throw new Interrupted()
        const place = new GradingPlace(work, machine, this.#fixedTurn ?? (turn < shellTurn ? turn : turn + 1))
        const warn = (isLeft: boolean) => (error: unknown) =>
          this.#onTrouble(learner, toQuorateError(error, open.home.folder), isLeft)
        // A leftover copy would have the same addresses as the next copy.
        await place.remove()
        const lock = await this.#lockSeat(learner.seat)
        try {
          await place.note()
          const copied = await fill(place)
          await lock.release()
          if (this.#needsControllers) await place.checkKernel().catch(warn(false))
          await writeManifest(place.home, copied.manifest)
          await writeLearner(place.home, { version: 1, seed: learner.seed })
          // All submissions of a learner have the same key.
          await loadSigningKey(locateFetchedHome(open.home, learner))
          await copyFile(locateFetchedHome(open.home, learner).key, place.home.key)
          return await examine(place.home, (use) => place.boot({ ...copied, seed: learner.seed }, use))
        } finally {
          await runOnServer(machine.name, () => place.remove()).catch(warn(true))
          // After a failed copy, the removal may have to stop the desk.
          await lock.release()
        }
      })
    })
  }
}
