// `grading.points` and `grading.weights` apply when a course is loaded, so all screens and grades have equal points.

import type { Problem } from '../../i18n/subjects/course-problem.ts'
import { type CourseLab, getWrittenPoints } from '../course.ts'
import { describeUnknown } from '../load/report-problem.ts'
import type { Places } from '../load/yaml.ts'
import type { Grading } from '../schema/course.ts'

/** A check and a question may have the same id. The longer name distinguishes them. */
const namesOf = (lab: CourseLab, kind: 'check' | 'question', id: string): readonly [string, string] => [
  `${lab.id}.${kind}.${id}`,
  `${lab.id}.${id}`
]

/** Rounds points to hundredths, so that sums equal the numbers that are shown. */
export const roundToHundredths = (value: number): number => Math.round(value * 100 + 1e-9) / 100

/** @param points has other points for single checks and questions, to which the weight applies, too */
export const multiplyPoints = (lab: CourseLab, weight: number, points: Grading['points'] = {}): CourseLab => {
  if (weight === 1 && !Object.keys(points).some((name) => name.startsWith(`${lab.id}.`))) return lab
  const weigh = <T extends { id: string; points: number }>(kind: 'check' | 'question', item: T): T => {
    const [long, short] = namesOf(lab, kind, item.id)
    const weighed = roundToHundredths(weight * (points[long] ?? points[short] ?? item.points))
    return { ...item, points: weighed, writtenPoints: getWrittenPoints(item) }
  }
  const checks = lab.checks.map((check) => weigh('check', check))
  const quiz = lab.quiz.map((question) => weigh('question', question))
  const sum = roundToHundredths([...checks, ...quiz].reduce((total, item) => total + item.points, 0))
  return { ...lab, checks, quiz, points: sum, writtenPoints: getWrittenPoints(lab) }
}

/** A course with such a mistake does not load, because a question with a mistyped name would still count. */
export const findPointProblems = (
  labs: readonly CourseLab[],
  places: Places,
  { points = {} }: Partial<Grading> = {}
): readonly Problem[] => {
  const items = labs.flatMap((lab) => [
    ...lab.checks.map(({ id }) => namesOf(lab, 'check', id)),
    ...lab.quiz.map(({ id }) => namesOf(lab, 'question', id))
  ])
  return Object.keys(points).flatMap((id): readonly Problem[] => {
    const meant = items.filter((names) => names.includes(id)).map(([long]) => long)
    if (meant.length === 1) return []
    const place = places.ofKey(['grading', 'points', id])
    return [
      meant.length === 0
        ? { ...describeUnknown('item', id, items.flat()), place }
        : { code: 'ambiguous', id, meant, place }
    ]
  })
}
