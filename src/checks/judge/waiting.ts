// This module decides after each probe run whether to wait for checks. It reads no clock and asks no controller.

import type { FactCheck } from '../../course/schema/check.ts'
import { type ClusterFacts, hasGivenUp, type Judgement, measureTimeSinceChange } from './evaluate.ts'
import { addTally, extendHistory, type History, isUnconfirmed, replaceLuckyPass } from './history.ts'
import { findProgress, mayStillPass, type Progress } from './progress.ts'

export interface WaitingRules {
  /** The slowness multiplies all time limits. It is at least 1, or 0 to never wait. */
  readonly slowness: number
  /**
   * For a person, all waiting ends after this many milliseconds, and a check is waited for only while something shows
   * progress. Without this limit, as in grading, each check gets all of its `within`.
   */
  readonly patience?: number
  /**
   * Tells whether the caller has the judgements that it waits for. The waiting then ends when this is true twice in a
   * row, or when the time of each check is over, however long the check has been failing before.
   */
  readonly isEnough?: (judgements: readonly Judgement[]) => boolean
  /** Quorate itself has disturbed these checks. They are awaited `until` ms from the start, even at slowness 0. */
  readonly recovery?: { readonly checks: readonly FactCheck[]; readonly until: number } | undefined
}

/** A sample is the result of one probe run. */
interface Sample {
  readonly facts: ClusterFacts
  readonly judgements: readonly Judgement[]
  /** The probe run ended this many milliseconds after the start. */
  readonly now: number
  readonly took: number
}

/** The waiting is the newest sample, plus what the earlier samples add to it. */
export interface Waiting extends Sample {
  readonly rules: WaitingRules
  readonly runs: number
  readonly histories: readonly History[]
  /** Each check may still pass until its deadline, in ms from the start. The deadlines are unknown at first. */
  readonly deadlines: readonly number[] | undefined
  /** `isEnough` was true for this many samples in a row. */
  readonly timesEnough: number
}

/** The waiting has ended with these facts and judgements. */
export interface Settled {
  /** If a check failed, the facts that may explain the failure are included. */
  readonly facts: ClusterFacts
  readonly judgements: readonly Judgement[]
  /** The outcome of each judgement was final this many milliseconds after the start. */
  readonly knownAfter: readonly number[]
  /** With `patience`, the list says for each judgement why its check may still pass. */
  readonly progress: readonly (Progress | undefined)[]
}

/** The pause between probe runs, in milliseconds, starts short, because most services are up at once. */
const firstPause = 150
const maxPause = 1000

/** An awaited result is confirmed after this many milliseconds, which is long enough for a transient state to end. */
const confirmingPause = 1000

/**
 * A probe run takes processor time from the services that have to start. So the pause after a slow run is twice its
 * duration, but at most this many milliseconds.
 */
const maxRest = 3000

export const isRed = ({ outcome }: Judgement): boolean => outcome === 'fail' || outcome === 'error'

const limitOf = ({ check }: Judgement, { slowness }: WaitingRules): number => (check.within ?? 0) * slowness

const timeLeft = ({ rules, now }: Waiting): number => (rules.patience ?? Number.POSITIVE_INFINITY) - now

const isRecovering = ({ rules: { recovery }, now, judgements }: Waiting): boolean =>
  recovery !== undefined &&
  now < recovery.until &&
  judgements.some((judgement) => isRed(judgement) && recovery.checks.includes(judgement.check))

const needsConfirmation = ({ rules, histories }: Waiting, index: number): boolean => {
  const history = histories[index]
  return rules.isEnough === undefined && history !== undefined && isUnconfirmed(history)
}

const progressOf = (judgement: Judgement, { rules, facts }: Waiting): Progress | undefined =>
  rules.patience === undefined ? undefined : findProgress(judgement, facts, rules.slowness)

