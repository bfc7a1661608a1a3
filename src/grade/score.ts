import type { CheckReport, CheckResult, Outcome } from '../check/outcome.ts'
import type { CourseLab } from '../course/course.ts'
import { judge, readAnswer } from '../course/quiz.ts'
import type { Question } from '../course/schema/question.ts'
import type { Values } from '../course/variables.ts'
import type { JournalLine } from '../lab/store/journal.ts'
import { type CreditRules, creditOf, hundredths, type Reduction, reductionsOf } from '../lab/study/reductions.ts'
import { type DrillResult, drillsPart, type GradedDrill } from './drills.ts'

/** The result of a question. The first answer counts. */
export type AnswerOutcome = 'right' | 'wrong' | 'unanswered'

/** The grade of one check, question or drill. */
export interface Credit {
  /** `<lab>.<name>` */
  readonly id: string
  readonly kind: 'check' | 'question' | 'drill'
  readonly task?: string
  /** `not-checked` for a check that was not run. */
  readonly outcome: Outcome | AnswerOutcome | 'not-checked'
  /** Reached points, before reductions. */
  readonly points: number
  readonly possible: number
  /** Points that count, rounded to hundredths. */
  readonly credit: number
  readonly reductions: readonly Reduction[]
  readonly drill?: DrillResult
}

export interface LabGrade {
  readonly id: string
  readonly points: number
  readonly possible: number
  readonly credit: number
  /** The tasks that the reference solution did. */
  readonly solved: readonly string[]
  /** The hints that were taken, by task. */
  readonly hints: Readonly<Record<string, number>>
  /** When the lab was first opened, and when the last of its points was reached. */
  readonly openedAt?: string
  readonly reachedAt?: string
  readonly items: readonly Credit[]
}

export interface Grade {
  readonly points: number
  readonly possible: number
  readonly credit: number
  readonly labs: readonly LabGrade[]
}

export interface GradeInput extends CreditRules {
  /** The labs that count. */
  readonly labs: readonly CourseLab[]
  /** The drills that count. */
  readonly drills?: readonly GradedDrill[]
  /** The drills of exams, by the id of the exam. */
  readonly examDrills?: ReadonlyMap<string, readonly GradedDrill[]>
  readonly values: Values
  /** The last results of the checks. */
  readonly report: CheckReport
  /** When the checks were run. */
  readonly at: string
}

/** Calculates a grade, with the reasons for reductions. */
export const computeGrade = (work: GradeInput): Grade => {
  const labs = [...work.labs.map((lab) => gradeLab(work, lab)), ...(work.drills?.length ? [gradeDrillsPart(work)] : [])]
  return { ...addSums(labs), labs }
}

/** @param part `drills`, or the exam that the drills belong to */
const drillItems = (work: GradeInput, part: string, drills: readonly GradedDrill[]): readonly Credit[] =>
  drills.map(({ id: name, possible, run }): Credit => {
    const item = { id: `${part}.${name}`, kind: 'drill', possible } as const
    if (run === undefined) return { ...item, outcome: 'not-yet', points: 0, credit: 0, reductions: [] }
    const points = hundredths((possible * run.result.score) / 100)
    const reductions = points === 0 ? [] : reductionsOf(work, { id: part }, { at: run.at, hints: 0, isSolved: false })
    return {
      ...item,
      outcome: run.isAccepted ? 'pass' : 'fail',
      points,
      credit: creditOf(points, reductions),
      reductions,
      drill: run.result
    }
  })

const gradeDrillsPart = (work: GradeInput): LabGrade => {
  const items = drillItems(work, drillsPart, work.drills ?? [])
  return { id: drillsPart, ...addSums(items), solved: [], hints: {}, items }
}

