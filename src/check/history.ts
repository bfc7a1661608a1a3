// Notices checks that pass only now and then.

import type { Judgement } from './evaluate.ts'

/** What the probe runs so far have shown of one check. */
export interface History {
  readonly outcome: string
  /** When that outcome was first seen, ms from the start. */
  readonly at: number
  /** The number of probe runs in a row with it. */
  readonly streak: number
  readonly runs: number
  readonly failed: number
  /** It has failed after it had passed. */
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

/** One pass after a failure may be luck. A check has to pass three times in a row then, and eight times after a relapse. */
export const isUnconfirmed = ({ outcome, streak, failed, hasRelapsed }: History): boolean =>
  outcome === 'pass' && failed > 0 && streak < (hasRelapsed ? 8 : 3)

export const addTally = (judgement: Judgement, history: History | undefined): Judgement =>
  history?.hasRelapsed && judgement.outcome === 'fail'
    ? { ...judgement, tally: { failed: history.failed, runs: history.runs } }
    : judgement

/** The last failure of a check that comes and goes, in place of a pass that is not confirmed. */
export const replaceLuckyPass = (judgement: Judgement, history: History | undefined): Judgement =>
  history?.hasRelapsed && history.lastFailure && isUnconfirmed(history)
    ? addTally(history.lastFailure, history)
    : judgement
