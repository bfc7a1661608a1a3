// This module makes the grade from the results of the workspaces.

import type { CheckReport } from '../../check/outcome.ts'
import { reportLabs } from '../../check/report.ts'
import { findExam } from '../../course/grading/exam.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import type { Values } from '../../course/variables.ts'
import { isOfDrill, readRecordings } from '../../drill/run/recordings.ts'
import { addSolvedTasks } from '../../lab/checking/append-results.ts'
import { noteChallengeEvidence } from '../../lab/checking/evidence.ts'
import { makeCheckedEvent } from '../../lab/checking/results.ts'
import { leftPoint } from '../../lab/snapshots/snapshot-names.ts'
import { listChallengeRuns } from '../../lab/store/challenges.ts'
import { type ChallengeEvidence, readChallengeEvidence } from '../../lab/store/evidence.ts'
import type { Home } from '../../lab/store/home.ts'
import { appendJournal, readJournal } from '../../lab/store/journal.ts'
import type { JournalLine } from '../../lab/store/journal-line.ts'
import { gradeChallenges, listRunsThatMayCount } from '../../score/challenges.ts'
import { gradeDrills, narrowDrillsToExam } from '../../score/drills.ts'
import { computeGrade, type Grade } from '../../score/grade.ts'
import type { Allowance } from '../../score/reductions.ts'
import { sumTotal, type Total } from '../../score/total.ts'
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
  const reports = stops.flatMap(({ study, report }) => (study.challenge ? [] : report))
  return reportLabs(
    reports.flatMap(({ labs }) => labs),
    reports.reduce((sum, { durationMs }) => sum + durationMs, 0)
  )
}

/** Reads the stored evidence of the challenges, the newest runs last. */
export const readEvidenceToHandIn = async (
  home: Home,
  journal: readonly JournalLine[]
): Promise<ChallengeEvidence[]> => {
  const runs = listRunsThatMayCount(listChallengeRuns(journal)).slice(-maxChallengeRuns)
  return (await Promise.all(runs.map(({ id }) => readChallengeEvidence(home, id)))).flatMap((found) => found ?? [])
}

/** Lists the values of the exams of a plan, by the ids of the exams. */
export const listExamValues = ({ stops }: Pick<GradingPlan, 'stops'>): Readonly<Record<string, Values>> =>
  Object.fromEntries(stops.flatMap(({ study: { exam, values } }) => (exam ? [[exam.id, values]] : [])))

/** Grades the results and the journal. Challenges are judged from their evidence, as the instructor's course will. */
export const gradeExamined = async (
  home: Home,
  plan: GradingPlan,
  { report, at }: Pick<Examined, 'report' | 'at'>,
  allowance?: Allowance
): Promise<Grade> => {
  const {
    study: { course, seed, values },
    labs,
    drills,
    hasChallenges
  } = plan
  const journal = await readJournal(home)
  const recordings = (await readRecordings(home)).filter(isOfDrill)
  const drillsOf = (exam?: ScheduledExam) =>
    gradeDrills(narrowDrillsToExam({ course, drills, seed, journal, recordings }, exam)).graded
  const exams = labs.flatMap(({ id }) => findExam(course, id) ?? [])
  const rules = { grading: course.file.grading, journal, allowance }
  const judged = hasChallenges && judgeChallenges(course, seed, journal, await readEvidenceToHandIn(home, journal))
  return computeGrade({
    labs,
    drills: plan.hasDrills ? drillsOf() : [],
    examDrills: new Map(exams.map((exam) => [exam.id, drillsOf(exam)])),
    challenges: judged ? gradeChallenges(course, rules, judged) : [],
    ...rules,
    values,
    examValues: listExamValues(plan),
    report,
    at
  })
}

/** Sums the points of a grade. A grade of all work is shown against the one maximum of the course. */
export const sumGrade = ({ study: { course, briefing }, isWhole }: GradingPlan, grade: Grade): Total =>
  isWhole ? sumTotal(course, (part) => grade.labs.find(({ id }) => id === part)?.credit, briefing?.excused) : grade
