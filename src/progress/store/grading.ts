// A grade ends with a rollback, which would undo whatever the learner does meanwhile.

import { existsSync } from 'node:fs'
import { environmentError } from '../../base/errors.ts'
import type { Shell } from '../../engines/engine.ts'
import type { Home } from './home.ts'
import { findHolder } from './lock.ts'

/** @throws environment error `lab-busy` that says that a grade runs */
export const refuseDuringGrade = async (home: Home): Promise<void> => {
  const holder = await findHolder(home.gradeLock)
  if (holder !== undefined) throw environmentError('lab-busy', { ...holder, holder: 'grade' })
}

/** A shell looks for a grade after this many milliseconds. A grade takes longer to save the controllers. */
const lookInterval = 200

/** Opens a shell that is closed when a grade begins. Its `exited` then rejects with the reason. */
export const openUnlessGraded = async (home: Home, open: () => Promise<Shell>): Promise<Shell> => {
  await refuseDuringGrade(home)
  const shell = await open()
  const graded = Promise.withResolvers<never>()
  const lock = (reason: unknown): void => {
    graded.reject(reason)
    shell.close()
  }
  const timer = setInterval(
    () => existsSync(home.gradeLock) && refuseDuringGrade(home).catch(lock),
    lookInterval
  ).unref()
  const exited = Promise.race([graded.promise, shell.exited]).finally(() => clearInterval(timer))
  // A caller may close the shell without waiting for its end.
  exited.catch(() => undefined)
  return { ...shell, exited }
}
