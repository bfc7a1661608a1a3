import { isDeepStrictEqual } from 'node:util'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { ProgressEvent } from '../../base/job.ts'
import { concealCheck } from '../../checks/judge/conceal.ts'
import type { LabResult, Remark } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import { useUi } from '../frame/ui.ts'
import { type RunFacts, watchLab } from './watch.ts'

/** The last results of a lab's checks stay when the machines cannot be reached any more. */
export interface CheckState {
  /** The snapshot that the lab starts from is being saved, so all controllers are frozen for a moment. */
  readonly isKeeping: boolean
  /** The checks wait for this step: the packages of the lab, or the services after a rollback. */
  readonly progress?: ProgressEvent
  readonly result: LabResult | undefined
  /** These checks have passed before, and fail in the result while the machine is overloaded. */
  readonly doubtful?: readonly string[] | undefined
  /** An outdated result has no causes, but has the start of its run, in milliseconds since 1970. */
  readonly outdatedRunAt?: number | undefined
  /** The remarks are from the last time that the lab passed. */
  readonly remarks?: readonly Remark[] | undefined
  readonly problem: unknown
}

const nothing: CheckState = { isKeeping: false, result: undefined, problem: undefined }

/** Durations differ each time, and do not show. */
const withoutDurations = (result: LabResult | undefined): unknown => ({
  ...result,
  checks: result?.checks.map((check) => ({ ...check, durationMs: 0 }))
})

/** Returns the state after a run. Equal results stay the same object, so that nothing is drawn again. */
const afterRun = (before: CheckState, result: LabResult, { began, isOutdated, doubtful }: RunFacts): CheckState => {
  const isSame = isDeepStrictEqual(withoutDurations(before.result), withoutDurations(result))
  const after: CheckState = {
    isKeeping: false,
    result: isSame ? before.result : result,
    doubtful: doubtful.length > 0 ? doubtful : undefined,
    outdatedRunAt: isOutdated ? began : undefined,
    remarks: before.remarks,
    problem: undefined
  }
  return isDeepStrictEqual(before, after) ? before : after
}

const withoutCauses = (state: CheckState): CheckState =>
  state.result === undefined || state.outdatedRunAt === undefined
    ? state
    : { ...state, result: { ...state.result, checks: state.result.checks.map(concealCheck) } }

/** Runs the checks of a lab again and again while they are wanted. */
export const useChecks = (lab: CourseLab, isWanted: boolean): CheckState => {
  const { machines, language, pause, recheck, keyboard, refreshProgress } = useUi()
  const { locale } = language
  const [state, setState] = useState(nothing)
  const lastRunAt = useRef<number>(undefined)
  useEffect(
    () => recheck.subscribe(() => setState((before) => ({ ...before, outdatedRunAt: lastRunAt.current }))),
    [recheck]
  )
  // A run that was stopped still has to end before the next run begins.
  const last = useRef(Promise.resolve())
  useEffect(() => {
    if (!isWanted) return
    const stop = new AbortController()
    const watching = async (): Promise<void> =>
      watchLab({
        machines,
        lab,
        locale,
        pause,
        recheck,
        isTyping: keyboard.isInUse,
        signal: stop.signal,
        onProgress: (progress) =>
          setState((before) => (isDeepStrictEqual(before.progress, progress) ? before : { ...nothing, progress })),
        onKeeping: (isKeeping) => setState((before) => ({ ...before, isKeeping, problem: undefined })),
        onResult: (result, facts) => {
          lastRunAt.current = facts.began
          setState((before) => afterRun(before, result, facts))
        },
        onRemarks: (remarks) =>
          setState((before) => (isDeepStrictEqual(before.remarks ?? [], remarks) ? before : { ...before, remarks })),
        onNoted: refreshProgress,
        onProblem: (problem) => {
          setState(({ result }) => ({ isKeeping: false, result, outdatedRunAt: lastRunAt.current, problem }))
          // Another command may have opened another workspace.
          refreshProgress()
        }
      })
    last.current = last.current.then(watching)
    return () => stop.abort()
  }, [machines, lab, locale, pause, recheck, keyboard, refreshProgress, isWanted])
  return useMemo(() => withoutCauses(state), [state])
}
