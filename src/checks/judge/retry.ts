import type { FactCheck } from '../../course/schema/check.ts'
import type { ClusterFacts, Judgement, ProbeRun } from './evaluate.ts'
import {
  addExplanation,
  addSample,
  describeReasonsToWait,
  getFinalResult,
  getResultSoFar,
  isOver,
  isRed,
  planNextProbeRun,
  type Settled,
  type Waiting,
  type WaitingRules
} from './waiting.ts'

/** Tests replace this clock with a simulation. */
export interface Clock {
  /** Returns a monotonic time in milliseconds. */
  readonly now: () => number
  /** Rejects when the signal aborts. */
  readonly sleep: (milliseconds: number, signal: AbortSignal) => Promise<void>
}

export interface SettleOptions extends WaitingRules {
  /** Asks all controllers for the facts that checks need. */
  readonly collect: (checks: 'all' | readonly FactCheck[]) => Promise<ProbeRun>
  readonly evaluate: (facts: ClusterFacts) => readonly Judgement[]
  /** Lists the facts to ask for after the facts that explain a failure. */
  readonly findFollowUps?: (judgements: readonly Judgement[], facts: ClusterFacts) => readonly string[]
  readonly clock: Clock
  /**
   * Gives the next probe run longer time limits, if they may help. It is called after a run that was late or failed.
   * @returns whether to ask again
   */
  readonly extendLimits?:
    | ((probeRun: { readonly isLate: boolean; readonly took: number }) => Promise<boolean>)
    | undefined
  readonly signal: AbortSignal
  /** This callback gets the result so far before the first pause, and whenever the reason to wait changes. */
  readonly onWait?: (settled: Settled) => unknown
  /** This callback shows progress after each probe run. */
  readonly onProbeRun?: (judgements: readonly Judgement[]) => void
}

/**
 * Repeats checks as long as a failed check may still pass. The `within` of a check counts from the last change of its
 * systems, so an older failure is final at once.
 */
export const checkUntilSettled = async (options: SettleOptions): Promise<Settled> => {
  const { evaluate, clock, signal, onWait, onProbeRun } = options
  const started = clock.now()
  let seen: ClusterFacts | undefined
  let waiting: Waiting | undefined
  let awaited: 'all' | readonly FactCheck[] = 'all'
  let told: string | undefined
  for (;;) {
    const { probeRun, took } = await askUntilAnswered(options, awaited, seen)
    seen = mergeFacts(seen, probeRun.facts)
    const judgements = evaluate(seen)
    onProbeRun?.(judgements)
    waiting = addSample(options, waiting, { facts: seen, judgements, now: clock.now() - started, took })
    // A cluster's log tells when the cluster changed last. The log is read only here, because that is as slow as a
    // probe run.
    if (isOver(waiting)) waiting = addExplanation(waiting, await explain(options, probeRun, getFinalResult(waiting)))
    if (isOver(waiting)) return getFinalResult(waiting)
    const reasons = describeReasonsToWait(waiting) ?? told
    if (reasons !== told) await onWait?.(getResultSoFar(waiting))
    told = reasons
    const next = planNextProbeRun(waiting, clock.now() - started)
    awaited = next.checks
    await clock.sleep(next.pause, signal)
  }
}

/** Adds the facts that may explain a failure. */
const explain = async (
  { findFollowUps }: SettleOptions,
  probeRun: ProbeRun,
  { facts, judgements }: Settled
): Promise<ClusterFacts> => {
  const explained = judgements.some(needsExplanation) ? mergeFacts(facts, await probeRun.explained()) : facts
  const more = findFollowUps?.(judgements, explained) ?? []
  return more.length > 0 && probeRun.followUp ? mergeFacts(explained, await probeRun.followUp(more)) : explained
}

/** Repeats a probe run after time-outs on a busy lab host. A cut-off command can also look like a dead service. */
const askUntilAnswered = async (
  { collect, evaluate, clock, slowness, extendLimits }: SettleOptions,
  checks: 'all' | readonly FactCheck[],
  seen: ClusterFacts | undefined
): Promise<{ readonly probeRun: ProbeRun; readonly took: number }> => {
  for (let isFirst = true; ; isFirst = false) {
    const began = clock.now()
    const probeRun = await collect(checks)
    const [isLate, took] = [hasTimeOut(probeRun.facts), clock.now() - began]
    const asksAgain =
      extendLimits === undefined
        ? isLate && isFirst && slowness > 0
        : (isLate || evaluate(mergeFacts(seen, probeRun.facts)).some(isRed)) && (await extendLimits({ isLate, took }))
    if (!asksAgain) return { probeRun, took }
  }
}

/** If an answer was not understood, the system's log may still say what is wrong. */
const needsExplanation = ({ outcome, nodes }: Judgement): boolean =>
  outcome === 'fail' ||
  nodes.some(({ facts }) => facts.some(({ state }) => state.kind === 'unknown' && state.reason === 'not-understood'))

const hasTimeOut = (all: ClusterFacts): boolean =>
  Object.values(all)
    .flatMap((ofNode) => Object.values(ofNode))
    .some(({ facts, isLate }) => isLate || (facts.kind === 'unknown' && facts.reason === 'time-out'))

/** Adds the facts of a later probe run, which may have asked for fewer facts. */
export const mergeFacts = (
  before: ClusterFacts | undefined,
  { controller1, controller2, controller3 }: ClusterFacts
): ClusterFacts => ({
  controller1: { ...before?.controller1, ...controller1 },
  controller2: { ...before?.controller2, ...controller2 },
  controller3: { ...before?.controller3, ...controller3 }
})
