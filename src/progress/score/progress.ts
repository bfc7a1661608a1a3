import type { Outcome } from '../../checks/judge/outcome.ts'
import {
  type Course,
  type CourseLab,
  isExperiment,
  isOfQuestions,
  isStandalone,
  listFactChecks
} from '../../course/course.ts'
import type { CheckDefinition } from '../../course/schema/check.ts'
import { type JournalLine, listPassedChecks } from '../journal/journal-line.ts'
import { listLinesOfLab } from './lines-of-lab.ts'

/** A better state is a snapshot in which a lab has more points than on the controllers now. */
export interface BetterState {
  readonly snapshot: string
  readonly points: number
}

export interface LabProgress {
  /** A lab is `locked` until the labs that it needs are passed. */
  readonly state: 'locked' | 'open' | 'passed'
  /** This number is the best result so far, with the questions. Tasks of the reference solution earn nothing. */
  readonly points: number
  /** A hand-in would get these points now, according to the last results in the present state of the controllers. */
  readonly pointsNow: number
  readonly better?: BetterState | undefined
  /** These checks count for `pointsNow`. */
  readonly passing: readonly string[]
  readonly possible: number
  readonly opened: boolean
  /** This object has the number of hints that were taken in each task. */
  readonly hints: Readonly<Record<string, number>>
  /** For the id of each answered question, this object says whether the first answer was right. */
  readonly answers: Readonly<Record<string, boolean>>
  /** This object has the first answer to each question. The answer to a skipped prediction is empty. */
  readonly firstAnswers: Readonly<Record<string, string>>
  /** These questions got a right answer, at the first try or later. */
  readonly understood: readonly string[]
  /** These tasks earn nothing now, because the reference solution did them. */
  readonly solved: readonly string[]
  /** This object has the last outcome of each check. The key is the name of the check, without the lab. */
  readonly checks: Readonly<Record<string, Outcome>>
  /** This object has the time of each check's last pass. Checks that never passed are left out. */
  readonly passedAt: Readonly<Record<string, string>>
}

export type ShownState = LabProgress['state'] | 'begun' | 'passed-before'

/** Finds the state that lists show. A passed lab stays passed, but the controllers may have lost its work since. */
export const findShownState = (lab: CourseLab, progress: LabProgress | undefined): ShownState => {
  if (progress?.state === 'open' && progress.pointsNow > 0) return 'begun'
  if (progress?.state !== 'passed') return progress?.state ?? 'locked'
  return listFactChecks(lab).every(({ id }) => progress.passing.includes(id)) ? 'passed' : 'passed-before'
}

const sumOf = (checks: readonly CheckDefinition[], passes: (id: string) => boolean): number =>
  checks.reduce((sum, { id, points }) => sum + (passes(id) ? points : 0), 0)

/** Lists the experiments that still have to pass before the lab is passed. */
export const listOwedExperiments = (lab: CourseLab, progress: LabProgress | undefined): readonly string[] =>
  lab.needsExperiments ? lab.checks.filter(isExperiment).flatMap(({ id }) => (progress?.passedAt[id] ? [] : id)) : []

/** Keeps the last of equal results, which share one object in a stored journal. A long journal has many repeats. */
const withoutEarlierRepeats = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  const keyOf = (line: JournalLine): object => (line.event === 'checked' && !line.solved ? line.checks : line)
  const last = new Map<object, JournalLine>()
  for (const line of lines) last.set(keyOf(line), line)
  return lines.filter((line) => last.get(keyOf(line)) === line)
}

/** Computes the progress in each lab from the journal alone. `findPresentProgress` adds the effect of rollbacks. */
export const computeProgress = (
  labs: readonly CourseLab[],
  journal: readonly JournalLine[]
): ReadonlyMap<string, LabProgress> => {
  const progress = new Map<string, LabProgress>()
  for (const lab of labs) {
    const events = withoutEarlierRepeats(listLinesOfLab(journal, lab.id))
    const factChecks = listFactChecks(lab)
    const hints: Record<string, number> = {}
    const answers: Record<string, boolean> = {}
    const firstAnswers: Record<string, string> = {}
    const understood = new Set<string>()
    const passedOnOwnFiles = new Set<string>()
    const checks: Record<string, Outcome> = {}
    const passedAt: Record<string, string> = {}
    let checkPoints = 0
    let factPoints = 0
    let opened = false
    let passed = false
    for (const line of events) {
      if (line.event === 'opened') opened = true
      if (line.event === 'passed') passed = true
      if (line.event === 'hint') hints[line.task] = Math.max(hints[line.task] ?? 0, line.rung)
      // The first answer counts, because the explanation that follows it reveals the right answer.
      if (line.event === 'answered') answers[line.question] ??= line.right
      if (line.event === 'answered') firstAnswers[line.question] ??= line.answer
      if (line.event === 'answered' && line.right) understood.add(line.question)
      if (line.event === 'checked') {
        const given = lab.checks.filter(({ task }) => line.solved?.includes(task))
        const isOwnPass = (id: string): boolean => line.checks[id] === 'pass' && !given.some((check) => check.id === id)
        // The sum in a line may be from before the course set its own points.
        if (lab.writtenPoints === undefined)
          checkPoints = Math.max(checkPoints, line.points - sumOf(given, (id) => line.checks[id] === 'pass'))
        factPoints = Math.max(factPoints, sumOf(factChecks, isOwnPass))
        Object.assign(checks, line.checks)
        for (const id of listPassedChecks(line)) {
          passedAt[id] = line.at
          if (isOwnPass(id)) passedOnOwnFiles.add(id)
        }
      }
    }
    // Checks have to pass together. Experiments run one at a time, so each experiment counts from its first pass on.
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
      solved: [],
      checks,
      passedAt
    })
  }
  return progress
}

/** Lists the labs that a locked lab waits for. The list is empty if only a date or an exam has closed the lab. */
export const listLocks = (
  course: Pick<Course, 'labs'>,
  progress: ReadonlyMap<string, LabProgress>,
  lab: CourseLab
): readonly CourseLab[] =>
  progress.get(lab.id)?.state !== 'locked' || isStandalone(course, lab)
    ? []
    : course.labs.filter(({ id }) => lab.needs.includes(id) && progress.get(id)?.state !== 'passed')
