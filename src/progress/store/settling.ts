// A rollback settles from the moment at which the shells work until the services are healthy. The rollback holds the
// lock for that time, and all other work on the testbed waits for it, in any terminal.

import writeFileAtomic from 'write-file-atomic'
import * as z from 'zod'
import type { Job } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import { readJson } from './files.ts'
import type { Home } from './home.ts'
import { findHolder } from './lock.ts'

const settlingSchema = z.object({
  /** The note is valid only while the lock that was taken at this time is held, so a kill leaves nothing to undo. */
  lockedAt: z.string(),
  step: z.enum(['wait-for-services', 'wait-for-checks']),
  awaited: z.array(z.string())
})

type Settling = z.infer<typeof settlingSchema>

/**
 * Makes the job for a restore after which Quorate changes nothing more on the controllers. From the first wait for
 * services on, its events have `hasShells`. The caller holds the lock.
 */
export const announceSettling = async (home: Home, job: Job): Promise<Job> => {
  const lockedAt = (await findHolder(home.lock))?.since ?? ''
  let written: string | undefined
  const report: Job['report'] = (event) => {
    const { data } = settlingSchema.safeParse({ lockedAt, awaited: [], ...event })
    const text = data && JSON.stringify(data)
    // The note has to exist before the event lets a UI connect.
    if (text !== undefined && text !== written) writeFileAtomic.sync(home.settling, text, { mode: 0o600 })
    written = text ?? written
    job.report(written === undefined ? event : { ...event, hasShells: true })
  }
  return { ...job, report }
}

export const readSettling = async (home: Home): Promise<Settling | undefined> => {
  const holder = await findHolder(home.lock)
  const note = holder && (await readJson(home.settling, settlingSchema))
  return note?.lockedAt === holder?.since ? note : undefined
}

/** Waits until no rollback settles, and reports the services that are still starting. */
export const waitUntilSettled = async (home: Home, { report, signal }: Job): Promise<void> => {
  for (let note = await readSettling(home); note !== undefined; note = await readSettling(home)) {
    report({ step: note.step, ...(note.awaited.length > 0 && { awaited: note.awaited }) })
    await pause(250, signal)
  }
}
