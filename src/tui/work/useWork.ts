import { useEffect, useRef, useState } from 'react'
import { Interrupted } from '../../base/errors.ts'
import type { CardChange, Job } from '../../base/job.ts'
import { useUi } from '../frame/ui.ts'
import { addReport, endSteps, type SeenStep } from './steps.ts'

/** Work is a long operation that reports its progress. */
export type StartedWork =
  | {
      readonly kind: 'running'
      readonly steps: readonly SeenStep[]
      readonly began: number
      /** The person has asked to stop the work. */
      readonly isStopping: boolean
      /** Windows may ask for an administrator because of this change. */
      readonly cardChange?: CardChange
    }
  | { readonly kind: 'failed'; readonly steps: readonly SeenStep[]; readonly error: unknown }

export interface WorkControl {
  /** The work is undefined before the first operation, and after a success. */
  readonly work: StartedWork | undefined
  /** Begins an operation, one at a time. `onDone` is called after a success. */
  begin(task: (job: Job) => Promise<void>, onDone: () => void): void
  /** Asks the operation to stop. The operation tidies up first, and the next operation finishes or undoes the rest. */
  stop(): void
  /** Forgets a failure. */
  clear(): void
}

/** Runs one operation at a time. The operation stops when the component is removed. */
export const useWork = (): WorkControl => {
  const { signal } = useUi()
  const [work, setWork] = useState<StartedWork>()
  const stopping = useRef<AbortController>(undefined)
  useEffect(() => () => stopping.current?.abort(), [])
  return {
    work,
    begin: (task, onDone) => {
      const own = new AbortController()
      stopping.current = own
      setWork({ kind: 'running', steps: [], began: Date.now(), isStopping: false })
      const job: Job = {
        report: (event) =>
          setWork((before) =>
            before?.kind === 'running' ? { ...before, steps: addReport(before.steps, event, Date.now()) } : before
          ),
        onAdministratorPrompt: (cardChange) =>
          setWork((before) => (before?.kind === 'running' ? { ...before, cardChange } : before)),
        signal: AbortSignal.any([signal, own.signal])
      }
      task(job).then(
        () => {
          setWork(undefined)
          onDone()
        },
        (error: unknown) =>
          setWork((before) => ({
            kind: 'failed',
            steps: before?.kind === 'running' ? endSteps(before.steps, Date.now()) : [],
            // Errors after a stop are consequences of the stop.
            error: job.signal.aborted ? new Interrupted() : error
          }))
      )
    },
    stop: () => {
      stopping.current?.abort()
      setWork((before) => (before?.kind === 'running' ? { ...before, isStopping: true } : before))
    },
    clear: () => setWork(undefined)
  }
}
