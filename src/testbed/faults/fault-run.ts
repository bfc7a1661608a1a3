// This module causes faults on a learner's controllers, and takes the faults away again.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Measurement } from '../../checks/drills/recording.ts'
import { findLastLine, type Kept, keepStepOutput, selectNodes } from '../../checks/judge/experiment.ts'
import type { ExperimentStep } from '../../course/schema/check.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { findSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import { noteActivity } from '../../progress/store/activity.ts'
import { writeDeadBmcs } from '../../progress/store/drill.ts'
import type { SavedSnapshot } from '../../progress/store/manifest.ts'
import { clearPending, writePending } from '../../progress/store/pending.ts'
import { getSlowness } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { openStudy } from '../../progress/study/study.ts'
import { scanWork } from '../checking/scan.ts'
import { isOfDrill, readRecordings, writeRecording } from '../drills/recordings.ts'
import { makeRunId } from '../drills/watch.ts'
import { FailedStarts } from '../experiment/failed-starts.ts'
import { reviveMachines } from '../experiment/machine-faults.ts'
import { isWrong, runUntilPassed, type ScriptContext } from '../experiment/run-script.ts'
import { type UndoFailure, type UndoStep, undoSteps } from '../experiment/undo.ts'
import { readClusterState } from '../live/cluster-state.ts'
import { openTestbed, type TestbedContext, type TestbedHandle } from '../machines/session.ts'
import { pruneUndoPoints } from '../rollback/prune.ts'
import { saveUndoPoint } from '../snapshots/undo-points.ts'
import { waitForServices } from '../snapshots/wait-for-services.ts'
import { loadLanguages } from './chronicle.ts'
import { type FaultOrder, nameMeasurement, requireFreeHelp, requireVictim } from './menu.ts'
import { FaultObserver, type ObserverOptions } from './observer.ts'
import type { FaultReport } from './report.ts'
import { startUsers, type Users } from './users.ts'

/** The live view has asked every daemon within this time, in milliseconds on the reference machine. */
const firstAnswerLimit = 6000

interface RunParts {
  readonly testbed: TestbedHandle
  readonly values: Values
  readonly observer: FaultObserver
  readonly users: Users
  readonly undoPoint: SavedSnapshot
}

/** Takes the lock, saves an undo point, and starts the users. @throws environment error `fault-no-cluster` */
export const beginFaultRun = async (
  context: TestbedContext,
  { fault, victim }: FaultOrder,
  { live, onReport }: Pick<ObserverOptions, 'live' | 'onReport'>,
  job: Job
): Promise<FaultRun> => {
  const { home, courseFolder } = context
  requireFreeHelp(await openStudy(home, courseFolder))
  const open = await openTestbed(context, 'exclusively', job)
  try {
    const slowness = getSlowness(open)
    const limits = { limit: firstAnswerLimit * slowness, interval: 100, signal: job.signal }
    const before = await waitFor(async () => readClusterState(live.getState()), limits)
    if (before === undefined) throw environmentError('fault-no-cluster', {})
    if (victim !== undefined) requireVictim(victim, before)
    const { study, holds, health } = await scanWork(open, courseFolder)
    const command = ['fault', fault.id, victim ?? []].flat().join(' ')
    const savingBegan = Date.now()
    const saved = await saveUndoPoint(open, { before: command, holds, health }, job)
    const savingTime = Date.now() - savingBegan
    const undoPoint = findSnapshot(saved.manifest, saved.manifest.snapshots.at(-1)?.name ?? '')
    const observer = new FaultObserver({ live, before, languages: await loadLanguages(), slowness, onReport })
    job.report({ step: 'wait-for-cluster' })
    const { manifest } = await pruneUndoPoints(saved, courseFolder, { ...job, report: () => undefined })
    // After a long freeze, Galera drops members some seconds later. A fault then would end its primary component.
    if (!(await observer.waitUntilAsBefore(job.signal, savingTime))) throw environmentError('fault-unsettled', {})
    const users = await startUsers(open, study, before.picture.vip && (() => observer.hasRunningHolder()))
    return new FaultRun({ testbed: { ...open, manifest }, values: study.values, observer, users, undoPoint })
  } catch (error) {
    await open[Symbol.asyncDispose]()
    throw error
  }
}

/** An outage is comparable only with an outage of the same kinds of requests. */
const listOperations = ({ timeline }: Pick<Measurement, 'timeline'>): string =>
  timeline.tracks.map(({ name }) => name).join()

/** A fault run lasts from a learner's first fault to the recovery of the cluster. */
export class FaultRun {
  readonly #parts: RunParts
  #undoing: readonly UndoStep[] = []
  #ending: Promise<FaultReport | undefined> | undefined
  /** These are the names under which the faults so far would be measured. */
  readonly #caused: string[] = []

  constructor(parts: RunParts) {
    this.#parts = parts
  }

  get undoPoint(): string {
    return this.#parts.undoPoint.name
  }

  get hasHealed(): boolean {
    return this.#parts.observer.hasHealed()
  }

