import type { ProgressStep, Report } from '../../common/job.ts'
import type { TestbedConnection } from '../../lab/connection/connection.ts'

/** The connection of the UI to the lab. It is made when it is needed first, and again after a failure. */
export interface MachineAccess {
  get(): Promise<TestbedConnection>
  /** The connection, while there is one. */
  getSnapshot(): TestbedConnection | undefined
  /** The present step of an interrupted command, which has to be finished before the connection is made. */
  getStep(): ProgressStep | undefined
  /** Calls the listener when connection or step change. Returns a function that ends the subscription. */
  subscribe(listener: () => void): () => void
  /** Closes the connection. The next `get` makes a new one. */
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
  /** Counts the attempts to connect: results of earlier ones are ignored. */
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
    getSnapshot: () => connection,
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
      // A lab that could not be reached has no connection to close.
      const made = await dropped?.catch(() => undefined)
      await made?.close()
    }
  }
}
