import { setTimeout } from 'node:timers/promises'
import { Interrupted } from './errors.ts'

/** Waits for so many milliseconds. @throws Interrupted when the signal aborts */
export const pause = async (milliseconds: number, signal: AbortSignal): Promise<void> => {
  try {
    await setTimeout(milliseconds, undefined, { signal })
  } catch {
    throw new Interrupted()
  }
}
