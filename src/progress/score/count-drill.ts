import type { Part } from '../../course/grading/parts.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import type { Credit } from './grade.ts'
import { applyReductions, type CreditRules, listReductions } from './reductions.ts'

/** Counts the points of a drill's run, whose `score` is between 0 and 100. */
export const countDrill = (
  rules: CreditRules,
  part: Part,
  { at, score }: { readonly at: string; readonly score: number }
): Pick<Credit, 'points' | 'credit' | 'reductions'> => {
  const points = roundToHundredths((part.points * score) / 100)
  const reductions = points === 0 ? [] : listReductions(rules, part, { at, hints: 0, isSolved: false })
  return { points, credit: applyReductions(points, reductions), reductions }
}
