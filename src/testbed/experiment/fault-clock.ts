import type { Kept, StepResult } from '../../checks/judge/experiment.ts'
import type { ExperimentStep } from '../../course/schema/check.ts'

/** A step whose time is over before it begins still gets this many milliseconds for a few attempts. */
const shortestLimit = 15_000

/** With the victim and the time, an output still has to fit into a submission. */
const maxCharacters = 15_000

/** The clock notes when a fault began and ended. Time limits and failures refer to these moments. */
export class FaultClock {
  readonly #now: () => number
  #faultAt = 0
  #repairAt = 0

  /** @param now ms since 1970 */
  constructor(now: () => number = Date.now) {
    this.#now = now
  }

  /** Notes a step that has passed. @returns variables for later scripts */
  note({ phase }: ExperimentStep): Kept {
    if (phase === undefined || phase === 'after') return {}
    if (phase === 'fault') this.#faultAt = this.#now()
    this.#repairAt = this.#now()
    return { faultAt: String(Math.floor(this.#faultAt / 1000)), repairAt: String(Math.floor(this.#repairAt / 1000)) }
  }

  /** Returns a step's time, before the slowness. @param waited its wait for the steps of other labs */
  limitOf({ phase, within = 0 }: ExperimentStep, slowness: number, waited = 0): number {
    const used = phase === 'during' ? this.#now() - this.#faultAt : waited
    return Math.max(Math.min(within, shortestLimit), within - used / slowness)
  }

  /** Adds the victim and the time to the reason of a failure, in English like all output of scripts. */
  stamp({ phase }: ExperimentStep, { victim }: Kept, results: readonly StepResult[]): readonly StepResult[] {
    if (phase !== 'during' && phase !== 'after') return results
    const [event, at] = phase === 'during' ? ['fault', this.#faultAt] : ['repair', this.#repairAt]
    const when = `(${Math.round((this.#now() - at) / 1000)} s after the ${event} of ${victim})`
    const stamped = (printed: string): string => `${printed.trimEnd().slice(-maxCharacters) || 'no answer'} ${when}`
    return results.map((result) => (result.exitCode === 0 ? result : { ...result, printed: stamped(result.printed) }))
  }
}
