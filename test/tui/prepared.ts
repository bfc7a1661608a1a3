import { join } from 'node:path'
import { Interrupted } from '../../src/base/errors.ts'
import type { AttachableShell } from '../../src/base/programs/terminal.ts'
import type { CheckResult, LabResult, Outcome, Remark } from '../../src/checks/judge/outcome.ts'
import { listFactChecks } from '../../src/course/course.ts'
import type { CommandLog } from '../../src/course/lesson/shell-runs.ts'
import type { ExperimentCheck } from '../../src/course/schema/check.ts'
import { fillPlaceholders } from '../../src/course/variables.ts'
import type { Locale } from '../../src/i18n/messages.ts'
import type { LabRow } from '../../src/probes/live/lab-rows.ts'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import type { Home } from '../../src/progress/store/home.ts'
import { openStudy, type Study } from '../../src/progress/study/study.ts'
import type { LabRun, TestbedConnection } from '../../src/testbed/connection/connection.ts'
import type { ExperimentEvent } from '../../src/testbed/experiment/events.ts'
import { type LiveState, noLiveState } from '../../src/testbed/live/live-state.ts'

/** A live view that is as a test says. */
class PreparedCluster {
  #liveState = noLiveState
  readonly #listeners = new Set<() => void>()
  isShown = false
  labRows: readonly LabRow[] = []
  readonly getState = (): LiveState => this.#liveState
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  setShown(isShown: boolean): void {
    this.isShown = isShown
  }

  askNow(): void {
    this.become(this.#liveState)
  }

  setLabRows(rows: readonly LabRow[]): void {
    this.labRows = rows
  }

  become(liveState: LiveState): void {
    this.#liveState = liveState
    for (const listener of this.#listeners) listener()
  }
}

/** A connection that does what a test says. */
export class PreparedMachines implements TestbedConnection {
  readonly home: Home
  outcomes: Readonly<Record<string, Outcome>> = {}
  more: Partial<CheckResult> = {}
  failure: unknown
  runs = 0
  running = 0
  maxRunning = 0
  begun: string[] = []
  noted = 0
  isClosed = false
  readonly shells: PreparedShell[] = []
  hold: Promise<void> | undefined
  /** Until when where a lab starts is being kept; nothing, where it is kept already. */
  keep: Promise<void> | undefined
  readonly live = new PreparedCluster()

  constructor(home: Home) {
    this.home = home
  }

  async begin({ id }: { id: string }, onKeeping: (isKeeping: boolean) => void): Promise<void> {
    this.begun.push(id)
    if (this.keep === undefined) return
    onKeeping(true)
    await this.keep
    onKeeping(false)
  }

  async check(lab: Study['current'], locale: Locale, withExperiments: unknown): Promise<LabRun> {
    this.runs += 1
    this.running += 1
    this.maxRunning = Math.max(this.maxRunning, this.running)
    await this.hold
    this.running -= 1
    if (this.failure !== undefined) throw this.failure
    const wanted = withExperiments === true ? lab.checks : listFactChecks(lab)
    const checks = wanted.map((definition): CheckResult => {
      const outcome = this.outcomes[definition.id] ?? 'not-yet'
      return {
        id: `${lab.id}.${definition.id}`,
        task: definition.task,
        title: definition.title[locale],
        outcome,
        points: outcome === 'pass' ? definition.points : 0,
        possible: definition.points,
        durationMs: 4,
        ...(outcome === 'fail' ? this.more : {}),
        ...(outcome === 'blocked' ? { blockedBy: `${lab.id}.${definition.needs[0]}` } : {})
      }
    })
    const points = checks.reduce((sum, check) => sum + check.points, 0)
    const possible = checks.reduce((sum, check) => sum + check.possible, 0)
    const outcome = checks.every((check) => check.outcome === 'pass') ? 'pass' : 'fail'
    const result: LabResult = { id: lab.id, outcome, points, possible, checks }
    return { result, note: () => this.#note(result), findRemarks: async () => this.remarks }
  }

  /** An experiment that goes on until the test ends it. */
  experimenting: { readonly step: (of?: ExperimentCheck) => void; readonly end: (outcome: Outcome) => void } | undefined

  async experiment(
    lab: Study['current'],
    check: ExperimentCheck,
    locale: Locale,
    signal: AbortSignal,
    onEvent: (event: ExperimentEvent) => void
  ): Promise<LabRun> {
    const ended = Promise.withResolvers<Outcome>()
    const { values } = await openStudy(this.home, join(lab.folder, '..'))
    const begun = new Map<ExperimentCheck, number>()
    const step = (of = check): void => {
      const index = begun.get(of) ?? 0
      begun.set(of, index + 1)
      const experiment = { id: `${lab.id}.${of.id}`, lab, check: of, neededLabs: [], known: new Map() }
      const says = fillPlaceholders(of.experiment[index]?.says[locale] ?? '', values)
      onEvent({ kind: 'step', experiment, index, says, victim: undefined, isInternal: false })
    }
    this.experimenting = { step, end: ended.resolve }
    signal.addEventListener('abort', () => ended.reject(new Interrupted()))
    this.outcomes = { ...this.outcomes, [check.id]: await ended.promise }
    return this.check(lab, locale, true)
  }

  beginFaults(): Promise<never> {
    return Promise.reject(new Error('faults need real controllers'))
  }

  remarks: readonly Remark[] = []

  async #note(result: LabResult): Promise<boolean> {
    const { id: lab, outcome, points, possible } = result
    const checks = Object.fromEntries(result.checks.map((check) => [check.id.slice(lab.length + 1), check.outcome]))
    await appendJournal(this.home, { event: 'checked', lab, outcome, points, possible, checks })
    if (outcome === 'pass') await appendJournal(this.home, { event: 'passed', lab })
    this.noted += 1
    return true
  }

  readonly commandLog = new PreparedShellRecord()

  async openShell(node: string): Promise<AttachableShell> {
    const shell = new PreparedShell(node)
    this.shells.push(shell)
    return shell
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.isClosed = true
  }
}

/** What the shells have seen, as a test sets it. */
class PreparedShellRecord {
  readonly #listeners = new Set<() => void>()
  #record: CommandLog = {}

  set(record: CommandLog): void {
    this.#record = record
    for (const listener of this.#listeners) listener()
  }

  readonly note = (): void => undefined
  readonly getState = (): CommandLog => this.#record
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }
}

/** A shell that ends when a test says so. */
export class PreparedShell implements AttachableShell {
  readonly node: string
  readonly #ended = Promise.withResolvers<number>()
  readonly exited = this.#ended.promise
  received = ''

  constructor(node: string) {
    this.node = node
  }

  #onOutput: ((chunk: Buffer) => void) | undefined
  onOutput(listener: (chunk: Buffer) => void): void {
    this.#onOutput = listener
  }

  print(text: string): void {
    this.#onOutput?.(Buffer.from(text))
  }

  resize(): void {}
  pause(): void {}
  resume(): void {}

  write(data: Buffer): void {
    this.received += data.toString()
  }

  close(): void {
    this.#ended.resolve(0)
  }
}
