// This module judges the recorded output and the answers of a submission with the instructor's course.

import { applyExcuses } from '../../check/host-services.ts'
import { buildTopology } from '../../common/topology.ts'
import { restoreVariables } from '../../course/asked-values.ts'
import { type Course, type CourseLab, isOfQuestions, isStandalone } from '../../course/course.ts'
import { findExam, listGradedLabs } from '../../course/grading/exam.ts'
import { Localization } from '../../course/localization.ts'
import { drawValues, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import { judgeChecks, lacksEvidence } from '../edits/checks.ts'
import { findOpenQuestions } from '../edits/open-items.ts'
import { findFormerId, type HandedIn } from '../edits/renames.ts'
import { type EditDecision, getLabId, type SubmissionFinding } from '../finding.ts'
import { parseRecordedFacts } from '../submission/evidence.ts'
import { findNewerChecks } from './versions.ts'

export interface Judging extends Language {
  readonly course: Course
  readonly edits?: readonly EditDecision[] | undefined
}

/** Draws the learner's values. The submission's variables are used only where an edited course may draw others. */
const findValues = (handedIn: HandedIn, course: Course, isEdited: boolean) => {
  const { seed, lab, labs, asked } = handedIn.submission
  const exam = findExam(course, labs[0])
  const draw = (variables: Course['file']['variables']): Values =>
    drawValues(variables, seed, buildTopology(lab.prefix), exam && findFormerId(handedIn, 'lab', exam.id))
  const today = draw(course.file.variables)
  if (!isEdited) return { values: today, unknown: [], findings: [] }
  const { variables, unknown } = restoreVariables(course.file.variables, asked)
  const values = draw(variables)
  const others = Object.keys(variables).filter((name) => values[name] !== today[name])
  const findings: readonly SubmissionFinding[] =
    others.length === 0 ? [] : [{ code: 'other-values', variables: others }]
  return { values, unknown, findings }
}

/**
 * @param handedIn has the labs and the output of one workspace
 * @param labs are the submitted labs, with the versions of their checks that fit the submission
 * @param isEdited is true if the learner had another version of the course
 */
export const judgeEvidence = async (
  handedIn: HandedIn,
  labs: readonly CourseLab[],
  grading: Judging,
  isEdited: boolean
) => {
  const { course, messages, locale, edits: decisions = [] } = grading
  const { values, unknown: unknownVariables, findings: ofValues } = findValues(handedIn, course, isEdited)
  const isOwn = (check: string): boolean => handedIn.submission.labs.includes(getLabId(check))
  const newer = findNewerChecks(handedIn.submission, listGradedLabs(course)).filter(isOwn)
  const experiments = handedIn.submission.experiments.filter(({ check }) => !newer.includes(check))
  const submission = { ...handedIn.submission, experiments }
  const { looks, lab, excuses = [] } = submission
  // One missing section would make all facts of its probe unknown.
  const judgeable = labs.map((lab) => ({
    ...lab,
    checks: lab.checks.filter((check) => !lacksEvidence(check, submission))
  }))
  const facts = parseRecordedFacts(looks, isEdited ? judgeable : labs, buildTopology(lab.prefix))
  const localization = new Localization({ messages, locale, values })
  // A standalone lab that was never opened has no controllers to ask.
  const isUnopened = (one: CourseLab): boolean => looks.length === 0 && isStandalone(course, one)
  const checks = await judgeChecks(
    { course, labs: labs.filter((one) => !isOfQuestions(one) && !isUnopened(one)), localization },
    { submission, facts, isEdited, unknownVariables, newer, decisions }
  )
  const findings: readonly SubmissionFinding[] = [
    ...(newer.length === 0 ? [] : [{ code: 'newer-checks', checks: newer } as const]),
    ...checks.misfits.map((check) => ({ code: 'experiment', check }) as const),
    ...ofValues
  ]
  const open = [
    ...checks.open,
    ...labs.flatMap((lab) => findOpenQuestions(handedIn, lab, values, { isEdited, decisions }))
  ]
  return { values, facts, experiments, report: applyExcuses(checks.report, excuses, messages), open, findings }
}
