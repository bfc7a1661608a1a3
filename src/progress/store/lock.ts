// A lock is a file that names its process. Node has no `flock`, and libraries call a lock stale after some seconds:
// the command after a kill would have to wait, and a long synchronous step could lose a lock that it still holds.

import { randomBytes } from 'node:crypto'
import { link, mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import * as z from 'zod'
import { environmentError, isSystemError, type QuorateError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import { guardStateWrite, isMissing, isSameFile } from './files.ts'
import { getOwnMark, isAlive } from './liveness.ts'

const holderSchema = z.object({
  pid: z.int().positive(),
  /** The mark distinguishes the process from a later process with the same id: see `getOwnMark`. */
  born: z.string().min(1),
  command: z.string().max(200),
  since: z.string(),
  /** The lock was taken at this path. A copied home has the file, too, and must not end the original's process. */
  path: z.string().optional(),
  /** The user did not start the process, so other commands wait for it and are not refused. */
  isAutomatic: z.literal(true).optional()
})

export type Holder = z.infer<typeof holderSchema>

/** `await using` releases a lock at the end of its scope. */
export interface Lock extends AsyncDisposable {
  /** Releases the lock earlier. A second call is harmless. */
  release(): Promise<void>
}

export const makeLock = (release: () => Promise<void>): Lock => ({ release, [Symbol.asyncDispose]: release })

const read = async (path: string): Promise<{ text: string; holder: Holder | undefined } | undefined> => {
  let text: string
  try {
    text = await readFile(path, 'utf8')
  } catch (error) {
    if (isMissing(error)) return undefined
    throw environmentError('file-unreadable', { path, detail: String(error) }, error)
  }
  try {
    const { path: takenAt = path, ...holder } = holderSchema.parse(JSON.parse(text))
    const isCopy =
      takenAt !== path &&
      (await readFile(takenAt, 'utf8').catch(() => undefined)) === text &&
      !(await isSameFile(dirname(takenAt), dirname(path)))
    return { text, holder: isCopy ? undefined : holder }
  } catch {
    return { text, holder: undefined }
  }
}

/** Finds the process that holds a lock, if that process still runs. */
export const findHolder = async (path: string): Promise<Holder | undefined> => {
  const found = await read(path)
  return found?.holder !== undefined && (await isAlive(found.holder)) ? found.holder : undefined
}

/** Tries once. Replaces the lock of a process that has ended. @returns the lock, or the process that holds it */
const takeLock = async (path: string, command: string, isAutomatic?: true): Promise<Lock | Holder> => {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  const unique = `${path}.${process.pid}.${randomBytes(6).toString('hex')}`
  const holder: Holder = {
    pid: process.pid,
    born: await getOwnMark(),
    command,
    since: new Date().toISOString(),
    path,
    isAutomatic
  }
  const text = JSON.stringify(holder)
  try {
    // Readable for all users, so that they see who holds the lock.
    await writeFile(unique, text, { mode: 0o644 })
    for (;;) {
      try {
        // A link appears together with its content, and only one process can create it.
        await link(unique, path)
        return makeLock(async () => {
          if ((await read(path))?.text === text) await rm(path, { force: true })
        })
      } catch (error) {
        if (!(isSystemError(error) && error.code === 'EEXIST')) throw error
      }
      const found = await read(path)
      if (found === undefined) continue
      if (found.holder !== undefined && (await isAlive(found.holder))) return found.holder
      const rival = await discardStale(path, found.text, command)
      if (rival !== undefined) return rival
    }
  } finally {
    await rm(unique, { force: true })
  }
}

/**
 * Removes the lock of a process that has ended. A second lock lets only one process do so at a time, because another
 * process could remove the new lock that has taken the place meanwhile.
 * @returns the other process, if another process is removing the lock just now
 */
const discardStale = async (path: string, staleText: string, command: string): Promise<Holder | undefined> => {
  const turn = await takeLock(`${path}.stale`, command)
  if (!isLock(turn)) return turn
  await using _turn = turn
  if ((await read(path))?.text === staleText) await rm(path, { force: true })
  return undefined
}

const tryAcquire = (path: string, command: string): Promise<Lock | Holder> =>
  guardStateWrite(path, () => takeLock(path, command))

const isLock = (result: Lock | Holder): result is Lock => 'release' in result

/** Tries until it has the lock. `whenHeld` runs after each failed try: it waits, or throws to give up. */
const keepTrying = async (path: string, command: string, whenHeld: (by: Holder) => Promise<void>): Promise<Lock> => {
  for (;;) {
    const result = await tryAcquire(path, command)
    if (isLock(result)) return result
    await whenHeld(result)
  }
}

/** The UI does several things at once, so the holder can be this process. */
const makeBusyError = ({ pid, command, since }: Holder, more: { readonly holder?: 'ui' } = {}): QuorateError =>
  environmentError('lab-busy', { pid, command, since, ...(pid === process.pid && { holder: 'this-process' }), ...more })

/** A command waits at most this many milliseconds for an automatic snapshot. */
const automaticLimit = 120_000

/** Takes a lock, and waits only for automatic work. @throws environment error `lab-busy` with the lock's holder */
export const acquireLock = (path: string, command: string): Promise<Lock> =>
  keepTrying(path, command, (holder) =>
    holder.isAutomatic && Date.now() < Date.parse(holder.since) + automaticLimit
      ? setTimeout(50)
      : Promise.reject(makeBusyError(holder))
  )

/** Takes a lock for short work that nobody has asked for. @throws environment error `lab-busy` */
export const acquireAutomaticLock = async (path: string, command: string): Promise<Lock> => {
  const result = await guardStateWrite(path, () => takeLock(path, command, true))
  if (isLock(result)) return result
  throw makeBusyError(result)
}

/** Takes the lock of the terminal UI. @throws environment error `lab-busy` that says that a UI is open */
export const acquireUiLock = (path: string, command: string): Promise<Lock> =>
  keepTrying(path, command, (holder) => Promise.reject(makeBusyError(holder, { holder: 'ui' })))

/** `onWait` is called once, with the command that holds the lock. */
export interface Waiting {
  readonly signal: AbortSignal
  readonly onWait: (command: string) => void
}

/** Takes a lock, however long another process holds it. @throws Interrupted */
export const acquireLockWhenFree = (path: string, command: string, { signal, onWait }: Waiting): Promise<Lock> => {
  let isFirst = true
  return keepTrying(path, command, (holder) => {
    if (isFirst) onWait(holder.command)
    isFirst = false
    return pause(250, signal)
  })
}

/** The limit is in milliseconds. */
const waitLimit = 5000

/** Takes a lock that is never held for long, and waits for it. @throws environment error `lab-busy` */
export const waitForLock = (path: string, command: string): Promise<Lock> => {
  const until = Date.now() + waitLimit
  return keepTrying(path, command, (holder) =>
    Date.now() > until ? Promise.reject(makeBusyError(holder)) : setTimeout(5)
  )
}
