// This module judges the recorded output and the answers of a submission with the instructor's course.

import { buildTopology } from '../../base/topology.ts'
import { applyExcuses } from '../../checks/judge/host-services.ts'
import { restoreVariables } from '../../course/asked-values.ts'
import { type Course, type CourseLab, isOfQuestions, isStandalone } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import { drawValues, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { judgeChecks, lacksEvidence } from '../edits/checks.ts'
import { findOpenQuestions } from '../edits/open-items.ts'
import { getLabId } from '../finding.ts'
import { parseRecordedFacts } from '../submission/evidence.ts'
import { findNewerChecks } from './versions.ts'
import type { Work } from './works.ts'

/** Draws the learner's values. The submission's variables are used only where an edited course may draw others. */
const findValues = ({ submission, course, valuesKey }: Work, isEdited: boolean) => {
  const { seed, lab, asked } = submission
  const draw = (variables: Course['file']['variables']): Values =>
    drawValues(variables, seed, buildTopology(lab.prefix), valuesKey)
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
 * @param work has the labs and the output of one workspace
 * @param labs are the submitted labs, with the versions of their checks that fit the submission
 * @param isEdited is true if the learner had another version of the course
 */
export const judgeEvidence = async (
  work: Work,
  labs: readonly CourseLab[],
  { messages, locale }: Language,
  isEdited: boolean
) => {
  const { course, decisions } = work
  const { values, unknown: unknownVariables, findings: ofValues } = findValues(work, isEdited)
  const isOwn = (check: string): boolean => work.submission.labs.includes(getLabId(check))
  const newer = findNewerChecks(work.submission, course.labs).filter(isOwn)
  const experiments = work.submission.experiments.filter(({ check }) => !newer.includes(check))
  const submission = { ...work.submission, experiments }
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
    ...(labs.length > 0 ? ofValues : [])
  ]
  const open = [...checks.open, ...labs.flatMap((lab) => findOpenQuestions(work, lab, values, { isEdited, decisions }))]
  return { values, facts, experiments, report: applyExcuses(checks.report, excuses, messages), open, findings }
}