  /** @throws environment errors `fault-no-role` and `fault-failed` */
  async cause({ fault: { id, title, cause }, victim: victimName }: FaultOrder, job: Job): Promise<void> {
    const { testbed, observer, users } = this.#parts
    const victim = victimName && requireVictim(victimName, observer.readState())
    const states = await Promise.all(nodeNames.map((node) => testbed.controllers.stateOf(node)))
    const running = nodeNames.filter((_, index) => states[index] === 'running')
    const needsPower = cause !== 'break-bmc' && cause !== 'switch-off'
    if (victim !== undefined && needsPower && !running.includes(victim))
      throw environmentError('fault-failed', { node: victim, detail: undefined })
    const victims = victim === undefined ? nodeNames : [victim]
    job.report({ step: 'cause-fault' })
    await this.#noteUndoing([])
    if (cause === 'break-bmc') observer.deadBmcs = [...observer.deadBmcs, ...victims]
    const name = nameMeasurement(id, victim, observer.readState())
    const before = (await readRecordings(testbed.home)).findLast(
      (one): one is Measurement =>
        !isOfDrill(one) && one.fault === name && listOperations(one) === listOperations(users.tally)
    )
    this.#caused.push(name)
    observer.noteFault({ title, victim }, users, before)
    if (typeof cause !== 'string') await this.#runSteps(cause, victim, running, job)
    else if (cause === 'break-bmc') await writeDeadBmcs(testbed.home, observer.deadBmcs)
    else if (cause === 'hang') await testbed.controllers.freeze(victims)
    else await testbed.controllers.stop(victims, 'at-once')
    for (const node of victims) {
      if (cause === 'hang') observer.frozenAt.set(node, Date.now())
      else if (cause !== 'break-bmc') observer.frozenAt.delete(node)
    }
  }

  /**
   * Takes all faults away, waits for the cluster, and releases the lock. After an interruption, nothing is awaited.
   * @returns undefined if no fault was caused
   */
  end(job: Job): Promise<FaultReport | undefined> {
    this.#ending ??= this.#repairAndClose(job)
    return this.#ending
  }

  async #repairAndClose(job: Job): Promise<FaultReport | undefined> {
    const { testbed, observer, users, undoPoint } = this.#parts
    let stopping: ReturnType<Users['stop']> | undefined
    try {
      job.report({ step: 'end-faults' })
      observer.noteRepair()
      await this.#takeFaultsAway(job.signal)
      const missing = await waitForServices(testbed, undoPoint.machines, job)
      const hasRecovered = missing.length === 0 && (await observer.waitUntilAsBefore(job.signal))
      const report = observer.readReport()
      observer.stop()
      stopping = users.stop(job.signal)
      const writes = await stopping
      return report && { ...report, hasRecovered, measurement: await this.#measure(report, writes) }
    } finally {
      observer.stop()
      await (stopping ?? users.stop(AbortSignal.abort()))
      await testbed[Symbol.asyncDispose]()
      await noteActivity(testbed.home)
    }
  }

  /** Keeps the run for `drill replay`. Only a run with one fault has a name that a later run is compared with. */
  async #measure(
    { timeline, steps }: FaultReport,
    writes: Pick<Measurement, 'rows' | 'messages'>
  ): Promise<Measurement> {
    const { testbed, users } = this.#parts
    const [first = '', ...later] = this.#caused
    const measurement: Measurement = {
      version: 1,
      run: makeRunId(),
      startedAt: new Date(users.startedAt).toISOString(),
      slowness: testbed.manifest.slowness,
      timeline,
      ...writes,
      fault: later.length === 0 ? first : `${first}.and-others`
    }
    await writeRecording(testbed.home, measurement, steps)
    return measurement
  }

  async #takeFaultsAway(signal: AbortSignal): Promise<void> {
    const { testbed, observer } = this.#parts
    await reviveMachines(testbed)
    observer.frozenAt.clear()
    observer.deadBmcs = []
    const scripts = this.#undoing.map(({ script }) => script).join('\n')
    const runUndoScripts = (context: ScriptContext, within?: number): Promise<readonly UndoFailure[]> => {
      const [failedStarts, began] = [new FailedStarts(() => context), performance.now()]
      return undoSteps(context, this.#undoing, { within, isHopeless: () => failedStarts.isAnyFinal(scripts, began) })
    }
    try {
      await runUndoScripts(this.#makeScriptContext(signal))
    } catch (error) {
      // After an interruption, each script gets one attempt. If a script fails, the next command repeats them all.
      const failed = await runUndoScripts(this.#makeScriptContext(new AbortController().signal), 0)
      if (failed.length > 0) throw error
    }
    await clearPending(testbed.home)
  }

  async #runSteps(
    steps: readonly ExperimentStep[],
    victim: NodeName | undefined,
    running: readonly NodeName[],
    job: Job
  ): Promise<void> {
    const { values } = this.#parts
    const other = running.find((node) => node !== victim)
    let kept: Kept = { ...(victim && { victim }), ...(other && { other }) }
    for (const step of steps) {
      const nodes = running.filter((node) => selectNodes(step.on, kept)?.includes(node))
      if (step.undo !== undefined)
        await this.#noteUndoing([{ nodes, script: fillPlaceholders(step.undo, values), kept }])
      const results = await runUntilPassed(
        this.#makeScriptContext(job.signal),
        nodes,
        fillPlaceholders(step.run, values),
        kept,
        step.within ?? 0
      )
      const wrong = results.find(isWrong)
      if (wrong !== undefined)
        throw environmentError('fault-failed', {
          node: wrong.node,
          detail: stripControl(findLastLine(wrong.printed) ?? '')
        })
      kept = keepStepOutput(kept, step, results)
    }
  }

  /** If this program is killed, the next command finds the note, and takes the faults away. */
  #noteUndoing(added: readonly UndoStep[]): Promise<void> {
    this.#undoing = [...this.#undoing, ...added]
    const undoing = [...this.#undoing]
    return writePending(this.#parts.testbed.home, {
      action: 'experiment',
      check: 'fault',
      undoing,
      revivesMachines: true
    })
  }

  #makeScriptContext(signal: AbortSignal): ScriptContext {
    const { testbed } = this.#parts
    return { controllers: testbed.controllers, slowness: getSlowness(testbed), signal }
  }
}
