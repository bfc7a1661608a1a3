import type { ProgressStep, Report } from '../../base/job.ts'
import type { TestbedConnection } from '../../testbed/connection/connection.ts'

/** The UI connects to the testbed when the connection is first needed, and again after a failure. */
export interface MachineAccess {
  get(): Promise<TestbedConnection>
  /** Returns the connection, while it exists. */
  getState(): TestbedConnection | undefined
  /** Returns the present step of an interrupted command, which has to be finished before the connection is made. */
  getStep(): ProgressStep | undefined
  /** Calls the listener when connection or step change. Returns a function that ends the subscription. */
  subscribe(listener: () => void): () => void
  /** Closes the connection. The next `get` makes a new connection. */
  drop(): Promise<void>
}

export const createAccess = (connect: (report: Report) => Promise<TestbedConnection>): MachineAccess => {
  const listeners = new Set<() => void>()
  let connecting: Promise<TestbedConnection> | undefined
  let connection: TestbedConnection | undefined
  let step: ProgressStep | undefined
  const update = (newConnection: TestbedConnection | undefined, newStep?: ProgressStep): void => {
    if (newConnection === connection && newStep === step) return
    connection = newConnection
    step = newStep
    for (const listener of listeners) listener()
  }
  /** The attempts to connect are counted, so that the results of earlier attempts can be ignored. */
  let attempt = 0
  const begin = (): Promise<TestbedConnection> => {
    attempt += 1
    const own = attempt
    const updateIfCurrent: typeof update = (...state) => {
      if (own === attempt) update(...state)
    }
    const result = connect((event) => updateIfCurrent(undefined, event.step))
    connecting = result
    result.then(
      (made) => updateIfCurrent(made),
      // The caller of `get` handles the error.
      () => updateIfCurrent(undefined)
    )
    return result
  }
  return {
    get: () => connecting ?? begin(),
    getState: () => connection,
    getStep: () => step,
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    drop: async () => {
      const dropped = connecting
      connecting = undefined
      attempt += 1
      update(undefined)
      // A testbed that could not be reached has no connection to close.
      const made = await dropped?.catch(() => undefined)
      await made?.[Symbol.asyncDispose]()
    }
  }
}
