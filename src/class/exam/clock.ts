// The clock of one learner in an exam, as a pure state machine. Times are in milliseconds since 1970, by the instructor's machine.

import { endOfExam } from '../../course/grading/exam.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import type { Attempt } from '../../lab/store/attempts.ts'
import { type ClassAttempt, isSettled, type Reopening } from './attempt.ts'

const minute = 60_000

/** A start that is seen after a longer pause than this is dated by the learner's journal. */
const maxGap = minute
/** Extra time gets shorter only when the adjustments have said so for this long: an editor may leave them empty for a moment. */
const shorteningDelay = minute
const retryPause = 10_000
/** A seat that keeps failing holds up the end of the whole exam only for this time. */
const retryLimit = minute
/** A learner has so many minutes to continue a reopened exam. */
export const minutesToContinue = 30
/** The longest that a desk takes from the learner's yes until its controllers are ready. */
const preparationTime = 15 * minute

/** The state of the clock in memory. A restart loses it, and costs no learner any time. */
export interface ClockState {
  /** When the desk last said that its learner has not begun. */
  readonly idleAt?: number | undefined
  /** Since when the adjustments give less extra time than was granted. */
  readonly shorterSince?: number | undefined
  readonly failure?: { readonly since: number; readonly last: number } | undefined
}

export interface DeskReport {
  /** When the last question began that the desk, or its server, has answered. */
  readonly answeredAt?: number | undefined
  /** When the last question began that has ended, with or without an answer. */
  readonly triedAt?: number | undefined
  /** The exam in the journal of its desk. */
  readonly own?: Pick<Attempt, 'sitting' | 'sittingBegunAt' | 'stoppedAt'> | undefined
}

export interface ClockInput extends DeskReport {
  readonly now: number
  readonly exam: ScheduledExam
  readonly attempt: ClassAttempt | undefined
  /** By the right entries of the adjustments. */
  readonly extraMinutes: number
  readonly hasWrongEntries: boolean
  /** The result of `stepGrant`. */
  readonly grantedMinutes: number
}

export interface ClockStep {
  readonly state: ClockState
  /** It has to be stored if it is another object than that of the input. */
  readonly attempt: ClassAttempt | undefined
  readonly mustSave?: boolean
  /** Whether the exam can end as far as this learner is concerned. */
  readonly isOver: boolean
}

export const sittingOf = ({ reopenings = [] }: ClassAttempt): number =>
  1 + reopenings.filter(({ begunAt }) => begunAt).length

/** The reopening that the learner has not taken up yet. */
export const findOffer = (attempt: ClassAttempt | undefined): Reopening | undefined =>
  attempt?.reopenings?.slice(-1).find(({ begunAt }) => begunAt === undefined)

export const offerEndsAt = ({ at }: Reopening): number => Date.parse(at) + minutesToContinue * minute

export const endOfSitting = (exam: ScheduledExam, { begunAt, extraMinutes, reopenings }: ClassAttempt): number => {
  const last = reopenings?.findLast((reopening) => reopening.begunAt)
  return last?.begunAt
    ? Date.parse(last.begunAt) + last.minutes * minute
    : endOfExam(exam, Date.parse(begunAt), extraMinutes)
}

/** The extra time that was entered after the learner's time had ended. */
export const findUnusedMinutes = (attempt: ClassAttempt, extraMinutes = 0): number => {
  const { stoppedAt, endsAt, extraMinutes: granted = 0 } = attempt
  return stoppedAt && endsAt && stoppedAt >= endsAt && sittingOf(attempt) === 1
    ? Math.max(0, extraMinutes - granted)
    : 0
}

interface Ending {
  readonly now: number
  readonly endsAt: number
  /** Whether the controllers were switched off when the instructor's machine came to save them. */
  readonly wasOff: boolean
  /** The extra time that the desk has given, if the desk has ended the exam because the time was over. */
  readonly deskMinutes: number | undefined
}

/** Dates the end of a sitting. Controllers that were off hold no later work, however late the saving comes. */
export const dateEnd = (attempt: ClassAttempt, { now, endsAt, wasOff, deskMinutes }: Ending): ClassAttempt => {
  const granted = attempt.extraMinutes ?? 0
  // Extra time that has not reached the desk is taken back, so that `findUnusedMinutes` names it.
  const given = sittingOf(attempt) === 1 ? Math.min(granted, deskMinutes ?? granted) : granted
  const end = deskMinutes === undefined ? endsAt : Math.min(now, endsAt - (granted - given) * minute)
  const stoppedAt = new Date(wasOff ? Math.min(now, end) : now).toISOString()
  return { ...attempt, extraMinutes: given, endsAt: new Date(end).toISOString(), stoppedAt }
}

/** Where a learner belongs while an exam is held. Undefined where the learner stays at the present seat. */
export const findWantedSeat = (
  exam: ScheduledExam,
  attempt: ClassAttempt | undefined,
  { now, isExcused }: { readonly now: number; readonly isExcused: boolean }
): 'exam' | 'own' | undefined => {
  if (attempt === undefined && isExcused) return 'own'
  // After the closing time, only the desk can tell whether the learner has begun.
  if (attempt === undefined) return now < Date.parse(exam.closes) ? 'exam' : undefined
  if (attempt.stoppedAt === undefined) return 'exam'
  const offer = findOffer(attempt)
  if (offer === undefined) return 'own'
  return now < offerEndsAt(offer) ? 'exam' : undefined
}

