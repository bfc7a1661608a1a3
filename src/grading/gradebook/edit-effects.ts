// This module finds out what a course would do to grades that are handed in, before the course is sent out.

import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { listTitledParts } from '../../progress/score/parts.ts'
import { findTopWeight } from '../finding.ts'
import type { ComparedSubmission } from './compare.ts'
import { isOpenEdit } from './decisions.ts'
import { loadExceptions } from './exceptions.ts'
import { buildGradebook } from './gradebook.ts'
import { withInputs } from './inputs.ts'
import { gradeFiles, type Marking } from './marking.ts'

const aboutEdits: readonly SubmissionFinding['code'][] = [
  'edited-item',
  'updated',
  'points-changed',
  'other-values',
  'other-total',
  'earlier-checks'
]

/** A file that is not graded by its own course shows nothing about an edit. That must not look like "no change". */
const isUnusable = ({ code }: SubmissionFinding): boolean => code === 'refused' || code === 'other-course'

export interface EditEffects {
  /** The files of these two lists have only the findings that put them there. */
  readonly edited: readonly ComparedSubmission[]
  readonly unusable: readonly ComparedSubmission[]
  /** These numbers count the graded files, those with other points, and those that wait for a decision. */
  readonly counts: { readonly files: number; readonly changed: number; readonly held: number }
  readonly needsDecision: boolean
}

export const findEditEffects = async (
  marking: Marking,
  paths: readonly string[],
  adjustments: string | undefined
): Promise<EditEffects> => {
  const { grading } = marking
  const exceptions = await loadExceptions(marking, adjustments, undefined)
  const graded = await withInputs(paths, [adjustments ?? []].flat(), (inputs) =>
    gradeFiles(marking, inputs, exceptions, true)
  )
  const parts = listTitledParts(grading.course, grading)
  const scope = { ...grading.course.file.grading, parts, adjustments: exceptions.adjustments }
  const { judged } = buildGradebook(graded, undefined, scope)
  const only = (isShown: (finding: SubmissionFinding) => boolean) =>
    judged
      .map((file) => ({ ...file, findings: file.findings.filter(isShown) }))
      .filter(({ findings }) => findings.length > 0)
  const [edited, unusable] = [only(({ code }) => aboutEdits.includes(code)), only(isUnusable)]
  const held = only(isOpenEdit).length
  const changed = only(({ code }) => code === 'points-changed').length
  return {
    edited,
    unusable,
    counts: { files: judged.filter(({ kind }) => kind === 'graded').length, changed, held },
    needsDecision: held > 0 || unusable.some(({ findings }) => findTopWeight(findings) !== 'note')
  }
}
