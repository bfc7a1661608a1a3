import type { Course } from '../course/course.ts'
import { findExam, gradedDrills, gradedLabs, pointsOfDrill } from '../course/grading/exam.ts'
import type { Language } from '../i18n/messages.ts'
import { challengesPart, pointsOfChallenges } from './challenges.ts'
import { drillsPart } from './drills.ts'

/** A column of a table of grades: a lab, all drills together, or all challenges. */
export interface GradedPart {
  readonly id: string
  readonly title: string
  readonly points: number
  /** The names of its checks and questions, or of the drills. */
  readonly items: readonly string[]
}

export const gradedParts = (course: Course, { locale, messages }: Language): readonly GradedPart[] => {
  const labs = gradedLabs(course).map(({ id, title, points, checks, quiz }) => ({
    id,
    title: title[locale],
    points,
    items: [...[...checks, ...quiz].map((item) => item.id), ...(findExam(course, id)?.drills ?? [])]
  }))
  const items = gradedDrills(course)
  const drills = { id: drillsPart, title: messages.drill.title, points: items.length * pointsOfDrill(course), items }
  const given = pointsOfChallenges(course)
  const challenges = {
    id: challengesPart,
    title: messages.challenge.title,
    points: given.reduce((sum, [, points]) => sum + points, 0),
    items: given.map(([name]) => name)
  }
  return [...labs, ...[drills, challenges].filter((part) => part.items.length > 0)]
}
