import { useEffect, useRef, useState } from 'react'
import { Interrupted } from '../../base/errors.ts'
import type { ProgressStep } from '../../base/job.ts'
import type { FaultRun } from '../../testbed/faults/fault-run.ts'
import type { FaultOrder } from '../../testbed/faults/menu.ts'
import type { FaultReport } from '../../testbed/faults/report.ts'
import { useUi } from '../frame/ui.ts'
import { useWork } from '../work/useWork.ts'

export interface FaultControl {
  /** With `faulty`, faults are in place. With `over`, they were taken away, and the report has what happened. */
  readonly phase: 'idle' | 'working' | 'faulty' | 'over'
  readonly report: FaultReport | undefined
  /** The phase `working` is at this step. */
  readonly step: ProgressStep | undefined
  readonly error: unknown
  readonly cause: (order: FaultOrder) => void
  readonly repair: (onDone: (report: FaultReport | undefined) => void) => void
  readonly interrupt: () => void
}

/** Causes faults on the controllers, and takes them away. No fault outlives the component. */
export const useFaultRun = (): FaultControl => {
  const { machines, say } = useUi()
  const { work, begin, stop } = useWork()
  const run = useRef<FaultRun>(undefined)
  const [report, setReport] = useState<FaultReport>()
  const [connectionError, setConnectionError] = useState<unknown>()
  useEffect(() => void machines.get().catch(setConnectionError), [machines])
  useEffect(
    () => () => void run.current?.end({ report: () => undefined, signal: AbortSignal.abort() }).catch(() => undefined),
    []
  )
  const isWorking = work?.kind === 'running'
  const failure = work?.kind === 'failed' && !(work.error instanceof Interrupted) ? work.error : undefined
  return {
    phase: isWorking ? 'working' : run.current ? 'faulty' : report ? 'over' : 'idle',
    report,
    step: work?.steps.at(-1)?.step,
    error: failure ?? connectionError,
    cause: (order) =>
      begin(
        async (job) => {
          if (run.current === undefined) setReport(undefined)
          run.current ??= await (await machines.get()).beginFaults(order, job, setReport)
          await run.current.cause(order, job)
        },
        () => say(undefined)
      ),
    repair: (onDone) => {
      let last: FaultReport | undefined
      begin(
        async (job) => {
          const ending = run.current?.end(job)
          run.current = undefined
          last = await ending
          setReport(last)
          say(undefined)
        },
        () => onDone(last)
      )
    },
    interrupt: stop
  }
}
