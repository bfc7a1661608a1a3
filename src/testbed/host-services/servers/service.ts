import { setTimeout as pause } from 'node:timers/promises'

/**
 * A service on the lab host's address has one of these states:
 * - `running`: the service listens
 * - `waiting`: the address does not exist yet
 * - `blocked`: another program has the port, or the system forbids listening
 */
export const serviceStates = ['running', 'waiting', 'blocked'] as const
export type ServiceState = (typeof serviceStates)[number]

export interface Listener {
  /** Resolves when the listener no longer listens, for any reason. */
  readonly ended: Promise<unknown>
  close(): Promise<void>
}

/** The interval is in milliseconds. */
const retryInterval = 1000

/** `EADDRNOTAVAIL` means waiting, because the engine creates the testbed's network when it starts, perhaps later. */
const stateAfter = (error: unknown): ServiceState =>
  error instanceof Error && 'code' in error && error.code === 'EADDRNOTAVAIL' ? 'waiting' : 'blocked'

/** Keeps a service listening until the signal aborts, and retries if the service cannot listen or stops listening. */
export const keepListening = async (
  listen: () => Promise<Listener>,
  onState: (state: ServiceState, error?: unknown) => void,
  signal: AbortSignal
): Promise<void> => {
  const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }))
  while (!signal.aborted) {
    try {
      const listener = await listen()
      onState('running')
      await Promise.race([listener.ended, aborted])
      await listener.close()
    } catch (error) {
      onState(stateAfter(error), error)
    }
    await pause(retryInterval, undefined, { signal }).catch(() => undefined)
  }
}
