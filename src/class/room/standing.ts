// Where a learner stands, from the journal.

import type { ChallengeKind } from '../../course/challenge/kinds.ts'
import type { Course } from '../../course/course.ts'
import { runningChallenge } from '../../lab/store/challenges.ts'
import type { JournalLine } from '../../lab/store/journal.ts'
import { computeProgress } from '../../lab/study/progress.ts'

export interface Standing {
  /** The lab that was opened last. */
  readonly lab?: string | undefined
  readonly isPassed: boolean
  /** The task of its first check that does not pass. */
  readonly task?: string | undefined
  /** The check that turned green last. */
  readonly green?: { readonly check: string; readonly at: string } | undefined
  /** The check that has been red for the longest time without a break. */
  readonly red?: { readonly check: string; readonly since: string } | undefined
  /** Hints taken in this lab; in a challenge, all help. */
  readonly hints: number
  readonly challenge?: ChallengeKind
}

/** Only names of the course get into it, whatever a journal says. */
export const summarizeLearner = ({ labs }: Pick<Course, 'labs'>, journal: readonly JournalLine[]): Standing => {
  const opened = journal.findLast((line) => line.event === 'opened' && labs.some(({ id }) => id === line.lab))
  const lab = labs.find(({ id }) => opened?.event === 'opened' && id === opened.lab)
  const progress = lab && computeProgress(labs, journal).get(lab.id)
  if (lab === undefined || progress === undefined) return { isPassed: false, hints: 0 }
  /** The last outcome of each check and the time since when it has had it, in the order of these times. */
  const states = new Map<string, { readonly outcome: string; readonly at: string }>()
  for (const line of journal) {
    if (line.event !== 'checked' || line.lab !== lab.id) continue
    for (const { id } of lab.checks) {
      const outcome = line.checks[id]
      // A controller that did not answer says nothing about the check.
      if (outcome === undefined || outcome === 'error' || outcome === states.get(id)?.outcome) continue
      states.delete(id)
      states.set(id, { outcome, at: line.at })
    }
  }
  const green = [...states].findLast(([, { outcome }]) => outcome === 'pass')
  const red = [...states].find(([, { outcome }]) => outcome === 'fail')
  const run = runningChallenge(journal)
  const isPassed = run ? run.passedAt !== undefined : progress.state === 'passed'
  const isOpen = (task: string): boolean =>
    lab.checks.some(({ id, task: own }) => own === task && states.has(id) && states.get(id)?.outcome !== 'pass')
  return {
    lab: lab.id,
    isPassed,
    task: lab.tasks.find(({ id }) => isOpen(id))?.id,
    green: green && { check: green[0], at: green[1].at },
    red: red && { check: red[0], since: red[1].at },
    ...(run && { challenge: run.kind }),
    hints: run?.help ?? lab.tasks.reduce((sum, { id }) => sum + (progress.hints[id] ?? 0), 0)
  }
}
