// This module makes the grade from the results of the workspaces.

import type { CheckReport } from '../../checks/judge/outcome.ts'
import { reportLabs } from '../../checks/judge/report.ts'
import { deriveDrillSeed } from '../../course/grading/exam.ts'
import { type Part, selectParts } from '../../course/grading/parts.ts'
import type { Values } from '../../course/variables.ts'
import { listExamLines, listHomeworkLines } from '../../progress/journal/attempts.ts'
import { listChallengeRuns } from '../../progress/journal/challenges.ts'
import { appendJournal, readAllLines } from '../../progress/journal/journal.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { gradeChallenges, listRunsThatMayCount } from '../../progress/score/challenges.ts'
import { gradeDrills } from '../../progress/score/drills.ts'
import { foldExamGrade } from '../../progress/score/exams.ts'
import { addSums, computeGrade, type Grade } from '../../progress/score/grade.ts'
import type { Allowance } from '../../progress/score/reductions.ts'
import { sumTotal, type Total } from '../../progress/score/total.ts'
import { leftPoint } from '../../progress/snapshots/snapshot-names.ts'
import { type ChallengeEvidence, readChallengeEvidence } from '../../progress/store/evidence.ts'
import type { Home } from '../../progress/store/home.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { addSolvedTasks } from '../../testbed/checking/append-results.ts'
import { noteChallengeEvidence } from '../../testbed/checking/evidence.ts'
import { makeCheckedEvent } from '../../testbed/checking/results.ts'
import { isOfDrill, readRecordings } from '../../testbed/drills/recordings.ts'
import { foldExamReport } from '../exam-report.ts'
import { judgeChallenges } from '../scoring/challenges.ts'
import { maxChallengeRuns, type Submission } from '../submission/submission.ts'
import type { GradingPlan, Stop } from './plan.ts'

/** The checks in one workspace had these results, with this evidence. */
export interface Examined {
  readonly report: CheckReport
  readonly at: string
  readonly evidence: Pick<Submission, 'looks' | 'experiments' | 'files' | 'excuses'>
}

export interface ExaminedStop extends Stop, Examined {}

/** Makes the empty result for labs that have only questions. */
export const makeUnexamined = (): Examined => ({
  report: reportLabs([], 0),
  at: new Date().toISOString(),
  evidence: { looks: [], experiments: [], files: { controller1: [], controller2: [], controller3: [] } }
})

/**
 * Records the results of a workspace in its own history. In a challenge, the results also become its evidence.
 * @param isByInstructor is true for homework in a class
 */
export const noteExamined = async (
  home: Home,
  { study, report, at, evidence, savedAt }: ExaminedStop & { readonly savedAt?: string | undefined },
  isByInstructor = false
): Promise<void> => {
  const { id: workspace, lines, timeline } = study.workspace
  const events = report.labs.map((lab) => {
    const checked = {
      ...makeCheckedEvent(lab),
      workspace,
      startedAt: at,
      savedAt,
      ...(isByInstructor && { isByInstructor })
    }
    return addSolvedTasks(checked, { journal: lines, timeline })
  })
  await appendJournal(home, ...events)
  // A paused challenge has not changed since the learner left it.
  const leftAt = timeline.milestones.find(({ name }) => name === leftPoint)?.createdAt
  const seenAt = savedAt ?? at
  await noteChallengeEvidence(home, study, report, evidence, { reachedAt: leftAt && leftAt < seenAt ? leftAt : seenAt })
}

/** Joins the results of all labs and exams. A challenge's results stay out, because their causes would be help. */
export const joinReports = (stops: readonly ExaminedStop[]): CheckReport => {
  const reports = stops.flatMap(({ study, report }) =>
    study.challenge ? [] : study.exam ? foldExamReport(study.exam.id, report) : report
  )
  return reportLabs(
    reports.flatMap(({ labs }) => labs),
    reports.reduce((sum, { durationMs }) => sum + durationMs, 0)
  )
}

export const getGradeDate = (stops: readonly ExaminedStop[]): string => stops[0]?.at ?? new Date().toISOString()

/** Reads the stored evidence of the challenges, the newest runs last. */
export const readEvidenceToHandIn = async (
  home: Home,
  journal: readonly JournalLine[]
): Promise<ChallengeEvidence[]> => {
  const runs = listRunsThatMayCount(listChallengeRuns(journal)).slice(-maxChallengeRuns)
  return (await Promise.all(runs.map(({ id }) => readChallengeEvidence(home, id)))).flatMap((found) => found ?? [])
}

/** Lists the values of the exams of a plan, by the ids of the exams. */
export const listExamValues = ({ exams }: Pick<GradingPlan, 'exams'>): Readonly<Record<string, Values>> =>
  Object.fromEntries(exams.map(({ workspace, values }) => [workspace.name, values]))

/** Grades the results and the journal. Challenges are judged from their evidence, as the instructor's course will. */
export const gradeExamined = async (
  home: Home,
  plan: GradingPlan,
  results: readonly ExaminedStop[],
  allowance?: Allowance
): Promise<Grade> => {
  const [lines, recordings] = await Promise.all([readAllLines(home), readRecordings(home)])
  const gradeWork = async ({ course, seed, values }: Study, parts: readonly Part[]): Promise<Grade> => {
    const exam = course.exam?.id
    const rules = { course, allowance, journal: exam ? listExamLines(lines, exam) : listHomeworkLines(lines) }
    const hasChallenges = selectParts(parts, ['challenges']).length > 0
    const evidence = hasChallenges ? await readEvidenceToHandIn(home, rules.journal) : []
    const ofDrills = {
      drills: plan.drills,
      seed: deriveDrillSeed(seed, exam),
      recordings: recordings.filter(isOfDrill)
    }
    const others = [
      ...gradeChallenges(rules, parts, judgeChallenges(course, seed, rules.journal, evidence)),
      ...gradeDrills(rules, parts, ofDrills).credits
    ]
    const own = results.filter(({ study }) => study.exam?.id === exam && !study.challenge)
    const report = reportLabs(
      own.flatMap((result) => result.report.labs),
      0
    )
    return computeGrade({ ...rules, parts, labs: course.labs, others, values, report, at: getGradeDate(results) })
  }
  const ofExams = plan.exams.map(async (exam) =>
    foldExamGrade(exam.workspace.name, await gradeWork(exam, exam.course.parts))
  )
  const labs = [...(await gradeWork(plan.study, plan.parts)).labs, ...(await Promise.all(ofExams))]
  return { ...addSums(labs), labs }
}

/** Sums the points of a grade. A grade of all work is shown against the one maximum of the course. */
export const sumGrade = ({ study: { course, briefing }, isWhole }: GradingPlan, grade: Grade): Total =>
  isWhole ? sumTotal(course, (part) => grade.labs.find(({ id }) => id === part.id)?.credit, briefing?.excused) : grade
