import type { Course } from '../course/course.ts'
import { findExam, getDrillPoints, listGradedDrills, listGradedLabs } from '../course/grading/exam.ts'
import type { Language } from '../i18n/messages.ts'
import { listChallengePoints } from './challenges.ts'
import { drillsPart } from './drills.ts'
import { challengesPart } from './grade.ts'

/** A graded part is a column of a table of grades: a lab, all drills together, or all challenges together. */
export interface GradedPart {
  readonly id: string
  readonly title: string
  readonly points: number
  /** The items are the names of the part's checks, questions, drills or challenges. */
  readonly items: readonly string[]
}

/** Lists all parts of the grade of a course. Every maximum that Quorate shows is the sum of their points. */
export const listParts = (course: Course): readonly Omit<GradedPart, 'title'>[] => {
  const labs = listGradedLabs(course).map(({ id, points, checks, quiz }) => ({
    id,
    points,
    items: [...[...checks, ...quiz].map((item) => item.id), ...(findExam(course, id)?.drills ?? [])]
  }))
  const items = listGradedDrills(course)
  const drills = { id: drillsPart, points: items.length * getDrillPoints(course), items }
  const given = listChallengePoints(course)
  const challenges = {
    id: challengesPart,
    points: given.reduce((sum, [, points]) => sum + points, 0),
    items: given.map(([name]) => name)
  }
  return [...labs, ...[drills, challenges].filter((part) => part.items.length > 0)]
}

export const listTitledParts = (course: Course, { locale, messages }: Language): readonly GradedPart[] => {
  const titles = new Map([
    [drillsPart, messages.drill.title],
    [challengesPart, messages.challenge.title],
    ...listGradedLabs(course).map(({ id, title }) => [id, title[locale]] as const)
  ])
  return listParts(course).map((part) => ({ ...part, title: titles.get(part.id) ?? part.id }))
}
