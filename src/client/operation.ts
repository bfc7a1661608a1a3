import type { LogEntry } from './measure/log.ts'

export type Log = (entry: LogEntry) => void

/** One kind of request that the client repeats. */
export interface Operation {
  /** The time from one to the next, ms. */
  readonly period: number
  /** Makes one request. @throws where it is not answered rightly */
  perform(): Promise<void>
  /** Closes its connection at once, after a time-out and at the end. The next request opens a new one. */
  drop(): void
  /** Closes what outlives a time-out. */
  end?(): void
}

/** Returns numbers that no other row or message of this lab has had. */
export const createKeySource = (): (() => number) => {
  let last = Date.now() * 1000
  return () => {
    last += 1
    return last
  }
}
