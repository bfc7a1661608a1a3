import type { Report } from '../../base/job.ts'
import type { LabResult, Remark } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Locale } from '../../i18n/messages.ts'
import { WatchedRuns } from '../../testbed/actions/watch.ts'
import type { LabRun } from '../../testbed/connection/connection.ts'
import type { MachineAccess } from '../frame/machines.ts'
import type { Trigger } from '../frame/trigger.ts'

export interface RunFacts {
  /** The time is in milliseconds since 1970. */
  readonly began: number
  /** A command has ended since the run began, so the result may be false by now. */
  readonly isOutdated: boolean
  /** These checks no longer pass, while the machine is overloaded. */
  readonly doubtful: readonly string[]
}

export interface Watch {
  readonly machines: MachineAccess
  readonly lab: CourseLab
  readonly locale: Locale
  /** Two runs are at least this many milliseconds apart when nothing happens. */
  readonly pause: number
  /** This trigger fires when the results may have changed. */
  readonly recheck: Trigger
  readonly isTyping: () => boolean
  readonly signal: AbortSignal
  /** This callback runs when the saving of the lab's start begins, and when it has ended. */
  readonly onKeeping: (isKeeping: boolean) => void
  /** This callback runs while the checks wait for the packages of the lab, or for services after a rollback. */
  readonly onProgress?: Report
  readonly onResult: (result: LabResult, facts: RunFacts) => void
  /** This callback runs some time after a result that passes, if the learner may have changed something. */
  readonly onRemarks?: (remarks: readonly Remark[]) => void
  /** This callback runs when results were recorded in the journal. Only changes are recorded. */
  readonly onNoted: () => void
  /** This callback runs when the testbed cannot be reached or a run has failed. The next run tries again. */
  readonly onProblem: (error: unknown) => void
}

/** A run waits this many milliseconds while somebody is typing. */
const postponement = 500

/**
 * Returns the pause after `quiet` ms without a sign of a change. The end of a command in any terminal, and a change in
 * the live view, run the checks at once. Other changes, such as a settled clock, show at most half their time late.
 */
export const chooseCheckPause = (quiet: number, shortest: number): number =>
  Math.min(30 * shortest, Math.max(shortest, quiet / 2))

/** Opens a lab and runs its checks in a loop until the signal aborts. */
export const watchLab = async (watch: Watch): Promise<void> => {
  const { machines, lab, locale, pause, recheck, isTyping, signal } = watch
  const runs = new WatchedRuns()
  let isBegun = false
  let changedAt = performance.now()
  let reviewedAt = 0
  let isReviewing = false

  /** The next run does not wait for the remarks. If the search for them fails, the checks will say why. */
  const showRemarks = async (run: LabRun): Promise<void> => {
    if (run.result.outcome !== 'pass' || !watch.onRemarks || isReviewing || reviewedAt >= changedAt) return
    isReviewing = true
    reviewedAt = performance.now()
    await run
      .findRemarks()
      .then(watch.onRemarks)
      .catch(() => undefined)
    isReviewing = false
  }

  const checkOnce = async (): Promise<void> => {
    const connection = await machines.get()
    if (!isBegun && !signal.aborted) await connection.begin(lab, watch.onKeeping, watch.onProgress)
    isBegun = true
    signal.throwIfAborted()
    const [began, count] = [Date.now(), recheck.getCount()]
    const run = await connection.check(lab, locale, signal, watch.onProgress)
    signal.throwIfAborted()
    const doubtful = runs.listDoubtful(run.result.checks, connection.live.getState().isOverloaded === true)
    watch.onResult(run.result, { began, isOutdated: count !== recheck.getCount(), doubtful })
    if (doubtful.length > 0) return
    await runs.count(run.result.checks, async () => {
      const isNoted = await run.note()
      changedAt = performance.now()
      watch.onNoted()
      return isNoted
    })
    void showRemarks(run)
  }

  while (!signal.aborted) {
    try {
      await checkOnce()
    } catch (error) {
      if (signal.aborted) return
      runs.forgetNote()
      watch.onProblem(error)
      changedAt = performance.now()
      await machines.drop().catch(() => undefined)
    }
    let hasFired = await recheck.wait(chooseCheckPause(performance.now() - changedAt, pause), signal)
    // A run of checks makes typing slow. The end of the typed command fires the trigger.
    while (!hasFired && isTyping() && !signal.aborted) hasFired = await recheck.wait(postponement, signal)
    if (hasFired) changedAt = performance.now()
  }
}
