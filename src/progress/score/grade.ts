import type { Score } from '../../checks/drills/score.ts'
import type { CheckReport, Outcome } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import { findGroup, getOnlyItemId, type Part, type PartGroup, partGroups } from '../../course/grading/parts.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import type { Values } from '../../course/variables.ts'
import { countPoints, findLatestTime } from './points.ts'
import { isRightAnswer, type RecordedAnswer } from './recorded-answer.ts'
import type { CreditRules, Reduction } from './reductions.ts'

/** The first answer to a question decides its outcome. */
export type AnswerOutcome = 'right' | 'wrong' | 'unanswered'

/** This result belongs to the run of a drill that counts for the grade. */
interface DrillResult extends Pick<Score, 'verdict' | 'outageMs'> {
  /** The score is between 0 and 100. */
  readonly score: number
  readonly lostWrites: number
  readonly notes?: string
}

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

/** This grade belongs to one part. Stored files and `--json` call every part a lab. */
export interface LabGrade {
  readonly id: string
  /** A drill or a challenge belongs to this group. */
  readonly group?: PartGroup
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
  /** The grade covers the labs, drills and challenges among these parts. An exam gets a grade of its own. */
  readonly parts: readonly Part[]
  readonly labs: readonly CourseLab[]
  /** These drills and challenges have a result. */
  readonly others: readonly Credit[]
  readonly values: Values
  /** These verdicts stand for answers that cannot be judged after an edit of the course. The key is `<lab>.<name>`. */
  readonly keptVerdicts?: ReadonlyMap<string, boolean>
  /** The report has the last results of the checks. */
  readonly report: CheckReport
  /** The grading began at this time. */
  readonly at: string
}

/** Makes the grade of a part that has no result. */
export const makeEmptyGrade = (part: Pick<Part, 'id' | 'kind' | 'points'>): LabGrade => {
  const group = findGroup(part)
  return {
    id: part.id,
    ...(group && { group }),
    points: 0,
    possible: part.points,
    credit: 0,
    solved: [],
    hints: {},
    items: []
  }
}

const gradeOnlyItem = ({ others }: GradeInput, part: Part): LabGrade => {
  const [id, kind] = [getOnlyItemId(part), part.kind === 'drill' ? 'drill' : 'challenge'] as const
  const untried: Credit = { id, kind, possible: part.points, outcome: 'not-yet', points: 0, credit: 0, reductions: [] }
  const items = [others.find((item) => item.id === id) ?? untried]
  return { ...makeEmptyGrade(part), ...addSums(items), items }
}

/** Calculates a grade, with the reasons for reductions. */
export const computeGrade = (work: GradeInput): Grade => {
  const labs = work.parts.flatMap((part) =>
    findGroup(part)
      ? gradeOnlyItem(work, part)
      : work.labs.flatMap((lab) => (lab.id === part.id ? gradeLab(work, lab) : []))
  )
  return { ...addSums(labs), labs }
}

/** Puts the drills together, and the challenges, behind the other parts. Reports list each group like one more lab. */
export const joinGroups = <Lab extends LabGrade>(labs: readonly Lab[]): readonly Lab[] => [
  ...labs.filter(({ group }) => group === undefined),
  ...partGroups.flatMap((id) => {
    const [first, ...others] = labs.filter(({ group }) => group === id)
    if (first === undefined) return []
    const members = [first, ...others]
    return { ...first, id, ...addSums(members), items: members.flatMap(({ items }) => items) }
  })
]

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
      work.keptVerdicts?.get(`${lab.id}.${question.id}`) ?? isRightAnswer(question, answer, work.values),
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
