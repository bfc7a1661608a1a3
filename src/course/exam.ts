import type { Course } from './course.ts'

/** The labs that count for the grade: all, or in an exam the listed ones. */
export const gradedLabs = ({ file, labs }: Course): Course['labs'] => {
  const { exam } = file.grading ?? {}
  return exam === undefined ? labs : labs.filter(({ id }) => exam.labs.includes(id))
}

/** Whether a lab is part of an exam, in which there are no hints and no reference solutions. */
export const isInExam = ({ file }: Pick<Course, 'file'>, lab: string): boolean =>
  file.grading?.exam?.labs.includes(lab) === true

/** The ids of the drills that count for the grade: all, or in an exam the listed ones. */
export const gradedDrills = ({ file }: Pick<Course, 'file'>): readonly string[] =>
  (file.drills ?? []).filter((id) => file.grading?.exam === undefined || isExamDrill({ file }, id))

/** Whether a drill is part of an exam, in which there is no practice run. */
export const isExamDrill = ({ file }: Pick<Course, 'file'>, drill: string): boolean =>
  file.grading?.exam?.drills?.includes(drill) === true

export const pointsOfDrill = ({ file }: Pick<Course, 'file'>): number => file.grading?.drillPoints ?? 10
