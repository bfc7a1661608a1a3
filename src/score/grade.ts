import type { CheckReport, Outcome } from '../check/outcome.ts'
import type { CourseLab } from '../course/course.ts'
import type { Values } from '../course/variables.ts'
import { type DrillResult, drillsPart, type GradedDrill } from './drills.ts'
import { countPoints, findLatestTime } from './points.ts'
import { isRightAnswer, type RecordedAnswer } from './recorded-answer.ts'
import { applyReductions, type CreditRules, listReductions, type Reduction, roundToHundredths } from './reductions.ts'

/** In a grade, all challenges that have points together count like one more lab, which has this id. */
export const challengesPart = 'challenges'

/** The first answer to a question decides its outcome. */
export type AnswerOutcome = 'right' | 'wrong' | 'unanswered'

/** A credit is the grade of one check, question, drill or challenge. */
export interface Credit {
  /** The id has the form `<lab>.<name>`. */
  readonly id: string
  readonly kind: 'check' | 'question' | 'drill' | 'challenge'
  readonly task?: string
  /** The outcome is `not-checked` if the check was not run. */
  readonly outcome: Outcome | AnswerOutcome | 'not-checked'
  /** These points were reached, before reductions. */
  readonly points: number
  readonly possible: number
  /** The credit is the points after reductions, rounded to hundredths. */
  readonly credit: number
  readonly reductions: readonly Reduction[]
  readonly drill?: DrillResult
  /** The check first passed after the last hint of its task, which shows the answer. */
  readonly revealed?: true
  /** This property has the answer that counts, if that answer is wrong. */
  readonly wrongAnswer?: RecordedAnswer
}

export interface LabGrade {
  readonly id: string
  readonly points: number
  readonly possible: number
  readonly credit: number
  /** The reference solution did these tasks. */
  readonly solved: readonly string[]
  /** This object has the number of hints that were taken in each task. */
  readonly hints: Readonly<Record<string, number>>
  /** These times say when the lab was first opened, and when the last of its points was reached. */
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
  /** The grade covers only these labs, drills and challenges. */
  readonly labs: readonly CourseLab[]
  readonly drills?: readonly GradedDrill[]
  readonly challenges?: readonly Credit[] | undefined
  /** The key is the id of the exam. */
  readonly examDrills?: ReadonlyMap<string, readonly GradedDrill[]>
  readonly values: Values
  /** Each exam has its own values. The key is the id of the exam. */
  readonly examValues?: Readonly<Record<string, Values>> | undefined
  /** These verdicts stand for answers that cannot be judged after an edit of the course. The key is `<lab>.<name>`. */
  readonly keptVerdicts?: ReadonlyMap<string, boolean>
  /** The report has the last results of the checks. */
  readonly report: CheckReport
  /** The grading began at this time. */
  readonly at: string
}

/** Calculates a grade, with the reasons for reductions. */
export const computeGrade = (work: GradeInput): Grade => {
  const labs = [
    ...work.labs.map((lab) => gradeLab(work, lab)),
    ...groupAsPart(drillsPart, gradeDrillItems(work, drillsPart, work.drills ?? [])),
    ...groupAsPart(challengesPart, work.challenges ?? [])
  ]
  return { ...addSums(labs), labs }
}

/** Counts the points of a drill's run, whose `score` is between 0 and 100. */
export const countDrill = (
  rules: CreditRules,
  part: string,
  possible: number,
  { at, score }: { readonly at: string; readonly score: number }
): Pick<Credit, 'points' | 'credit' | 'reductions'> => {
  const points = roundToHundredths((possible * score) / 100)
  const reductions = points === 0 ? [] : listReductions(rules, { id: part }, { at, hints: 0, isSolved: false })
  return { points, credit: applyReductions(points, reductions), reductions }
}