export const addSample = (rules: WaitingRules, before: Waiting | undefined, sample: Sample): Waiting => {
  // Failures that Quorate itself has caused do not count against a check.
  const earlier = before === undefined || isRecovering(before) ? [] : before.histories
  const histories = sample.judgements.map((judgement, index) => extendHistory(earlier[index], judgement, sample.now))
  const judgements = sample.judgements.map((judgement, index) => addTally(judgement, histories[index]))
  const timesEnough = rules.isEnough?.(judgements) ? (before?.timesEnough ?? 0) + 1 : 0
  return {
    ...sample,
    rules,
    judgements,
    histories,
    timesEnough,
    runs: (before?.runs ?? 0) + 1,
    deadlines: before?.deadlines
  }
}

/** @param facts include the time of each system's last change, from which the deadlines follow */
export const addExplanation = (waiting: Waiting, facts: ClusterFacts): Waiting => ({
  ...waiting,
  facts,
  deadlines: waiting.judgements.map((judgement) => {
    const limit = hasGivenUp(judgement, facts) ? 0 : limitOf(judgement, waiting.rules)
    // A service that restarts in a loop changes all the time, so the time from the start is limited too.
    return Math.min(limit, waiting.now + limit - measureTimeSinceChange(judgement.check, facts))
  })
})

export const isOver = (waiting: Waiting): boolean => {
  const { rules, judgements, deadlines, now, took } = waiting
  if (timeLeft(waiting) < took) return true
  if (isRecovering(waiting)) return false
  if (waiting.timesEnough > 1) return true
  const hasTime = (judgement: Judgement, index: number): boolean =>
    (deadlines?.[index] ?? (rules.isEnough ? limitOf(judgement, rules) : 0)) > now
  const isWorthWaiting = (judgement: Judgement): boolean =>
    rules.patience === undefined
      ? mayStillPass(judgement)
      : (progressOf(judgement, waiting)?.kind ?? 'time-left') !== 'time-left'
  if (judgements.some((judgement, index) => isWorthWaiting(judgement) && hasTime(judgement, index))) return false
  // After its time is over, one failure decides a check that comes and goes.
  if (judgements.some((judgement, index) => judgement.tally !== undefined && !hasTime(judgement, index))) return true
  return !judgements.some((_, index) => needsConfirmation(waiting, index))
}

export const getResultSoFar = (waiting: Waiting): Settled => ({
  facts: waiting.facts,
  judgements: waiting.judgements,
  knownAfter: waiting.histories.map(({ at }) => at),
  progress: waiting.judgements.map((judgement) => progressOf(judgement, waiting))
})

/** A learner's patience may end before a pass is confirmed. A grade has no limit, and follows from its last facts. */
export const getFinalResult = (waiting: Waiting): Settled => {
  const { rules, judgements, histories } = waiting
  if (rules.patience === undefined || rules.isEnough) return getResultSoFar(waiting)
  return getResultSoFar({
    ...waiting,
    judgements: judgements.map((judgement, index) => replaceLuckyPass(judgement, histories[index]))
  })
}

/** Returns a text that changes with the reason to wait, or undefined while the learner need not be told. */
export const describeReasonsToWait = (waiting: Waiting): string | undefined =>
  isRecovering(waiting) || !waiting.judgements.some(mayStillPass)
    ? undefined
    : JSON.stringify(
        getResultSoFar(waiting).progress.filter((progress) => progress !== undefined && 'system' in progress)
      )

/** @param now is later than the sample if the explanation of a failure has used a part of the pause */
export const planNextProbeRun = (
  waiting: Waiting,
  now: number
): { readonly checks: 'all' | readonly FactCheck[]; readonly pause: number } => {
  const { judgements, runs, took } = waiting
  // The confirming probe run covers all checks, because other checks may have changed too.
  if (waiting.timesEnough > 0) return { checks: 'all', pause: confirmingPause }
  const growing = Math.min(maxPause, firstPause * 1.5 ** (runs - 1))
  const pause = Math.min(Math.max(growing, Math.min(2 * took, maxRest)), timeLeft(waiting) - took)
  return {
    checks: judgements.flatMap(({ outcome, check }, index) =>
      outcome !== 'pass' || needsConfirmation(waiting, index) ? check : []
    ),
    pause: Math.max(0, pause - (now - waiting.now))
  }
}
