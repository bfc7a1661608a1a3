import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { ExperimentCheck, ExperimentStep } from '../../course/schema/check.ts'
import { fillText, type Values } from '../../course/variables.ts'
import {
  asExcused,
  asFailed,
  asNotUndone,
  type Excuse,
  type ExperimentEnd,
  findLastLine,
  judgeStepResults
} from './experiment.ts'

/** Submissions and recorded proofs keep an experiment in this form. */
export interface RecordedExperiment {
  /** The list has the results of each step that was run. */
  readonly steps: readonly (readonly {
    readonly node: NodeName
    readonly exitCode: number | null
    readonly printed: string
  }[])[]
  readonly undone: boolean
  /** The value excuses the experiment. It is `cluster` if a step got no answer, and there is no excuse. */
  readonly noAnswer?: Excuse | 'cluster' | undefined
}

export const recordExperiment = (end: ExperimentEnd, steps: RecordedExperiment['steps']): RecordedExperiment => ({
  steps,
  undone: end.kind !== 'not-undone',
  ...(end.kind === 'excused' && { noAnswer: end.excuse }),
  ...('hadNoAnswer' in end && { noAnswer: 'cluster' })
})

/** Tells whether the results of a step come from the controllers that the step runs on. */
const isOfStep = ({ on }: ExperimentStep, results: RecordedExperiment['steps'][number]): boolean => {
  const nodes = results.map(({ node }) => node)
  if (new Set(nodes).size !== nodes.length) return false
  if (on !== 'each' && 'kept' in on) return nodes.length === 1
  if (on !== 'each' && 'others' in on) return nodes.length === 2
  const expected = nodeNames.filter((node) => on === 'each' || on.includes(node))
  return expected.length === nodes.length && expected.every((node) => nodes.includes(node))
}

const judgeSteps = (
  check: ExperimentCheck,
  steps: RecordedExperiment['steps'],
  values: Values
): ExperimentEnd | undefined => {
  if (steps.length > check.experiment.length) return undefined
  let victim: string | undefined
  for (const [index, step] of check.experiment.entries()) {
    const given = steps[index]
    const says = fillText(step.says, values)
    // A step may name a controller that an earlier step has chosen. If no step has chosen one, the script does not run.
    if (given === undefined) return { kind: 'no-verdict', says, script: step.run, results: [] }
    if (!isOfStep(step, given)) return undefined
    const results = given.map(({ node, exitCode, printed }) => ({
      node,
      exitCode: exitCode ?? undefined,
      stdout: '',
      printed
    }))
    const verdict = judgeStepResults(results)
    const wrong = results.filter(({ exitCode }) => exitCode !== 0)
    if (verdict !== 'passed')
      return { kind: verdict, says, victim, script: step.run, stepsPassed: index, results: wrong }
    if (step.keep === 'victim') victim = findLastLine(given.map(({ printed }) => printed).join('\n'))
  }
  return { kind: 'passed' }
}

/** Judges a recorded experiment again. @returns undefined if its steps or controllers do not fit the check */
export const judgeRecordedExperiment = (
  check: ExperimentCheck,
  { steps, undone, noAnswer }: RecordedExperiment,
  values: Values
): ExperimentEnd | undefined => {
  const judged = judgeSteps(check, steps, values)
  if (noAnswer !== undefined && noAnswer !== 'cluster') return asExcused(judged, noAnswer)
  const end = judged && noAnswer === 'cluster' ? asFailed(judged) : judged
  // As in the live run, a failed undoing outweighs a failed step.
  return end === undefined || undone
    ? end
    : asNotUndone(end, { says: fillText(check.title, values), script: '', results: [] })
}
