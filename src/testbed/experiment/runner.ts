// This module runs the experiments of `check`, the UI, grades and proofs. The decisions are in src/checks/judge/plan.

import { join } from 'node:path'
import * as z from 'zod'
import { drawNodes } from '../../base/draw.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { describeStep, type Kept, toOutcome } from '../../checks/judge/experiment.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import {
  type ExperimentPart,
  type ExperimentResult,
  findNextPart,
  getProgress,
  joinPartResults,
  noProgress,
  type RunProgress
} from '../../checks/judge/plan/parts.ts'
import {
  addExperiments,
  type CheckedLabs,
  type ExperimentSelection,
  judgePlan,
  type Plan,
  type PlannedExperiment,
  type PlanStatus,
  planExperiments
} from '../../checks/judge/plan/plan.ts'
import {
  asSaved,
  chooseParts,
  isHarmless,
  isTouchedByOthers,
  needsRollback,
  type RunningPart
} from '../../checks/judge/plan/schedule.ts'
import { countTry, followsOtherLab, maxDisturbances } from '../../checks/judge/plan/verdict.ts'
import { reportExperiment } from '../../checks/judge/report.ts'
import type { Values } from '../../course/variables.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { acquireLock, type Lock } from '../../progress/store/lock.ts'
import { reloadManifest, type Testbed } from '../../progress/store/testbed.ts'
import { estimateGrade, readDurations, storeDurations } from './durations.ts'
import type { ExperimentEvent } from './events.ts'
import { FailedStarts } from './failed-starts.ts'
import { HostWatch, isEngineLost } from './host-watch.ts'
import type { ScriptContext } from './run-script.ts'
import { TimeLimits } from './time-limits.ts'
import { type EndedTry, type TryContext, tryParts } from './try.ts'
import { UndoLog } from './undo.ts'

/** A grade has saved this state of the controllers at its start. */
export interface SavedState {
  readonly restore: (testbed: Testbed) => Promise<unknown>
  /**
   * This key is set if the grade begins on the running cluster. Otherwise it begins with a restore, and so each later
   * restore gives an experiment the cluster that it would have met anyway.
   */
  readonly running?: { readonly hasLostServices: () => boolean } | undefined
  /** An interrupted run has made this progress. */
  readonly progress?: RunProgress | undefined
  readonly onProgress?: ((progress: RunProgress) => Promise<void> | undefined) | undefined
}

export interface RunOptions extends ExperimentSelection {
  readonly job: Job
  readonly onEvent?: ((event: ExperimentEvent) => void) | undefined
  /** The runner takes the testbed's lock in the name of this command. Without a name, the caller holds the lock. */
  readonly lockFor?: string
  /** With a saved state, experiments overlap, share reboots, and get a second try. The caller restores it last. */
  readonly saved?: SavedState
}

export interface RunResult {
  readonly report: CheckReport
  /** These experiments have run. Each has only the steps that were to run. */
  readonly results: readonly (ExperimentResult & PlannedExperiment)[]
}

class Runner {
  readonly #checked: CheckedLabs
  readonly #options: RunOptions
  readonly #plan: Plan
  readonly #watch: HostWatch
  readonly #undoLog: UndoLog
  readonly #limits = new TimeLimits()
  readonly #stop = new AbortController()
  readonly #running = new Map<ExperimentPart, RunningPart & { readonly ended: Promise<readonly EndedTry[]> }>()
  /** The set has the ids of the experiments that have begun or have a verdict, in that order. */
  readonly #numbered = new Set<string>()
  readonly #announced = new Set<string>()
  /** These labs have left damage in a fair try. */
  readonly #damagers = new Set<string>()
  /** A rollback was made for these labs. */
  readonly #rolledBackFor = new Set<string>()
  #testbed: Testbed
  #progress: RunProgress
  #history = asSaved
  #failedStarts: FailedStarts | undefined
  #lock: Lock | undefined
  /** The estimate is outdated after an interruption, and after a try that has to be repeated. */
  #isEstimateOutdated: boolean
  /** This promise resolves when a running part makes room for the next part. */
  #hasRoom = Promise.withResolvers<readonly EndedTry[]>()

  constructor(testbed: Testbed, checked: CheckedLabs, options: RunOptions) {
    this.#testbed = testbed
    this.#checked = checked
    this.#options = options
    this.#plan = planExperiments(checked, options)
    this.#watch = new HostWatch(testbed)
    this.#undoLog = new UndoLog(testbed.home)
    this.#progress = options.saved?.progress ?? noProgress
    this.#isEstimateOutdated = options.saved?.progress !== undefined
    for (const { id } of this.#plan) if (id in this.#progress.parts) this.#numbered.add(id)
  }

  get #isGrade(): boolean {
    return this.#options.saved !== undefined
  }

