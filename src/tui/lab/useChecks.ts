import { isDeepStrictEqual } from 'node:util'
import { useEffect, useRef, useState } from 'react'
import type { LabResult, Remark } from '../../check/outcome.ts'
import type { ProgressEvent } from '../../common/job.ts'
import type { CourseLab } from '../../course/course.ts'
import { useUi } from '../frame/ui.ts'
import { watchLab } from './watch.ts'

/** The results of a lab's checks. The last ones stay when the machines cannot be reached any more. */
export interface CheckState {
  /** The snapshot that the lab starts from is being saved: all controllers are frozen for a moment. */
  readonly isKeeping: boolean
  /** How far the packages of the lab are, before the first result. */
  readonly packages?: ProgressEvent
  readonly result: LabResult | undefined
  /** Checks that pass in the result, but have failed since, while the machine was overloaded. */
  readonly doubtful?: readonly string[]
  /** From the last time that the lab passed. */
  readonly remarks?: readonly Remark[] | undefined
  readonly problem: unknown
}

const nothing: CheckState = { isKeeping: false, result: undefined, problem: undefined }

/** Durations differ each time, and do not show. */
const withoutDurations = (result: LabResult | undefined): unknown => ({
  ...result,
  checks: result?.checks.map((check) => ({ ...check, durationMs: 0 }))
})

/** The state after a run. Equal results stay the same object, so that nothing is drawn again. */
const afterRun = (before: CheckState, result: LabResult): CheckState => {
  const isSame = isDeepStrictEqual(withoutDurations(before.result), withoutDurations(result))
  return isSame && !before.isKeeping && before.problem === undefined && before.doubtful === undefined
    ? before
    : { isKeeping: false, result: isSame ? before.result : result, remarks: before.remarks, problem: undefined }
}

/** Runs the checks of a lab again and again while they are wanted. */
export const useChecks = (lab: CourseLab, isWanted: boolean): CheckState => {
  const { machines, language, pause, recheck, keyboard, refreshProgress } = useUi()
  const { locale } = language
  const [state, setState] = useState(nothing)
  // A run that was stopped still has to end before the next one begins.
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
        onPackages: (packages) => setState({ ...nothing, packages }),
        onKeeping: (isKeeping) => setState((before) => ({ ...before, isKeeping, problem: undefined })),
        onResult: (result) => setState((before) => afterRun(before, result)),
        onRemarks: (remarks) =>
          setState((before) => (isDeepStrictEqual(before.remarks ?? [], remarks) ? before : { ...before, remarks })),
        onDoubt: (doubtful) => setState((before) => ({ ...before, doubtful })),
        onNoted: refreshProgress,
        onProblem: (problem) => {
          setState(({ result }) => ({ isKeeping: false, result, problem }))
          // Another command may have opened another workspace.
          refreshProgress()
        }
      })
    last.current = last.current.then(watching)
    return () => stop.abort()
  }, [machines, lab, locale, pause, recheck, keyboard, refreshProgress, isWanted])
  return state
}
