import { useCallback, useEffect, useRef, useState } from 'react'
import { Interrupted } from '../../base/errors.ts'
import type { CheckResult, LabResult } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { ExperimentCheck } from '../../course/schema/check.ts'
import type { ExperimentEvent } from '../../testbed/experiment/events.ts'
import { useUi } from '../frame/ui.ts'
import { useClock } from '../frame/useClock.ts'
import { applyEvent, type RunningExperiment, updateExperiments } from './experiment.ts'

export interface Experiments {
  readonly running: RunningExperiment | undefined
  readonly results: readonly CheckResult[]
  /** Drops the results of experiments whose needs are no longer met, by the latest results of the checks. */
  readonly dropOutdated: (latest: LabResult) => void
  /** Runs experiments in turn, until an experiment does not pass. */
  readonly run: (checks: readonly ExperimentCheck[], onBegin: (check: ExperimentCheck) => void) => void
  /** Stops the running experiment, which restores the cluster first. */
  readonly stop: () => void
}

/** Runs experiments of a lab, one at a time. */
export const useExperiments = (lab: CourseLab): Experiments => {
  const ui = useUi()
  const [running, setRunning] = useState<RunningExperiment>()
  const [results, setResults] = useState<readonly CheckResult[]>([])
  const began = useRef(0)
  // A screen reader would read the time out each second.
  const now = useClock(running !== undefined && !ui.paint.spoken)
  const stop = useRef<AbortController>(undefined)
  useEffect(() => () => stop.current?.abort(), [])
  const dropOutdated = useCallback(
    (latest: LabResult): void => setResults((before) => sameOr(before, updateExperiments(lab, before, latest))),
    [lab]
  )

  const perform = async (
    checks: readonly ExperimentCheck[],
    onBegin: (check: ExperimentCheck) => void,
    { signal }: AbortController
  ): Promise<void> => {
    const onEvent = (event: ExperimentEvent): void => setRunning((before) => before && applyEvent(before, event))
    let known = results
    for (const [index, check] of checks.entries()) {
      const passed = known.flatMap(({ id, outcome }) => (outcome === 'pass' ? [id.slice(lab.id.length + 1)] : []))
      // An earlier experiment of the list may have needed this experiment.
      if (index > 0 && passed.includes(check.id)) continue
      began.current = Date.now()
      setRunning({ check, now: check, begun: 0, sentences: {}, elapsed: 0, isStopping: false })
      onBegin(check)
      const machines = await ui.machines.get()
      const run = await machines.experiment(lab, check, ui.language.locale, signal, onEvent, passed)
      known = updateExperiments(lab, known, run.result)
      setResults(known)
      await run.note()
      ui.refreshProgress()
      const { outcome } = known.find(({ id }) => id === `${lab.id}.${check.id}`) ?? {}
      if (signal.aborted || outcome !== 'pass') return
    }
  }
  return {
    running: running && { ...running, elapsed: now - began.current },
    results,
    dropOutdated,
    run: (checks, onBegin) => {
      if (stop.current !== undefined) return
      const own = new AbortController()
      stop.current = own
      perform(checks, onBegin, own)
        .catch((error: unknown) => {
          if (!(error instanceof Interrupted)) ui.sayProblem(error)
        })
        .finally(() => {
          stop.current = undefined
          setRunning(undefined)
          ui.recheck.outdate()
        })
    },
    stop: () => {
      stop.current?.abort()
      setRunning((before) => before && { ...before, isStopping: true })
    }
  }
}

/** Equal results stay the same object, so that nothing is drawn again. */
const sameOr = (before: readonly CheckResult[], after: readonly CheckResult[]): readonly CheckResult[] =>
  before.length === after.length && before.every((result) => after.includes(result)) ? before : after
