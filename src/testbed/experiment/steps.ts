// This module runs the steps of one try, and undoes them.

import { maskLogins } from '../../base/secrets/redact.ts'
import { isNodeName, type NodeName } from '../../base/topology.ts'
import {
  asNotUndone,
  type ExperimentEnd,
  judgeStepResults,
  type Kept,
  keepStepOutput,
  type StepResult,
  selectNodes
} from '../../checks/judge/experiment.ts'
import type { ExperimentPart, PartResult } from '../../checks/judge/plan/parts.ts'
import type { Try } from '../../checks/judge/plan/verdict.ts'
import type { ExperimentStep } from '../../course/schema/check.ts'
import { fillPlaceholders, fillText, type Values } from '../../course/variables.ts'
import { isBusyHost } from './budget.ts'
import { ClientSwitch } from './client-switch.ts'
import type { FailedStarts } from './failed-starts.ts'
import { FaultClock } from './fault-clock.ts'
import { isWrong, runUntilPassed, type ScriptContext } from './run-script.ts'
import type { SharedRound } from './shared-round.ts'
import { confirmStarts } from './started-units.ts'
import { type UndoFailure, type UndoLog, undoSteps } from './undo.ts'

export interface StepContext extends ScriptContext {
  readonly values: Values
  readonly failedStarts: FailedStarts
  readonly undoLog: UndoLog
  readonly round: SharedRound
  /** This callback runs before each step, with the step's index in the whole experiment. */
  readonly onStep: (part: ExperimentPart, index: number, kept: Kept) => void
  /** This callback runs when the faults are undone, and the last step only waits. */
  readonly onWaiting: () => void
}

export class StepRunner {
  readonly part: ExperimentPart
  readonly #context: StepContext
  readonly #clock = new FaultClock()
  readonly #client: ClientSwitch
  readonly #steps: PartResult['steps'][number][] = []
  readonly #durations: Record<string, number> = {}
  #kept: Kept
  #end: ExperimentEnd
  /** The cluster did not come back after this undo script. */
  #notUndone: UndoFailure | undefined
  /** A step could not start a unit, so it is no use waiting for the cluster. */
  #hasFailedStart = false
  #final: Try['final']
  #trouble: Try['trouble']

  constructor(context: StepContext, part: ExperimentPart, kept: Kept) {
    this.part = part
    this.#context = context
    this.#client = new ClientSwitch(context)
    this.#kept = kept
    this.#end = { kind: 'no-verdict', says: part.experiment.check.title, script: '', results: [] }
  }

