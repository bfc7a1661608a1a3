import { randomBytes } from 'node:crypto'
import { getMessage, internalError } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Channel, Controllers, MachineState } from '../../engines/engine.ts'
import type { LabRow } from '../../probes/live/lab-rows.ts'
import { buildSampleScript, readSample, type Sample } from '../../probes/live/sample.ts'
import { type QueryId, queries, type SystemQuery } from '../../probes/live/systems.ts'
import { DamageWatch } from './damage-watch.ts'
import { HostFiles, type HostPaths } from './host-files.ts'
import { appendEvents, listEventsBetween } from './live-events.ts'
import { hasNews, type LiveNode, type LiveState, noLiveState } from './live-state.ts'
import { receiveSample } from './receive.ts'
import { choosePace, isResting, isSearchDue, type Situation, selectQueries } from './schedule.ts'

/** A controller that has not answered for this long while a query is open counts as silent. */
const silentAfter = 3000

/** A query is given up after this many milliseconds. */
const givenUpAfter = 10_000

/**
 * The engine is asked about silent machines once in this many milliseconds. A silent machine that still runs may be
 * shutting down, so during the first period the engine is asked at each look.
 */
const inspectEvery = 5000

/** Answers within this many milliseconds are shown together. */
const gathering = 40

interface Connection {
  channel: Channel | undefined
  node: LiveNode
  /** The next query asks for everything, because something has changed. */
  isHurried: boolean
  answeredAt: number
  processesAt: number
  readonly askedAt: Map<QueryId, number>
}

export interface LiveOptions extends HostPaths {
  readonly controllers: Pick<Controllers, 'identity' | 'openChannel' | 'inspect'>
  readonly slowness: number
  /** Tells whether a snapshot is being saved, for which the controllers are frozen. */
  readonly isSaving?: () => Promise<boolean>
  /** Tells whether this machine is so busy that a late answer says nothing about a controller. */
  readonly isOverloaded?: () => boolean
}

/** This class watches each controller over its own open channel. A silent controller delays nothing. */
export class LiveCluster {
  readonly #options: LiveOptions
  readonly #connections: Readonly<Record<NodeName, Connection>>
  readonly #listeners = new Set<() => void>()
  /** These functions end a pause, or the wait for the engine. */
  readonly #sleepers = new Set<() => void>()
  readonly #waiting = new Set<() => void>()
  #liveState: LiveState = noLiveState
  readonly #hostFiles: HostFiles
  readonly damage = new DamageWatch()
  #defect: LiveState['defect']
  #labRows: readonly LabRow[] = []
  #inspectedAt = 0
  #explainedAt = 0
  #changedAt = Date.now()
  #workedAt = 0
  #isShown = false
  #isOver = false
  #gathered: NodeJS.Timeout | undefined

  constructor(options: LiveOptions) {
    this.#options = options
    this.#hostFiles = new HostFiles(options)
    this.#connections = { controller1: newConnection(), controller2: newConnection(), controller3: newConnection() }
  }

  readonly getState = (): LiveState => this.#liveState

  /** @returns the function that ends the subscription */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /**
   * Asks often while somebody looks, and for everything at once when somebody begins to.
   * @param isAtWork a key was just pressed, which may have changed the cluster
   */
  setShown(isShown: boolean, isAtWork = false): void {
    const isNew = isShown && !this.#isShown
    this.#isShown = isShown
    if (isAtWork) this.#noteWork()
    if (isNew) this.askNow()
  }

  /** Asks all controllers for everything at once. */
  askNow(): void {
    for (const name of nodeNames) this.#connections[name].isHurried = true
    this.#wakeAll()
  }

  /** Asks for everything at once, and then more often for a while. */
  expectChange(): void {
    this.#changedAt = Date.now()
    this.askNow()
  }

  /** Every further query also runs the scripts of these rows. */
  setLabRows(rows: readonly LabRow[]): void {
    this.#labRows = rows
  }

