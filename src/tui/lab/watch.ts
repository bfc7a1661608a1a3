import { internalError } from '../../base/errors.ts'
import type { Report } from '../../base/job.ts'
import type { LabResult, Remark } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Locale } from '../../i18n/messages.ts'
import { watchChecks } from '../../testbed/actions/watch.ts'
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
  /** This callback runs while the packages of the lab are fetched. */
  readonly onPackages?: Report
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
export const watchLab = (watch: Watch): Promise<void> => {
  const { machines, lab, locale, pause, recheck, isTyping, signal } = watch
  let isBegun = false
  let isOverloaded = false
  let changedAt = performance.now()
  let reviewedAt = 0
  let isReviewing = false
  const run = async () => {
    const reached = await machines.get()
    if (!isBegun && !signal.aborted) await reached.begin(lab, watch.onKeeping, watch.onPackages)
    isBegun = true
    signal.throwIfAborted()
    const [began, count] = [Date.now(), recheck.getCount()]
    const report = await reached.check(lab, locale, signal)
    const result = report.labs.find(({ id }) => id === lab.id)
    if (result === undefined) throw internalError(`no result for the lab ${lab.id}`)
    isOverloaded = reached.live.getSnapshot().isOverloaded === true
    return { reached, report, result, began, count }
  }
  return watchChecks<Awaited<ReturnType<typeof run>>>({
    signal,
    run,
    isOverloaded: () => isOverloaded,
    onResult: ({ result, began, count }, doubtful) =>
      watch.onResult(result, { began, isOutdated: count !== recheck.getCount(), doubtful }),
    note: async ({ reached, report }) => {
      const isNoted = await reached.note(report)
      changedAt = performance.now()
      watch.onNoted()
      return isNoted
    },
    onDone: ({ reached, report, result }) => {
      if (result.outcome !== 'pass' || !watch.onRemarks || isReviewing || reviewedAt >= changedAt) return false
      isReviewing = true
      reviewedAt = performance.now()
      // The next run does not wait for the review. If the review fails, the checks will say why.
      void reached
        .review(lab, report)
        .then(({ labs }) => watch.onRemarks?.(labs.flatMap(({ remarks = [] }) => remarks)))
        .catch(() => undefined)
        .finally(() => {
          isReviewing = false
        })
      return false
    },
    onProblem: async (error) => {
      watch.onProblem(error)
      changedAt = performance.now()
      await machines.drop().catch(() => undefined)
    },
    wait: async () => {
      let hasFired = await recheck.wait(chooseCheckPause(performance.now() - changedAt, pause), signal)
      // A run of checks makes typing slow. The end of the typed command fires the trigger.
      while (!hasFired && isTyping() && !signal.aborted) hasFired = await recheck.wait(postponement, signal)
      if (hasFired) changedAt = performance.now()
    }
  })
}
