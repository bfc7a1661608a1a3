// The clock of one learner in an exam is a pure state machine. Times are ms since 1970, by the instructor's machine.

import { computeExamEnd } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import type { Attempt } from '../../progress/journal/attempts.ts'
import { type ClassAttempt, isSettled, type Reopening } from './attempt.ts'

const minute = 60_000

/** A start that is seen after a longer pause than this is dated by the learner's journal. */
const maxGap = minute
/** Extra time shrinks only when the adjustments have said so for this long: an editor may empty them for a moment. */
const shorteningDelay = minute
const retryPause = 10_000
/** A seat that keeps failing holds up the end of the whole exam only for this time. */
const retryLimit = minute
/** A learner has this many minutes to continue a reopened exam. */
export const minutesToContinue = 30
/** A desk takes at most this long from the learner's confirmation until its controllers are ready. */
const preparationTime = 15 * minute

/** This state is only in memory. A restart loses the state, but costs no learner any time. */
export interface ClockState {
  /** At this time, the desk last said that its learner has not begun. */
  readonly idleAt?: number | undefined
  /** Since this time, the adjustments give less extra time than was granted. */
  readonly shorterSince?: number | undefined
  readonly failure?: { readonly since: number; readonly last: number } | undefined
}

export interface DeskReport {
  /** The last question that the desk or its server has answered began at this time. */
  readonly answeredAt?: number | undefined
  /** The last question that has ended, with or without an answer, began at this time. */
  readonly triedAt?: number | undefined
  /** The journal of the desk has this attempt. */
  readonly own?: Pick<Attempt, 'sitting' | 'sittingBegunAt' | 'stoppedAt'> | undefined
}

export interface ClockInput extends DeskReport {
  readonly now: number
  readonly exam: Exam
  readonly attempt: ClassAttempt | undefined
  /** The valid entries of the adjustments give this extra time. */
  readonly extraMinutes: number
  readonly hasWrongEntries: boolean
  /** `stepGrant` has returned these minutes. */
  readonly grantedMinutes: number
}

export interface ClockStep {
  readonly state: ClockState
  /** The caller has to store the attempt if it is another object than the input's attempt. */
  readonly attempt: ClassAttempt | undefined
  readonly mustSave?: boolean
  /** This flag is true if the exam can end as far as this learner is concerned. */
  readonly isOver: boolean
}

export const countSittings = ({ reopenings = [] }: ClassAttempt): number =>
  1 + reopenings.filter(({ begunAt }) => begunAt).length

/** Finds the reopening that the learner has not used yet. */
export const findOffer = (attempt: ClassAttempt | undefined): Reopening | undefined =>
  attempt?.reopenings?.slice(-1).find(({ begunAt }) => begunAt === undefined)

export const computeOfferEnd = ({ at }: Reopening): number => Date.parse(at) + minutesToContinue * minute

export const computeSittingEnd = (exam: Exam, { begunAt, extraMinutes, reopenings }: ClassAttempt): number => {
  const last = reopenings?.findLast((reopening) => reopening.begunAt)
  return last?.begunAt
    ? Date.parse(last.begunAt) + last.minutes * minute
    : computeExamEnd(exam, Date.parse(begunAt), extraMinutes)
}

/** Finds the extra time that was entered after the learner's time had ended. */
export const findUnusedMinutes = (attempt: ClassAttempt, extraMinutes = 0): number => {
  const { stoppedAt, endsAt, extraMinutes: granted = 0 } = attempt
  return stoppedAt && endsAt && stoppedAt >= endsAt && countSittings(attempt) === 1
    ? Math.max(0, extraMinutes - granted)
    : 0
}

interface Ending {
  readonly now: number
  readonly endsAt: number
  /** This flag is true if the controllers were off when the instructor's machine came to save them. */
  readonly wasOff: boolean
  /** The desk has given this extra time. The value is set if the desk ended the exam because the time was over. */
  readonly deskMinutes: number | undefined
}

