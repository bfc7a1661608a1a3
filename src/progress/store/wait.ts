import { Interrupted } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'

/**
 * Calls a function repeatedly until it returns a value, or until the limit (milliseconds) is over.
 * @returns the answer, or undefined at the limit.
 * @throws Interrupted when the signal aborts.
 */
export const waitFor = async <T>(
  ask: () => Promise<T | undefined>,
  limits: { readonly limit: number; readonly interval: number; readonly signal: AbortSignal }
): Promise<T | undefined> => {
  const until = Date.now() + limits.limit
  for (;;) {
    if (limits.signal.aborted) throw new Interrupted()
    const askedAt = Date.now()
    const answer = await ask()
    if (answer !== undefined || Date.now() >= until) return answer
    // A slow question is also expensive, so it is asked less often.
    await pause(Math.max(limits.interval, Math.min(Date.now() - askedAt, 1000)), limits.signal)
  }
}
