// This module writes the submission of a learner who was just graded, and works out what it means for the learner.

import { writeOut } from '../base/files/out-file.ts'
import type { CheckReport } from '../checks/judge/outcome.ts'
import { adjustGrade, findAllowance } from '../grading/gradebook/adjustments.ts'
import { type ExaminedStop, gradeExamined, listExamValues } from '../grading/hand-in/examine.ts'
import { sealSubmission, sumUpResults } from '../grading/hand-in/hand-in.ts'
import type { GradingPlan } from '../grading/hand-in/plan.ts'
import { buildDocument, type GradeDocument, joinDocumentGroups } from '../grading/report/document.ts'
import { reportUnprovedChallenges } from '../grading/scoring/challenges.ts'
import { reportExamDoubts } from '../grading/scoring/exams.ts'
import type { GradingContext } from '../grading/scoring/grading-context.ts'
import type { Adjustment, SubmissionFinding } from '../i18n/subjects/submission-finding.ts'
import type { Grade } from '../progress/score/grade.ts'
import type { Home } from '../progress/store/home.ts'
import type { Study } from '../progress/study/build-study.ts'
import { findLearnerFiles } from './exam/grades.ts'
import { countFiles } from './grade-learner.ts'
import type { ClassMember } from './store.ts'

/** The grade follows the learner's own deadlines and time. */
export interface NewGrade {
  readonly file: string
  readonly grade: Grade
  readonly document: GradeDocument
  /** The study is as the learner's desk had it before the grade. */
  readonly study: Study
  readonly report: CheckReport
  readonly findings: readonly SubmissionFinding[]
}

interface Writing {
  readonly learner: ClassMember
  /** These adjustments belong to this learner. */
  readonly own: readonly Adjustment[]
  readonly out: string
  readonly grading: GradingContext
}

/** @param home is the instructor's copy of the learner's home */
export const writeNewGrade = async (
  { learner, own, out, grading }: Writing,
  home: Home,
  plan: GradingPlan,
  results: readonly ExaminedStop[]
): Promise<NewGrade> => {
  const { earlier, next: file } = await findLearnerFiles(out, learner)
  await writeOut(file, (await sealSubmission(home, plan, results, learner.student)).sealed)
  const counted = await countFiles([...earlier, file], own, grading)
  const { messages, locale } = grading
  const { study, exams } = plan
  const examined = sumUpResults(results)
  const reached = await gradeExamined(home, plan, results, findAllowance(own))
  const grade = { ...adjustGrade(reached.labs, own), ...(plan.isWhole && counted.total) }
  const document = buildDocument({
    ...study,
    ...examined,
    examValues: listExamValues(plan),
    grade,
    locale,
    messages
  })
  const findings: readonly SubmissionFinding[] = [
    ...reached.labs.flatMap(({ id }) => counted.findFallen(id)),
    ...reportUnprovedChallenges(
      study.journal,
      reached.labs.flatMap(({ group, items }) => (group === 'challenges' ? items : []))
    ),
    ...exams.flatMap(({ workspace }) => reportExamDoubts(study.journal, workspace.name)),
    ...own
      .filter((one) => 'lab' in one && reached.labs.some(({ id }) => id === one.lab))
      .map((adjustment) => ({ code: 'adjusted', adjustment }) as const)
  ]
  return { file, grade, document: joinDocumentGroups(document, messages), study, report: examined.report, findings }
}
