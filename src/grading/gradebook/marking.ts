// `gradebook`, `regrade` and `lint --submissions` share this step, which grades the submitted files.

import type { Job } from '../../base/job.ts'
import { findTopWeight, getWeight } from '../finding.ts'
import type { GradingContext } from '../scoring/grading-context.ts'
import type { ClassRecords } from './class-records.ts'
import { type ComparedSubmission, compareSubmissions } from './compare.ts'
import { applyDecisions } from './decisions.ts'
import type { Exceptions } from './exceptions.ts'
import type { Inputs } from './inputs.ts'
import { gradeFilesInPool } from './pool.ts'

/** A marking is one run over submitted files. */
export interface Marking {
  readonly grading: GradingContext
  readonly classes: ClassRecords
  /** The threads start from this file, and load the course of `grading` from this folder. */
  readonly program: string
  readonly courseFolder: string
  readonly job: Job
}

/** Grades all files, and compares the files that are not rejected. `isBrief` leaves out why checks failed. */
export const gradeFiles = async (
  { grading: { locale }, classes, program, courseFolder, job }: Marking,
  inputs: Inputs,
  { find, decisions, edits }: Exceptions,
  isBrief: boolean
): Promise<readonly ComparedSubmission[]> => {
  const onDone = (done: number): void => job.report({ step: 'regrade', done: done / inputs.files.length })
  const graded = await gradeFilesInPool(inputs, { program, courseFolder, locale, isBrief, edits }, job.signal, onDone)
  return classes.dropUsualFindings(compareSubmissions(applyDecisions(graded, decisions), find))
}

/** Counts the graded submissions, the withheld submissions among them, and the refused submissions. */
export const countSubmissions = (all: readonly ComparedSubmission[]) => {
  const refused = all.filter(({ kind }) => kind === 'refused').length
  const withheld = all.filter(({ findings }) => findTopWeight(findings) === 'withheld').length
  return { graded: all.length - refused, withheld, refused }
}

/** A person has to look at a troubled submission before the grades are used. */
export const isTroubled = ({ findings }: ComparedSubmission): boolean =>
  findings.some((finding) => getWeight(finding) !== 'note' || finding.code === 'twice')