/** For a learner about whom nothing is known: whether any time that the learner may have is over. */
export const isPastLatestEnd = ({
  exam,
  now,
  grantedMinutes
}: Pick<ClockInput, 'exam' | 'now' | 'grantedMinutes'>): boolean =>
  now > Date.parse(exam.closes) + grantedMinutes * minute + retryLimit

/** A start is noted once, so a learner who edits the journal gains no time. */
const noteStart = (
  { idleAt = 0 }: ClockState,
  { now, own, attempt, extraMinutes }: ClockInput
): ClassAttempt | undefined => {
  const offer = findOffer(attempt)
  if (own === undefined || (attempt !== undefined && (offer === undefined || own.sitting <= sittingOf(attempt))))
    return undefined
  const claimed = Math.min(now, Math.max(idleAt, Date.parse(own.sittingBegunAt)))
  const begunAt = new Date(now - idleAt <= maxGap ? now : claimed).toISOString()
  if (attempt === undefined) return { begunAt, extraMinutes }
  const reopenings = attempt.reopenings?.map((reopening) => (reopening === offer ? { ...offer, begunAt } : reopening))
  return { begunAt: attempt.begunAt, extraMinutes: attempt.extraMinutes, reopenings }
}

export interface Grant extends Pick<ClockState, 'shorterSince'> {
  readonly minutes: number
}

/** Extra time grows at once, and outlasts a mistake in the adjustments, also one before the learner begins. */
export const stepGrant = (
  { minutes, shorterSince: since }: Grant,
  { now, extraMinutes, hasWrongEntries }: Pick<ClockInput, 'now' | 'extraMinutes' | 'hasWrongEntries'>
): Grant => {
  const shorterSince = extraMinutes < minutes && !hasWrongEntries ? (since ?? now) : undefined
  const changes = extraMinutes > minutes || (shorterSince !== undefined && now >= shorterSince + shorteningDelay)
  return changes ? { minutes: extraMinutes } : { minutes, shorterSince }
}

/** The attempt follows the same rule by itself, because the file of the grant may be lost. */
const grantExtraTime = (
  state: ClockState,
  attempt: ClassAttempt,
  input: ClockInput
): readonly [ClockState, ClassAttempt] => {
  const before = attempt.extraMinutes ?? 0
  const { minutes, shorterSince } = stepGrant({ minutes: before, shorterSince: state.shorterSince }, input)
  const extraMinutes = Math.max(minutes, input.grantedMinutes)
  return [
    { ...state, shorterSince },
    extraMinutes === before ? attempt : { ...attempt, extraMinutes, trouble: undefined }
  ]
}

const mayTry = ({ failure }: ClockState, now: number): boolean =>
  failure === undefined || now >= failure.last + retryPause

const keepsFailing = ({ failure }: ClockState, since = 0): boolean =>
  failure !== undefined && failure.last > Math.max(failure.since, since) + retryLimit

const stepUnsaved = (state: ClockState, attempt: ClassAttempt, { now, exam, own }: ClockInput): ClockStep => {
  const endsAt = endOfSitting(exam, attempt)
  const hasStopped =
    attempt.stoppedAt !== undefined || (own?.stoppedAt !== undefined && own.sitting >= sittingOf(attempt))
  // Failures from before the present end do not count: extra time may have moved it since.
  if (hasStopped || now >= endsAt)
    return {
      state,
      attempt,
      mustSave: mayTry(state, now),
      isOver: keepsFailing(state, hasStopped ? 0 : endsAt)
    }
  return { state, attempt, isOver: false }
}

export const stepClock = (before: ClockState, input: ClockInput): ClockStep => {
  const { exam, answeredAt = 0, triedAt = 0 } = input
  const attempt = noteStart(before, input) ?? input.attempt
  if (attempt !== undefined && !isSettled(attempt))
    return stepUnsaved(
      ...(attempt.stoppedAt === undefined ? grantExtraTime(before, attempt, input) : ([before, attempt] as const)),
      input
    )
  // The limits below go by the times of questions, because the instructor's machine may just have woken up.
  const state = { ...before, idleAt: answeredAt }
  if (attempt === undefined)
    return {
      state,
      attempt,
      isOver: answeredAt >= Date.parse(exam.closes) || isPastLatestEnd({ ...input, now: triedAt })
    }
  const offer = findOffer(attempt)
  const lastStart = offer ? offerEndsAt(offer) + preparationTime : 0
  const mayContinue = offer !== undefined && answeredAt < lastStart && triedAt < lastStart + offer.minutes * minute
  return { state, attempt, isOver: !mayContinue }
}

export const afterSaving = (state: ClockState, hasSucceeded: boolean, now: number): ClockState => ({
  ...state,
  failure: hasSucceeded ? undefined : { since: state.failure?.since ?? now, last: now }
})
