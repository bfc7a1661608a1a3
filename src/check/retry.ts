import type { FactCheck } from '../course/schema/check.ts'
import type { ClusterFacts, Judgement, ProbeRun } from './evaluate.ts'
import {
  afterProbeRun,
  finalResult,
  isOver,
  isRed,
  nextProbeRun,
  reasonsToWait,
  resultSoFar,
  type Settled,
  type Waiting,
  type WaitingRules,
  withExplanation
} from './waiting.ts'

/** The time, which tests simulate. */
export interface Clock {
  /** Monotonic time, ms. */
  readonly now: () => number
  /** Rejects when the signal aborts. */
  readonly sleep: (milliseconds: number, signal: AbortSignal) => Promise<void>
}

export interface SettleOptions extends WaitingRules {
  /** Asks all controllers for the facts that checks need. */
  readonly collect: (checks: 'all' | readonly FactCheck[]) => Promise<ProbeRun>
  readonly evaluate: (facts: ClusterFacts) => readonly Judgement[]
  /** The facts to ask for after those that explain a failure. */
  readonly findFollowUps?: (judgements: readonly Judgement[], facts: ClusterFacts) => readonly string[]
  readonly clock: Clock
  /**
   * Called after a probe run that was late or found a failure. It gives the next run longer time limits, if those may help.
   * @returns whether to ask again
   */
  readonly extendLimits?:
    | ((probeRun: { readonly isLate: boolean; readonly took: number }) => Promise<boolean>)
    | undefined
  readonly signal: AbortSignal
  /** Called before the first pause with what is known by then, and again when something else is waited for. */
  readonly onWait?: (settled: Settled) => unknown
  /** Called after each probe run, to show progress. */
  readonly onProbeRun?: (judgements: readonly Judgement[]) => void
}

/**
 * Runs checks again as long as a failed one may still pass. Its `within` counts from the last change of the systems
 * that it is about: a failure that is older is final at once.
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
    waiting = afterProbeRun(options, waiting, { facts: seen, judgements, now: clock.now() - started, took })
    // The log of a cluster tells when it changed last. It is read only here because that takes as long as the probe run.
    if (isOver(waiting)) waiting = withExplanation(waiting, await explain(options, probeRun, finalResult(waiting)))
    if (isOver(waiting)) return finalResult(waiting)
    const reasons = reasonsToWait(waiting) ?? told
    if (reasons !== told) await onWait?.(resultSoFar(waiting))
    told = reasons
    const next = nextProbeRun(waiting, clock.now() - started)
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

/** A busy lab host makes controllers miss time limits. A command that was cut off can also look like a service that is down. */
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

/** Where an answer was not understood, the system's log may still say what is wrong. */
const needsExplanation = ({ outcome, nodes }: Judgement): boolean =>
  outcome === 'fail' ||
  nodes.some(({ facts }) => facts.some(({ state }) => state.kind === 'unknown' && state.reason === 'not-understood'))

const hasTimeOut = (all: ClusterFacts): boolean =>
  Object.values(all)
    .flatMap((ofNode) => Object.values(ofNode))
    .some(({ facts, isLate }) => isLate || (facts.kind === 'unknown' && facts.reason === 'time-out'))

/** The facts after another probe run, which may have asked for fewer. */
export const mergeFacts = (
  before: ClusterFacts | undefined,
  { controller1, controller2, controller3 }: ClusterFacts
): ClusterFacts => ({
  controller1: { ...before?.controller1, ...controller1 },
  controller2: { ...before?.controller2, ...controller2 },
  controller3: { ...before?.controller3, ...controller3 }
})