  /** Watches until the signal aborts, and then closes the channels. */
  async run(signal: AbortSignal): Promise<void> {
    const end = (): void => {
      this.#isOver = true
      clearTimeout(this.#gathered)
      for (const giveUp of this.#waiting) giveUp()
      for (const name of nodeNames) this.#drop(this.#connections[name])
      this.#wakeAll()
    }
    signal.addEventListener('abort', end, { once: true })
    if (signal.aborted) end()
    await Promise.all([this.#followHost(), ...nodeNames.map((name) => this.#follow(name))])
  }

  async #follow(name: NodeName): Promise<void> {
    const connection = this.#connections[name]
    while (!this.#isOver) {
      const begun = Date.now()
      const wasHurried = connection.isHurried
      await this.#ask(name, connection)
      if (connection.channel !== undefined)
        this.damage.lookIfDue({ node: name, topology: this.#options.controllers.identity.topology }, connection.channel)
      const isNew =
        connection.node.kind === 'answering' &&
        this.#due(connection, connection.node.sample).some(({ id }) => !connection.askedAt.has(id))
      // After the first sign of a change the daemons are asked without a pause.
      const isUrgent = connection.isHurried && !wasHurried
      if (!isNew && !isUrgent) await this.#rest(begun)
    }
  }

  /** Follows what the engine, the virtual BMC and the pager say. */
  async #followHost(): Promise<void> {
    while (!this.#isOver) {
      const begun = Date.now()
      const isDue = Object.values(this.#connections).some(
        ({ node }) =>
          node.kind === 'silent' &&
          (begun - this.#inspectedAt >= inspectEvery ||
            (node.machine === 'running' && begun - node.since < inspectEvery))
      )
      if (isDue) void this.#inspect()
      if (await this.#hostFiles.refresh()) this.#noteWork()
      this.#gather()
      await this.#rest(begun)
    }
  }

  async #ask(name: NodeName, connection: Connection): Promise<void> {
    const asked = Date.now()
    const { timeout } = choosePace(this.#situation)
    const owed = Math.max(timeout, connection.answeredAt + silentAfter - Date.now())
    // If the whole program was stopped, the time is up before the answer is read. So the answer is read first.
    let isOwed = true
    const isLate = (): boolean => isOwed && !this.#isOverloaded
    const timer = setTimeout(() => setImmediate(() => isLate() && this.#fallSilent(connection)), owed)
    try {
      const wasOpen = connection.channel !== undefined
      let sample = await this.#sample(name, connection)
      // A reboot or a restored snapshot has closed the channel, so a new channel is tried, once.
      const isClosed = wasOpen && connection.channel === undefined && !this.#isOver
      if (sample === undefined && isClosed) sample = await this.#sample(name, connection)
      if (sample !== undefined) this.#receive(name, sample, asked)
      else if (connection.channel === undefined || Date.now() - connection.answeredAt >= silentAfter)
        this.#fallSilent(connection)
    } catch (error) {
      // A fault of Quorate's own says nothing about the controller, and must not end the shells beside the view.
      this.#defect ??= internalError(getMessage(error), error)
      connection.node = { kind: 'unseen' }
      connection.answeredAt = Date.now()
      this.#gather()
    } finally {
      isOwed = false
      clearTimeout(timer)
    }
  }

  /** Asks once. Without an understandable answer, the result is undefined, and the channel may be gone. */
  async #sample(name: NodeName, connection: Connection): Promise<Sample | undefined> {
    const { controllers } = this.#options
    if (connection.channel === undefined) {
      // An error of the engine is no answer either.
      connection.channel = await this.#within(controllers.openChannel(name), (late) => late[Symbol.dispose]()).catch(
        () => undefined
      )
      if (connection.channel === undefined) return undefined
    }
    const now = Date.now()
    const last = connection.node.kind === 'answering' ? connection.node.sample : undefined
    const asked = last === undefined ? [] : this.#due(connection, last)
    const isSearch = isSearchDue(this.#situation, connection, last)
    const known = isSearch ? undefined : last?.machine.known
    connection.isHurried = false
    const context = { node: name, topology: controllers.identity.topology }
    const script = buildSampleScript(asked, known, context, randomBytes(16).toString('hex'), this.#labRows)
    for (const { id } of asked) connection.askedAt.set(id, now)
    const answer = await connection.channel
      .ask(script.text, { milliseconds: givenUpAfter, bytes: script.bytes })
      .catch(() => undefined)
    if (answer?.kind !== 'output') {
      this.#drop(connection)
      return undefined
    }
    if (isSearch) connection.processesAt = now
    return readSample(script, answer.text, last)
  }

  /** Lists the queries that are due, the most urgent first. */
  #due(connection: Connection, sample: Sample): readonly SystemQuery[] {
    // A daemon that starts again is asked at once.
    for (const { id, system } of queries)
      if (sample.machine.services[system].kind !== 'running') connection.askedAt.delete(id)
    return selectQueries(this.#situation, connection, Object.values(this.#connections), sample)
  }

  #receive(name: NodeName, sample: Sample, asked: number): void {
    if (this.#isOver) return
    const connection = this.#connections[name]
    const before = connection.node
    const arrival = { asked, now: Date.now(), isOverloaded: this.#isOverloaded, askedAt: new Map(connection.askedAt) }
    connection.node = receiveSample(name, before, sample, arrival)
    connection.answeredAt = Date.now()
    // A change on one controller may be seen by all.
    if (before.kind === 'answering' && hasNews(before.sample, sample)) this.expectChange()
    this.#gather()
  }

  get #isOverloaded(): boolean {
    return this.#options.isOverloaded?.() === true
  }

  get #situation(): Situation {
    const { slowness, activity } = this.#options
    const workedAt = activity === undefined ? undefined : this.#workedAt
    return { now: Date.now(), isShown: this.#isShown, changedAt: this.#changedAt, workedAt, slowness }
  }

  #fallSilent(connection: Connection): void {
    if (this.#isOver || connection.node.kind === 'silent') return
    const sample = connection.node.kind === 'answering' ? connection.node.sample : undefined
    connection.node = { kind: 'silent', since: Date.now(), machine: undefined, sample }
    connection.askedAt.clear()
    connection.processesAt = 0
    this.expectChange()
    void this.#inspect()
    this.#gather()
  }

  async #inspect(): Promise<void> {
    const askedAt = Date.now()
    this.#inspectedAt = askedAt
    // A file that cannot be read names no snapshot.
    const isSaving = (await this.#options.isSaving?.().catch(() => false)) === true
    // The engine answers late while it freezes machines.
    if (isSaving) this.#explain(() => 'frozen', isSaving)
    const machines = await this.#within(this.#options.controllers.inspect()).catch(() => undefined)
    // Answers may overtake each other.
    if (askedAt < this.#explainedAt) return
    this.#explainedAt = askedAt
    this.#explain((name) => machines && (machines.find((one) => one.name === name)?.state ?? 'absent'), isSaving)
  }

  /** Records why machines are silent. */
  #explain(stateOf: (name: NodeName) => MachineState | undefined, isSaving: boolean): void {
    for (const name of nodeNames) {
      const connection = this.#connections[name]
      if (connection.node.kind !== 'silent') continue
      const state = stateOf(name)
      const { since, sample } = connection.node
      const known = { kind: 'silent', since, sample, machine: state === 'unknown' ? undefined : state } as const
      connection.node = state === 'frozen' && isSaving ? { ...known, isSaving } : known
    }
    this.#gather()
  }

  #noteWork(): void {
    const wasResting = isResting(this.#situation)
    this.#workedAt = Date.now()
    if (wasResting) this.#wakeAll()
  }

  /** Shows the new state, together with the answers of the next moment. */
  #gather(): void {
    if (this.#isOver) return
    this.#gathered ??= setTimeout(() => {
      this.#gathered = undefined
      this.#show()
    }, gathering)
  }

  #show(): void {
    const { controller1, controller2, controller3 } = this.#connections
    const nodes = { controller1: controller1.node, controller2: controller2.node, controller3: controller3.node }
    const before = this.#liveState
    const host = { ...this.#hostFiles.state, defect: this.#defect, ...(this.#isOverloaded && { isOverloaded: true }) }
    const after = { at: Date.now(), nodes, ...host, events: before.events }
    this.#liveState = {
      ...after,
      events: appendEvents(before.events, [...listEventsBetween(before, after), ...this.damage.takeEvents(after.at)])
    }
    for (const listener of this.#listeners) listener()
  }

  #drop(connection: Connection): void {
    connection.channel?.[Symbol.dispose]()
    connection.channel = undefined
  }

  /** Returns the answer of the engine, or undefined if it takes too long. `discard` gets a late answer. */
  #within<T>(answer: Promise<T>, discard?: (late: T) => void): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      let isLate = false
      const give = (settle: () => void): void => {
        clearTimeout(timer)
        this.#waiting.delete(giveUp)
        settle()
      }
      const giveUp = (): void => {
        isLate = true
        give(() => resolve(undefined))
      }
      const timer = setTimeout(giveUp, givenUpAfter)
      this.#waiting.add(giveUp)
      answer.then(
        (value) => (isLate ? discard?.(value) : give(() => resolve(value))),
        (error: unknown) => give(() => reject(error))
      )
    })
  }

  /** Waits until the next query is due, counted from the start of the last query, or until somebody looks. */
  async #rest(begun: number): Promise<void> {
    if (this.#isOver) return
    const left = Math.max(0, begun + choosePace(this.#situation).period - Date.now())
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        clearTimeout(timer)
        this.#sleepers.delete(wake)
        resolve()
      }
      const timer = setTimeout(wake, left)
      this.#sleepers.add(wake)
    })
  }

  #wakeAll(): void {
    for (const wake of this.#sleepers) wake()
  }
}

const newConnection = (): Connection => ({
  channel: undefined,
  node: { kind: 'unseen' },
  isHurried: false,
  answeredAt: Date.now(),
  processesAt: 0,
  askedAt: new Map()
})
