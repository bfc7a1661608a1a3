// `check --watch` and the terminal UI run checks again and again. This module decides which of those runs are recorded.

import type { CheckResult } from '../../checks/judge/outcome.ts'

export class WatchedRuns {
  #passed: readonly string[] = []
  #notedOutcomes: string | undefined

  /**
   * Lists the checks that have stopped passing on an overloaded machine, where healthy services miss their time limits.
   * A run with such checks is shown, but does not count.
   */
  listDoubtful(checks: readonly CheckResult[], isOverloaded: boolean): readonly string[] {
    return checks.flatMap(({ id, outcome }) =>
      isOverloaded && outcome !== 'pass' && this.#passed.includes(id) ? id : []
    )
  }

  /** Counts a run, and calls `note` if its outcomes are new. @param note returns false if the run is outdated */
  async count(checks: readonly CheckResult[], note: () => Promise<boolean>): Promise<void> {
    this.#passed = checks.flatMap(({ id, outcome }) => (outcome === 'pass' ? id : []))
    const outcomes = checks.map(({ id, outcome }) => `${id} ${outcome}`).join()
    if (outcomes !== this.#notedOutcomes) this.#notedOutcomes = (await note()) ? outcomes : undefined
  }

  /** After an error, the next run is recorded again, because another command may have rolled the controllers back. */
  forgetNote(): void {
    this.#notedOutcomes = undefined
  }
}
