// The end of a rollback or a switch goes on behind the screens. A switch also closes the UI, and opens a new UI.

import type { Job, ProgressEvent } from '../../base/job.ts'
import { formatStep } from '../../engines/amounts.ts'
import type { Messages } from '../../i18n/messages.ts'
import { formatError } from '../frame/notice.ts'

/** The learner can change the language while the work goes on, so a notice is worded when it is shown. */
export type BackgroundNotice = (messages: Messages) => string | undefined

/** The disposal stops the work. The next command finishes that work. */
export interface BackgroundWork extends Disposable {
  /**
   * Returns when the work has ended, or earlier when the shells work. The rest of its progress, its result and its
   * failure are then notices.
   */
  runUntilShells(job: Job, work: (job: Job) => Promise<BackgroundNotice> | Promise<void>): Promise<void>
  /** A later UI gets the last notice that no UI has shown. Returns a function that ends the subscription. */
  subscribe(show: (notice: BackgroundNotice) => void): () => void
}

export const createBackgroundWork = (): BackgroundWork => {
  const closing = new AbortController()
  let listener: ((notice: BackgroundNotice) => void) | undefined
  let unshown: BackgroundNotice | undefined
  const announce = (notice: BackgroundNotice): void => {
    unshown = listener ? undefined : notice
    listener?.(notice)
  }
  return {
    runUntilShells: (job, work) => {
      const { promise, resolve, reject } = Promise.withResolvers<void>()
      const stopping = new AbortController()
      const stop = (): void => stopping.abort()
      if (job.signal.aborted) stop()
      job.signal.addEventListener('abort', stop)
      let announcedStep: string | undefined
      const report = (event: ProgressEvent): void => {
        if (!event.hasShells) {
          job.report(event)
          return
        }
        // The screen of the work aborts its job when it closes.
        job.signal.removeEventListener('abort', stop)
        resolve()
        const step = JSON.stringify([event.step, event.awaited, event.waits])
        if (step !== announcedStep) announce((messages) => formatStep(event, messages))
        announcedStep = step
      }
      void work({ ...job, report, signal: AbortSignal.any([stopping.signal, closing.signal]) }).then(
        (result) => {
          // Work without a result removes its last notice, which would hide the notices of the lab.
          if (result || announcedStep) announce(result || (() => undefined))
          resolve()
        },
        (error: unknown) => (announcedStep ? announce((messages) => formatError(error, messages)) : reject(error))
      )
      return promise
    },
    subscribe: (show) => {
      listener = show
      if (unshown) announce(unshown)
      return () => {
        listener = undefined
      }
    },
    [Symbol.dispose]: () => closing.abort()
  }
}
