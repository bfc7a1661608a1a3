// The points of challenges, for grades and for the learner's screens.

import { nameOfChallenge } from '../course/challenge/kinds.ts'
import type { Course } from '../course/course.ts'
import { listChallengeRuns } from '../lab/store/challenges.ts'
import { type CreditRules, creditOf, type Reduction, reductionsOf } from './reductions.ts'

/** The grade of one challenge. */
interface GradedChallenge {
  readonly id: string
  readonly kind: 'challenge'
  readonly outcome: 'pass' | 'not-yet'
  readonly points: number
  readonly possible: number
  readonly credit: number
  readonly reductions: readonly Reduction[]
}

/** In a grade, the challenges that have points stand together like one more lab, under this id. */
export const challengesPart = 'challenges'

/** The points that the course gives, by the name of the challenge. */
export const pointsOfChallenges = ({ file }: Pick<Course, 'file'>): readonly (readonly [string, number])[] =>
  Object.entries(file.grading?.challenges?.points ?? {})

/** Whether a grade of these parts has the challenges. No names stand for all parts. */
export const gradesChallenges = (course: Pick<Course, 'file'>, ids: readonly string[]): boolean =>
  pointsOfChallenges(course).length > 0 && (ids.length === 0 || ids.includes(challengesPart))

/** Each challenge counts with the run that has the most credit, so a further run never lowers a grade. */
export const gradeChallenges = (rules: CreditRules): readonly GradedChallenge[] => {
  const { grading, journal } = rules
  if (grading?.challenges === undefined) return []
  const { points, helpCost } = grading.challenges
  const forHelp = { ...rules, grading: { ...grading, hintCost: helpCost } }
  const runs = listChallengeRuns(journal)
  return Object.entries(points).map(([name, possible]): GradedChallenge => {
    const item = { id: `${challengesPart}.${name}`, kind: 'challenge', possible } as const
    const passed = runs.flatMap((run): readonly GradedChallenge[] => {
      if (nameOfChallenge(run) !== name || run.passedAt === undefined) return []
      const reductions = reductionsOf(
        forHelp,
        { id: challengesPart },
        { at: run.passedAt, hints: run.help, isSolved: false }
      )
      return [{ ...item, outcome: 'pass', points: possible, credit: creditOf(possible, reductions), reductions }]
    })
    const [best] = passed.toSorted((first, second) => second.credit - first.credit)
    return best ?? { ...item, outcome: 'not-yet', points: 0, credit: 0, reductions: [] }
  })
}
