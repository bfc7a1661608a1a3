// This module notices checks that pass only now and then.

import type { Judgement } from './evaluate.ts'

/** The history has what the probe runs so far have shown of one check. */
export interface History {
  readonly outcome: string
  /** The outcome was first seen this many milliseconds after the start. */
  readonly at: number
  /** This many probe runs in a row had this outcome. */
  readonly streak: number
  readonly runs: number
  readonly failed: number
  /** The check has failed after it had passed. */
  readonly hasRelapsed: boolean
  readonly lastFailure: Judgement | undefined
}

export const extendHistory = (last: History | undefined, judgement: Judgement, now: number): History => {
  const { outcome } = judgement
  return {
    outcome,
    at: last?.outcome === outcome ? last.at : now,
    streak: last?.outcome === outcome ? last.streak + 1 : 1,
    runs: (last?.runs ?? 0) + 1,
    failed: (last?.failed ?? 0) + (outcome === 'fail' ? 1 : 0),
    hasRelapsed: (last?.hasRelapsed ?? false) || (last?.outcome === 'pass' && outcome === 'fail'),
    lastFailure: outcome === 'fail' ? judgement : last?.lastFailure
  }
}

/** One pass after a failure may be luck. A check then has to pass three times in a row, or eight after a relapse. */
export const isUnconfirmed = ({ outcome, streak, failed, hasRelapsed }: History): boolean =>
  outcome === 'pass' && failed > 0 && streak < (hasRelapsed ? 8 : 3)

export const addTally = (judgement: Judgement, history: History | undefined): Judgement =>
  history?.hasRelapsed && judgement.outcome === 'fail'
    ? { ...judgement, tally: { failed: history.failed, runs: history.runs } }
    : judgement

/** Replaces an unconfirmed pass with the last failure, for a check that comes and goes. */
export const replaceLuckyPass = (judgement: Judgement, history: History | undefined): Judgement =>
  history?.hasRelapsed && history.lastFailure && isUnconfirmed(history)
    ? addTally(history.lastFailure, history)
    : judgement
