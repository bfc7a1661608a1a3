// The challenges in a journal. Each run is a workspace of its own.

import { hash } from 'node:crypto'
import { type Challenge, nameOfChallenge } from '../../course/challenge/kinds.ts'
import type { JournalLine } from './journal-line.ts'
import { makeWorkspaceId, parseWorkspaceId } from './workspace-id.ts'

/** A state of a run that was better than all states before it. */
export interface ChallengeScore {
  readonly at: string
  readonly passing: readonly string[]
  readonly judgedBy: string
  /** How often the learner had asked for help by then. */
  readonly help: number
}

export interface ChallengeRun extends Challenge {
  readonly id: string
  /** The mistakes that a repair began with, as `sealMistake` writes them. */
  readonly mistakes: readonly string[]
  readonly begunAt: string
  /** How often the learner asked for help before it was passed. The lesson counts once. */
  readonly help: number
  readonly hasReadLesson: boolean
  /** Oldest first. The stored evidence is that of the last one. */
  readonly scores: readonly ChallengeScore[]
  readonly passedAt: string | undefined
  /** The run began before Quorate kept the evidence of challenges. */
  readonly isUnrecorded: boolean
}

/** Stands for the name of a repair's mistake in the learner's files. Quorate finds the name by trying those of the lab. */
export const sealMistake = (run: string, name: string): string => hash('sha256', `${run}/${name}`).slice(0, 16)

export const hasMistake = (run: Pick<ChallengeRun, 'id' | 'mistakes'>, name: string): boolean =>
  run.mistakes.includes(sealMistake(run.id, name))

const withLine = (run: ChallengeRun, line: JournalLine): ChallengeRun => {
  if (run.passedAt !== undefined) return run
  if (line.event === 'challenge-passed') return { ...run, passedAt: run.scores.at(-1)?.at ?? line.at }
  if (line.event === 'challenge-scored') {
    const { reachedAt: at = line.at, passing, judgedBy } = line
    return { ...run, scores: [...run.scores, { at, passing, judgedBy, help: run.help }] }
  }
  if (line.event !== 'challenge-help' || (line.kind === 'lesson' && run.hasReadLesson)) return run
  return { ...run, help: run.help + 1, hasReadLesson: run.hasReadLesson || line.kind === 'lesson' }
}

/** Oldest first. */
export const listChallengeRuns = (journal: readonly JournalLine[]): readonly ChallengeRun[] => {
  const runs = new Map<string | undefined, ChallengeRun>()
  for (const line of journal) {
    const run = runs.get(line.workspace)
    if (run !== undefined) runs.set(line.workspace, withLine(run, line))
    else if (line.event === 'challenge-begun') {
      const { lab, kind, mistakes, at: begunAt, isUnrecorded = false, workspace } = line
      const untried = { help: 0, hasReadLesson: false, scores: [], passedAt: undefined }
      runs.set(workspace, {
        id: parseWorkspaceId(workspace).name,
        lab,
        kind,
        mistakes,
        begunAt,
        isUnrecorded,
        ...untried
      })
    }
  }
  return [...runs.values()]
}

/** The run that a workspace stands for, if it is a challenge. */
export const findChallengeRun = (journal: readonly JournalLine[], workspace: string): ChallengeRun | undefined =>
  listChallengeRuns(journal).find(({ id }) => makeWorkspaceId('challenge', id) === workspace)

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
