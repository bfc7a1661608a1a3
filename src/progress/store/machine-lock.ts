import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Interrupted, QuorateError } from '../../base/errors.ts'
import { acquireLock, type Lock, makeLock } from './lock.ts'

/**
 * Binds a name in the abstract namespace of Unix sockets (unix(7)). Only one process can have the name, and the kernel
 * frees it when that process ends. No file can be left behind, or be replaced by another user's link.
 */
const bindName = (name: string): Promise<Lock | undefined> =>
  new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy())
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(undefined) : reject(error)
    )
    server.listen(`\0${name}`, () => resolve(makeLock(() => new Promise((done) => server.close(() => done())))))
    server.unref()
  })

/** On other systems than Linux, each user has a separate folder for temporary files, and separate boxes. */
const takeFile = async (name: string): Promise<Lock | undefined> => {
  try {
    return await acquireLock(join(tmpdir(), `${name}.lock`), name)
  } catch (error) {
    if (error instanceof QuorateError && error.code === 'lab-busy') return undefined
    throw error
  }
}

/** Takes a lock that all users of this machine share. @returns undefined if another process holds the lock */
export const tryMachineLock = (purpose: string): Promise<Lock | undefined> => {
  const name = `quorate-${purpose}`
  return process.platform === 'linux' ? bindName(name) : takeFile(name)
}

/** The interval is in milliseconds. */
const retryInterval = 200

/** Waits for a lock that all users of this machine share. @throws Interrupted */
export const waitForMachineLock = async (purpose: string, signal: AbortSignal): Promise<Lock> => {
  for (;;) {
    if (signal.aborted) throw new Interrupted()
    const lock = await tryMachineLock(purpose)
    if (lock !== undefined) return lock
    await pause(retryInterval, undefined, { signal }).catch(() => undefined)
  }
}
