// An exam is held at a set time, in a workspace of its own. In that workspace, the course has only the exam's parts.

import { turnIntoChallenge } from '../challenge/challenge.ts'
import { type ChallengeKind, parseChallengeName } from '../challenge/kinds.ts'
import { type Course, type CourseLab, listNeededLabs } from '../course.ts'
import type { Exam } from '../schema/course.ts'
import { buildParts, type DrillOutline, findPart, getWeight, type Part } from './parts.ts'
import { multiplyPoints, roundToHundredths } from './weights.ts'

export const listExams = ({ file }: Pick<Course, 'file'>): readonly Exam[] => file.grading?.exams ?? []

export const findExam = (course: Pick<Course, 'file'>, id: string | undefined): Exam | undefined =>
  listExams(course).find((exam) => exam.id === id)

/** Tells whether an exam has a lab as a build or as a repair. The result is undefined for a lab with its lesson. */
export const findExamChallenge = ({ challenges = [] }: Exam, lab: string): ChallengeKind | undefined =>
  challenges.map(parseChallengeName).find((challenge) => challenge.lab === lab)?.kind

type Needing = readonly { readonly needs: readonly string[] }[]

/**
 * Lists the labs that are solved at the start of an exam, also for its repairs. `drills` are the drills of the exam.
 */
export const listStartingLabs = (
  course: Pick<Course, 'labs'>,
  exam: Pick<Exam, 'labs' | 'challenges'>,
  drills: Needing = []
): readonly CourseLab[] => {
  const used = course.labs.filter(({ id }) => exam.labs.includes(id) || drills.some(({ needs }) => needs.includes(id)))
  const needed = new Set(used.flatMap((lab) => [lab, ...listNeededLabs(course, lab)]))
  const isBuilt = ({ id }: CourseLab): boolean => exam.labs.includes(id) && !exam.challenges?.includes(`${id}.repair`)
  return course.labs.filter((lab) => needed.has(lab) && !isBuilt(lab))
}

/** Lists the labs that must be solved at the start of an exam but cannot be, because they need the learner's work. */
export const listExamGaps = (
  course: Pick<Course, 'labs'>,
  exam: Pick<Exam, 'labs' | 'challenges'>,
  drills: Needing = []
): readonly CourseLab[] => {
  const solved = listStartingLabs(course, exam, drills)
  return solved.filter((lab) => listNeededLabs(course, lab).some((needed) => !solved.includes(needed)))
}

/** Makes the course of an exam's workspace. Its points include the weight of the exam, and it has no deadlines. */
export const narrowCourseToExam = <Whole extends Pick<Course, 'file' | 'labs' | 'parts'>>(
  course: Whole,
  exam: Exam
): Whole & Pick<Course, 'exam' | 'allLabs'> => {
  const { drills = [] } = exam
  const weight = getWeight(course, { id: exam.id, kind: 'exam' })
  const labs = course.labs
    .filter(({ id }) => exam.labs.includes(id))
    .map((lab) => {
      const kind = findExamChallenge(exam, lab.id)
      return { ...multiplyPoints(kind ? turnIntoChallenge(lab, kind) : lab, weight), needs: [] }
    })
  const toExamPart = (part: Part | undefined, points = roundToHundredths((part?.points ?? 0) * weight)): Part | [] =>
    part ? { ...part, points, needs: [], opens: undefined, due: undefined, isGraded: true } : []
  const parts = [
    ...labs.flatMap(({ id, points }) => toExamPart(findPart(course, 'lab', id), points)),
    ...drills.flatMap((id) => toExamPart(findPart(course, 'drill', id)))
  ]
  const grading = { hintCost: 0, timeZone: course.file.grading?.timeZone, exams: [exam] }
  return { ...course, file: { ...course.file, drills, ungraded: [], grading }, labs, parts, allLabs: course.labs, exam }
}

/** Makes all parts of a course. An exam has the points of its labs and drills. */
export const planParts = (course: Pick<Course, 'file' | 'labs'>, drills: readonly DrillOutline[]): readonly Part[] =>
  buildParts(course, drills, (exam, homework) => {
    const { parts } = narrowCourseToExam({ ...course, parts: homework }, exam)
    return roundToHundredths(parts.reduce((sum, { points }) => sum + points, 0))
  })

/** In an exam, drills draw their causes independently of the homework. @param exam is the id of the exam */
export const deriveDrillSeed = (seed: string, exam: string | undefined): string => (exam ? `${seed}:${exam}` : seed)

/** Gives an exam the closing time of one student. @param extensions has the student's own deadlines, by part */
export const extendExam = (exam: Exam, extensions: ReadonlyMap<string, string> | undefined): Exam => ({
  ...exam,
  closes: extensions?.get(exam.id) ?? exam.closes
})

/** Returns the end of a learner's time in milliseconds since 1970. Extra time goes beyond the exam's closing. */
export const computeExamEnd = ({ minutes, closes }: Exam, begunAt: number, extraMinutes = 0): number =>
  Math.min(begunAt + minutes * 60_000, Date.parse(closes)) + extraMinutes * 60_000
