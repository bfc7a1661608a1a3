import { waitForAll } from '../../base/all-of.ts'
import { Interrupted } from '../../base/errors.ts'
import { nodeNames } from '../../base/topology.ts'
import type { HostTrouble, Kept } from '../../checks/judge/experiment.ts'
import type { ExperimentPart } from '../../checks/judge/plan/parts.ts'
import type { Try } from '../../checks/judge/plan/verdict.ts'
import { listStepServices } from '../../course/used-services.ts'
import { findFencings } from '../inspect/fencings.ts'
import { type HostWatch, isEngineLost } from './host-watch.ts'
import { runUntilPassed } from './run-script.ts'
import { SharedRound } from './shared-round.ts'
import { type StepContext, StepRunner } from './steps.ts'

export interface TryContext extends Omit<StepContext, 'round'> {
  readonly watch: HostWatch
  /** A grade can roll back, so it need not wait until a damaged cluster comes back. */
  readonly isGrade: boolean
  readonly keptFor: (part: ExperimentPart) => Kept
}

type Damage = 'of-part' | 'anywhere'

export interface EndedTry extends Try {
  readonly part: ExperimentPart
  /** A fault or its consequences may still be there. After a failure of the lab host, the damage may be anywhere. */
  readonly damage: Damage | undefined
}

/** After a failed step, a grade waits this many milliseconds for the cluster. After that, a rollback is quicker. */
const undoLimitAfterFailure = 45_000

/** The log of a controller that hangs is awaited for this many milliseconds, times the slowness. */
const logLimit = 3000

const hasPassed = ({ result }: Try): boolean => result.end.kind === 'passed'

/**
 * Runs one part, or the parts of a shared round, and undoes the faults.
 * @throws Interrupted; outside a grade only after the faults were undone
 */
export const tryParts = async (context: TryContext, parts: readonly ExperimentPart[]): Promise<readonly EndedTry[]> => {
  const { watch, isGrade } = context
  const began = performance.now()
  const signal = AbortSignal.any([context.signal, watch.signal])
  const round = new SharedRound(parts)
  const runners = parts.map((part) => new StepRunner({ ...context, signal, round }, part, context.keptFor(part)))
  const tries = new Map<StepRunner, Try>()

  const findExcuse = ({ outcome, part }: StepRunner): HostTrouble | undefined => {
    if (hasPassed(outcome)) return undefined
    const stepsRun = part.steps.slice(0, outcome.result.steps.length)
    const defect = watch.findDefect(listStepServices(part.experiment.check, stepsRun))
    const mayBeLoad = isGrade && (outcome.trouble !== undefined || watch.wasOverloadedSince(began))
    return defect ?? (mayBeLoad ? 'overload' : undefined)
  }

  /** Runs the steps or their undoing, and asks the lab host whether the outcome counts. */
  const watched = async (runner: StepRunner, work: Promise<void>): Promise<Try> => {
    const error = await work.catch((thrown: unknown) => thrown)
    if (error !== undefined && !(error instanceof Interrupted) && !isEngineLost(error)) throw error
    const { outcome } = runner
    const trouble = (await watch.findTrouble()) ?? (isEngineLost(error) ? 'engine' : findExcuse(runner))
    return { ...outcome, trouble }
  }

  const damage = new Map<StepRunner, Damage>()
  const undoInGrade = async (runner: StepRunner, before: Try): Promise<void> => {
    const isLeftToRollback =
      before.trouble !== undefined ||
      before.final === 'failed-unit' ||
      (!hasPassed(before) && runner.part.round !== undefined)
    const limit = hasPassed(before) ? undefined : undoLimitAfterFailure
    const after = isLeftToRollback ? before : await watched(runner, runner.undo(signal, limit))
    if (after.trouble !== undefined) damage.set(runner, 'anywhere')
    else if (isLeftToRollback || after.result.end.kind === 'not-undone') damage.set(runner, 'of-part')
    // A failed step stays the reason, whatever happens afterwards.
    if (hasPassed(before)) tries.set(runner, after)
  }
  const undoForLearner = async (runner: StepRunner, before: Try | undefined): Promise<void> => {
    // The undoing has its own signal, because an interruption must not stop it.
    const uninterrupted = new AbortController().signal
    await watch.repair(uninterrupted)
    const after = await watched(runner, runner.undo(uninterrupted))
    const { end } = after.result
    const runOnce = (command: string) =>
      runUntilPassed({ ...context, signal: uninterrupted }, nodeNames, command, {}, logLimit, async () => true)
    const fencings = 'results' in end ? await findFencings(performance.now() - began, runOnce) : []
    const result = fencings.length === 0 ? after.result : { ...after.result, end: { ...end, fencings } }
    tries.set(runner, { ...after, result, trouble: before?.trouble ?? after.trouble })
  }

  try {
    await waitForAll(runners.map(async (runner) => tries.set(runner, await watched(runner, runner.run()))))
    if (isGrade && !context.signal.aborted) await waitForAll([...tries].map((entry) => undoInGrade(...entry)))
  } finally {
    if (!isGrade) await waitForAll(runners.map((runner) => undoForLearner(runner, tries.get(runner))))
  }
  if (context.signal.aborted) throw new Interrupted()
  return [...tries].map(([runner, outcome]) => ({ ...outcome, part: runner.part, damage: damage.get(runner) }))
}
