import { randomBytes } from 'node:crypto'
import { stat } from 'node:fs/promises'
import type { Channel, Controllers, MachineState } from '../../engine/engine.ts'
import { defect, messageOf } from '../../errors.ts'
import type { PowerAction } from '../../host-services/power.ts'
import { buildSampleScript, readSample, type Sample } from '../../probe/live/sample.ts'
import { liveSystem, type QueryId, queries, type SystemQuery, systemIds } from '../../probe/live/systems.ts'
import { type NodeName, nodeNames } from '../../topology.ts'
import { readFencing } from '../host-services/fencing.ts'
import { readPager } from '../host-services/pager.ts'
import { lastActivity } from '../store/activity.ts'
import { eventsBetween, record } from './live-events.ts'
import { hasNews, type LiveNode, type LiveSnapshot, noSnapshot } from './live-snapshot.ts'

/** How often each controller is asked, and the time limit for its answer, in milliseconds. */
const paces = {
  shown: { period: 1000, timeout: 1000 },
  hidden: { period: 5000, timeout: 3000 }
} as const

/** A controller that has not answered for this long while a query is open counts as silent. */
const silentAfter = 3000

/** Time limit after which a query is given up, in milliseconds. */
const givenUpAfter = 10_000

/** From this slowness of the lab host on, controllers are asked half as often. */
const slowFrom = 1.5

/** Period of the search for processes in milliseconds, while a service is missing and while none is. */
const searchEvery = { missing: 3000, complete: 60_000 } as const

/** After a change, more changes are expected for this long. */
const unsettledFor = 20_000

/** Maximum number of daemons that are asked together while nothing changes: more of them take more processes each. */
const maxTogether = 2

/** Period of queries to daemons while nobody looks and nothing changes, in milliseconds. */
const hiddenEvery = 60_000

/** After this time without a change and without anybody at work, all periods are `factor` times as long. */
const resting = { after: 30_000, factor: 3 } as const

/** How often the engine is asked about silent machines, in milliseconds. */
const inspectEvery = 5000

/** Answers within this time are shown together, in milliseconds. */
const gathering = 40

/** The connection to one controller, and its state. */
interface Connection {
  channel: Channel | undefined
  node: LiveNode
  /** The next query asks for everything, because something has changed. */
  isHurried: boolean
  answeredAt: number
  processesAt: number
  readonly askedAt: Map<QueryId, number>
}

export interface LiveOptions {
  readonly controllers: Pick<Controllers, 'identity' | 'openChannel' | 'inspect'>
  /** How much slower than the reference machine this one is. */
  readonly slowness: number
  /** The history of the virtual BMC. */
  readonly fencing: string
  /** The file of the pager. */
  readonly pager?: string
  /** The file in which commands note their work. Without it, the view never rests. */
  readonly activity?: string
  /** Whether a snapshot is being saved, for which the controllers are frozen. */
  readonly isSaving?: () => Promise<boolean>
}

/**
 * Watches the controllers, each over a channel that stays open, with one query at a time. A controller that does not
 * answer is shown as silent, and delays nothing.
 */
export class LiveCluster {
  readonly #options: LiveOptions
  readonly #connections: Readonly<Record<NodeName, Connection>>
  readonly #listeners = new Set<() => void>()
  /** Functions that end a pause, or the wait for the engine. */
  readonly #sleepers = new Set<() => void>()
  readonly #waiting = new Set<() => void>()
  #snapshot: LiveSnapshot = noSnapshot
  #fencing: readonly PowerAction[] = []
  #fencingChanged: number | undefined
  #pages: LiveSnapshot['pages']
  #defect: LiveSnapshot['defect']
  #inspectedAt = 0
  #changedAt = Date.now()
  readonly #startedAt = Date.now()
  #activeAt: number | undefined
  #workedAt = 0
  #isShown = false
  #isOver = false
  #gathered: NodeJS.Timeout | undefined

  constructor(options: LiveOptions) {
    this.#options = options
    this.#connections = { controller1: newConnection(), controller2: newConnection(), controller3: newConnection() }
  }

  readonly getSnapshot = (): LiveSnapshot => this.#snapshot

  /** @returns what ends the subscription */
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
    if (!isNew) return
    for (const name of nodeNames) this.#connections[name].isHurried = true
    this.#wakeAll()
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

