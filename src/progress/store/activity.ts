// A command notes here that it has worked on the controllers, so that an open UI does not have to poll them.

import { stat, writeFile } from 'node:fs/promises'
import type { Home } from './home.ts'

/** Ignores errors, because without the note the UI only sees the change later. */
export const noteActivity = (home: Home): Promise<void> =>
  writeFile(home.activity, `${Date.now()}\n`, { mode: 0o600 }).catch(() => undefined)

/** Reads the time of the last note from the file at `path`. */
export const readLastActivity = (path: string): Promise<number | undefined> =>
  stat(path).then(
    ({ mtimeMs }) => mtimeMs,
    () => undefined
  )
