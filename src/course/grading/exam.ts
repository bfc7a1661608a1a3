// A scheduled exam is held at a set time, in a workspace of its own. An open-book exam makes the whole course one exam.

import { turnIntoChallenge } from '../challenge/challenge.ts'
import { type Course, type CourseLab, isExperiment, listNeededLabs } from '../course.ts'
import type { CheckDefinition } from '../schema/check.ts'
import type { Grading, OpenBookExam, ScheduledExam } from '../schema/course.ts'

const listScheduledExams = (grading: Grading | undefined): ScheduledExam[] =>
  grading?.exams?.filter((exam) => exam.openBook !== true) ?? []

export const listExams = ({ file }: Pick<Course, 'file'>): readonly ScheduledExam[] => listScheduledExams(file.grading)

export const findScheduledExam = (grading: Grading | undefined, id: string | undefined): ScheduledExam | undefined =>
  listScheduledExams(grading).find((exam) => exam.id === id)

export const findOpenBookExam = (grading: Grading | undefined): OpenBookExam | undefined =>
  grading?.exams?.find((exam) => exam.openBook === true)

export const findExam = (course: Pick<Course, 'file'>, id: string | undefined): ScheduledExam | undefined =>
  findScheduledExam(course.file.grading, id)

const listExamLabs = ({ labs }: Pick<Course, 'labs'>, exam: ScheduledExam): readonly CourseLab[] =>
  labs
    .filter(({ id }) => exam.labs.includes(id))
    .map((lab) => (exam.challenges?.includes(lab.id) ? turnIntoChallenge(lab, 'build') : lab))

type Needing = readonly { readonly needs: readonly string[] }[]

/** Lists the labs that are solved at the start of an exam. `drills` are the drills of the exam. */
export const listStartingLabs = (
  course: Pick<Course, 'labs'>,
  exam: ScheduledExam,
  drills: Needing = []
): readonly CourseLab[] => {
  const ofDrills = course.labs.filter(({ id }) => drills.some(({ needs }) => needs.includes(id)))
  const needed = new Set(
    [...listExamLabs(course, exam), ...ofDrills].flatMap((lab) => [lab, ...listNeededLabs(course, lab)])
  )
  return course.labs.filter((lab) => needed.has(lab) && !exam.labs.includes(lab.id))
}

/** Lists the labs that must be solved at the start of an exam but cannot be, because they need a lab of the exam. */
export const listExamGaps = (
  course: Pick<Course, 'labs'>,
  exam: ScheduledExam,
  drills: Needing = []
): readonly CourseLab[] =>
  listStartingLabs(course, exam, drills).filter((lab) =>
    listNeededLabs(course, lab).some(({ id }) => exam.labs.includes(id))
  )

/** During a scheduled exam, the course has only the exam's labs and drills, under the rules of an open-book exam. */
export const narrowCourseToExam = (course: Course, exam: ScheduledExam): Course => {
  const { id, labs, drills = [], minutes } = exam
  const { timeZone, drillPoints } = course.file.grading ?? {}
  const exams = [exam, { id, openBook: true as const, labs, drills, minutes }]
  const grading = { hintCost: 0, timeZone, drillPoints, exams }
  return {
    ...course,
    file: { ...course.file, drills, grading },
    labs: listExamLabs(course, exam).map((lab) => ({ ...lab, needs: [] })),
    allLabs: course.labs
  }
}

/** In an exam, drills draw their causes independently of the homework. */
export const deriveDrillSeed = (seed: string, exam: Pick<ScheduledExam, 'id'> | undefined): string =>
  exam ? `${seed}:${exam.id}` : seed

/** Renames the other checks that the steps or the earlier versions of a check name. */
const renameInside = (check: CheckDefinition, named: (id: string) => string): CheckDefinition => {
  if (!isExperiment(check))
    return { ...check, earlier: check.earlier?.map((version) => ({ ...version, needs: version.needs?.map(named) })) }
  const experiment = check.experiment.map(({ waitsFor, ...step }) =>
    waitsFor === undefined ? step : { ...step, waitsFor: { ...waitsFor, check: named(waitsFor.check) } }
  )
  return { ...check, experiment }
}

/** Merges an exam into one lab for grades and gradebooks. Each name begins with its lab, as in `galera-running`. */
export const mergeExamIntoLab = (course: Course, exam: ScheduledExam): CourseLab => {
  const labs = listExamLabs(course, exam)
  const title = exam.title ?? { en: exam.id, 'zh-CN': exam.id }
  const all = <T extends { readonly id: string }>(
    itemsOf: (lab: CourseLab, named: (id: string) => string) => T[]
  ): T[] =>
    labs.flatMap((lab) => {
      const named = (id: string): string => `${lab.id}-${id}`
      return itemsOf(lab, named).map((item) => ({ ...item, id: named(item.id) }))
    })
  return {
    id: exam.id,
    folder: course.folder,
    title,
    summary: title,
    minutes: exam.minutes,
    points: labs.reduce((sum, { points }) => sum + points, (exam.drills?.length ?? 0) * getDrillPoints(course)),
    tasks: all(({ tasks }) => tasks),
    checks: all(({ checks }, named) =>
      checks.map((one) => ({ ...renameInside(one, named), task: named(one.task), needs: one.needs.map(named) }))
    ),
    quiz: all(({ quiz }, named) => quiz.map((one) => ({ ...one, task: one.task && named(one.task) }))),
    needs: [],
    packages: [],
    mistakes: [],
    routes: []
  }
}

/** Returns the end of a learner's time in milliseconds since 1970. Extra time goes beyond the exam's closing. */
export const computeExamEnd = ({ minutes, closes }: ScheduledExam, begunAt: number, extraMinutes = 0): number =>
  Math.min(begunAt + minutes * 60_000, Date.parse(closes)) + extraMinutes * 60_000

/** Lists the labs that count for the grade, followed by the exams. An open-book exam counts only its own labs. */
export const listGradedLabs = (course: Course): Course['labs'] => {
  const exam = findOpenBookExam(course.file.grading)
  if (exam !== undefined) return course.labs.filter(({ id }) => exam.labs.includes(id))
  const untaught = listExams(course).flatMap(({ taught, labs }) => (taught ? [] : labs))
  return [
    ...course.labs.filter(({ id }) => !untaught.includes(id) && !course.file.ungraded?.includes(id)),
    ...listExams(course).map((one) => mergeExamIntoLab(course, one))
  ]
}

/** Tells whether a lab is part of an exam, in which there are no hints and no reference solutions. */
export const isInExam = ({ file }: Pick<Course, 'file'>, lab: string): boolean =>
  findOpenBookExam(file.grading)?.labs.includes(lab) === true

/** Lists the ids of the drills that count for the grade: all drills, or in an exam the drills that it names. */
export const listGradedDrills = ({ file }: Pick<Course, 'file'>): readonly string[] =>
  (file.drills ?? []).filter((id) => findOpenBookExam(file.grading) === undefined || isExamDrill({ file }, id))

/** Tells whether a drill is part of an exam, in which there is no practice run. */
export const isExamDrill = ({ file }: Pick<Course, 'file'>, drill: string): boolean =>
  findOpenBookExam(file.grading)?.drills?.includes(drill) === true

export const getDrillPoints = ({ file }: Pick<Course, 'file'>): number => file.grading?.drillPoints ?? 10
