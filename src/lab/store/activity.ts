// Tells an open terminal UI that another command has worked on the controllers, so that it need not keep looking.

import { stat, writeFile } from 'node:fs/promises'
import type { Home } from './home.ts'

/** Never fails: without the note, the UI only sees the change later. */
export const noteActivity = (home: Home): Promise<void> =>
  writeFile(home.activity, `${Date.now()}\n`, { mode: 0o600 }).catch(() => undefined)

/** The time of the last note in this file, if there is one. */
export const lastActivity = (path: string): Promise<number | undefined> =>
  stat(path).then(
    ({ mtimeMs }) => mtimeMs,
    () => undefined
  )
