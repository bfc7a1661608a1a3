// This module chooses what is graded, and in which workspaces.

import { isInDesk } from '../../common/desk.ts'
import { callError } from '../../common/errors.ts'
import { type Course, type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { findExam, listGradedDrills, listGradedLabs } from '../../course/grading/exam.ts'
import type { TestbedContext } from '../../lab/machines/session.ts'
import { leftPoint } from '../../lab/snapshots/snapshot-names.ts'
import { courseWorkspace, makeWorkspaceId } from '../../lab/store/workspace-id.ts'
import { buildStudy, type Study } from '../../lab/study/build-study.ts'
import { findClosedLabs } from '../../lab/study/schedule.ts'
import { readStudySources, requireCourseLab, requireFreedomToLeave } from '../../lab/study/study.ts'
import { findWorkspaceOfLab, type Workspace } from '../../lab/study/workspace.ts'
import { gradesChallenges, listChallengePoints } from '../../score/challenges.ts'
import { drillsPart } from '../../score/drills.ts'
import { challengesPart } from '../../score/grade.ts'

/**
 * Selects the named labs, or else all labs that count, without exams and labs that have not opened yet.
 * @throws call error `exam-other-lab` if a named lab does not count
 */
export const selectLabsToGrade = (
  { course }: Pick<Study, 'course'>,
  ids: readonly string[],
  now = Date.now()
): readonly CourseLab[] => {
  const counting = listGradedLabs(course)
  const other = ids
    .filter((id) => id !== drillsPart || listGradedDrills(course).length === 0)
    .filter((id) => id !== challengesPart || !gradesChallenges(course, ids))
    .map((id) => requireCourseLab({ ...course, labs: [...counting, ...course.labs] }, id))
    .find((lab) => !counting.includes(lab))
  if (other !== undefined) {
    if (course.file.ungraded?.includes(other.id)) throw callError('lab-ungraded', { lab: other.id })
    throw callError('exam-other-lab', { lab: other.id, known: counting.map(({ id }) => id).join(', ') })
  }
  const closed = findClosedLabs(course, now)
  const isDue = (id: string): boolean => findExam(course, id) === undefined && closed.get(id)?.why !== 'not-yet'
  return counting.filter(({ id }) => (ids.length === 0 ? isDue(id) : ids.includes(id)))
}

/** A stop is a workspace that a grade visits, with the labs that the grade checks there. */
export interface Stop {
  readonly study: Study
  readonly labs: readonly CourseLab[]
}

export interface GradingPlan {
  /** This study is of the course, whichever workspace is open. */
  readonly study: Study
  /** These labs and exams get a grade. */
  readonly labs: readonly CourseLab[]
  /** The list has all drills of the course, if the drills of the homework or of an exam are graded. */
  readonly drills: readonly Drill[]
  readonly hasDrills: boolean
  readonly hasChallenges: boolean
  /** The value is true if the call named nothing. The result is then shown against the whole course's maximum. */
  readonly isWhole: boolean
  /** The open workspace comes first, because it needs no restore. */
  readonly stops: readonly Stop[]
}

export const needsControllers = (labs: readonly CourseLab[]): boolean => labs.some((lab) => !isOfQuestions(lab))

/** @throws call errors if a named exam cannot be graded */
const requireGradable = ({ course, attempts }: Study, ids: readonly string[]): void => {
  for (const exam of ids.filter((id) => findExam(course, id))) {
    if (isInDesk()) throw callError('exam-graded-by-instructor', {})
    if (!attempts.has(exam)) throw callError('exam-not-taken', { exam })
  }
}

/** An unfinished challenge may hold work that no check has seen, unless a grade has examined it since. */
const mayHaveUnseenWork = ({ challenge, name, lines, timeline }: Workspace, course: Course): boolean => {
  const leftAt = timeline.milestones.find((milestone) => milestone.name === leftPoint)?.createdAt
  const isExamined = lines.some(
    (line) => line.event === 'checked' && line.outcome !== 'error' && leftAt && (line.startedAt ?? '') >= leftAt
  )
  return (
    challenge !== undefined &&
    !challenge.passedAt &&
    !isExamined &&
    listChallengePoints(course).some(([own]) => own === name)
  )
}

/**
 * @param ids the named labs, exams, `drills` or `challenges`. An empty list means all graded work
 * @param now a lab that has opened after this time does not belong to the grade
 * @throws call errors if an exam runs, or if something named cannot be graded
 */
export const planGrading = async (
  {
    home,
    courseFolder,
    isInClass = isInDesk()
  }: Pick<TestbedContext, 'home' | 'courseFolder'> & { readonly isInClass?: boolean },
  ids: readonly string[],
  now?: number
): Promise<GradingPlan> => {
  const sources = await readStudySources(home, courseFolder)
  const open = buildStudy(sources)
  requireFreedomToLeave(open)
  const studyOf = (id: string): Study => (id === open.workspace.id ? open : buildStudy(sources, id))
  const study = studyOf(courseWorkspace)
  const { course, workspaces } = study
  requireGradable(study, ids)
  // In a class, an exam is graded only from the instructor's copy: a learner could name any snapshot as its end.
  const ended =
    ids.length > 0 || isInClass
      ? []
      : workspaces.flatMap(({ exam }) => (exam && study.attempts.has(exam.id) ? exam.id : []))
  const labs = [...selectLabsToGrade(study, ids, now), ...listGradedLabs(course).filter(({ id }) => ended.includes(id))]
  const hasChallenges = gradesChallenges(course, ids)
  const workspaceOf = ({ id }: CourseLab): string | undefined =>
    findExam(course, id) ? makeWorkspaceId('exam', id) : findWorkspaceOfLab(workspaces, id)?.id
  const ofLabs = [
    ...Map.groupBy(
      labs.filter((lab) => !isOfQuestions(lab)),
      workspaceOf
    )
  ].flatMap(([id, own]): Stop[] =>
    // An exam is graded as one lab of the whole course.
    id === undefined ? [] : [{ study: { ...studyOf(id), ...study.whole }, labs: own }]
  )
  const ofChallenges = workspaces
    .filter((workspace) => hasChallenges && mayHaveUnseenWork(workspace, course))
    .map(({ id }) => studyOf(id))
    .map((own): Stop => ({ study: own, labs: own.course.labs }))
  const isOpen = (stop: Stop): number => Number(stop.study.workspace.id === open.workspace.id)
  const hasDrills = ids.length === 0 || ids.includes(drillsPart)
  const needsDrills = hasDrills || ids.some((id) => findExam(course, id)?.drills?.length)
  return {
    study,
    labs,
    drills: needsDrills ? (await loadDrills(course)).all : [],
    hasDrills,
    hasChallenges,
    isWhole: ids.length === 0,
    stops: [...ofLabs, ...ofChallenges].toSorted((first, second) => isOpen(second) - isOpen(first))
  }
}
