import type { DrillAnswer } from '../../client/measure/log.ts'
import { getCountedSpan, isServed, measureOutage } from '../../client/measure/outage.ts'
import { nodeNames } from '../../common/topology.ts'
import type { Drill } from '../../course/drills/drills.ts'
import type { DrillCause, FaultCause } from '../../course/drills/schema.ts'
import type { DrillRecording } from './recording.ts'

/** The service is back when the client has been served for so long, ms. */
export const servedFor = 30_000

export type PartName =
  'notice' | 'where' | 'why' | 'evidence' | 'work' | 'service' | 'budget' | 'cause' | 'harm' | 'calm'

export interface DrillCriterion {
  readonly name: PartName
  readonly points: number
  readonly possible: number
}

/** How a drill has ended for the users. */
export type Verdict =
  | 'repaired'
  /** The service is back, but checks fail or the same event has brought the outage back. */
  | 'mitigated'
  | 'rolled-back'
  | 'not-served'
  | 'given-up'
  /** Of a drill without a fault. */
  | 'left-alone'
  | 'false-alarm'
  /** Of planned work. */
  | 'done'
  | 'not-done'

export interface Score {
  readonly verdict: Verdict
  readonly parts: readonly DrillCriterion[]
  /** Why the drill earns half at most. */
  readonly cap?: 'lost-writes' | 'safeguard'
  /** Of 100. */
  readonly total: number
  /** Whether the outcome is right, without harm; a slow repair and wrong answers do not change that. */
  readonly isAccepted: boolean
  readonly outageMs: number
  readonly budgetMs: number
  /** The outage while the fault was repeated. */
  readonly againMs?: number
}

const cappedAt = 50

const part = (name: PartName, possible: number, share: boolean | number): DrillCriterion => ({
  name,
  points: possible * Number(share),
  possible
})

type RightAnswer = Omit<FaultCause['answer'], 'nodes' | 'or'> & Pick<DrillRecording, 'nodes'>

/** Of the right answers to a fault, the one that is nearest to the learner's. */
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
 * Half for the right system on other controllers, or for the next system in the chain on some of the right ones: that is often
 * where the fault began. Naming more controllers than there are earns nothing.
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

/** The outage that a drill allows on a machine that is slower by a factor, ms. A budget of minutes is rounded up to a whole one. */
export const scaleBudget = ({ budget }: Pick<Drill, 'budget'>, slowness: number): number => {
  const unit = budget > 120_000 ? 60_000 : 1
  return Math.ceil(Math.round(budget * slowness) / unit) * unit
}

/** Judges a recording. The learner's machine and the instructor's both use this. */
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
  // A rollback loses the writes since its snapshot. That is its price, and told in the review.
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
