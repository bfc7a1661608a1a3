import { performance } from 'node:perf_hooks'
import { QuorateError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import type { Judgement } from '../../checks/judge/evaluate.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'
import { getMistakeScript } from '../../course/scripts.ts'
import { getSlowness } from '../../progress/store/testbed.ts'
import { runScript, runText } from '../../testbed/solving/run-script.ts'
import { groupMistakes } from './mistake-groups.ts'
import { type Observed, observeState, type ProofContext, passesChecks } from './observe.ts'
import { isFailure, judgeMistakes } from './proofs.ts'
import { nameMistakeState } from './states.ts'
import { recordState, undoChanges } from './undo-changes.ts'

export interface SolvedLab {
  /** The context is a function, because a rollback may have created controllers anew. */
  readonly context: () => ProofContext
  readonly rollBack: () => Promise<void>
  /** This callback gets the run that counts for a mistake or a group, while the controllers are in that state. */
  readonly onState: (observed: Observed) => Promise<void>
}

/** Makes mistakes, and runs the checks until each mistake is caught or the checks' time is over. */
const makeMistakes = async (
  context: ProofContext,
  lab: CourseLab,
  mistakes: readonly MistakeDefinition[]
): Promise<Observed> => {
  const { open, study, job } = context
  await recordState(open.controllers, job.signal)
  for (const { name, on } of mistakes) {
    await runScript(open, getMistakeScript(lab, name), on, study.values, job.signal)
  }
  const expected = mistakes.flatMap(({ fails }) => fails)
  const experiments = lab.checks.filter(isExperiment).map(({ id }) => id)
  const awaited = expected.filter((id) => !experiments.includes(id)).sort()
  const isEnough = (judgements: readonly Judgement[]): boolean => {
    const caught = judgements.filter(({ outcome }) => isFailure(outcome)).map(({ check }) => check.id)
    return caught.sort().join() === awaited.join()
  }
  const states = mistakes.map(({ name }) => nameMistakeState(name))
  const soon = await observeState(context, lab, states, { isEnough })
  return mistakes.length > 1 || areProved(mistakes, soon) ? soon : observeState(context, lab, states)
}

const areProved = (mistakes: readonly MistakeDefinition[], { result }: Observed): boolean =>
  judgeMistakes(mistakes, result).every(({ ok }) => ok)

/** Services get this many milliseconds, times the slowness, to recover, unless their checks allow more. */
const mendLimit = 30_000

/** The pause is in milliseconds. Checks take processor time from the services that have to recover. */
const pauseBetweenProbeRuns = 1000

/** Undoes mistakes in place, which is faster than a rollback. @returns whether all checks pass */
export const undoMistakes = async (
  context: ProofContext,
  lab: CourseLab,
  mistakes: readonly MistakeDefinition[]
): Promise<boolean> => {
  const { open, study, job, onPart } = context
  if (mistakes.some(({ undo }) => undo === false)) return false
  onPart({ kind: 'mend' })
  if (!(await undoChanges(open.controllers, job.signal))) return false
  try {
    for (const { name, on, undo } of mistakes) {
      if (undo) await runText(open, name, undo, on, study.values, job.signal)
    }
  } catch (error) {
    if (isScriptFailed(error)) return false
    throw error
  }
  const failed = lab.checks.filter(({ id }) => mistakes.some(({ fails }) => fails.includes(id)))
  const limit = Math.max(mendLimit, ...failed.map((check) => (isExperiment(check) ? 0 : (check.within ?? 0))))
  const until = performance.now() + limit * getSlowness(open)
  const isOver = (): boolean => performance.now() > until
  for (;;) {
    // A service may seem to have failed long ago although it was restarted just now.
    if (await passesChecks(context, lab, { isEnough: isOver })) return true
    if (isOver()) return false
    await pause(pauseBetweenProbeRuns, job.signal)
  }
}

const isScriptFailed = (error: unknown): boolean =>
  error instanceof QuorateError && (error.code === 'script-failed' || error.code === 'script-too-slow')

/** Makes mistakes on a solved lab, in groups if they can be told apart, and runs the checks after each group. */
export const proveMistakes = async (
  { context, rollBack, onState }: SolvedLab,
  lab: CourseLab,
  mistakes: readonly MistakeDefinition[]
): Promise<void> => {
  const experiments = new Set(lab.checks.filter(isExperiment).map(({ id }) => id))
  /**
   * These experiments caught a mistake since the last rollback. Undoing in place may have left something that only they
   * can see. The list is undefined while the lab is not solved.
   */
  let doubtful: readonly string[] | undefined = []
  let isRolledBack = true

  /** @returns whether the mistakes have their result. A group that is not proved has no result. */
  const prove = async (group: readonly MistakeDefinition[]): Promise<boolean> => {
    context().onPart({ kind: 'mistake', name: group.map(({ name }) => name).join(', ') })
    const caughtBy = group.flatMap(({ fails }) => fails).filter((id) => experiments.has(id))
    if (doubtful === undefined || caughtBy.some((id) => doubtful?.includes(id))) {
      await rollBack()
      doubtful = []
      isRolledBack = true
    }
    const [before, wasRolledBack] = [doubtful, isRolledBack]
    doubtful = undefined
    isRolledBack = false
    // An unproved single mistake gets a second try after a rollback, in case an earlier mistake left something behind.
    const mayTryAgain = group.length === 1 && !wasRolledBack
    const observed = await makeMistakes(context(), lab, group).catch((error: unknown) => {
      // One mistake may remove files that the script of another mistake needs.
      if ((mayTryAgain || group.length > 1) && isScriptFailed(error)) return undefined
      throw error
    })
    if (observed === undefined) return mayTryAgain && prove(group)
    const isProved = areProved(group, observed)
    if (!isProved && mayTryAgain) return prove(group)
    const counts = isProved || group.length === 1
    if (counts) await onState(observed)
    if ((isProved || !counts) && (await undoMistakes(context(), lab, group))) doubtful = [...before, ...caughtBy]
    return counts
  }

  // A group that is not proved is split in halves, down to single mistakes.
  const proveAll = async (group: readonly MistakeDefinition[]): Promise<void> => {
    if (await prove(group)) return
    const middle = Math.ceil(group.length / 2)
    await proveAll(group.slice(0, middle))
    await proveAll(group.slice(middle))
  }
  for (const group of groupMistakes({ checks: lab.checks, mistakes: [...mistakes] })) await proveAll(group)
}
