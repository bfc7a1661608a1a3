// Chooses what is graded, and makes the grade from the results.

import type { CheckReport } from '../../check/outcome.ts'
import { reportLabs } from '../../check/report.ts'
import { isInDesk } from '../../common/desk.ts'
import { callError } from '../../common/errors.ts'
import { defaultPrefix, topologyOf } from '../../common/topology.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { examsOf, findExam, gradedDrills, gradedLabs } from '../../course/grading/exam.ts'
import { drawValues } from '../../course/variables.ts'
import { isOfDrill, readRecordings } from '../../drill/run/recordings.ts'
import type { Home } from '../../lab/store/home.ts'
import { readJournal } from '../../lab/store/journal.ts'
import type { OpenLab } from '../../lab/store/open-lab.ts'
import { readRecord } from '../../lab/store/record.ts'
import { closedLabs } from '../../lab/study/schedule.ts'
import { challengeRunning, examRunning, requireCourseLab, type Study } from '../../lab/study/study.ts'
import { challengesPart, gradeChallenges, gradesChallenges } from '../../score/challenges.ts'
import { drillsPart, gradeDrills, ofExam } from '../../score/drills.ts'
import { computeGrade, type Grade } from '../../score/grade.ts'
import type { Allowance } from '../../score/reductions.ts'
import type { Submission } from '../submission/submission.ts'

/** The results of the checks for a grade, with their evidence. */
export interface Examined {
  readonly report: CheckReport
  readonly at: string
  readonly evidence: Pick<Submission, 'looks' | 'experiments' | 'files' | 'excuses'>
}

/**
 * The labs to grade: the named ones, or all that count, without exams and labs that have not opened yet.
 * @throws call error `exam-other-lab` where a named lab does not count
 */
export const labsToGrade = (
  { course }: Pick<Study, 'course'>,
  ids: readonly string[],
  now = Date.now()
): readonly CourseLab[] => {
  const counting = gradedLabs(course)
  const other = ids
    .filter((id) => id !== drillsPart || gradedDrills(course).length === 0)
    .filter((id) => id !== challengesPart || !gradesChallenges(course, ids))
    .map((id) => requireCourseLab({ ...course, labs: [...counting, ...course.labs] }, id))
    .find((lab) => !counting.includes(lab))
  if (other !== undefined) {
    if (course.file.ungraded?.includes(other.id)) throw callError('lab-ungraded', { lab: other.id })
    throw callError('exam-other-lab', { lab: other.id, known: counting.map(({ id }) => id).join(', ') })
  }
  const closed = closedLabs(course, now)
  const isDue = (id: string): boolean => findExam(course, id) === undefined && closed.get(id)?.why !== 'not-yet'
  return counting.filter(({ id }) => (ids.length === 0 ? isDue(id) : ids.includes(id)))
}

/**
 * The study in which to grade these labs: an exam has values of its own.
 * @throws call errors where an exam runs, or a named one cannot be graded
 */
export const studyToGrade = async (home: Home, study: Study, ids: readonly string[]): Promise<Study> => {
  const { course, seed, attempts } = study
  if (study.exam !== undefined) throw examRunning(study.exam)
  if (study.challenge !== undefined) throw challengeRunning(study.challenge)
  const exam = ids.find((id) => findExam(course, id) !== undefined)
  if (exam === undefined) {
    // A desk has no right answers of the labs of an exam that is being held.
    const held = examsOf(course).find(({ withheld }) => withheld)
    const lab = held?.labs.find((id) => ids.length === 0 || ids.includes(id))
    if (held && lab) throw callError('lab-in-exam', { lab, exam: held.id, isTaken: attempts.has(held.id) })
    return study
  }
  if (ids.length > 1) throw callError('exam-alone', { exam })
  if (isInDesk()) throw callError('exam-graded-by-instructor', {})
  if (!attempts.has(exam)) throw callError('exam-not-taken', { exam })
  const topology = topologyOf((await readRecord(home))?.prefix ?? defaultPrefix)
  return { ...study, values: drawValues(course.file.variables, seed, topology, exam) }
}

/** The drills of the course if they are to be graded: without names, or where `drills` or an exam with drills is named. */
export const drillsToGrade = async ({ course }: Study, ids: readonly string[]): Promise<readonly Drill[]> =>
  ids.length === 0 || ids.some((id) => id === drillsPart || findExam(course, id)?.drills?.length)
    ? (await loadDrills(course)).all
    : []

/** Whether controllers are needed to grade labs: questions alone need none. */
export const needsControllers = (labs: readonly CourseLab[]): boolean => labs.some((lab) => !isOfQuestions(lab))

/** The empty result for labs that have only questions. */
export const unexamined = (): Examined => ({
  report: reportLabs([], 0),
  at: new Date().toISOString(),
  evidence: { looks: [], experiments: [], files: { controller1: [], controller2: [], controller3: [] } }
})

/** The grade for the results and the journal. */
export const gradeExamined = async (
  open: Pick<OpenLab, 'home'>,
  study: Study,
  labs: readonly CourseLab[],
  { report, at }: Examined,
  drills: readonly Drill[] = [],
  { allowance, hasChallenges }: { readonly allowance?: Allowance | undefined; readonly hasChallenges?: boolean } = {}
): Promise<Grade> => {
  const { course, seed, values } = study
  const journal = await readJournal(open.home)
  const recordings = (await readRecordings(open.home)).filter(isOfDrill)
  const exam = findExam(course, labs[0]?.id)
  const graded =
    drills.length === 0 ? [] : gradeDrills(ofExam({ course, drills, seed, journal, recordings }, exam)).graded
  const counted = exam ? { examDrills: new Map([[exam.id, graded]]) } : { drills: graded }
  const rules = { grading: course.file.grading, journal, allowance }
  return computeGrade({
    labs,
    ...counted,
    challenges: hasChallenges ? gradeChallenges(rules) : [],
    ...rules,
    values,
    report,
    at
  })
}
