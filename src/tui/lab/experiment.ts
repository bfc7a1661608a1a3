import type { CheckResult, LabResult } from '../../check/outcome.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { ExperimentCheck } from '../../course/schema/check.ts'
import type { ExperimentEvent } from '../../lab/experiment/events.ts'
import type { Group } from './checklist.ts'

/** A running experiment. */
export interface RunningExperiment {
  /** The one that was asked for. */
  readonly check: ExperimentCheck
  /** The one that runs now: first those that the asked one needs. */
  readonly now: ExperimentCheck
  /** How many steps of that one have begun. */
  readonly begun: number
  /** The sentences of those steps by their index, with the names of the victims. */
  readonly sentences: Readonly<Record<number, string>>
  /** In milliseconds. */
  readonly elapsed: number
  /** It was stopped, and is restoring the cluster. */
  readonly isStopping: boolean
}

export const applyEvent = (running: RunningExperiment, event: ExperimentEvent): RunningExperiment => {
  if (event.kind !== 'step' || event.isInternal) return running
  const { experiment, index, says } = event
  const before = running.now.id === experiment.check.id ? running.sentences : {}
  return { ...running, now: experiment.check, begun: index + 1, sentences: { ...before, [index]: says } }
}

/**
 * The results of a lab's experiments after one more report on its checks. A result stays until the experiment is run
 * again, or until a check that it needs no longer passes.
 */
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

/** The experiment to suggest: one that has not passed yet, of the given task if it has one. */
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
 * The experiments that one key runs: the shown experiment unless it has passed, and then all others that have not passed. An
 * experiment of a later page of the lesson waits, because the lesson first asks for its outcome. If none is left, the shown one runs again.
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
