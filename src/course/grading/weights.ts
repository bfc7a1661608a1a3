// `grading.points` and `grading.weights` apply when a course is loaded, so all screens and grades have equal points.

import type { CourseLab } from '../course.ts'
import type { Problem } from '../load/problem.ts'
import { describeUnknown } from '../load/report-problem.ts'
import type { Places } from '../load/yaml.ts'
import type { Grading } from '../schema/course.ts'

/** A check and a question may have the same id. The longer name distinguishes them. */
const namesOf = (lab: CourseLab, kind: 'check' | 'question', id: string): readonly [string, string] => [
  `${lab.id}.${kind}.${id}`,
  `${lab.id}.${id}`
]

export const applyWeights = (lab: CourseLab, { points = {}, weights = {} }: Partial<Grading> = {}): CourseLab => {
  const weight = new Map(Object.entries(weights)).get(lab.id) ?? 1
  if (weight === 1 && !Object.keys(points).some((name) => name.startsWith(`${lab.id}.`))) return lab
  const weigh = <T extends { id: string; points: number }>(kind: 'check' | 'question', item: T): T => {
    const [long, short] = namesOf(lab, kind, item.id)
    return { ...item, points: weight * (points[long] ?? points[short] ?? item.points), writtenPoints: item.points }
  }
  const checks = lab.checks.map((check) => weigh('check', check))
  const quiz = lab.quiz.map((question) => weigh('question', question))
  const sum = [...checks, ...quiz].reduce((total, item) => total + item.points, 0)
  return { ...lab, checks, quiz, points: sum, writtenPoints: lab.points }
}

/** A course with such a mistake does not load, because a question with a mistyped name would still count. */
export const findWeightProblems = (
  labs: readonly CourseLab[],
  places: Places,
  { points = {}, weights = {} }: Partial<Grading> = {}
): readonly Problem[] => {
  const ids = labs.map(({ id }) => id)
  const items = labs.flatMap((lab) => [
    ...lab.checks.map(({ id }) => namesOf(lab, 'check', id)),
    ...lab.quiz.map(({ id }) => namesOf(lab, 'question', id))
  ])
  const ofPoints = Object.keys(points).flatMap((id): readonly Problem[] => {
    const meant = items.filter((names) => names.includes(id)).map(([long]) => long)
    if (meant.length === 1) return []
    const place = places.ofKey(['grading', 'points', id])
    return [
      meant.length === 0
        ? { ...describeUnknown('item', id, items.flat()), place }
        : { code: 'ambiguous', id, meant, place }
    ]
  })
  const ofWeights = Object.keys(weights)
    .filter((id) => !ids.includes(id))
    .map((id) => ({ ...describeUnknown('lab', id, ids), place: places.ofKey(['grading', 'weights', id]) }))
  return [...ofPoints, ...ofWeights]
}
