// This module chooses what is graded, and in which workspaces.

import { isInDesk } from '../../base/desk.ts'
import { callError } from '../../base/errors.ts'
import { findNearest } from '../../base/text/nearest.ts'
import { type Course, type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { listGradedParts, listPartNames, type Part, selectParts } from '../../course/grading/parts.ts'
import { leftPoint } from '../../progress/snapshots/snapshot-names.ts'
import { courseWorkspace, makeWorkspaceId } from '../../progress/store/workspace-id.ts'
import { buildStudy, type Study } from '../../progress/study/build-study.ts'
import { findClosedParts } from '../../progress/study/schedule.ts'
import { readStudySources, requireFreedomToLeave } from '../../progress/study/study.ts'
import { findWorkspaceOfLab, type Workspace } from '../../progress/study/workspace.ts'
import type { TestbedContext } from '../../testbed/machines/session.ts'

/**
 * Selects the named parts, or else all homework that counts, without the labs that have not opened yet.
 * @throws call errors `lab-unknown` and `lab-ungraded`
 */
export const selectPartsToGrade = (course: Course, names: readonly string[], now = Date.now()): readonly Part[] => {
  const graded = listGradedParts(course)
  const known = listPartNames(graded)
  const other = names.find((name) => !known.includes(name))
  if (other !== undefined)
    throw listPartNames(course.parts).includes(other)
      ? callError('lab-ungraded', { lab: other, known: known.join(', ') })
      : callError('lab-unknown', { id: other.slice(0, 80), nearest: findNearest(other, known) })
  if (names.length > 0) return selectParts(graded, names)
  const closed = findClosedParts(course, now)
  return graded.filter(({ id, kind }) => kind !== 'exam' && (kind !== 'lab' || closed.get(id)?.why !== 'not-yet'))
}

/** A stop is a workspace that a grade visits, with the labs that the grade checks there. */
export interface Stop {
  readonly study: Study
  readonly labs: readonly CourseLab[]
}

export interface GradingPlan {
  /** This study is of the course, whichever workspace is open. */
  readonly study: Study
  readonly parts: readonly Part[]
  /** These labs of the homework get a grade. */
  readonly labs: readonly CourseLab[]
  /** The list has a study of each exam that gets a grade. */
  readonly exams: readonly Study[]
  /** The list has all drills of the course, if a drill of the homework or of an exam is graded. */
  readonly drills: readonly Drill[]
  /** The value is true if the call named nothing. The result is then shown against the whole course's maximum. */
  readonly isWhole: boolean
  /** The open workspace comes first, because it needs no restore. */
  readonly stops: readonly Stop[]
}

/** Tells whether a grade of some parts runs checks. Answers and the recordings of drills need no controllers. */
export const needsControllers = ({ labs }: Course, parts: readonly Part[]): boolean =>
  parts.some(({ kind, id }) => kind !== 'drill' && !labs.some((lab) => lab.id === id && isOfQuestions(lab)))

/** @throws call errors if a named exam cannot be graded */
const requireGradable = ({ attempts }: Study, named: readonly Part[]): void => {
  for (const { id: exam } of named.filter(({ kind }) => kind === 'exam')) {
    if (isInDesk()) throw callError('exam-graded-by-instructor', {})
    if (!attempts.has(exam)) throw callError('exam-not-taken', { exam })
  }
}

/** An unfinished challenge may hold work that no check has seen, unless a grade has examined it since. */
const mayHaveUnseenWork = ({ challenge, lines, timeline }: Workspace): boolean => {
  const leftAt = timeline.milestones.find((milestone) => milestone.name === leftPoint)?.createdAt
  const isExamined = lines.some(
    (line) => line.event === 'checked' && line.outcome !== 'error' && leftAt && (line.startedAt ?? '') >= leftAt
  )
  return challenge !== undefined && !challenge.passedAt && !isExamined
}

/**
 * @param names are ids of parts, or names of groups. An empty list means all graded work
 * @param now a lab that has opened after this time does not belong to the grade
 * @throws call errors if an exam runs, or if something named cannot be graded
 */
export const planGrading = async (
  {
    home,
    courseFolder,
    isInClass = isInDesk()
  }: Pick<TestbedContext, 'home' | 'courseFolder'> & { readonly isInClass?: boolean },
  names: readonly string[],
  now?: number
): Promise<GradingPlan> => {
  const sources = await readStudySources(home, courseFolder)
  const open = buildStudy(sources)
  requireFreedomToLeave(open)
  const studyOf = (id: string): Study => (id === open.workspace.id ? open : buildStudy(sources, id))
  const study = studyOf(courseWorkspace)
  const { course, workspaces } = study
  const selected = selectPartsToGrade(course, names, now)
  requireGradable(study, selected)
  // In a class, an exam is graded only from the instructor's copy: a learner could name any snapshot as its end.
  const ended =
    names.length > 0 || isInClass
      ? []
      : workspaces.flatMap(({ exam }) => (exam && study.attempts.has(exam.id) ? exam.id : []))
  const parts = [...selected, ...selectParts(listGradedParts(course), ended)]
  const has = (part: string): boolean => parts.some(({ id }) => id === part)
  const labs = course.labs.filter(({ id }) => has(id))
  const exams = parts.flatMap(({ id, kind }) => (kind === 'exam' ? studyOf(makeWorkspaceId('exam', id)) : []))
  const withChecks = (all: readonly CourseLab[]): readonly CourseLab[] => all.filter((lab) => !isOfQuestions(lab))
  const ofLabs = [...Map.groupBy(withChecks(labs), ({ id }) => findWorkspaceOfLab(workspaces, id)?.id)].flatMap(
    ([id, own]): Stop | [] => (id === undefined ? [] : { study: studyOf(id), labs: own })
  )
  const challenges = workspaces.filter((own) => has(own.name) && mayHaveUnseenWork(own)).map(({ id }) => studyOf(id))
  const ofOthers = [...exams, ...challenges]
    .map((own): Stop => ({ study: own, labs: withChecks(own.course.labs) }))
    .filter((stop) => stop.labs.length > 0)
  const isOpen = (stop: Stop): number => Number(stop.study.workspace.id === open.workspace.id)
  const hasDrills = [...parts, ...exams.flatMap((exam) => exam.course.parts)].some(({ kind }) => kind === 'drill')
  return {
    study,
    parts,
    labs,
    exams,
    drills: hasDrills ? (await loadDrills(course)).all : [],
    isWhole: names.length === 0,
    stops: [...ofLabs, ...ofOthers].toSorted((first, second) => isOpen(second) - isOpen(first))
  }
}
