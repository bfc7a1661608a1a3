// This module turns the sequences, faults and promises that a check names into plain steps for all other code.

import type { LocalizedText } from '../../i18n/messages.ts'
import { isExperiment } from '../course.ts'
import type { ExperimentCheck, ExperimentStep, Phase } from '../schema/check.ts'
import type { FaultDefinition, PromiseDefinition, SharedExperiments } from '../schema/experiments.ts'
import type { LabFile } from '../schema/lab.ts'

const inPhase = (phase: Phase, steps: readonly ExperimentStep[], opening?: LocalizedText): readonly ExperimentStep[] =>
  steps.map((step) => ({
    ...step,
    phase,
    says: opening
      ? { en: `${opening.en}: ${step.says.en}`, 'zh-CN': `${opening['zh-CN']}：${step.says['zh-CN']}` }
      : step.says
  }))

/**
 * Lists the promises that the check or another check of the lab names. A promise of another check waits until the first
 * check that names it has passed, so that a part which is not built yet costs only its own points.
 */
const promisesOf = (lab: LabFile, check: ExperimentCheck, all: SharedExperiments): readonly PromiseDefinition[] =>
  all.promises.flatMap((promise) => {
    if (check.promises?.includes(promise.id)) return promise
    const owner = lab.checks.find(({ promises }) => promises?.includes(promise.id))
    if (owner === undefined) return []
    const onceOwnerPassed = (steps: readonly ExperimentStep[]): ExperimentStep[] =>
      steps.map((step) => ({ ...step, waitsFor: { check: owner.id, promise: promise.title } }))
    return {
      ...promise,
      healthy: onceOwnerPassed(promise.healthy),
      before: onceOwnerPassed(promise.before),
      during: onceOwnerPassed(promise.during),
      after: onceOwnerPassed(promise.after)
    }
  })

/** Prefixes the names of steps with the place where the steps are written. */
const inPlace = (place: string, steps: readonly ExperimentStep[]): readonly ExperimentStep[] =>
  withNames(steps).map((step) => ({ ...step, name: `${place}/${step.name}` }))

const withNames = (steps: readonly ExperimentStep[]): readonly ExperimentStep[] =>
  steps.map((step, index) => ({ ...step, name: step.name ?? step.id ?? String(index + 1) }))

const stepsOfPromise = (
  promise: PromiseDefinition,
  list: 'healthy' | 'before' | 'during' | 'after'
): readonly ExperimentStep[] => inPlace(`${promise.id}/${list}`, promise[list])

const stepsOfFault = (fault: FaultDefinition, all: readonly PromiseDefinition[]): readonly ExperimentStep[] => {
  const promises = all.filter(({ id }) => !fault.without.includes(id))
  const during = promises
    .filter(({ id }) => fault.during !== undefined && !fault.breaks.includes(id))
    .flatMap((promise) =>
      stepsOfPromise(promise, 'during').map((step) => ({ ...step, within: fault.within[promise.id] ?? step.within }))
    )
  const after = promises.flatMap((promise) => [
    ...stepsOfPromise(promise, 'healthy'),
    ...stepsOfPromise(promise, 'after')
  ])
  return [
    ...promises.flatMap((promise) => stepsOfPromise(promise, 'before')),
    ...inPhase('fault', inPlace('inject', fault.inject)),
    ...inPhase('during', during, fault.during),
    ...inPhase('repair', inPlace('repair', fault.repair)),
    ...inPhase('after', after, fault.after)
  ]
}

/** Names that do not exist add no steps: `findUnknownNames` reports them. */
export const expandExperiments = (lab: LabFile, shared: SharedExperiments): LabFile => ({
  ...lab,
  checks: lab.checks.map((check) => {
    if (!isExperiment(check)) return check
    const sequence = (name: string): readonly ExperimentStep[] =>
      shared.sequences.find(({ id }) => id === name)?.steps ?? []
    const faults = (check.faults ?? []).flatMap(({ fault, victim }) =>
      shared.faults.filter(({ id }) => id === fault).map((definition) => ({ ...definition, victim }))
    )
    const promises = faults.length === 0 ? [] : promisesOf(lab, check, shared)
    // The steps before a round are undone before it begins, so a check has to agree to that by `sharesRound`.
    const hasRound = check.sharesRound === true && faults.every(({ round }) => round !== undefined)
    const round = faults.map((fault) => `${fault.round}/${fault.victim}`).join(' ')
    const added = [
      ...(check.use ?? []).flatMap((name) => inPlace(name, sequence(name))),
      ...promises.flatMap((promise) => stepsOfPromise(promise, 'healthy')),
      ...faults.flatMap((fault, index) => {
        const choice = inPlace('victim', sequence(fault.victim))
        const inRound = (step: ExperimentStep): ExperimentStep => {
          const key = choice.includes(step) ? step.name : step.id
          return { ...step, round, ...(key !== undefined && { sharedAs: `${index}/${key}` }) }
        }
        const steps = [...choice, ...stepsOfFault(fault, promises)]
        return inPlace(`${fault.id}/${fault.victim}`, hasRound ? steps.map(inRound) : steps)
      })
    ]
    return {
      ...check,
      experiment: [...withNames(check.experiment), ...added.map((step) => ({ ...step, isShared: true }))]
    }
  })
})
