// `class exam` renews the time of its lock, so that the room can tell a running command from a suspended command.

import { stat, utimes } from 'node:fs/promises'
import type { Home } from '../../progress/store/home.ts'
import { acquireLock, findHolder } from '../../progress/store/lock.ts'
import { getExamLock } from '../store.ts'

/** Both times are in milliseconds. */
const [beatPeriod, silenceLimit] = [5000, 30_000]

/** Takes the lock of `class exam`. @throws environment error `lab-busy` */
export const holdExamLock = async (home: Home, command: string): Promise<AsyncDisposable> => {
  const file = getExamLock(home)
  const lock = await acquireLock(file, command)
  const timer = setInterval(() => utimes(file, new Date(), new Date()).catch(() => undefined), beatPeriod)
  return {
    [Symbol.asyncDispose]: () => {
      clearInterval(timer)
      return lock.release()
    }
  }
}

/** Finds the process of `class exam`, if there is one. */
export const findExamProcess = async (
  home: Home
): Promise<{ readonly pid: number; readonly hangs: boolean } | undefined> => {
  const file = getExamLock(home)
  const [holder, beat] = await Promise.all([findHolder(file), stat(file).catch(() => undefined)])
  return holder && beat && { pid: holder.pid, hangs: Date.now() > beat.mtimeMs + silenceLimit }
}
