// This module finds the challenges in a journal. Each run has its own workspace.

import { hash } from 'node:crypto'
import { type Challenge, getChallengeName, type HelpStep, helpSteps } from '../../course/challenge/kinds.ts'
import { makeWorkspaceId, parseWorkspaceId } from '../store/workspace-id.ts'
import type { JournalLine } from './journal-line.ts'

/** A score describes a state of a run that was better than all earlier states. */
export interface ChallengeScore {
  readonly at: string
  readonly passing: readonly string[]
  readonly judgedBy: string
  /** The learner had asked for help this many times by then. */
  readonly help: number
}

export interface ChallengeRun extends Challenge {
  readonly id: string
  /** A repair began with these mistakes, in the form that `sealMistake` returns. */
  readonly mistakes: readonly string[]
  readonly begunAt: string
  /** The learner got new help this many times before the run was passed. */
  readonly help: number
  /** Quorate has named the cause of this repair at the learner's request, so the run earns nothing. */
  readonly isCauseNamed: boolean
  /** For the id of each check, this map has the last step of help that the learner has got. */
  readonly lastSteps: ReadonlyMap<string, HelpStep>
  readonly hasReadLesson: boolean
  /** The oldest score comes first. The stored evidence belongs to the last score. */
  readonly scores: readonly ChallengeScore[]
  readonly passedAt: string | undefined
  /** The run began before Quorate kept the evidence of challenges. */
  readonly isUnrecorded: boolean
}

/** Hides the name of a repair's mistake in the learner's files. Quorate finds it by trying the lab's mistakes. */
export const sealMistake = (run: string, name: string): string => hash('sha256', `${run}/${name}`).slice(0, 16)

export const hasMistake = (run: Pick<ChallengeRun, 'id' | 'mistakes'>, name: string): boolean =>
  run.mistakes.includes(sealMistake(run.id, name))

type HelpLine = Pick<Extract<JournalLine, { readonly event: 'challenge-help' }>, 'kind' | 'check'>

/** Tells whether help adds to what the learner has got in a run. Only new help is counted. */
export const isNewHelp = (run: ChallengeRun, { kind, check }: HelpLine): boolean => {
  if (run.passedAt !== undefined) return false
  if (kind === 'lesson') return !run.hasReadLesson
  if (kind === 'hint' || check === undefined) return true
  const last = run.lastSteps.get(check)
  return last === undefined || helpSteps.indexOf(kind) > helpSteps.indexOf(last)
}

/** Finds the last step of help that the learner may read for a check. A passed run hides nothing. */
export const findLastStep = (run: ChallengeRun | undefined, check: string): HelpStep | undefined =>
  run?.passedAt === undefined ? run?.lastSteps.get(check) : 'causes'

const withLine = (run: ChallengeRun, line: JournalLine): ChallengeRun => {
  if (run.passedAt !== undefined) return run
  if (line.event === 'challenge-passed') return { ...run, passedAt: run.scores.at(-1)?.at ?? line.at }
  if (line.event === 'challenge-scored') {
    const { reachedAt: at = line.at, passing, judgedBy } = line
    return { ...run, scores: [...run.scores, { at, passing, judgedBy, help: run.help }] }
  }
  if (line.event !== 'challenge-help' || !isNewHelp(run, line)) return run
  const { kind, check, isFree, endsPoints } = line
  return {
    ...run,
    ...(!isFree && { help: run.help + 1 }),
    ...(endsPoints && { isCauseNamed: true }),
    ...(kind === 'lesson'
      ? { hasReadLesson: true }
      : kind !== 'hint' && check !== undefined && { lastSteps: new Map(run.lastSteps).set(check, kind) })
  }
}

/** Lists the oldest run first. */
export const listChallengeRuns = (journal: readonly JournalLine[]): readonly ChallengeRun[] => {
  const runs = new Map<string | undefined, ChallengeRun>()
  for (const line of journal) {
    const run = runs.get(line.workspace)
    if (run !== undefined) runs.set(line.workspace, withLine(run, line))
    else if (line.event === 'challenge-begun') {
      const { lab, kind, task, mistakes, at: begunAt, isUnrecorded = false, workspace } = line
      const untried = {
        help: 0,
        isCauseNamed: false,
        lastSteps: new Map(),
        hasReadLesson: false,
        scores: [],
        passedAt: undefined
      }
      runs.set(workspace, {
        id: parseWorkspaceId(workspace).name,
        lab,
        kind,
        ...(task !== undefined && { task }),
        mistakes,
        begunAt,
        isUnrecorded,
        ...untried
      })
    }
  }
  return [...runs.values()]
}

export const findChallengeRun = (journal: readonly JournalLine[], workspace: string): ChallengeRun | undefined =>
  listChallengeRuns(journal).find(({ id }) => makeWorkspaceId('challenge', id) === workspace)

/** Each build has new values. The repairs of a lab share their values, so that they can begin from one snapshot. */
export const getValuesKey = ({ id, lab, kind }: Pick<ChallengeRun, 'id' | 'lab' | 'kind'>): string =>
  kind === 'build' ? id : getChallengeName({ lab, kind })

export interface ChallengeResult extends Challenge {
  readonly help: number
  readonly isCauseNamed?: boolean
  readonly passedAt?: string | undefined
}

/** Keeps only the result of a run, and so leaves out the mistakes of a repair. */
export const summarizeRun = ({ lab, kind, task, help, isCauseNamed, passedAt }: ChallengeResult): ChallengeResult => ({
  lab,
  kind,
  ...(task !== undefined && { task }),
  help,
  ...(isCauseNamed && { isCauseNamed }),
  passedAt
})

/** Finds the best result of each challenge: of the passes that earn points, the first with the least help. */
export const findBestResults = (results: readonly ChallengeResult[]): readonly ChallengeResult[] => {
  const timeOf = ({ passedAt }: ChallengeResult): number => Date.parse(passedAt ?? '') || 0
  const ranked = results.toSorted(
    (a, b) =>
      Number(!a.passedAt) - Number(!b.passedAt) ||
      Number(!b.isCauseNamed) - Number(!a.isCauseNamed) ||
      a.help - b.help ||
      timeOf(a) - timeOf(b)
  )
  return [...Map.groupBy(ranked, getChallengeName).values()]
    .flatMap(([best]) => (best ? summarizeRun(best) : []))
    .toSorted((a, b) => getChallengeName(a).localeCompare(getChallengeName(b)))
}