const gradeLab = (work: GradeInput, lab: CourseLab): LabGrade => {
  const own = work.journal.filter((line) => 'lab' in line && line.lab === lab.id)
  const solved = new Set<string>()
  const hints = new Map<string, number>()
  for (const line of own) {
    if (line.event === 'solved') solved.add(line.task)
    if (line.event === 'hint') hints.set(line.task, Math.max(hints.get(line.task) ?? 0, line.rung))
  }
  const results = work.report.labs.find(({ id }) => id === lab.id)?.checks ?? []
  const reached = [
    ...lab.checks.map((check) => ({ ...checkReached(lab, check, results, own, work), task: check.task })),
    ...lab.quiz.map((question) => ({ ...answerReached(lab, question, own, work.values), task: question.task }))
  ]
  const items = reached.map(({ at, task, ...item }): Credit => {
    const taken = task === undefined ? 0 : (hints.get(task) ?? 0)
    const reductions =
      item.points === 0
        ? []
        : reductionsOf(work, lab, { at, hints: taken, isSolved: item.kind === 'check' && solved.has(task ?? '') })
    return {
      ...item,
      ...(task === undefined ? {} : { task }),
      credit: creditOf(item.points, reductions),
      reductions
    }
  })
  items.push(...drillItems(work, lab.id, work.examDrills?.get(lab.id) ?? []))
  const openedAt = own.find(({ event }) => event === 'opened')?.at
  const reachedAt = reached
    .flatMap(({ at, points }) => (points > 0 ? [at] : []))
    .sort(byTime)
    .at(-1)
  return {
    id: lab.id,
    ...addSums(items),
    solved: lab.tasks.map(({ id }) => id).filter((id) => solved.has(id)),
    hints: Object.fromEntries(hints),
    ...(openedAt === undefined ? {} : { openedAt }),
    ...(reachedAt === undefined ? {} : { reachedAt }),
    items
  }
}

/** Points before reductions, and when they were reached. */
type Reached = Pick<Credit, 'id' | 'kind' | 'outcome' | 'points' | 'possible'> & { readonly at: string }

/**
 * When a check passed for the first time. If only the instructor's grading has seen it pass, that is the earliest time that the
 * journal allows: after the learner last saw it fail, and after the checks that it needs.
 */
const findReachedAt = (lab: CourseLab, name: string, own: readonly JournalLine[], work: GradeInput): string => {
  const runs = own.filter((line) => line.event === 'checked')
  const first = runs.find(({ checks }) => checks[name] === 'pass')
  if (!first?.isByInstructor) return first?.at ?? work.at
  const needs = lab.checks.find(({ id }) => id === name)?.needs ?? []
  const ofLearner = runs.filter(({ isByInstructor }) => !isByInstructor)
  const earlier = [
    work.journal[0],
    ofLearner.findLast(({ checks }) => checks[name] !== undefined && checks[name] !== 'error'),
    ...needs.map((need) => ofLearner.find(({ checks }) => checks[need] === 'pass'))
  ]
  return (
    earlier
      .flatMap((line) => line?.at ?? [])
      .sort(byTime)
      .at(-1) ?? work.at
  )
}

/** The last result of a check counts. */
const checkReached = (
  lab: CourseLab,
  { id: name, points: possible }: CourseLab['checks'][number],
  results: readonly CheckResult[],
  own: readonly JournalLine[],
  work: GradeInput
): Reached => {
  const id = `${lab.id}.${name}`
  const outcome = results.find((result) => result.id === id)?.outcome ?? 'not-checked'
  return {
    id,
    kind: 'check',
    outcome,
    points: outcome === 'pass' ? possible : 0,
    possible,
    at: findReachedAt(lab, name, own, work)
  }
}

/** The first answer counts. It is judged here again; the verdict in the journal is not used. */
const answerReached = (lab: CourseLab, question: Question, own: readonly JournalLine[], values: Values): Reached => {
  const line = own.find((one) => one.event === 'answered' && one.question === question.id)
  const answer = line?.event === 'answered' ? readAnswer(question, line.answer) : undefined
  const verdict = answer && judge(question, answer, values)
  return {
    id: `${lab.id}.${question.id}`,
    kind: 'question',
    outcome: line === undefined ? 'unanswered' : verdict?.right === true ? 'right' : 'wrong',
    points: verdict?.points ?? 0,
    possible: question.points,
    at: line?.at ?? ''
  }
}

interface Sum {
  readonly points: number
  readonly possible: number
  readonly credit: number
}

export const addSums = (all: readonly Sum[]): Sum => {
  const sum = (of: (one: Sum) => number): number => hundredths(all.reduce((total, one) => total + of(one), 0))
  return {
    points: sum(({ points }) => points),
    possible: sum(({ possible }) => possible),
    credit: sum(({ credit }) => credit)
  }
}

const byTime = (one: string, other: string): number => Date.parse(one) - Date.parse(other)
