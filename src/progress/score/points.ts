// This module counts the points of a lab's checks and questions, for grades and for the learner's screens.

import type { CourseLab } from '../../course/course.ts'
import type { CheckDefinition } from '../../course/schema/check.ts'
import type { Question } from '../../course/schema/question.ts'
import { countPaidHints } from './hints.ts'
import { listLinesOfLab } from './lines-of-lab.ts'
import type { RecordedAnswer } from './recorded-answer.ts'
import { applyReductions, type CreditRules, listReductions, type Reduction } from './reductions.ts'
import { type CheckRun, listOwnRuns } from './solved.ts'

export interface Verdicts {
  readonly passes: (check: CheckDefinition) => boolean
  /** These tasks earn nothing in the state that is counted. */
  readonly solved: readonly string[]
  /** Judges the first answer, because only the first answer counts. */
  readonly isRight: (question: Question, answer: RecordedAnswer) => boolean
  /** This time dates the checks that pass now, but have never passed in the journal. */
  readonly at: string
}

export interface ItemPoints {
  /** The name does not include the id of the lab. */
  readonly name: string
  readonly kind: 'check' | 'question'
  readonly task?: string
  /** The check first passed, or the right answer was given, at this time. An item that does not count has no time. */
  readonly reachedAt: string | undefined
  readonly points: number
  readonly possible: number
  readonly credit: number
  readonly reductions: readonly Reduction[]
  /** This property has the first answer to a question, if that answer is wrong. */
  readonly wrongAnswer?: RecordedAnswer
}

export interface LabPoints {
  readonly items: readonly ItemPoints[]
  /** This map has the number of hints that were taken in each task. */
  readonly hints: ReadonlyMap<string, number>
}

const sortTimes = (times: readonly (string | undefined)[]): readonly string[] =>
  times.filter((time) => time !== undefined).sort((first, second) => Date.parse(first) - Date.parse(second))

const findEarliestTime = (times: readonly (string | undefined)[]): string | undefined => sortTimes(times)[0]

export const findLatestTime = (times: readonly (string | undefined)[]): string | undefined => sortTimes(times).at(-1)

/** Finds the time at which a check first passed. A pass during a hand-in is dated to the start of the hand-in. */
const findFirstPass = (
  { journal }: CreditRules,
  { id, needs }: CheckDefinition,
  runs: readonly CheckRun[]
): string | undefined => {
  const first = runs.find(({ checks }) => checks[id] === 'pass')
  if (first === undefined) return undefined
  // A resumed hand-in stands in the journal after checks that began later.
  if (!runs.some(({ isByInstructor }) => isByInstructor))
    return findEarliestTime([
      first.at,
      ...runs.filter(({ checks, startedAt }) => startedAt && checks[id] === 'pass').map(({ startedAt }) => startedAt)
    ])

  // In a class, a check that only the instructor saw pass gets the earliest time that the journal allows: after the
  // learner last saw it fail, and after the checks that it needs.
  // Learners can write their journal, so a start counts no further back.
  const ofLearner = runs.filter(({ isByInstructor }) => !isByInstructor)
  const limit = findLatestTime([
    journal[0]?.at,
    ofLearner.findLast(({ checks }) => ['fail', 'not-yet', 'blocked'].includes(checks[id] ?? ''))?.at,
    ...needs
      .map((need) => ofLearner.find(({ checks }) => checks[need] === 'pass'))
      .map((run) => run?.startedAt ?? run?.at)
  ])
  return first.isByInstructor
    ? limit
    : findEarliestTime([first.at, findLatestTime([first.startedAt ?? first.at, limit])])
}

export const countPoints = (
  rules: CreditRules,
  lab: CourseLab,
  { passes, solved, isRight, at }: Verdicts
): LabPoints => {
  const own = listLinesOfLab(rules.journal, lab.id)
  const hints = new Map<string, number>()
  for (const line of own)
    if (line.event === 'hint') hints.set(line.task, Math.max(hints.get(line.task) ?? 0, line.rung))
  const paidHints = rules.course.file.grading?.hintCost ? countPaidHints(own, lab) : undefined
  const isUnrepaired = lab.challenge === 'repair' && !lab.checks.every(passes)
  const count = (
    kind: ItemPoints['kind'],
    { id: name, task = '', points: possible }: CheckDefinition | Question,
    reachedAt: string | undefined
  ): ItemPoints => {
    const points = reachedAt === undefined ? 0 : possible
    const help = { hints: paidHints?.get(task) ?? 0, isSolved: kind === 'check' && solved.includes(task) }
    const reductions: readonly Reduction[] =
      points === 0
        ? []
        : isUnrepaired
          ? [{ why: 'unrepaired' }]
          : listReductions(rules, lab, { at: reachedAt ?? at, ...help })
    return {
      name,
      kind,
      reachedAt,
      points,
      possible,
      ...(task && { task }),
      credit: applyReductions(points, reductions),
      reductions
    }
  }
  const runs = own.filter((line) => line.event === 'checked')
  const ownRuns = listOwnRuns(own, lab)
  // A pass on the solution's files does not date the learner's work, unless the instructor counts these files.
  const countsSolved = rules.allowance?.solvedCounts.has(lab.id)
  const firstPass = (check: CheckDefinition): string =>
    findFirstPass(rules, check, countsSolved || solved.includes(check.task) ? runs : ownRuns) ?? at
  const answers = own.filter((line) => line.event === 'answered')
  const checks = lab.checks.map((check) => count('check', check, passes(check) ? firstPass(check) : undefined))
  const questions = lab.quiz.map((question) => {
    const first = answers.find((line) => line.question === question.id)
    const counted = count('question', question, first && isRight(question, first) ? first.at : undefined)
    // A skipped prediction has an empty answer.
    return first?.answer && !counted.reachedAt
      ? { ...counted, wrongAnswer: { answer: first.answer, asked: first.asked } }
      : counted
  })
  return { items: [...checks, ...questions], hints }
}
