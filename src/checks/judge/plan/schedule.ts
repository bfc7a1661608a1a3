// This module orders the experiments of a grade (docs/decisions/030-hand-in.md).

import { type ExperimentPart, getProgress, type RunProgress } from './parts.ts'

export interface RunningPart {
  readonly part: ExperimentPart
  /** The faults of the part are undone, and its last step only waits. */
  readonly isWaiting: boolean
}

/** Returns the ids of the labs that a part disturbs, or undefined if the part may disturb everything. */
const disturbedBy = ({ round, experiment }: ExperimentPart): readonly string[] | undefined =>
  round === undefined ? experiment.check.disturbs : undefined

export const isHarmless = (part: ExperimentPart): boolean => disturbedBy(part)?.length === 0

const disturbs = (part: ExperimentPart, { experiment: { lab, neededLabs } }: ExperimentPart): boolean =>
  disturbedBy(part)?.some((id) => id === lab.id || neededLabs.includes(id)) ?? true

const fitsBeside = (part: ExperimentPart, running: RunningPart): boolean =>
  part.experiment.lab === running.part.experiment.lab
    ? running.isWaiting && disturbedBy(part) !== undefined
    : !disturbs(part, running.part) && !disturbs(running.part, part)

const buildsOn = ({ experiment }: ExperimentPart, lower: ExperimentPart): boolean =>
  experiment.neededLabs.includes(lower.experiment.lab.id)

const runsAfter = (part: ExperimentPart, lower: ExperimentPart): boolean =>
  buildsOn(part, lower) && (part.experiment.check.runsAfter?.includes(lower.id) ?? false)

/** A lab is tested before the labs below it get their faults, except for the experiments in its `runsAfter`. */
const isDue = (part: ExperimentPart, waiting: readonly ExperimentPart[]): boolean =>
  !waiting.some((lower) => runsAfter(part, lower)) &&
  (waiting.some((upper) => runsAfter(upper, part)) ||
    !waiting.some((upper) => buildsOn(upper, part) && disturbs(part, upper)))

/** A boot or a rollback can change how a cluster behaves, so both come as late as possible. */
const stages = ['harmless', 'harmless-again', 'services', 'machines', 'round', 'again', 'round-again'] as const
type Stage = (typeof stages)[number]

const stageOf = (part: ExperimentPart, progress: RunProgress): Stage => {
  const isRepeated = getProgress(progress, part).failures > 0
  if (part.round !== undefined) return isRepeated ? 'round-again' : 'round'
  if (isHarmless(part)) return isRepeated ? 'harmless-again' : 'harmless'
  if (isRepeated) return 'again'
  return disturbedBy(part) === undefined ? 'machines' : 'services'
}

const chooseByStage = (
  ready: readonly ExperimentPart[],
  running: readonly RunningPart[],
  progress: RunProgress
): readonly ExperimentPart[] => {
  const stage = stages.find((name) => ready.some((part) => stageOf(part, progress) === name))
  if (running.some(({ part }) => stageOf(part, progress) !== stage)) return []
  const waiting = ready.filter(
    (part) => stageOf(part, progress) === stage && !running.some((other) => other.part.id === part.id)
  )
  if (stage === 'harmless' || stage === 'services') {
    const fitting = waiting
      .toSorted((a, b) => b.experiment.neededLabs.length - a.experiment.neededLabs.length)
      .filter((part) => isDue(part, waiting) && running.every((other) => fitsBeside(part, other)))
    return fitting.slice(0, 1)
  }
  if (running.length > 0) return []
  if (stage !== 'round') return waiting.slice(0, 1)
  const sharing = waiting.filter(({ round }) => round === waiting[0]?.round)
  // Two experiments of one lab test the same promises, and would get in each other's way.
  return [...Map.groupBy(sharing, ({ experiment }) => experiment.lab).values()].flatMap((parts) => parts.slice(0, 1))
}

/** The history has the changes to the cluster since its saved state. */
export interface ClusterHistory {
  /** These parts have begun. Harmless parts are not listed. */
  readonly parts: readonly ExperimentPart[]
  /** The faults of these parts, or their consequences, may still be there. */
  readonly damagedBy: readonly ExperimentPart[]
  /** A failure of the lab host may have damaged anything. */
  readonly hadHostTrouble: boolean
}

export const asSaved: ClusterHistory = { parts: [], damagedBy: [], hadHostTrouble: false }

export const isTouchedByOthers = ({ parts }: ClusterHistory, { experiment }: ExperimentPart): boolean =>
  parts.some((other) => other.experiment.lab !== experiment.lab)

/** Reboots and second tries need a whole cluster. Other parts need only their own lab, and the labs below it. */
const meetsDamage = (
  { damagedBy, hadHostTrouble }: ClusterHistory,
  part: ExperimentPart,
  progress: RunProgress
): boolean => {
  const needsWholeCluster = part.round !== undefined || getProgress(progress, part).failures > 0
  const concerns = (other: ExperimentPart): boolean =>
    needsWholeCluster || other.experiment.lab === part.experiment.lab || disturbs(other, part)
  return hadHostTrouble || damagedBy.some(concerns)
}

/** The second tries of one lab share a rollback, as long as each try leaves the cluster whole. */
export const needsRollback = (history: ClusterHistory, part: ExperimentPart, progress: RunProgress): boolean =>
  meetsDamage(history, part, progress) ||
  (getProgress(progress, part).failures > 0 &&
    (isTouchedByOthers(history, part) || history.parts.some(({ id }) => id === part.id)))

/**
 * After damage, the parts that the damage does not concern run before the rollback.
 * @returns the part to start now, the parts of a shared round, or no part if the running parts have to go on first
 */
export const chooseParts = (
  ready: readonly ExperimentPart[],
  running: readonly RunningPart[],
  progress: RunProgress,
  history: ClusterHistory
): readonly ExperimentPart[] => {
  const unaffected = ready.filter((part) => !meetsDamage(history, part, progress))
  return chooseByStage(unaffected.length > 0 || running.length > 0 ? unaffected : ready, running, progress)
}
