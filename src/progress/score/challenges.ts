// This module counts the points of challenges, for grades and for the learner's screens.

import { getChallengeName } from '../../course/challenge/kinds.ts'
import type { CourseLab } from '../../course/course.ts'
import { findGroup, getOnlyItemId, type Part } from '../../course/grading/parts.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import { type ChallengeRun, listChallengeRuns } from '../journal/challenges.ts'
import type { Credit } from './grade.ts'
import { applyReductions, type CreditRules, listReductions } from './reductions.ts'

/** A judged run is the verdict of the instructor's course on the evidence of a run. */
export interface JudgedRun {
  /** These checks pass. The list is empty for a repair that did not begin broken. */
  readonly passing: readonly string[]
  /** The evidence is incomplete if it cannot decide some check, because the learner's course had other checks. */
  readonly isIncomplete: boolean
}

/** A build earns the share of its passing checks, by points. A repair begins mostly green, so it needs all checks. */
const findShare = ({ checks }: CourseLab, { kind }: ChallengeRun, passing: readonly string[]): number => {
  const passed = checks.filter(({ id }) => passing.includes(id))
  if (passed.length === checks.length) return 1
  const sumOf = (some: CourseLab['checks']): number => some.reduce((sum, { points }) => sum + points, 0)
  return kind === 'repair' || sumOf(checks) === 0 ? 0 : sumOf(passed) / sumOf(checks)
}

/** Tells whether a run gets its points without evidence, because it was passed before Quorate stored evidence. */
export const isPassedUnrecorded = ({ isUnrecorded, passedAt, scores }: ChallengeRun): boolean =>
  isUnrecorded && passedAt !== undefined && scores.length === 0

/** Lists the states of a run, each with its share of the points. Without `judged`, the journal is trusted. */
const listStates = (lab: CourseLab, run: ChallengeRun, judged: ReadonlyMap<string, JudgedRun> | undefined) => {
  if (isPassedUnrecorded(run)) return [{ at: run.passedAt ?? run.begunAt, share: 1, run }]
  const proved = judged && (judged.get(run.id)?.passing ?? [])
  return run.scores.map(({ passing, at }, index) => {
    const isLast = index === run.scores.length - 1
    const counted = proved && isLast ? proved : passing.filter((id) => proved?.includes(id) ?? true)
    return { at, share: findShare(lab, run, counted), run }
  })
}

/**
 * Grades each challenge among `parts` by the state that has the most credit. So a further run cannot lower a grade, and
 * neither can late work after a part of the build.
 * @param judged has the verdicts by the id of the run. Only a grade passes it; the screens and the room trust the
 * journal
 */
export const gradeChallenges = (
  rules: CreditRules,
  parts: readonly Part[],
  judged?: ReadonlyMap<string, JudgedRun>
): readonly Credit[] => {
  const allRuns = listChallengeRuns(rules.journal)
  return parts
    .filter((part) => findGroup(part) === 'challenges')
    .map((part): Credit => {
      const { points: possible } = part
      const item = { id: getOnlyItemId(part), kind: 'challenge', possible } as const
      const runs = allRuns.filter((run) => getChallengeName(run) === part.id)
      const lab = rules.course.labs.find(({ id }) => id === part.source)
      const results = (lab ? runs.flatMap((run) => listStates(lab, run, judged)) : []).map(
        ({ at, share, run }): Credit => {
          const reached = roundToHundredths(possible * share)
          const how = { at, hints: 0, isSolved: false, isCauseNamed: run.isCauseNamed }
          const reductions = reached === 0 ? [] : listReductions(rules, part, how)
          return {
            ...item,
            outcome: share === 1 ? 'pass' : 'fail',
            points: reached,
            credit: applyReductions(reached, reductions),
            reductions
          }
        }
      )
      const untried: Credit = { ...item, outcome: 'not-yet', points: 0, credit: 0, reductions: [] }
      const [best = untried] = results.toSorted(
        (first, second) => second.credit - first.credit || second.points - first.points
      )
      const isOpen = best.outcome !== 'pass' && runs.some(({ id }) => judged?.get(id)?.isIncomplete)
      return isOpen ? { ...best, outcome: 'error' } : best
    })
}

/** Tells whether the first run is at least as good in points, lateness and the count of help, with the same checks. */
const isAsGood = (first: ChallengeRun, second: ChallengeRun): boolean =>
  getChallengeName(first) === getChallengeName(second) &&
  (second.isCauseNamed || !first.isCauseNamed) &&
  second.scores.every(({ at, help, passing, judgedBy }) =>
    first.scores.some(
      (score) =>
        score.at <= at &&
        score.help <= help &&
        score.judgedBy === judgedBy &&
        passing.every((id) => score.passing.includes(id))
    )
  )

/** Lists the runs whose evidence a submission needs. An unfinished repair and a build of one task have no points. */
export const listRunsThatMayCount = (runs: readonly ChallengeRun[]): readonly ChallengeRun[] => {
  const scored = runs.filter(
    ({ kind, task, scores, passedAt }) => scores.length > 0 && !task && (kind === 'build' || passedAt)
  )
  return scored.filter((run, index) => !scored.slice(0, index).some((earlier) => isAsGood(earlier, run)))
}
