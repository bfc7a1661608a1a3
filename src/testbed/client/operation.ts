import type { LogEntry } from '../../checks/outages/log.ts'

export type Log = (entry: LogEntry) => void

/** An operation is one kind of request that the client repeats. */
export interface Operation {
  /** The requests are this many milliseconds apart. */
  readonly period: number
  /** Makes one request. @throws if the request gets no right answer */
  perform(): Promise<void>
  /** Closes the connection at once, after a time-out and at the end. The next request opens a new connection. */
  drop(): void
  /** Closes the resources that outlive a time-out. */
  end?(): void
}

/** Makes a function that returns numbers that no other row or message of this testbed has had. */
export const createKeySource = (): (() => number) => {
  let last = Date.now() * 1000
  return () => {
    last += 1
    return last
  }
}
