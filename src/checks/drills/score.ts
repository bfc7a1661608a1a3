import { nodeNames } from '../../base/topology.ts'
import type { Drill } from '../../course/drills/drills.ts'
import type { DrillCause, FaultCause } from '../../course/drills/schema.ts'
import type { DrillAnswer } from '../outages/log.ts'
import { getCountedSpan, isServed, measureOutage } from '../outages/outage.ts'
import type { DrillRecording } from './recording.ts'

/** The service is back when the client has been served for this many milliseconds. */
export const servedFor = 30_000

export type PartName =
  'notice' | 'where' | 'why' | 'evidence' | 'work' | 'service' | 'budget' | 'cause' | 'harm' | 'calm'

export interface DrillCriterion {
  readonly name: PartName
  readonly points: number
  readonly possible: number
}

/** The verdict says how a drill has ended for the users. */
export type Verdict =
  | 'repaired'
  /** The service is back, but checks fail or the same event has brought the outage back. */
  | 'mitigated'
  | 'rolled-back'
  | 'not-served'
  | 'given-up'
  /** A drill without a fault has these two verdicts. */
  | 'left-alone'
  | 'false-alarm'
  /** Planned work has these two verdicts. */
  | 'done'
  | 'not-done'

export interface Score {
  readonly verdict: Verdict
  readonly parts: readonly DrillCriterion[]
  /** For this reason, the drill earns half at most. */
  readonly cap?: 'lost-writes' | 'safeguard'
  /** The total is out of 100. */
  readonly total: number
  /** The outcome is right, without harm. A slow repair and wrong answers do not change that. */
  readonly isAccepted: boolean
  readonly outageMs: number
  readonly budgetMs: number
  /** This much outage was measured while the fault was repeated. */
  readonly againMs?: number
}

const cappedAt = 50

const part = (name: PartName, possible: number, share: boolean | number): DrillCriterion => ({
  name,
  points: possible * Number(share),
  possible
})

type RightAnswer = Omit<FaultCause['answer'], 'nodes' | 'or'> & Pick<DrillRecording, 'nodes'>

/** Finds the right answer to a fault that is nearest to the learner's answer. */
export const findRightAnswer = (
  { answer, nodes }: DrillRecording,
  { answer: { or, ...main }, alsoRight }: FaultCause
): RightAnswer => {
  if (alsoRight !== undefined && alsoRight.system === answer.system && answer.nodes?.length === nodeNames.length)
    return { ...alsoRight, near: [], nodes: [...nodeNames] }
  const ofSystem = [main, ...or].filter(({ system }) => system === answer.system)
  const { system, cause } = ofSystem.find((one) => one.cause === answer.cause) ?? ofSystem[0] ?? main
  const isAnywhere = main.nodes === 'any' && answer.nodes !== undefined && answer.nodes.length > 0
  return { system, cause, near: main.near, nodes: (isAnywhere && answer.nodes) || nodes }
}

/**
 * Gives half for the right system on other controllers, or for the next system in the chain on some of the right
 * controllers, because the fault often began there. Naming too many controllers earns nothing.
 */
const whereShare = (answer: DrillAnswer, { nodes, ...right }: RightAnswer): number => {
  const named = new Set(answer.nodes)
  if (named.size === 0 || named.size > nodes.length) return 0
  const areRight = nodes.every((node) => named.has(node))
  if (answer.system === right.system) return areRight ? 1 : 0.5
  return [...named].every((node) => nodes.includes(node)) && right.near.includes(answer.system ?? '') ? 0.5 : 0
}

/** Evidence is a command that the learner has really run, and that can show the cause. */
const hasEvidence = ({ answer: { evidence }, timeline }: DrillRecording, pattern: string): boolean =>
  evidence !== undefined &&
  timeline.commands.some(({ text }) => text === evidence) &&
  new RegExp(pattern).test(evidence)

/** Returns the ms of outage that a drill allows on a slower machine. A budget of minutes is rounded up to minutes. */
export const scaleBudget = ({ budget }: Pick<Drill, 'budget'>, slowness: number): number => {
  const unit = budget > 120_000 ? 60_000 : 1
  return Math.ceil(Math.round(budget * slowness) / unit) * unit
}

