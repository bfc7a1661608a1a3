// This module moves the learners to the seats of an exam, and back to their own seats.

import { QuorateError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import { extendExam } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import { findAllowance, isExcused } from '../../grading/gradebook/adjustments.ts'
import type { AdjustmentsOf } from '../adjustments.ts'
import { removeLeftCopies } from '../copies/place.ts'
import { type CallWork, lockClassInTurn } from '../open.ts'
import { loadRules } from '../rules.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import { createMachineUpdater } from '../servers/machine-preparer.ts'
import type { ClassMember } from '../store.ts'
import { type ClassWork, type Done, forLearners, type OnDone } from '../work.ts'
import { readAttemptOrError } from './attempt.ts'
import { isAtOtherSeat, moveToExamSeat, moveToOwnSeat } from './change-seat.ts'
import { findWantedSeat, mayStillWork } from './clock.ts'
import type { Notices } from './notices.ts'
import { retryFailed } from './retry.ts'

/** A learner has arrived at a seat, or first gets some minutes to finish the work on the own seat. */
export type MoveResult = { readonly to: 'exam' | 'own' } | { readonly to: 'later'; readonly minutes: number }

export interface ExamWork extends CallWork {
  readonly isDeskOnly?: boolean | undefined
  readonly notices: Notices
  /** This text tells a learner why the connection to the own desk ends. */
  readonly closingText: string
  readonly onMoved: OnDone<MoveResult>
}

/** The map gives the seat to which each learner has to go, by the learner's id. */
type Moves = ReadonlyMap<string, 'exam' | 'own'>

/** Lists the learners who are not at the seat where they belong. @param answeredAt is the method of the proctor */
export const listMoves = async (
  { open }: ClassWork,
  exam: Exam,
  adjustmentsOf: AdjustmentsOf,
  answeredAt: (learner: ClassMember) => number | undefined = () => undefined
): Promise<Moves> => {
  const now = Date.now()
  const states = await Promise.all(
    open.register.learners
      .filter(({ seat }) => seat.isReady || seat.exam !== undefined)
      .map(async (learner) => ({
        learner,
        attempt: await readAttemptOrError(open.home, learner, exam.id),
        situation: { now, isExcused: isExcused(adjustmentsOf(learner), exam.id), answeredAt: answeredAt(learner) }
      }))
  )
  const isAnybodyAtWork = states.some(
    ({ attempt, situation }) => attempt instanceof QuorateError || mayStillWork(exam, attempt, situation)
  )
  const moves = new Map<string, 'exam' | 'own'>()
  for (const { learner, attempt, situation } of states) {
    if (attempt instanceof QuorateError) continue
    const wanted = findWantedSeat(extendExam(exam, findAllowance(adjustmentsOf(learner))?.due), attempt, {
      ...situation,
      mustWait: isAnybodyAtWork && !learner.isReleased
    })
    if (wanted && isAtOtherSeat(learner, wanted === 'exam' ? exam.id : undefined)) moves.set(learner.id, wanted)
  }
  return moves
}

/** Leaves out the learners who still use the time of their notice. */
export const listDueMoves = async ({ open, notices }: ExamWork, moves: Moves): Promise<Moves> => {
  const learners = open.register.learners.filter(({ id }) => moves.get(id) === 'exam')
  const waits = await Promise.all(learners.map((learner) => notices.isWaitingFor(learner)))
  const waiting = new Set(learners.filter((_, index) => waits[index]).map(({ id }) => id))
  return new Map([...moves].filter(([id]) => !waiting.has(id)))
}

/** @param plan is called when no other command changes the class */
export const moveLearners = (
  work: ExamWork,
  exam: string,
  plan: () => Promise<Moves>
): Promise<readonly Done<MoveResult>[]> =>
  lockClassInTurn(work, async () => {
    const { open, isDeskOnly } = work
    await open.change({ exam })
    await removeLeftCopies(work)
    const moves = await plan()
    const { adjustmentsOf } = await loadRules(work)
    const prepare = moves.values().some((seat) => seat === 'exam') ? await createMachineUpdater(work) : undefined
    const learners = open.register.learners.filter(({ id }) => moves.has(id))
    const move = async (seat: SeatOnMachine, learner: ClassMember): Promise<MoveResult> => {
      if (prepare === undefined || moves.get(learner.id) === 'own') {
        await moveToOwnSeat(work, learner, exam, { adjustments: adjustmentsOf(learner), isDeskOnly })
        return { to: 'own' }
      }
      const building = { ...(await prepare(seat, learner)), isDeskOnly }
      const closesAt = learner.seat.exam === undefined ? await work.notices.give(seat, learner) : undefined
      if (closesAt !== undefined) return { to: 'later', minutes: Math.ceil((closesAt - Date.now()) / 60_000) }
      await moveToExamSeat(work, learner, exam, building, work.closingText)
      return { to: 'exam' }
    }
    return forLearners(work, learners, move, work.onMoved)
  })

/** Gives all learners their own seats back, and ends the exam. @returns a result for each learner of the class */
export const bringAllBack = async (work: ExamWork, exam: string): Promise<readonly Done<MoveResult>[]> => {
  const { open } = work
  const away = async (): Promise<Moves> =>
    new Map(
      open.register.learners.flatMap((learner) => (isAtOtherSeat(learner, undefined) ? [[learner.id, 'own']] : []))
    )
  const moved = await moveLearners(work, exam, away)
  await open.change({ exam: undefined })
  return open.register.learners.map(
    (learner) => moved.find((done) => done.learner.id === learner.id) ?? { learner, result: { to: 'own' } }
  )
}

/** Keeps the learners at the seats where they belong, while the clocks go on. */
export class SeatMover {
  readonly #move: (plan: () => Promise<Moves>) => Promise<readonly Done<MoveResult>[]>
  readonly #listMoves: () => Promise<Moves>
  readonly #onError: (error: unknown) => void
  readonly #onGivenUp: (learners: readonly ClassMember[]) => void
  /** These moves have failed. They are repeated only a few times, and again at the end of the exam. */
  readonly #failed = new Map<string, 'exam' | 'own'>()
  readonly #retries: Promise<unknown>[] = []
  readonly #over = new AbortController()
  #running: Promise<void> | undefined
  #looking: Promise<void> | undefined

  constructor(
    work: ExamWork,
    exam: string,
    list: () => Promise<Moves>,
    onError: (error: unknown) => void,
    onGivenUp: (learners: readonly ClassMember[]) => void
  ) {
    this.#move = (plan) => moveLearners(work, exam, plan)
    this.#listMoves = list
    this.#onError = onError
    this.#onGivenUp = onGivenUp
  }

  get isBusy(): boolean {
    return this.#running !== undefined
  }

  /** Begins the moves that are due, without waiting for their end. @param onDone is called after these moves */
  begin(onDone: () => void = () => undefined): void {
    this.#running = this.#moveOnce((id, seat) => this.#failed.get(id) !== seat)
      .then((failed) => {
        this.#retries.push(this.#retry(failed).catch(this.#onError))
        onDone()
      }, this.#onError)
      .finally(() => {
        this.#running = undefined
      })
  }

  /** Does not wait for the list of moves, because that list asks desks, and no desk may hold up the clocks. */
  beginIfDue(): void {
    if (this.isBusy) return
    this.#looking ??= this.#listMoves()
      .then((moves) => {
        const isDue = moves.entries().some(([id, seat]) => this.#failed.get(id) !== seat)
        if (isDue && !this.#over.signal.aborted) this.begin()
      }, this.#onError)
      .finally(() => {
        this.#looking = undefined
      })
  }

  /** Waits for the moves that have begun, and stops the retries. */
  async settle(): Promise<void> {
    this.#over.abort()
    await this.#looking
    await this.#running
    await Promise.all(this.#retries)
  }

  /** @returns the learners whose move has failed */
  async #moveOnce(isChosen: (id: string, seat: 'exam' | 'own') => boolean): Promise<readonly ClassMember[]> {
    let moves: Moves = new Map()
    const results = await this.#move(async () => {
      moves = new Map([...(await this.#listMoves())].filter(([id, seat]) => isChosen(id, seat)))
      return moves
    })
    const failed = results.flatMap((done) => ('error' in done ? done.learner : []))
    for (const [id, seat] of moves) {
      if (failed.some((learner) => learner.id === id)) this.#failed.set(id, seat)
      else this.#failed.delete(id)
    }
    return failed
  }

  async #retry(failed: readonly ClassMember[]): Promise<void> {
    const left = await retryFailed(
      failed,
      (learners) => this.#moveOnce((id) => learners.some((learner) => learner.id === id)),
      (milliseconds) => pause(milliseconds, this.#over.signal)
    )
    if (left.length > 0) this.#onGivenUp(left)
  }
}