/** Dates the end of a sitting. Controllers that were off hold no later work, however late they are saved. */
export const dateSittingEnd = (attempt: ClassAttempt, { now, endsAt, wasOff, deskMinutes }: Ending): ClassAttempt => {
  const granted = attempt.extraMinutes ?? 0
  // Extra time that has not reached the desk is taken back, so that `findUnusedMinutes` names it.
  const given = countSittings(attempt) === 1 ? Math.min(granted, deskMinutes ?? granted) : granted
  const end = deskMinutes === undefined ? endsAt : Math.min(now, endsAt - (granted - given) * minute)
  const stoppedAt = new Date(wasOff ? Math.min(now, end) : now).toISOString()
  return { ...attempt, extraMinutes: given, endsAt: new Date(end).toISOString(), stoppedAt }
}

/**
 * Tells whether a learner works on the exam, or may still begin. A learner with a later date of their own keeps nobody
 * waiting beyond the closing time of the class, which `exam` has.
 */
export const mayStillWork = (
  exam: Exam,
  attempt: ClassAttempt | undefined,
  { now, isExcused, answeredAt = 0 }: Pick<ClockInput, 'now' | 'answeredAt'> & { readonly isExcused: boolean }
): boolean => {
  // Only the desk can tell whether the learner has begun while the instructor's machine slept.
  if (attempt === undefined) return !isExcused && answeredAt < Date.parse(exam.closes)
  const offer = findOffer(attempt)
  return offer === undefined ? attempt.stoppedAt === undefined : now < computeOfferEnd(offer) + preparationTime
}

interface Situation {
  readonly now: number
  readonly isExcused: boolean
  /** The own desk has the solutions, so it stays off while others work, unless the instructor releases the learner. */
  readonly mustWait: boolean
}

/** Finds the seat for a learner while an exam is held. The result is undefined if the learner is to stay. */
export const findWantedSeat = (
  exam: Exam,
  attempt: ClassAttempt | undefined,
  { now, isExcused, mustWait }: Situation
): 'exam' | 'own' | undefined => {
  if (attempt === undefined && isExcused) return 'own'
  // After the closing time, only the desk can tell whether the learner has begun.
  if (attempt === undefined) return now < Date.parse(exam.closes) ? 'exam' : undefined
  if (attempt.stoppedAt === undefined) return 'exam'
  const offer = findOffer(attempt)
  if (offer === undefined) return mustWait ? undefined : 'own'
  return now < computeOfferEnd(offer) ? 'exam' : undefined
}

/** Tells whether the latest possible end has passed, for a learner about whom nothing is known. */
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
  if (own === undefined || (attempt !== undefined && (offer === undefined || own.sitting <= countSittings(attempt))))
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

/** Extra time grows at once. A mistake in the adjustments does not shorten it, even before the learner begins. */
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
  const endsAt = computeSittingEnd(exam, attempt)
  const hasStopped =
    attempt.stoppedAt !== undefined || (own?.stoppedAt !== undefined && own.sitting >= countSittings(attempt))
  // Failures from before the present end do not count, because extra time may have moved the end since.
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
  // The limits below use the times of questions, because the instructor's machine may just have woken up.
  const state = { ...before, idleAt: answeredAt }
  if (attempt === undefined)
    return {
      state,
      attempt,
      isOver: answeredAt >= Date.parse(exam.closes) || isPastLatestEnd({ ...input, now: triedAt })
    }
  const offer = findOffer(attempt)
  const lastStart = offer ? computeOfferEnd(offer) + preparationTime : 0
  const mayContinue = offer !== undefined && answeredAt < lastStart && triedAt < lastStart + offer.minutes * minute
  return { state, attempt, isOver: !mayContinue }
}

export const noteSaveResult = (state: ClockState, hasSucceeded: boolean, now: number): ClockState => ({
  ...state,
  failure: hasSucceeded ? undefined : { since: state.failure?.since ?? now, last: now }
})
