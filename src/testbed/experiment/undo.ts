// Quorate has to take the faults of an experiment away. The learner's cluster has to come back afterwards by itself.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Kept, StepResult } from '../../checks/judge/experiment.ts'
import type { ExperimentPart } from '../../checks/judge/plan/parts.ts'
import type { Home } from '../../progress/store/home.ts'
import { clearPending, writePending } from '../../progress/store/pending.ts'
import { isWrong, runUntilPassed, type ScriptContext } from './run-script.ts'

/** This script undoes a step. It is stored before the step begins. */
export interface UndoStep {
  readonly nodes: NodeName[]
  readonly script: string
  readonly kept: Kept
}

/** The log keeps the undo scripts of all running experiments on disk. After a kill, the next command runs them. */
export class UndoLog {
  readonly #home: Home
  #entries: readonly { readonly part: ExperimentPart; readonly step: UndoStep }[] = []
  #lastWrite = Promise.resolve()

  constructor(home: Home) {
    this.#home = home
  }

  stepsOf(part: ExperimentPart): readonly UndoStep[] {
    return this.#entries.flatMap((entry) => (entry.part === part ? entry.step : []))
  }

  add(part: ExperimentPart, step: UndoStep): Promise<void> {
    this.#entries = [...this.#entries, { part, step }]
    return this.#write()
  }

  remove(part: ExperimentPart): Promise<void> {
    this.#entries = this.#entries.filter((entry) => entry.part !== part)
    return this.#write()
  }

  /** Forgets all scripts before a rollback, which takes all faults away. */
  clear(): Promise<void> {
    this.#entries = []
    return this.#write()
  }

  #write(): Promise<void> {
    const check = this.#entries[0]?.part.experiment.check.id
    const undoing = this.#entries.map(({ step }) => step)
    const write = (): Promise<void> =>
      check === undefined
        ? clearPending(this.#home)
        : writePending(this.#home, { action: 'experiment', check, undoing })
    this.#lastWrite = this.#lastWrite.then(write, write)
    return this.#lastWrite
  }
}

/** Undoing one step gets this many ms for all attempts. A controller may have to boot and rejoin the cluster. */
const undoLimit = 180_000

/** After another step has failed, the cluster is not coming back, and only the faults have to go. */
const limitAfterFailure = 15_000

/** A controller that is off for this many milliseconds is not just being rebooted by fencing. */
const rebootTime = 15_000

export interface UndoFailure extends UndoStep {
  /** The list has only the controllers on which the script has failed. */
  readonly results: readonly StepResult[]
}

/** Makes a function that switches on the controllers that stay off. */
const newPowerSwitch = ({ controllers, slowness }: ScriptContext): ((offFor?: number) => Promise<void>) => {
  const offSince = new Map<NodeName, number>()
  return async (offFor = rebootTime * slowness) => {
    for (const node of nodeNames) {
      const since = offSince.get(node) ?? performance.now()
      offSince.delete(node)
      if ((await controllers.stateOf(node)) !== 'stopped') continue
      if (performance.now() - since >= offFor) await controllers.start([node])
      else offSince.set(node, since)
    }
  }
}

interface UndoOptions {
  /** A script that fails is tried again for this many milliseconds. */
  readonly within?: number | undefined
  /** Tells whether a service has failed for good. */
  readonly isHopeless: () => Promise<boolean>
}

/** Undoes all steps, the last step first, even after one of them has failed. @returns the failed steps */
export const undoSteps = async (
  context: ScriptContext,
  undoing: readonly UndoStep[],
  { within = undoLimit, isHopeless }: UndoOptions
): Promise<readonly UndoFailure[]> => {
  const switchOn = newPowerSwitch(context)
  let wasCutShort = false
  const givesUp = async (failures: readonly StepResult[]): Promise<boolean> => {
    await switchOn()
    // A script that has not answered may not have taken its fault away.
    const isOver = failures.every(({ exitCode }) => exitCode !== undefined) && (await isHopeless())
    wasCutShort ||= isOver
    return isOver
  }
  const runAll = async (steps: readonly UndoStep[], limit: number): Promise<readonly UndoFailure[]> => {
    const failed: UndoFailure[] = []
    for (const step of steps) {
      const time = failed.length === 0 ? limit : Math.min(limit, limitAfterFailure)
      // The first attempt after a failure gets the whole time of a script, so that it is not cut off in its work.
      const first =
        failed.length === 0 ? undefined : await runUntilPassed(context, step.nodes, step.script, step.kept, 0)
      const isSettled =
        first !== undefined && (time === 0 || !first.some(isWrong) || (await givesUp(first.filter(isWrong))))
      const results = isSettled
        ? first
        : await runUntilPassed(context, step.nodes, step.script, step.kept, time, givesUp)
      if (results.some(isWrong)) failed.push({ ...step, results: results.filter(isWrong) })
    }
    return failed
  }
  const failed = await runAll(undoing.toReversed(), within)
  if (failed.length === 0 || within === 0) return failed
  await switchOn(0)
  // The undoing of an earlier step may have started the service that a later step has waited for.
  return wasCutShort && !(await isHopeless()) ? runAll(failed, within) : failed
}
