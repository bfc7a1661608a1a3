// This module runs checks again and again, for `check --watch` and for the terminal UI.

import type { CheckReport } from '../../checks/judge/outcome.ts'

export interface CheckLoop<Run> {
  readonly signal: AbortSignal
  readonly run: () => Promise<Run & { readonly report: CheckReport }>
  /** Records a run whose outcomes have changed. @returns false if the run was outdated, and is not recorded */
  readonly note: (run: Run) => Promise<boolean>
  readonly isOverloaded: () => boolean
  /** @param doubtful the checks that stopped passing while the machine is overloaded. Such a run is not recorded */
  readonly onResult: (run: Run, doubtful: readonly string[]) => unknown
  /** This callback runs last for each run that counts. @returns true to end the loop */
  readonly onDone: (run: Run) => boolean
  /** Without this callback, an error ends the loop. */
  readonly onProblem?: (error: unknown) => Promise<void>
  readonly wait: () => Promise<unknown>
}

/** Runs the checks until the signal aborts, or `onDone` ends the loop. */
export const watchChecks = async <Run>(loop: CheckLoop<Run>): Promise<void> => {
  const { signal } = loop
  let noted: string | undefined
  let passed: readonly string[] = []
  const checkOnce = async (): Promise<boolean> => {
    const run = await loop.run()
    if (signal.aborted) return true
    const checks = run.report.labs.flatMap((lab) => lab.checks)
    const lost = checks.flatMap(({ id, outcome }) => (outcome !== 'pass' && passed.includes(id) ? id : []))
    // Healthy services miss their time limits on an overloaded machine.
    const doubtful = loop.isOverloaded() ? lost : []
    await loop.onResult(run, doubtful)
    if (doubtful.length > 0) return false
    passed = checks.flatMap(({ id, outcome }) => (outcome === 'pass' ? id : []))
    const outcomes = checks.map(({ id, outcome }) => `${id} ${outcome}`).join()
    if (outcomes !== noted) noted = (await loop.note(run)) ? outcomes : undefined
    return loop.onDone(run)
  }
  while (!signal.aborted) {
    try {
      if (await checkOnce()) return
    } catch (error) {
      if (loop.onProblem === undefined) throw error
      if (signal.aborted) return
      // Another command may have rolled the controllers back meanwhile.
      noted = undefined
      await loop.onProblem(error)
    }
    await loop.wait()
  }
}
