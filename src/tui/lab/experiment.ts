import type { CheckResult, LabResult } from '../../checks/judge/outcome.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { ExperimentCheck } from '../../course/schema/check.ts'
import type { ExperimentEvent } from '../../testbed/experiment/events.ts'
import type { Group } from './checklist.ts'

export interface RunningExperiment {
  /** The learner has asked for this experiment. */
  readonly check: ExperimentCheck
  /** This experiment runs now. The experiments that the asked experiment needs run first. */
  readonly now: ExperimentCheck
  /** This many steps of `now` have begun. */
  readonly begun: number
  /** The sentences of those steps are listed by index, with the names of the victims. */
  readonly sentences: Readonly<Record<number, string>>
  /** The time is in milliseconds. */
  readonly elapsed: number
  /** The experiment was stopped, and is restoring the cluster. */
  readonly isStopping: boolean
}

export const applyEvent = (running: RunningExperiment, event: ExperimentEvent): RunningExperiment => {
  if (event.kind !== 'step' || event.isInternal) return running
  const { experiment, index, says } = event
  const before = running.now.id === experiment.check.id ? running.sentences : {}
  return { ...running, now: experiment.check, begun: index + 1, sentences: { ...before, [index]: says } }
}

/** An experiment's result stays until the experiment runs again, or a check that it needs no longer passes. */
export const updateExperiments = (
  lab: CourseLab,
  before: readonly CheckResult[],
  { checks }: LabResult
): readonly CheckResult[] => {
  const outcomeOf = (id: string) => checks.find((check) => check.id === `${lab.id}.${id}`)?.outcome
  return lab.checks.filter(isExperiment).flatMap((definition) => {
    const isOfIt = ({ id }: CheckResult): boolean => id === `${lab.id}.${definition.id}`
    const found = checks.find(isOfIt)
    if (found !== undefined) return [found]
    const needed = definition.needs.map(outcomeOf).filter((outcome) => outcome !== undefined)
    return needed.every((outcome) => outcome === 'pass') ? before.filter(isOfIt) : []
  })
}

/** Picks the experiment to suggest. It prefers an experiment that has not passed yet, and then the given task. */
export const pickExperiment = (
  lab: CourseLab,
  task: string | undefined,
  hasPassed: (id: string) => boolean
): ExperimentCheck | undefined => {
  const all = lab.checks.filter(isExperiment)
  const isOpen = ({ id }: ExperimentCheck): boolean => !hasPassed(id)
  return (
    all.find((check) => check.task === task && isOpen(check)) ??
    all.find(isOpen) ??
    all.find((check) => check.task === task) ??
    all[0]
  )
}

/**
 * Lists the experiments that one key runs: the shown experiment and all others, unless they have passed. An experiment
 * of a later page waits, as the lesson first asks for its outcome. If none is left, the shown one reruns.
 */
export const listToRun = (
  { groups, challenge }: { readonly groups: readonly Group[]; readonly challenge?: unknown },
  shown: ExperimentCheck
): readonly ExperimentCheck[] => {
  const inHand = groups.findIndex(({ isInHand }) => isInHand)
  const open = groups.flatMap(({ entries }, at) =>
    entries.flatMap(({ definition, outcome }) => {
      const isDue = definition === shown || challenge !== undefined || inHand === -1 || at <= inHand
      return isExperiment(definition) && outcome !== 'pass' && isDue ? definition : []
    })
  )
  return open.length === 0 || open.includes(shown) ? [shown, ...open.filter((other) => other !== shown)] : open
}