/** @param part is `drills`, or the id of the exam that the drills belong to */
const gradeDrillItems = (work: GradeInput, part: string, drills: readonly GradedDrill[]): readonly Credit[] =>
  drills.map(({ id: name, possible, run }): Credit => {
    const item = { id: `${part}.${name}`, kind: 'drill', possible } as const
    if (run === undefined) return { ...item, outcome: 'not-yet', points: 0, credit: 0, reductions: [] }
    const counted = countDrill(work, part, possible, { at: run.at, score: run.result.score })
    return { ...item, outcome: run.isAccepted ? 'pass' : 'fail', ...counted, drill: run.result }
  })

const groupAsPart = (id: string, items: readonly Credit[]): readonly LabGrade[] =>
  items.length === 0 ? [] : [{ id, ...addSums(items), solved: [], hints: {}, items }]

/** @param journal has only the lines of this lab */
const wasRevealed = (
  lab: CourseLab,
  journal: GradeInput['journal'],
  check: string,
  { task, reductions }: Pick<Credit, 'task' | 'reductions'>
): boolean => {
  const lastHint = lab.tasks.find(({ id }) => id === task)?.hints.length ?? 0
  const first = journal.find((line) =>
    line.event === 'hint'
      ? line.task === task && line.rung >= lastHint
      : line.event === 'checked' && line.checks[check] === 'pass'
  )
  return first?.event === 'hint' && !reductions.some(({ why }) => why === 'solved')
}

const gradeLab = (work: GradeInput, lab: CourseLab): LabGrade => {
  const own = work.journal.filter((line) => 'lab' in line && line.lab === lab.id)
  const results = work.report.labs.find(({ id }) => id === lab.id)?.checks ?? []
  const checkOutcome = (name: string): Credit['outcome'] =>
    results.find(({ id }) => id === `${lab.id}.${name}`)?.outcome ?? 'not-checked'
  const answerOutcome = (name: string, isRight: boolean): AnswerOutcome => {
    if (isRight) return 'right'
    // A skipped prediction has an empty answer.
    const isGiven = own.some((line) => line.event === 'answered' && line.question === name && line.answer !== '')
    return isGiven ? 'wrong' : 'unanswered'
  }
  const runs = own.filter((line) => line.event === 'checked')
  const { solved = [] } = runs.findLast(({ startedAt }) => startedAt !== undefined) ?? runs.at(-1) ?? {}
  const { hints, ...counted } = countPoints(work, lab, {
    solved,
    passes: ({ id }) => checkOutcome(id) === 'pass',
    // A grade does not trust the verdict in the journal.
    isRight: (question, answer) =>
      work.keptVerdicts?.get(`${lab.id}.${question.id}`) ??
      isRightAnswer(question, answer, work.examValues?.[lab.id] ?? work.values),
    at: work.at
  })
  const items = counted.items.map(
    ({ name, kind, reachedAt, ...points }): Credit => ({
      id: `${lab.id}.${name}`,
      kind,
      outcome: kind === 'check' ? checkOutcome(name) : answerOutcome(name, reachedAt !== undefined),
      ...points,
      ...(kind === 'check' && reachedAt !== undefined && wasRevealed(lab, own, name, points) && { revealed: true })
    })
  )
  items.push(...gradeDrillItems(work, lab.id, work.examDrills?.get(lab.id) ?? []))
  const openedAt = own.find(({ event }) => event === 'opened')?.at
  const reachedAt = findLatestTime(counted.items.filter(({ points }) => points > 0).map((item) => item.reachedAt))
  return {
    id: lab.id,
    ...addSums(items),
    solved: lab.tasks.map(({ id }) => id).filter((id) => solved.includes(id)),
    hints: Object.fromEntries(hints),
    ...(openedAt === undefined ? {} : { openedAt }),
    ...(reachedAt === undefined ? {} : { reachedAt }),
    items
  }
}

interface Sum {
  readonly points: number
  readonly possible: number
  readonly credit: number
}

export const addSums = (all: readonly Sum[]): Sum => {
  const sum = (of: (one: Sum) => number): number => roundToHundredths(all.reduce((total, one) => total + of(one), 0))
  return {
    points: sum(({ points }) => points),
    possible: sum(({ possible }) => possible),
    credit: sum(({ credit }) => credit)
  }
}
