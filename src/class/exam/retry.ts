import { QuorateError } from '../../base/errors.ts'

/** These milliseconds pass before each further try. Tries are few, as each holds the lock for `class recover`. */
const pauses = [5000, 30_000, 120_000] as const

/**
 * Repeats work for the items for which it has failed.
 * @param attempt returns the items that have failed again. If it throws an error of Quorate, all have failed
 * @returns the items that are left after the last try
 */
export const retryFailed = async <T>(
  failed: readonly T[],
  attempt: (left: readonly T[]) => Promise<readonly T[]>,
  wait: (milliseconds: number) => Promise<void>
): Promise<readonly T[]> => {
  let left = failed
  for (const milliseconds of pauses) {
    if (left.length === 0) break
    await wait(milliseconds)
    try {
      left = await attempt(left)
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
    }
  }
  return left
}
