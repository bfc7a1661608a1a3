// Experiments take most of a recording's time, so they are kept when only its evidence is recorded again.

import { buildTopology } from '../../../base/topology.ts'
import type { ExperimentEnd } from '../../../checks/judge/experiment.ts'
import { judgeRecordedExperiment } from '../../../checks/judge/recorded-experiment.ts'
import { type Course, type CourseLab, isExperiment } from '../../../course/course.ts'
import type { ExperimentCheck } from '../../../course/schema/check.ts'
import { drawValues, fillPlaceholders } from '../../../course/variables.ts'
import { listMistakes, type State, selectStateExperiments } from '../states.ts'
import type { LabRecording } from './format.ts'
import { getExperimentInput } from './inputs.ts'
import { isUnchanged } from './stamps.ts'
import type { Changes } from './status.ts'

export interface RecordedExperiments {
  readonly experiments: LabRecording['experiments']
  readonly experimentsFrom: NonNullable<LabRecording['experimentsFrom']>
}

export const getExperiments = ({
  experiments,
  experimentsFrom,
  at,
  seed,
  prefix
}: LabRecording): RecordedExperiments => ({
  experiments,
  experimentsFrom: experimentsFrom ?? { at, seed, prefix }
})

/** @returns undefined for an experiment that is not recorded with today's steps */
export const replayExperiment = (
  course: Course,
  { experiments, experimentsFrom }: RecordedExperiments,
  check: ExperimentCheck
): ExperimentEnd | undefined => {
  const values = drawValues(course.file.variables, experimentsFrom.seed, buildTopology(experimentsFrom.prefix))
  const [recorded, part] = [experiments[check.id], getExperimentInput(check)]
  if (recorded === undefined || !isUnchanged(part, values, { [part.name]: recorded.sent })) return undefined
  const experiment = check.experiment.map((step) => ({ ...step, run: fillPlaceholders(step.run, values) }))
  return judgeRecordedExperiment({ ...check, experiment }, recorded, values)
}

/** Tells whether a recording lacks nothing but evidence, and has the required result of each experiment. */
export const canKeepExperiments = (
  course: Course,
  lab: CourseLab,
  recording: LabRecording,
  { states, changes }: { readonly states: readonly State[]; readonly changes: Changes }
): boolean => {
  if (changes.size === 0 || [...changes.values()].some((kind) => kind !== 'evidence')) return false
  const { only } = selectStateExperiments(lab, states)
  const required = listMistakes(lab, states).length > 0 ? 'failed' : 'passed'
  return lab.checks
    .filter(isExperiment)
    .filter(({ id }) => only?.includes(id) ?? true)
    .every((check) => replayExperiment(course, getExperiments(recording), check)?.kind === required)
}
