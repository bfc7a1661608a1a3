import type { BehaviourCheck, ExperimentStep } from '../course/schema/check.ts'
import { fillText, type Values } from '../course/variables.ts'
import { type NodeName, nodeNames } from '../topology.ts'
import { asNotUndone, type ExperimentEnd, judgeStepResults } from './experiment.ts'

/** An experiment as submissions and recorded proofs keep it. */
export interface RecordedExperiment {
  /** The results of each step that was run. */
  readonly steps: readonly (readonly {
    readonly node: NodeName
    readonly exitCode: number | null
    readonly printed: string
  }[])[]
  readonly undone: boolean
}

/** Whether the results of a step come from the controllers that it runs on. */
const isOfStep = ({ on }: ExperimentStep, results: RecordedExperiment['steps'][number]): boolean => {
  const nodes = results.map(({ node }) => node)
  if (new Set(nodes).size !== nodes.length) return false
  if (on !== 'each' && 'kept' in on) return nodes.length === 1
  if (on !== 'each' && 'others' in on) return nodes.length === 2
  const expected = nodeNames.filter((node) => on === 'each' || on.includes(node))
  return expected.length === nodes.length && expected.every((node) => nodes.includes(node))
}

const judgeSteps = (
  check: BehaviourCheck,
  steps: RecordedExperiment['steps'],
  values: Values
): ExperimentEnd | undefined => {
  if (steps.length > check.experiment.length) return undefined
  for (const [index, step] of check.experiment.entries()) {
    const given = steps[index]
    const says = fillText(step.says, values)
    // A step for a kept controller ends before its script runs if no step kept one.
    if (given === undefined) return { kind: 'not-looked', says, script: step.run, results: [] }
    if (!isOfStep(step, given)) return undefined
    const results = given.map(({ node, exitCode, printed }) => ({
      node,
      exitCode: exitCode ?? undefined,
      stdout: '',
      printed
    }))
    const verdict = judgeStepResults(results)
    const wrong = results.filter(({ exitCode }) => exitCode !== 0)
    if (verdict !== 'held') return { kind: verdict, says, script: step.run, stepsPassed: index, results: wrong }
  }
  return { kind: 'held' }
}

/**
 * Judges a recorded experiment again. Undefined where the record does not fit the check: it has other steps or other
 * controllers.
 */
export const judgeRecordedExperiment = (
  check: BehaviourCheck,
  { steps, undone }: RecordedExperiment,
  values: Values
): ExperimentEnd | undefined => {
  const end = judgeSteps(check, steps, values)
  // As in the live run, this outweighs a failed step: no later experiment has run.
  return end === undefined || undone
    ? end
    : asNotUndone(end, { says: fillText(check.title, values), script: '', results: [] })
}
