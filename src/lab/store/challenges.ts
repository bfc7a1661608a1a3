// The challenges in a journal. Each is a sitting, like that of an exam.

import { type Challenge, nameOfChallenge } from '../../course/challenge/kinds.ts'
import { splitAtExams } from './attempts.ts'
import type { JournalLine } from './journal-line.ts'

export interface ChallengeRun extends Challenge {
  /** Of the sitting. */
  readonly id: string
  /** The names of the mistakes that a repair began with. */
  readonly mistakes: readonly string[]
  readonly begunAt: string
  /** How often the learner asked for help before it was passed. The lesson counts once. */
  readonly help: number
  readonly hasReadLesson: boolean
  readonly passedAt: string | undefined
  readonly isEnded: boolean
}

/** Oldest first. */
export const listChallengeRuns = (journal: readonly JournalLine[]): readonly ChallengeRun[] =>
  splitAtExams(journal).flatMap(({ lines }): readonly ChallengeRun[] => {
    const [first] = lines
    if (first?.event !== 'exam-begun' || first.challenge === undefined) return []
    const passed = lines.find(({ event }) => event === 'challenge-passed')
    const beforePass = passed ? lines.slice(0, lines.indexOf(passed)) : lines
    const asked = beforePass.flatMap((line) => (line.event === 'challenge-help' ? line.kind : []))
    const hasReadLesson = asked.includes('lesson')
    return [
      {
        ...first.challenge,
        id: first.exam,
        begunAt: first.at,
        help: asked.filter((kind) => kind !== 'lesson').length + Number(hasReadLesson),
        hasReadLesson,
        passedAt: passed?.at,
        isEnded: lines.at(-1)?.event === 'exam-ended'
      }
    ]
  })

export const runningChallenge = (journal: readonly JournalLine[]): ChallengeRun | undefined =>
  listChallengeRuns(journal).findLast(({ isEnded }) => !isEnded)

/** Each build has new values. The repairs of a lab share theirs, so that they can begin from one snapshot. */
export const keyOfValues = ({ id, lab, kind }: Pick<ChallengeRun, 'id' | 'lab' | 'kind'>): string =>
  kind === 'build' ? id : nameOfChallenge({ lab, kind })

export interface ChallengeResult extends Challenge {
  readonly help: number
  readonly passedAt?: string | undefined
}

/** The best of the results of each challenge: the first one that was passed with the least help. */
export const findBestResults = (results: readonly ChallengeResult[]): readonly ChallengeResult[] => {
  const timeOf = ({ passedAt }: ChallengeResult): number => Date.parse(passedAt ?? '') || 0
  const ranked = results.toSorted(
    (a, b) => Number(!a.passedAt) - Number(!b.passedAt) || a.help - b.help || timeOf(a) - timeOf(b)
  )
  return [...Map.groupBy(ranked, nameOfChallenge).values()]
    .flatMap(([best]) => (best ? { lab: best.lab, kind: best.kind, help: best.help, passedAt: best.passedAt } : []))
    .toSorted((a, b) => nameOfChallenge(a).localeCompare(nameOfChallenge(b)))
}