  get #scriptContext(): ScriptContext {
    const signal = AbortSignal.any([this.#options.job.signal, this.#stop.signal])
    return { controllers: this.#testbed.controllers, slowness: this.#limits.slowness, signal }
  }

  async run(): Promise<RunResult> {
    const ends = (): readonly Promise<readonly EndedTry[]>[] => [...this.#running.values()].map(({ ended }) => ended)
    try {
      for (;;) {
        this.#hasRoom = Promise.withResolvers()
        const { status, results } = this.#readStatus()
        if (status.ready.length === 0) return { report: addExperiments(this.#checked, status), results }
        const parts = this.#choose(status.ready.flatMap((experiment) => findNextPart(experiment, this.#progress) ?? []))
        if (parts.length > 0) await this.#start(parts)
        else for (const ended of await Promise.race([...ends(), this.#hasRoom.promise])) await this.#count(ended)
      }
    } finally {
      this.#stop.abort()
      await Promise.allSettled(ends())
      this.#watch.close()
      await this.#lock?.release()
    }
  }

  /** Reads the status of the plan, and also announces the new verdicts. */
  #readStatus(): { readonly status: PlanStatus; readonly results: RunResult['results'] } {
    const results: RunResult['results'][number][] = []
    const status = judgePlan(this.#plan, {
      runsAfterDamage: () => this.#isGrade,
      resultOf: (experiment) => {
        const result = joinPartResults(experiment, this.#progress)
        if (result !== undefined) results.push({ ...experiment, ...result })
        return result
      }
    })
    for (const judged of status.judged.filter(({ id }) => !this.#announced.has(id))) {
      const { id, lab } = judged
      this.#announced.add(id)
      this.#numbered.add(id)
      this.#options.onEvent?.({
        kind: 'verdict',
        lab,
        result: reportExperiment(lab, judged, this.#checked.localization)
      })
    }
    return { status, results }
  }

  #choose(ready: readonly ExperimentPart[]): readonly ExperimentPart[] {
    const watch = this.#watch
    const mayOverlap = this.#isGrade && !watch.signal.aborted && !watch.isOverloaded
    if (this.#running.size > 0 && !mayOverlap) return []
    return this.#isGrade
      ? chooseParts(ready, [...this.#running.values()], this.#progress, this.#history)
      : ready.slice(0, 1)
  }

  /** Repairs the lab host, rolls back if that is due, and measures the speed. No experiment runs meanwhile. */
  async #prepare(parts: readonly ExperimentPart[]): Promise<void> {
    const { job, saved, lockFor } = this.#options
    if (lockFor !== undefined) this.#lock ??= await acquireLock(this.#testbed.home.lock, lockFor)
    const isRetry = parts.some(({ id }) => id in this.#progress.parts)
    let mustRestore = parts.some((part) => needsRollback(this.#history, part, this.#progress))
    for (let count = 1; ; count += 1) {
      await this.#watch.repair(job.signal)
      let isLost = false
      if (saved !== undefined && mustRestore) {
        await this.#undoLog.clear()
        await saved.restore(this.#testbed).catch((error: unknown) => {
          isLost = isEngineLost(error)
          if (!isLost && (job.signal.aborted || !this.#watch.signal.aborted)) throw error
        })
        this.#testbed = await reloadManifest(this.#testbed)
        this.#history = asSaved
        this.#noteRollback(parts)
      }
      await this.#limits.update(this.#testbed, job, { isGrade: this.#isGrade, isRetry })
      const trouble = isLost ? 'engine' : await this.#watch.findTrouble()
      if (trouble === undefined) return
      if (count === maxDisturbances) throw environmentError('host-trouble', { trouble })
      mustRestore = true
    }
  }

  async #tellEstimate(): Promise<void> {
    this.#isEstimateOutdated = false
    const left = this.#plan.filter(({ id }) => !this.#announced.has(id))
    const durations = await readDurations(this.#testbed.home)
    const milliseconds = estimateGrade(left, durations, this.#limits.slowness, this.#progress)
    this.#options.onEvent?.({ kind: 'estimate', milliseconds })
  }

  async #drawVictims({ id, round, experiment: { check } }: ExperimentPart): Promise<void> {
    const { victims } = this.#progress
    if ((check.faults ?? check.use) === undefined || (round ?? id) in victims) return
    const drawn = await drawVictims(this.#testbed.home, this.#checked.localization.values, round ?? check.id)
    this.#progress = { ...this.#progress, victims: { ...victims, [round ?? id]: drawn } }
  }

  async #start(parts: readonly ExperimentPart[]): Promise<void> {
    const { onEvent } = this.#options
    const { localization } = this.#checked
    if (this.#running.size === 0) await this.#prepare(parts)
    if (this.#isGrade && this.#isEstimateOutdated) await this.#tellEstimate()
    for (const part of parts) await this.#drawVictims(part)
    await this.#options.saved?.onProgress?.(this.#progress)
    this.#failedStarts ??= await FailedStarts.ignoringPresent(() => this.#scriptContext)
    this.#history = { ...this.#history, parts: [...this.#history.parts, ...parts.filter((part) => !isHarmless(part))] }
    for (const { experiment } of parts.filter(({ offset }) => offset === 0)) {
      const at = [...this.#numbered.add(experiment.id)].indexOf(experiment.id) + 1
      onEvent?.({ kind: 'begin', experiment, at, of: this.#plan.length })
    }
    if (parts[0]?.round !== undefined) onEvent?.({ kind: 'round', experiments: parts.map((part) => part.experiment) })
    const context: TryContext = {
      ...this.#scriptContext,
      values: localization.values,
      failedStarts: this.#failedStarts,
      undoLog: this.#undoLog,
      watch: this.#watch,
      isGrade: this.#isGrade,
      keptFor: ({ id, round, experiment }): Kept => ({
        ...getProgress(this.#progress, experiment).result?.kept,
        ...this.#progress.victims[round ?? id]
      }),
      onStep: ({ experiment }, index, { victim }) => {
        const step = experiment.check.experiment[index]
        if (step === undefined) return
        const says = describeStep(step.says, step.keep === 'victim' ? undefined : victim, localization)
        onEvent?.({ kind: 'step', experiment, index, says, victim, isInternal: step.internal === true })
      },
      onWaiting: () => {
        for (const part of parts) this.#running.set(part, { part, isWaiting: true, ended })
        this.#hasRoom.resolve([])
      }
    }
    const ended = tryParts(context, parts)
    // The loop may be starting another part just then, and gets the error afterwards.
    ended.catch(() => undefined)
    for (const part of parts) this.#running.set(part, { part, isWaiting: false, ended })
  }

  #noteRollback(next: readonly ExperimentPart[]): void {
    for (const lab of this.#damagers) this.#rolledBackFor.add(lab)
    for (const part of next) {
      const { failures, isExcused } = getProgress(this.#progress, part)
      if (failures > 0 && !isExcused && !this.#isUnfair(part)) this.#rolledBackFor.add(part.experiment.lab.id)
    }
  }

  #isUnfair(part: ExperimentPart): boolean {
    const running = this.#options.saved?.running
    if (running === undefined) return false
    const rollback = { neededBy: [...this.#rolledBackFor], hasLostServices: running.hasLostServices() }
    return followsOtherLab(rollback, part, getProgress(this.#progress, part))
  }

  async #count({ part, damage, ...outcome }: EndedTry): Promise<void> {
    const { id, lab, check } = part.experiment
    this.#running.delete(part)
    const isAlone = !isTouchedByOthers(this.#history, part)
    const isUnfair = this.#isUnfair(part)
    const next = countTry(getProgress(this.#progress, part), outcome, { isGrade: this.#isGrade, isAlone, isUnfair })
    if (damage !== undefined && !isUnfair && !next.isExcused) this.#damagers.add(lab.id)
    this.#progress = { ...this.#progress, parts: { ...this.#progress.parts, [part.id]: next } }
    if (damage === 'of-part') this.#history = { ...this.#history, damagedBy: [...this.#history.damagedBy, part] }
    if (damage === 'anywhere') this.#history = { ...this.#history, hadHostTrouble: true }
    await this.#options.saved?.onProgress?.(this.#progress)
    const whole = joinPartResults(part.experiment, this.#progress)
    if (whole?.end.kind === 'passed') await storeDurations(this.#testbed.home, { [id]: whole.durations })
    if (next.result !== undefined && whole === undefined) this.#options.onEvent?.({ kind: 'awaits-round', id })
    if (next.result !== undefined) return
    this.#isEstimateOutdated = true
    const { end } = outcome.result
    const judged = { judgement: { check, outcome: toOutcome(end), end }, durationMs: 0 }
    const result = reportExperiment(lab, judged, this.#checked.localization)
    this.#options.onEvent?.({ kind: 'retry', id, trouble: outcome.trouble, result })
  }
}

/** @throws Interrupted; without a saved state only after all faults were undone */
export const runExperiments = (testbed: Testbed, checked: CheckedLabs, options: RunOptions): Promise<RunResult> =>
  new Runner(testbed, checked, options).run()

const attemptsSchema = z.record(z.string(), z.int().min(0))

/** Counts one more attempt at a check, and draws its victims in an order of this learner's own. */
export const drawVictims = async (home: Home, values: Values, check: string): Promise<Kept> => {
  const file = join(home.folder, 'experiments.json')
  // The count only varies the victims, so a damaged file must not stop an experiment.
  const attempts = new Map(Object.entries((await readJson(file, attemptsSchema).catch(() => undefined)) ?? {}))
  const attempt = attempts.get(check) ?? 0
  await writeJson(file, Object.fromEntries(attempts.set(check, attempt + 1)))
  return drawNodes(check, { seed: JSON.stringify(values), attempt })
}