/** Judges a recording, on both the learner's machine and the instructor's machine. */
export const scoreRun = (recording: DrillRecording, drill: Drill, cause: DrillCause): Score => {
  const { timeline, answer, slowness, rows, messages, isRolledBack } = recording
  const { tracks, marks } = timeline
  const [from, to] = getCountedSpan(timeline)
  const measured = { outageMs: measureOutage(tracks, from, to), budgetMs: scaleBudget(drill, slowness) }
  const isFinished = recording.end === 'finished'
  const isGreen = isFinished && recording.unpassed.length === 0

  if (cause.kind === 'none') {
    const isTouched =
      isRolledBack || timeline.notices.some(({ at, kind }) => at >= from && kind !== 'noticed' && kind !== 'page')
    const isAccepted = answer.isWrong === false && isGreen && !isTouched
    const parts = [
      part('calm', 95, isAccepted),
      part('evidence', 5, isAccepted && hasEvidence(recording, cause.evidence))
    ]
    const verdict = !isFinished ? 'given-up' : isAccepted ? 'left-alone' : 'false-alarm'
    return { ...measured, verdict, parts, total: sumOf(parts), isAccepted }
  }

  const isBack = isFinished && isServed(tracks, to, servedFor)
  const isInBudget = isBack && measured.outageMs <= measured.budgetMs
  const isLost = [rows, messages].some(({ lost }) => lost !== null && lost > 0)
  const isSafeguardOff = recording.failed.some((check) => drill.common.safeguards.includes(check))
  // A rollback loses the writes since its snapshot. That is its price, as the review explains.
  const cap = isLost && !isRolledBack ? 'lost-writes' : isSafeguardOff ? 'safeguard' : undefined
  const isHarmless = isBack && rows.lost === 0 && messages.lost === 0 && cap === undefined
  const conclude = (verdict: Verdict, parts: readonly DrillCriterion[], isRight: boolean): Score => ({
    ...measured,
    verdict: !isFinished ? 'given-up' : !isBack ? 'not-served' : isRolledBack ? 'rolled-back' : verdict,
    parts,
    ...(cap === undefined ? {} : { cap }),
    total: Math.min(cap === undefined ? 100 : cappedAt, sumOf(parts)),
    isAccepted: isRight && isHarmless
  })

  if (cause.kind === 'work') {
    const isDone = recording.isWorkDone === true && !isRolledBack && isBack
    const parts = [
      part('work', 30, isDone),
      part('budget', 40, isDone && isInBudget),
      part('cause', 25, isDone && isGreen),
      part('harm', 5, isDone && isHarmless)
    ]
    // Here the budget is the task.
    return conclude(isDone ? 'done' : 'not-done', parts, isDone && isGreen && isInBudget)
  }

  const againMs =
    marks.again === undefined || marks.watched === undefined
      ? undefined
      : measureOutage(tracks, marks.again, marks.watched)
  const survives = cause.again === undefined || (againMs !== undefined && againMs <= cause.again.budget * slowness)
  const isGone = isBack && isGreen && survives && !isRolledBack
  const right = findRightAnswer(recording, cause)
  const isNoticed = answer.isWrong === true
  const parts = [
    part('notice', 10, isNoticed),
    part('where', 20, isNoticed && whereShare(answer, right)),
    part('why', 15, isNoticed && answer.system === right.system && answer.cause === right.cause),
    part('evidence', 5, isNoticed && hasEvidence(recording, cause.evidence)),
    part('service', 10, isBack),
    part('budget', 10, isInBudget),
    part('cause', 25, isGone),
    part('harm', 5, isHarmless)
  ]
  return {
    ...conclude(isGone ? 'repaired' : 'mitigated', parts, isGone),
    ...(againMs === undefined ? {} : { againMs })
  }
}

const sumOf = (parts: readonly DrillCriterion[]): number => parts.reduce((sum, { points }) => sum + points, 0)
