// This module notices failures that are not the cluster's. It asks only the lab host and the engine, because a learner
// is root on the controllers.

import { QuorateError } from '../../base/errors.ts'
import type { HostService } from '../../base/topology.ts'
import type { HostTrouble } from '../../checks/judge/experiment.ts'
import { getSlowness, type ServicesOfHost, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'

/** Two polls are this many milliseconds apart. */
const interval = 3000

/** A longer gap between two polls, in milliseconds, means that this machine has slept or this process was stopped. */
const longestGap = 20_000

/** An overload counts if it lasts for this many polls in a row. */
const overloadPolls = 3

/** A repair gets this many milliseconds, times the slowness. */
const engineLimit = 60_000
const servicesLimit = 15_000

export const isEngineLost = (error: unknown): boolean =>
  error instanceof QuorateError && ['engine-not-running', 'engine-lost', 'engine-busy'].includes(error.code)

export class HostWatch {
  readonly #testbed: Testbed
  readonly #timer = setInterval(() => this.#poll(), interval).unref()
  #failed = new AbortController()
  #trouble: HostTrouble | undefined
  #isEngineRefusing = false
  #lastServices: ServicesOfHost | undefined
  #services: string | undefined
  #polledAt = Date.now()
  #polling: Promise<unknown> | undefined
  #overloadedPolls = 0
  #overloadedAt = Number.NEGATIVE_INFINITY

  constructor(testbed: Testbed) {
    this.#testbed = testbed
  }

  /** The signal aborts when the lab host fails. `repair` makes a new signal. */
  get signal(): AbortSignal {
    return this.#failed.signal
  }

  get isOverloaded(): boolean {
    return this.#overloadedPolls >= overloadPolls
  }

  /** @param moment a time from `performance.now()` */
  wasOverloadedSince(moment: number): boolean {
    // A short try can lie between two polls.
    return this.isOverloaded || this.#overloadedAt >= moment
  }

  /** Returns the failure of the lab host since the last repair. */
  async findTrouble(): Promise<HostTrouble | undefined> {
    this.#noteTime()
    if (this.#trouble === undefined) await this.#read()
    return this.#trouble
  }

  /**
   * Finds a part of the lab host that was out of order all the time, as `findTrouble` has last seen it. Such a defect
   * explains a failure, but does not spoil a pass.
   * @param used the services that the failed work uses
   */
  findDefect(used: readonly HostService[]): HostTrouble | undefined {
    if (this.#isEngineRefusing) return 'engine'
    const blocked = used.find((service) => this.#lastServices?.blocked?.includes(service))
    if (blocked !== undefined) return `${blocked}-port`
    return used.length > 0 && this.#lastServices?.areRunning === false ? 'services' : undefined
  }

  /** Restarts what has ended, and begins to watch anew. @throws the engine's error if the engine stays away */
  async repair(signal: AbortSignal): Promise<void> {
    if (this.#services !== undefined && (await this.findTrouble()) === undefined) return
    const { host, controllers } = this.#testbed
    const until = (isDone: () => Promise<boolean>, limit: number): Promise<true | undefined> =>
      waitFor(async () => (await isDone()) || undefined, {
        limit: limit * getSlowness(this.#testbed),
        interval: 500,
        signal
      })
    const answers = (): Promise<boolean> =>
      controllers.stateOf('controller1').then(
        () => true,
        (error: unknown) => !isEngineLost(error)
      )
    if (!(await answers())) {
      await host?.startEngine?.()
      if (!(await until(answers, engineLimit))) await controllers.stateOf('controller1')
    }
    await host?.startServices()
    await until(async () => (await host?.readServices())?.areRunning ?? true, servicesLimit)
    await this.#polling
    this.#services = (await host?.readServices())?.fingerprint ?? ''
    this.#failed = new AbortController()
    this.#trouble = undefined
    this.#polledAt = Date.now()
  }

  close(): void {
    clearInterval(this.#timer)
  }

  #fail(trouble: HostTrouble): void {
    this.#trouble ??= trouble
    this.#failed.abort()
  }

  #noteTime(): void {
    if (Date.now() - this.#polledAt > longestGap) this.#fail('sleep')
    this.#polledAt = Date.now()
  }

  #poll(): void {
    this.#noteTime()
    if (this.#services === undefined || this.#trouble !== undefined) return
    this.#polling ??= Promise.allSettled([this.#read(), this.#readLoad()]).finally(() => {
      this.#polling = undefined
    })
  }

  async #readLoad(): Promise<void> {
    this.#overloadedPolls = (await this.#testbed.host?.isOverloaded()) ? this.#overloadedPolls + 1 : 0
    if (this.isOverloaded) this.#overloadedAt = performance.now()
  }

  async #read(): Promise<void> {
    const { host, controllers } = this.#testbed
    try {
      const [state, services] = await Promise.all([controllers.stateOf('controller1'), host?.readServices()])
      if (services !== undefined && services.fingerprint !== this.#services) this.#fail('services')
      this.#isEngineRefusing = state === 'unknown'
      this.#lastServices = services
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
      // An engine may refuse a question about a controller that it is just switching off.
      if (isEngineLost(error)) this.#fail('engine')
      else this.#isEngineRefusing = true
    }
  }
}
