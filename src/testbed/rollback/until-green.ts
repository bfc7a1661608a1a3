import type { Job } from '../../base/job.ts'
import type { Judgement } from '../../checks/judge/evaluate.ts'
import { type CourseLab, listFactChecks } from '../../course/course.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { openStudy, type Study } from '../../progress/study/study.ts'
import { judgeLabsOnce, noteChanges } from '../checking/scan.ts'
import { estimateCrowding } from '../inspect/longer-limits.ts'
import { withReaders } from '../snapshots/readiness.ts'

/** Labs get this many milliseconds, times the slowness, to pass after their services are back. */
const greenLimit = 60_000

interface Goal {
  readonly isReached: (lab: CourseLab, judgements: readonly Judgement[]) => boolean
  /** The limit is in milliseconds on a fast machine. It can only lengthen the usual limit. */
  readonly limit?: number
}

export const allPass = (judgements: readonly Judgement[]): boolean =>
  judgements.every(({ outcome }) => outcome === 'pass')

/**
 * Waits until the checks of labs have a wanted result, and adds it to the journal. A service can run long before it
 * works: OVN, for example, has to elect its leaders. @returns the last result of each lab that could be checked
 */
export const waitForChecks = (
  open: Testbed,
  study: Study,
  labs: readonly CourseLab[],
  job: Job,
  { isReached, limit = 0 }: Goal
): Promise<ReadonlyMap<CourseLab, readonly Judgement[]>> =>
  withReaders(open, async ({ facts }) => {
    const results = new Map<CourseLab, readonly Judgement[]>()
    let awaited = labs.filter((lab) => listFactChecks(lab).length > 0)
    if (awaited.length === 0) return results
    const poll = async (): Promise<true | undefined> => {
      job.report({ step: 'wait-for-checks', awaited: awaited.map(({ id }) => id) })
      facts.slowness = getSlowness(open) * estimateCrowding(awaited.length)
      for (const entry of (await judgeLabsOnce(facts, study, awaited)) ?? []) results.set(...entry)
      awaited = awaited.filter((lab) => {
        const judgements = results.get(lab)
        return judgements === undefined || !isReached(lab, judgements)
      })
      return awaited.length === 0 || undefined
    }
    await waitFor(poll, { limit: Math.max(limit, greenLimit) * getSlowness(open), interval: 500, signal: job.signal })
    await noteChanges(open.home, await openStudy(open.home, study.course.folder), results)
    return results
  })

/** @returns the labs that do not pass within the time limit */
export const waitUntilGreen = async (
  open: Testbed,
  study: Study,
  labs: readonly CourseLab[],
  job: Job
): Promise<readonly CourseLab[]> => {
  const results = await waitForChecks(open, study, labs, job, { isReached: (_, judgements) => allPass(judgements) })
  return labs.filter((lab) => {
    const judgements = results.get(lab)
    return judgements === undefined ? listFactChecks(lab).length > 0 : !allPass(judgements)
  })
}
