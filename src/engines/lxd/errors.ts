import { setTimeout as pause } from 'node:timers/promises'
import { getHostSlowness } from '../host-slowness.ts'

/** The daemon understood the request and refused it, or an operation that it had begun failed. */
export class EngineRefusal extends Error {
  override readonly name = 'EngineRefusal'
  /** The status is an HTTP status, even for a failed operation. */
  readonly status: number

  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}

/** The daemon could not be reached, or the connection broke off. */
export class EngineUnreachable extends Error {
  override readonly name = 'EngineUnreachable'
  /** The code is the system's name for the reason: ENOENT, EACCES, ECONNREFUSED, ECONNRESET. */
  readonly code: string

  constructor(cause: unknown) {
    const code = getSystemCode(cause)
    super(code, { cause })
    this.code = code
  }
}

/** Returns the system's name for the reason of a failed connection. */
export const getSystemCode = (error: unknown): string =>
  error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : 'ECONNRESET'

/** Repeats a request while the daemon refuses it with a matching message. Limit and interval are in milliseconds. */
export const retryWhileRefused = async <T>(
  message: RegExp,
  { limit, interval }: { readonly limit: number; readonly interval: number },
  request: () => Promise<T>
): Promise<T> => {
  const until = Date.now() + limit * getHostSlowness()
  for (;;) {
    try {
      return await request()
    } catch (error) {
      if (!(error instanceof EngineRefusal) || !message.test(error.message) || Date.now() > until) throw error
      await pause(interval)
    }
  }
}
