// The proctor runs all learners' clocks. It waits for no server or desk, so one learner's trouble affects no other.

import { Interrupted } from '../../base/errors.ts'
import type { Exam } from '../../course/schema/course.ts'
import type { ClassMember } from '../store.ts'
import type { ClassAttempt } from './attempt.ts'
import {
  type ClockState,
  computeSittingEnd,
  type DeskReport,
  findUnusedMinutes,
  type Grant,
  isPastLatestEnd,
  noteSaveResult,
  stepClock,
  stepGrant
} from './clock.ts'

/** The proctor reaches files, servers and desks only through this interface. */
export interface ExamSeats {
  readAttempt(learner: ClassMember): Promise<ClassAttempt | undefined>
  writeAttempt(learner: ClassMember, attempt: ClassAttempt): Promise<void>
  readGrant(learner: ClassMember): Promise<number>
  writeGrant(learner: ClassMember, minutes: number): Promise<void>
  ask(learner: ClassMember): Promise<Pick<DeskReport, 'own'> & { readonly hasAnswered: boolean }>
  /** @param dueAt is called just before the power is cut. It returns the end, or undefined if that was postponed */
  save(learner: ClassMember, dueAt: () => number | undefined): Promise<void>
}

/** These rules are the present content of the instructor's files. */
export interface ExamRules {
  /** A learner may have another closing time. */
  readonly examOf: (learner: ClassMember) => Exam
  readonly learners: readonly ClassMember[]
  readonly extraMinutesOf: (learner: ClassMember) => number
  readonly hasWrongEntries: boolean
}

export type ClockEvent =
  /** The learner has begun, or has got another end. */
  | { readonly kind: 'running'; readonly endsAt: number }
  | { readonly kind: 'too-late'; readonly minutes: number }
  | { readonly kind: 'failed'; readonly error: unknown }

/** A desk is asked again after this many milliseconds. */
const askPeriod = 3000

/** The kinds of work do not wait for each other, so a desk that hangs cannot delay the save. */
type WorkKind = 'ask' | 'save'

interface LearnerWatch {
  clock: ClockState
  grant: Grant
  /** These extra minutes are known to be on disk. */
  writtenMinutes?: number
  desk: DeskReport
  askedAt: number
  dueAt: number | undefined
  readonly running: Map<WorkKind, Promise<unknown>>
}

export class Proctor {
  readonly #seats: ExamSeats
  readonly #report: (learner: ClassMember, event: ClockEvent) => void
  readonly #now: () => number
  readonly #watches = new Map<string, LearnerWatch>()

  constructor(
    seats: ExamSeats,
    report: (learner: ClassMember, event: ClockEvent) => void,
    now: () => number = Date.now
  ) {
    this.#seats = seats
    this.#report = report
    this.#now = now
  }

  /** Advances all clocks, and starts what is due. @returns whether the exam is over for everybody */
  async tick(rules: ExamRules): Promise<boolean> {
    const ended = await Promise.all(
      rules.learners.map((learner) =>
        this.#advance(learner, rules).catch((error: unknown) => {
          this.#report(learner, { kind: 'failed', error })
          const watch = this.#watches.get(learner.id)
          // Without the attempt, a save that waits for its server cannot know of new extra time.
          if (watch) watch.dueAt = undefined
          return isPastLatestEnd({
            exam: rules.examOf(learner),
            now: this.#now(),
            grantedMinutes: watch?.grant.minutes ?? 0
          })
        })
      )
    )
    return ended.every(Boolean)
  }

  /** Tells when the last question began that the desk of a learner has answered. */
  answeredAt = (learner: ClassMember): number | undefined => this.#watches.get(learner.id)?.desk.answeredAt

  /** Waits for the work that has been started. */
  async settle(): Promise<void> {
    await Promise.all([...this.#watches.values()].flatMap(({ running }) => [...running.values()]))
  }

  async #advance(learner: ClassMember, { examOf, extraMinutesOf, hasWrongEntries }: ExamRules): Promise<boolean> {
    const seats = this.#seats
    const watch: LearnerWatch = this.#watches.get(learner.id) ?? {
      clock: {},
      grant: { minutes: await seats.readGrant(learner) },
      desk: {},
      askedAt: 0,
      dueAt: undefined,
      running: new Map()
    }
    this.#watches.set(learner.id, watch)
    const [now, exam, extraMinutes] = [this.#now(), examOf(learner), extraMinutesOf(learner)]
    const { desk, grant } = watch
    watch.writtenMinutes ??= grant.minutes
    watch.grant = stepGrant(grant, { now, extraMinutes, hasWrongEntries })
    const grantedMinutes = watch.grant.minutes
    if (grantedMinutes !== watch.writtenMinutes) await this.#writeGrant(learner, watch, grantedMinutes)
    if (now >= watch.askedAt + askPeriod) this.#start(learner, watch, 'ask', () => this.#ask(learner, watch, now))
    // A save writes the attempt, too.
    const isSaving = watch.running.has('save')
    const stored = await seats.readAttempt(learner)
    const { state, attempt, mustSave, isOver } = stepClock(watch.clock, {
      now,
      exam,
      attempt: stored,
      extraMinutes,
      hasWrongEntries,
      grantedMinutes,
      ...desk
    })
    watch.clock = state
    watch.dueAt = attempt && mustSave ? computeSittingEnd(exam, attempt) : undefined
    if (attempt === undefined || isSaving) return isOver
    if (attempt !== stored) {
      await seats.writeAttempt(learner, attempt)
      this.#report(learner, { kind: 'running', endsAt: computeSittingEnd(exam, attempt) })
    }
    const minutes = findUnusedMinutes(attempt, extraMinutes)
    if (minutes > 0) this.#report(learner, { kind: 'too-late', minutes })
    if (mustSave) this.#start(learner, watch, 'save', () => this.#save(learner, watch))
    return isOver
  }

  /** After a failure, the clock runs on with the extra time, and the next tick writes it again. */
  async #writeGrant(learner: ClassMember, watch: LearnerWatch, minutes: number): Promise<void> {
    try {
      await this.#seats.writeGrant(learner, minutes)
      watch.writtenMinutes = minutes
    } catch (error) {
      this.#report(learner, { kind: 'failed', error })
    }
  }

  async #ask(learner: ClassMember, watch: LearnerWatch, now: number): Promise<void> {
    watch.askedAt = now
    try {
      const { own, hasAnswered } = await this.#seats.ask(learner)
      watch.desk = { own, answeredAt: hasAnswered ? now : watch.desk.answeredAt }
    } finally {
      watch.desk = { ...watch.desk, triedAt: now }
    }
  }

  async #save(learner: ClassMember, watch: LearnerWatch): Promise<void> {
    let hasSucceeded = false
    try {
      await this.#seats.save(learner, () => watch.dueAt)
      hasSucceeded = true
    } finally {
      watch.clock = noteSaveResult(watch.clock, hasSucceeded, this.#now())
    }
  }

  /** Starts work, unless work of the same kind still runs. */
  #start(learner: ClassMember, { running }: LearnerWatch, kind: WorkKind, work: () => Promise<void>): void {
    if (running.has(kind)) return
    const report = (error: unknown): void =>
      void (error instanceof Interrupted || this.#report(learner, { kind: 'failed', error }))
    running.set(
      kind,
      work()
        .catch(report)
        .finally(() => running.delete(kind))
    )
  }
}
