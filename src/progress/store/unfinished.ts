import type { Home } from './home.ts'
import { findHolder } from './lock.ts'
import { type Pending, readPending } from './pending.ts'

/** Reads the action that was interrupted. An operation that still runs does not count. */
export const readUnfinishedAction = async (home: Home): Promise<Pending['action'] | undefined> => {
  const [pending, holder] = await Promise.all([readPending(home), findHolder(home.lock)])
  return holder === undefined ? pending?.action : undefined
}
