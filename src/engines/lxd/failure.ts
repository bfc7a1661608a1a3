import { setTimeout as pause } from 'node:timers/promises'
import { environmentError, Interrupted, QuorateError } from '../../base/errors.ts'
import { EngineRefusal, EngineUnreachable, retryWhileRefused } from './errors.ts'

/** The engines give no error code for a full disk. */
const noSpacePattern = /no space left on device|disk quota exceeded/i

/** btrfs frees the space of deleted files with a delay. The times are in milliseconds. */
const fullRetry = { limit: 60_000, interval: 1000 }

/**
 * Repeats a call while the disk is full. Restoring one controller of a full pool frees the space for the next
 * controller, but btrfs frees that space only later.
 */
export const retryWhileFull = <T>(call: () => Promise<T>): Promise<T> =>
  retryWhileRefused(noSpacePattern, fullRetry, call)

/** A pool with a smaller free fraction counts as full, because btrfs reserves about a fortieth for itself. */
const littleSpace = 1 / 25

/** btrfs frees space when it commits, by default every 30 seconds. The time is in milliseconds. */
const commitInterval = 35_000

/**
 * Runs a call that frees space. If the pool was full before, the function then waits until btrfs has freed all
 * the space, because a service that starts earlier could still find the disk full.
 */
export const waitForFreedSpace = async (
  space: () => Promise<{ readonly free: number; readonly total: number }>,
  call: () => Promise<unknown>
): Promise<void> => {
  const before = await space()
  await call()
  if (before.free >= before.total * littleSpace) return
  let most = before.free
  for (let since = Date.now(); Date.now() - since < commitInterval; await pause(1000)) {
    const { free } = await space()
    if (free <= most) continue
    most = free
    since = Date.now()
  }
}

/** Turns an error of the client into an error for the user. Other errors stay unchanged. */
export const toUserError = (error: unknown): unknown => {
  if (error instanceof QuorateError || error instanceof Interrupted) return error
  if (error instanceof EngineUnreachable) {
    if (error.code === 'EACCES') return environmentError('engine-permission', {}, error)
    if (error.code === 'ENOENT' || error.code === 'ECONNREFUSED')
      return environmentError('engine-not-running', {}, error)
    if (error.code === 'ETIMEDOUT') return environmentError('engine-busy', {}, error)
    return environmentError('engine-lost', { detail: error.code }, error)
  }
  if (error instanceof EngineRefusal) {
    if (noSpacePattern.test(error.message)) return environmentError('engine-full', {}, error)
    return environmentError('engine-refused', { detail: error.message }, error)
  }
  return error
}

/** Runs calls to the engine. @throws errors for the user in place of the client's errors */
export const translateErrors = async <T>(call: () => Promise<T>): Promise<T> => {
  try {
    return await call()
  } catch (error) {
    throw toUserError(error)
  }
}
