import type { Job } from '../../base/job.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { measureSpeed, type Speed } from '../inspect/speed.ts'

/** A grade waits this many milliseconds for a slow spell to end. Longer limits could let a slow cluster pass. */
const patience = 75_000

/** The cluster's own work changes a measurement by up to this factor. */
const noise = 2

/** Takes the best of three measurements, because each takes only a moment, in which a service may be busy. */
const measure = async (testbed: Testbed): Promise<Speed> => {
  let best: Speed | undefined
  for (let count = 0; count < 3 && best?.slowness !== 1; count += 1) {
    const speed = await (testbed.host?.measureSpeed?.() ?? measureSpeed(testbed))
    if (speed === undefined) break
    if (best === undefined || speed.slowness < best.slowness) best = speed
  }
  return best ?? { slowness: getSlowness(testbed), ofProcessor: getSlowness(testbed) }
}

/** This class keeps the factor for the time limits of experiments up to date. */
export class TimeLimits {
  #slowness: number | undefined

  get slowness(): number {
    return this.#slowness ?? 1
  }

  /** Call this only while no experiment runs. */
  async update(
    testbed: Testbed,
    job: Job,
    { isGrade, isRetry }: { isGrade: boolean; isRetry: boolean }
  ): Promise<void> {
    let speed = await measure(testbed)
    const usual = this.#slowness ?? speed.ofProcessor
    const isAsUsual = (): boolean => speed.slowness <= noise * usual
    if (isGrade && !isAsUsual()) {
      job.report({ step: 'wait-for-host' })
      const hasRecovered = async (): Promise<true | undefined> => {
        speed = await measure(testbed)
        return isAsUsual() || undefined
      }
      await waitFor(hasRecovered, { limit: patience, interval: 2000, signal: job.signal })
    }
    const ignoresRise = isGrade && !isRetry && isAsUsual()
    this.#slowness = ignoresRise ? Math.min(speed.slowness, Math.max(usual, speed.ofProcessor)) : speed.slowness
  }
}
