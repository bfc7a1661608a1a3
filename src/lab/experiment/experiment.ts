import {
  asNotUndone,
  type ExperimentEnd,
  judgeStepResults,
  type Kept,
  keep,
  type Measured,
  type StepResult,
  selectNodes
} from '../../check/experiment.ts'
import type { BehaviourCheck, ExperimentStep } from '../../course/schema/check.ts'
import { fill, fillText, type Values } from '../../course/variables.ts'
import type { LocalizedText } from '../../i18n/messages.ts'
import type { NodeName } from '../../topology.ts'
import { measureProcessor } from '../inspect/speed.ts'
import type { Home } from '../store/home.ts'
import { acquire } from '../store/lock.ts'
import { clearPending, writePending } from '../store/pending.ts'
import { judgeOutage, scaleOutage } from './budget.ts'
import type { NotServed, RunningClient } from './client.ts'
import { FailedStarts } from './failed-starts.ts'
import { FaultClock } from './fault-clock.ts'
import { isWrong, runUntilHeld, type ScriptContext } from './run-script.ts'
import { type UndoStep, undo } from './undo.ts'
import { drawVictims } from './victims.ts'

export interface ExperimentContext extends ScriptContext {
  readonly home: Home
  readonly values: Values
  /** Called before each step with its description. */
  readonly onStep: (says: LocalizedText) => void
  /** Called after each step with the results of its script. */
  readonly onResults?: (results: readonly StepResult[]) => void
}

/**
 * Runs the experiment of a behaviour check. The script that undoes a step is recorded before the step begins, and runs
 * at the end, also after a failure or an interruption. If the program is killed, the next command finds the record and
 * undoes the steps.
 * @throws Interrupted, after all steps were undone
 */
export const runExperiment = async (context: ExperimentContext, check: BehaviourCheck): Promise<ExperimentEnd> => {
  const { home, values } = context
  const undoing: UndoStep[] = []
  let kept: Kept = (check.faults ?? check.use) === undefined ? {} : await drawVictims(home, values, check.id)
  const clock = new FaultClock()
  const failedStarts = new FailedStarts(context)
  await failedStarts.ignorePresent()
  const failure = (
    kind: 'failed' | 'not-looked',
    step: ExperimentStep,
    script: string,
    results: readonly StepResult[]
  ): ExperimentEnd => ({
    kind,
    says: fillText(step.says, values),
    script,
    stepsPassed: check.experiment.indexOf(step),
    results
  })
  let client: RunningClient | undefined
  let clientEnd = new AbortController()
  let measured: Measured | undefined
  /** Of several faults, the report names the longest outage. */
  let longest: Measured | undefined
  let ofProcessor = 1
  /** Starts or stops the client before the script of a step. */
  const switchClient = async (step: ExperimentStep, [node]: readonly NodeName[]): Promise<NotServed | undefined> => {
    if (step.client === undefined || node === undefined) return undefined
    if (step.client !== 'stop') {
      clientEnd.abort()
      clientEnd = new AbortController()
      // Its drivers take long to load.
      const started = await (await import('./client.ts')).startClient(context, node, step.client, clientEnd.signal)
      if ('exitCode' in started) return started
      client = started
      return undefined
    }
    const result = (await client?.measure()) ?? { exitCode: 3, printed: '' }
    clientEnd.abort()
    if ('exitCode' in result) return result
    measured = result
    if (longest === undefined || result.outageMs > longest.outageMs) longest = result
    ofProcessor = await measureProcessor(context.controllers, node, context.slowness)
    const outage = scaleOutage(result.outageMs, ofProcessor)
    kept = { ...kept, outage, lost: String(result.lost), errors: result.errors }
    return undefined
  }
  const runStep = (
    step: ExperimentStep,
    nodes: readonly NodeName[],
    script: string
  ): Promise<readonly StepResult[]> => {
    // While a fault is in place, a failed service is expected.
    const isHopeless = async (failures: readonly StepResult[]): Promise<boolean> =>
      step.phase !== 'during' &&
      judgeStepResults(failures) === 'failed' &&
      failedStarts.isAnyFinal(
        script,
        failures.map(({ node }) => node)
      )
    const run = (variables: Kept): Promise<readonly StepResult[]> =>
      runUntilHeld(context, nodes, script, variables, clock.limitOf(step, context.slowness), isHopeless)
    if (step.client !== 'stop' || measured === undefined) return run(kept)
    return judgeOutage(measured.outageMs, { slowness: context.slowness, ofProcessor }, (outage) =>
      run({ ...kept, outage })
    )
  }
  const perform = async (): Promise<ExperimentEnd> => {
    for (const step of check.experiment) {
      const says = fillText(step.says, values)
      context.onStep(says)
      const script = fill(step.run, values)
      const nodes = selectNodes(step.on, kept)
      if (nodes === undefined) return failure('not-looked', step, script, [])
      if (step.undo !== undefined) {
        undoing.push({ nodes: [...nodes], script: fill(step.undo, values), kept })
        await writePending(home, { action: 'experiment', check: check.id, undoing })
      }
      const notServed = await switchClient(step, nodes)
      const seen = notServed
        ? nodes.map((node) => ({ node, stdout: '', ...notServed }))
        : await runStep(step, nodes, script)
      const results = clock.stamp(step, kept, seen)
      context.onResults?.(results)
      const verdict = judgeStepResults(results)
      if (verdict !== 'held') return failure(verdict, step, script, results.filter(isWrong))
      kept = { ...keep(kept, step, results), ...clock.note(step) }
    }
    return { kind: 'held', ...(longest && { measured: longest }) }
  }
  let end: ExperimentEnd | undefined
  try {
    end = await perform()
  } finally {
    clientEnd.abort()
    const scripts = check.experiment.flatMap((step) => [step.run, step.undo]).join('\n')
    const isHopeless = (): Promise<boolean> => failedStarts.isAnyFinal(scripts)
    // A signal of its own, because an interruption must not stop the undoing.
    const [left] = await undo({ ...context, signal: new AbortController().signal }, undoing, { isHopeless })
    await clearPending(home)
    if (left !== undefined && end !== undefined)
      end = asNotUndone(end, { says: check.title, script: left.script, results: left.results })
  }
  return end
}

/** Runs an experiment while holding the lock of the lab. `command` is shown as the holder. */
export const runExperimentAlone = async (
  command: string,
  context: ExperimentContext,
  check: BehaviourCheck
): Promise<ExperimentEnd> => {
  const lock = await acquire(context.home.lock, command)
  try {
    return await runExperiment(context, check)
  } finally {
    await lock.release()
  }
}