  /** Follows one controller. */
  async #follow(name: NodeName): Promise<void> {
    const connection = this.#connections[name]
    while (!this.#isOver) {
      const begun = Date.now()
      const wasHurried = connection.isHurried
      await this.#ask(name, connection)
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
      const isSilent = nodeNames.some((name) => this.#connections[name].node.kind === 'silent')
      if (isSilent && begun - this.#inspectedAt >= inspectEvery) void this.#inspect()
      await this.#readFencing()
      await this.#readPages()
      await this.#readActivity()
      this.#gather()
      await this.#rest(begun)
    }
  }

  async #ask(name: NodeName, connection: Connection): Promise<void> {
    const { timeout } = paces[this.#isShown ? 'shown' : 'hidden']
    const owed = Math.max(timeout, connection.answeredAt + silentAfter - Date.now())
    // If the whole program was stopped, the time is up before the answer is read: read it first.
    let isOwed = true
    const timer = setTimeout(() => setImmediate(() => isOwed && this.#fallSilent(connection)), owed)
    try {
      const wasOpen = connection.channel !== undefined
      let sample = await this.#sample(name, connection)
      // A reboot or a restored snapshot has closed the channel: try a new one, once.
      const isClosed = wasOpen && connection.channel === undefined && !this.#isOver
      if (sample === undefined && isClosed) sample = await this.#sample(name, connection)
      if (sample !== undefined) this.#hear(connection, sample)
      else if (connection.channel === undefined || Date.now() - connection.answeredAt >= silentAfter)
        this.#fallSilent(connection)
    } catch (error) {
      // A fault of Quorate's own says nothing about the controller, and must not end the shells beside the view.
      this.#defect ??= defect(messageOf(error), error)
      connection.node = { kind: 'unseen' }
      connection.answeredAt = Date.now()
      this.#gather()
    } finally {
      isOwed = false
      clearTimeout(timer)
    }
  }

  /** Asks once; undefined without an answer that can be understood. Then the channel may be gone. */
  async #sample(name: NodeName, connection: Connection): Promise<Sample | undefined> {
    const { controllers } = this.#options
    if (connection.channel === undefined) {
      // An error of the engine is no answer either.
      connection.channel = await this.#within(controllers.openChannel(name), (late) => late.close()).catch(
        () => undefined
      )
      if (connection.channel === undefined) return undefined
    }
    const now = Date.now()
    const last = connection.node.kind === 'answering' ? connection.node.sample : undefined
    const asked = last === undefined ? [] : this.#due(connection, last)
    const isMissing = systemIds.some((id) => last?.machine.services[id].kind === 'stopped')
    const pause = searchEvery[isMissing || this.#isUnsettled ? 'missing' : 'complete']
    const isSearch = connection.isHurried || now - connection.processesAt >= pause * this.#factor
    const known = isSearch ? undefined : last?.machine.known
    connection.isHurried = false
    const context = { node: name, topology: controllers.identity.topology }
    const script = buildSampleScript(asked, known, context, randomBytes(16).toString('hex'))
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

  /** The queries that are due, the most urgent first. */
  #due(connection: Connection, { machine }: Sample): readonly SystemQuery[] {
    const now = Date.now()
    const due = queries
      .flatMap((query) => {
        if (machine.services[query.system].kind === 'running') return [{ query, at: this.#dueAt(connection, query) }]
        connection.askedAt.delete(query.id)
        return []
      })
      .filter(({ at }) => at <= now)
      .toSorted((one, other) => one.at - other.at)
    const isUrgent = this.#isUnsettled || due[0]?.at === 0
    return due.slice(0, isUrgent ? undefined : maxTogether).map(({ query }) => query)
  }

  /** The time from which a query is due; 0 if it has to be asked at once. */
  #dueAt({ askedAt, isHurried }: Connection, query: SystemQuery): number {
    const { id, system, name } = query
    const own = askedAt.get(id)
    if (own === undefined || isHurried) return 0
    // A little early is better than a whole period late.
    const pause = this.#periodOf(query) * this.#factor - 200
    if (this.#isUnsettled || liveSystem(system).cluster?.query !== name) return own + pause
    // Every member has the same answer, so they are asked in turn.
    const all = nodeNames.flatMap((node) => this.#connections[node].askedAt.get(id) ?? [])
    return own === Math.min(...all) ? Math.max(...all) + pause : Number.POSITIVE_INFINITY
  }

  #hear(connection: Connection, sample: Sample): void {
    if (this.#isOver) return
    const before = connection.node
    connection.node = { kind: 'answering', sample, askedAt: new Map(connection.askedAt) }
    connection.answeredAt = Date.now()
    // A change on one controller may be seen by all.
    if (before.kind === 'answering' && hasNews(before.sample, sample)) this.#hurry()
    this.#gather()
  }

  /** Asks all controllers for everything again. */
  #hurry(): void {
    this.#changedAt = Date.now()
    for (const name of nodeNames) this.#connections[name].isHurried = true
  }

  get #isUnsettled(): boolean {
    return Date.now() - this.#changedAt < unsettledFor
  }

  /** The period of a query, in milliseconds. */
  #periodOf({ every, calm }: SystemQuery): number {
    if (this.#isUnsettled) return every * 1000
    return this.#isShown ? calm * 1000 : hiddenEvery
  }

  #fallSilent(connection: Connection): void {
    if (this.#isOver || connection.node.kind === 'silent') return
    const sample = connection.node.kind === 'answering' ? connection.node.sample : undefined
    connection.node = { kind: 'silent', since: Date.now(), machine: undefined, sample }
    connection.askedAt.clear()
    connection.processesAt = 0
    this.#hurry()
    void this.#inspect()
    this.#gather()
  }

  async #inspect(): Promise<void> {
    this.#inspectedAt = Date.now()
    // A file that cannot be read names no snapshot.
    const isSaving = (await this.#options.isSaving?.().catch(() => false)) === true
    // The engine answers late while it freezes machines.
    if (isSaving) this.#explain(() => 'frozen', isSaving)
    const machines = await this.#within(this.#options.controllers.inspect()).catch(() => undefined)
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

  async #readFencing(): Promise<void> {
    try {
      const { mtimeMs } = await stat(this.#options.fencing)
      if (mtimeMs === this.#fencingChanged) return
      this.#fencing = await readFencing(this.#options.fencing)
      this.#fencingChanged = mtimeMs
    } catch {
      // There is none yet, or it cannot be read: then nothing is known of it.
      this.#fencing = []
      this.#fencingChanged = undefined
    }
  }

  async #readPages(): Promise<void> {
    const { pager: path } = this.#options
    const pager = path === undefined ? undefined : await readPager(path).catch(() => undefined)
    this.#pages = pager?.heartbeat || pager?.pages.length ? pager.pages : undefined
  }

  async #readActivity(): Promise<void> {
    const { activity: path } = this.#options
    const activeAt = path === undefined ? undefined : await lastActivity(path)
    // A note from before the start would only run the first checks twice.
    if (activeAt === undefined || activeAt <= (this.#activeAt ?? this.#startedAt)) return
    this.#activeAt = activeAt
    this.#noteWork()
  }

  #noteWork(): void {
    const wasResting = this.#isResting
    this.#workedAt = Date.now()
    if (wasResting) this.#wakeAll()
  }

  get #isResting(): boolean {
    const quiet = Date.now() - Math.max(this.#changedAt, this.#workedAt)
    return this.#options.activity !== undefined && quiet >= resting.after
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
    const before = this.#snapshot
    const host = { fencing: this.#fencing, pages: this.#pages, activeAt: this.#activeAt, defect: this.#defect }
    const after = { at: Date.now(), nodes, ...host, events: before.events }
    this.#snapshot = { ...after, events: record(before.events, eventsBetween(before, after)) }
    for (const listener of this.#listeners) listener()
  }

  #drop(connection: Connection): void {
    connection.channel?.close()
    connection.channel = undefined
  }

  get #factor(): number {
    if (this.#isResting) return resting.factor
    return this.#options.slowness >= slowFrom ? 2 : 1
  }

  /** The answer of the engine, or undefined if it takes too long; `discard` gets a late one. */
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

  /** Waits until the next query is due, counted from the begin of the last one, or until somebody begins to look. */
  async #rest(begun: number): Promise<void> {
    if (this.#isOver) return
    const { period } = paces[this.#isShown ? 'shown' : 'hidden']
    const left = Math.max(0, begun + period * this.#factor - Date.now())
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
