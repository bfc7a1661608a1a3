import type { Outcome } from '../check/outcome.ts'
import {
  type Course,
  type CourseLab,
  factChecksOf,
  isExperiment,
  isOfQuestions,
  isStandalone
} from '../course/course.ts'
import type { CheckDefinition } from '../course/schema/check.ts'
import type { JournalLine } from '../lab/store/journal-line.ts'
import { listLinesOfLab } from './lines-of-lab.ts'
import { listForfeitedTasks } from './solved.ts'

/** A snapshot in which a lab has more points than on the controllers now. */
export interface BetterState {
  readonly snapshot: string
  readonly points: number
}

/** The progress of a learner in one lab. */
export interface LabProgress {
  /** `locked` until the labs that it needs are passed. */
  readonly state: 'locked' | 'open' | 'passed'
  /** The most points reached, for checks and questions together. Checks that the reference solution did have none. */
  readonly points: number
  /** The points that a hand-in would get now, by the last results in the present state of the controllers. */
  readonly pointsNow: number
  readonly better?: BetterState | undefined
  /** The checks that count for `pointsNow`. */
  readonly passing: readonly string[]
  readonly possible: number
  readonly opened: boolean
  /** The number of hints taken, by task. */
  readonly hints: Readonly<Record<string, number>>
  /** Whether the first answer was right, by id of the question. */
  readonly answers: Readonly<Record<string, boolean>>
  /** The first answer itself, by id of the question. It is empty for a skipped prediction. */
  readonly firstAnswers: Readonly<Record<string, string>>
  /** Questions with a right answer, whether it was the first or a later one. */
  readonly understood: readonly string[]
  /** The tasks that earn nothing now, because the reference solution did them. */
  readonly solved: readonly string[]
  /** The last outcome of each check, by its name within the lab. */
  readonly checks: Readonly<Record<string, Outcome>>
  /** When each check passed last, by its name within the lab. Checks that never passed are left out. */
  readonly passedAt: Readonly<Record<string, string>>
}

export type ShownState = LabProgress['state'] | 'begun' | 'passed-before'

/** The state beside a lab's points. A passed lab stays passed, but the controllers may have lost its work since. */
export const showState = (lab: CourseLab, progress: LabProgress | undefined): ShownState => {
  if (progress?.state === 'open' && progress.pointsNow > 0) return 'begun'
  if (progress?.state !== 'passed') return progress?.state ?? 'locked'
  return factChecksOf(lab).every(({ id }) => progress.passing.includes(id)) ? 'passed' : 'passed-before'
}

const sumOf = (checks: readonly CheckDefinition[], passes: (id: string) => boolean): number =>
  checks.reduce((sum, { id, points }) => sum + (passes(id) ? points : 0), 0)

/** The experiments that a lab still needs to be passed. */
export const experimentsOwed = (lab: CourseLab, progress: LabProgress | undefined): readonly string[] =>
  lab.needsExperiments ? lab.checks.filter(isExperiment).flatMap(({ id }) => (progress?.passedAt[id] ? [] : id)) : []

/** Equal results of a stored journal share one object. The progress needs only the last of them, and a long journal has many. */
const withoutEarlierRepeats = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  const keyOf = (line: JournalLine): object => (line.event === 'checked' && !line.solved ? line.checks : line)
  const last = new Map<object, JournalLine>()
  for (const line of lines) last.set(keyOf(line), line)
  return lines.filter((line) => last.get(keyOf(line)) === line)
}

/** The progress in each lab of a course, from the journal. It knows no rollbacks: `findPresentProgress` adds those. */
export const computeProgress = (
  labs: readonly CourseLab[],
  journal: readonly JournalLine[]
): ReadonlyMap<string, LabProgress> => {
  const progress = new Map<string, LabProgress>()
  for (const lab of labs) {
    const events = withoutEarlierRepeats(listLinesOfLab(journal, lab.id))
    const hints: Record<string, number> = {}
    const answers: Record<string, boolean> = {}
    const firstAnswers: Record<string, string> = {}
    const understood = new Set<string>()
    const solved = new Set(listForfeitedTasks(events, lab.id))
    const passedOnOwnFiles = new Set<string>()
    let checks: Record<string, Outcome> = {}
    const passedAt: Record<string, string> = {}
    let checkPoints = 0
    let factPoints = 0
    let opened = false
    let passed = false
    for (const line of events) {
      if (line.event === 'opened') opened = true
      if (line.event === 'passed') passed = true
      if (line.event === 'hint') hints[line.task] = Math.max(hints[line.task] ?? 0, line.rung)
      // The first answer counts, because the explanation after it reveals the right one.
      if (line.event === 'answered') answers[line.question] ??= line.right
      if (line.event === 'answered') firstAnswers[line.question] ??= line.answer
      if (line.event === 'answered' && line.right) understood.add(line.question)
      if (line.event === 'checked') {
        checks = { ...checks, ...line.checks }
        const given = lab.checks.filter(({ task }) => solved.has(task) || line.solved?.includes(task))
        const isOwnPass = (id: string): boolean => line.checks[id] === 'pass' && !given.some((check) => check.id === id)
        // The sum in a line may be from before the course set its own points.
        if (lab.writtenPoints === undefined)
          checkPoints = Math.max(checkPoints, line.points - sumOf(given, (id) => line.checks[id] === 'pass'))
        factPoints = Math.max(factPoints, sumOf(factChecksOf(lab), isOwnPass))
        for (const id of Object.keys(line.checks).filter(isOwnPass)) passedOnOwnFiles.add(id)
        for (const [id, outcome] of Object.entries(line.checks)) if (outcome === 'pass') passedAt[id] = line.at
      }
    }
    // Checks have to pass together. Experiments are run one at a time, so each counts from its first pass on.
    const experimentPoints = sumOf(lab.checks.filter(isExperiment), (id) => passedOnOwnFiles.has(id))
    const quizPoints = lab.quiz.reduce(
      (sum, question) => sum + (answers[question.id] === true ? question.points : 0),
      0
    )
    // Later right answers pass the lab, but give no points (docs/decisions/010-questions.md).
    if (isOfQuestions(lab) && lab.quiz.every(({ id }) => understood.has(id))) passed = true
    // A standalone lab starts from reference solutions, and not from the learner's work.
    const missing = (isStandalone({ labs }, lab) ? [] : lab.needs).filter(
      (need) => progress.get(need)?.state !== 'passed'
    )
    const points =
      Math.min(
        sumOf(lab.checks, () => true),
        Math.max(checkPoints, factPoints + experimentPoints)
      ) + quizPoints
    progress.set(lab.id, {
      state: passed ? 'passed' : missing.length > 0 ? 'locked' : 'open',
      points,
      pointsNow: points,
      passing: Object.keys(checks).filter((id) => checks[id] === 'pass'),
      possible: lab.points,
      opened,
      hints,
      answers,
      firstAnswers,
      understood: lab.quiz.map(({ id }) => id).filter((id) => understood.has(id)),
      solved: [...solved],
      checks,
      passedAt
    })
  }
  return progress
}

/** The labs that a locked lab waits for. None where only a date or an exam has closed it. */
export const listLocks = (
  course: Pick<Course, 'labs'>,
  progress: ReadonlyMap<string, LabProgress>,
  lab: CourseLab
): readonly CourseLab[] =>
  progress.get(lab.id)?.state !== 'locked' || isStandalone(course, lab)
    ? []
    : course.labs.filter(({ id }) => lab.needs.includes(id) && progress.get(id)?.state !== 'passed')