  get outcome(): Try {
    const left = this.#notUndone
    const says = this.part.experiment.check.title
    const end = left ? asNotUndone(this.#end, { says, script: left.script, results: left.results }) : this.#end
    const result = { end, steps: this.#steps, durations: this.#durations, kept: this.#kept }
    return { result, final: this.#final, trouble: this.#trouble }
  }

  /** Runs the steps until a step does not pass. @throws Interrupted */
  async run(): Promise<void> {
    const { steps, offset } = this.part
    try {
      for (const [index, step] of steps.entries()) {
        if (step.onlyWaits && index === steps.length - 1) {
          await this.undo(this.#context.signal)
          if (this.#notUndone === undefined) this.#context.onWaiting()
        }
        if (!(await this.#runStep(step, offset + index))) return
      }
      this.#end = { kind: 'passed', ...(this.#client.longest && { measured: this.#client.longest }) }
    } finally {
      this.#client.close()
      this.#context.round.leave(this.part)
    }
  }

  /** @param within the time limit for the cluster to come back, in place of the usual limit */
  async undo(signal: AbortSignal, within?: number): Promise<void> {
    const { failedStarts, undoLog } = this.#context
    const began = performance.now()
    const scripts = this.part.steps.flatMap((step) => [step.run, step.undo]).join('\n')
    const isHopeless = async (): Promise<boolean> => this.#hasFailedStart || failedStarts.isAnyFinal(scripts, began)
    const [left] = await undoSteps({ ...this.#context, signal }, undoLog.stepsOf(this.part), { within, isHopeless })
    await undoLog.remove(this.part)
    this.#addDuration(this.part.round === undefined ? 'undo' : 'round/undo', began)
    if (left === undefined) return
    if (await isHopeless()) this.#final ??= 'failed-unit'
    this.#notUndone = left
  }

  #addDuration(name: string, began: number): void {
    this.#durations[name] = (this.#durations[name] ?? 0) + Math.round(performance.now() - began)
  }

  /** @returns whether the step has passed */
  async #runStep(step: ExperimentStep, index: number): Promise<boolean> {
    const { values, round, onStep } = this.#context
    const script = fillPlaceholders(step.run, values)
    const nodes = selectNodes(step.on, this.#kept)
    const fail = (kind: 'failed' | 'no-verdict', results: readonly StepResult[]): false => {
      const victim = this.#kept['victim']
      this.#end = { kind, says: fillText(step.says, values), victim, script, stepsPassed: index, results }
      return false
    }
    if (nodes === undefined) return fail('no-verdict', [])
    const began = performance.now()
    const seen = await round.runStep(this.part, step, () => {
      onStep(this.part, index, this.#kept)
      return this.#runScript(step, nodes, script, performance.now() - began)
    })
    this.#addDuration(step.name ?? String(index + 1), began)
    const results = this.#clock.stamp(step, this.#kept, seen)
    // An error may quote the login that has failed.
    this.#steps.push(
      results.map(({ node, exitCode, printed }) => ({
        node,
        exitCode: exitCode ?? null,
        printed: exitCode === 0 ? printed : maskLogins(printed)
      }))
    )
    const verdict = judgeStepResults(results)
    if (verdict === 'passed') {
      this.#kept = { ...keepStepOutput(this.#kept, step, results), ...this.#clock.note(step) }
      return true
    }
    const failures = results.filter(isWrong)
    const showsHarm = failures.some(({ printed }) => step.final !== undefined && printed.includes(step.final))
    if (verdict === 'failed' && (showsHarm || this.#client.hasLostData)) this.#final = 'harm'
    if (step.client === 'stop' && failures.every(isBusyHost)) this.#trouble = 'overload'
    return fail(verdict, failures)
  }

  /** @param waited milliseconds for which the step has waited for other labs */
  async #runScript(
    step: ExperimentStep,
    nodes: readonly NodeName[],
    script: string,
    waited: number
  ): Promise<readonly StepResult[]> {
    const context = this.#context
    if (step.undo !== undefined)
      await context.undoLog.add(this.part, {
        nodes: [...nodes],
        script: fillPlaceholders(step.undo, context.values),
        kept: this.#kept
      })
    const notServed = await this.#client.beforeStep(step, nodes)
    if (notServed) return nodes.map((node) => ({ node, stdout: '', ...notServed }))
    this.#kept = { ...this.#kept, ...(step.client === 'stop' && this.#client.variables) }
    const began = performance.now()
    const victims = script.includes('$victim') ? [this.#kept['victim'] ?? ''].filter(isNodeName) : []
    const isHopeless = async (failures: readonly StepResult[]): Promise<boolean> => {
      // While a fault is in place, a failed service is expected.
      if (step.phase === 'during' || judgeStepResults(failures) !== 'failed') return false
      const concerned = [...failures.map(({ node }) => node), ...victims]
      const isFinal = await context.failedStarts.isAnyFinal(step.units?.join(' ') ?? script, began, concerned)
      if (isFinal) this.#final = 'failed-unit'
      return isFinal
    }
    const results = await this.#client.judge(step, (variables) => {
      const limit = this.#clock.limitOf(step, context.slowness, step.sharedAs === undefined ? waited : 0)
      return runUntilPassed(context, nodes, script, { ...this.#kept, ...variables }, limit, isHopeless)
    })
    const failedUnits = step.phase === 'during' ? [] : await confirmStarts(context, nodes, script)
    this.#hasFailedStart = failedUnits.length > 0
    if (this.#hasFailedStart) this.#final = 'failed-unit'
    return results.map((result) => failedUnits.find(({ node }) => node === result.node) ?? result)
  }
}
