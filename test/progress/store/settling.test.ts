import { describe, expect, it, vi } from 'vitest'
import { Interrupted } from '../../../src/base/errors.ts'
import type { ProgressEvent } from '../../../src/base/job.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { acquireLock } from '../../../src/progress/store/lock.ts'
import { announceSettling, readSettling, waitUntilSettled } from '../../../src/progress/store/settling.ts'
import { folderWith } from '../../support/folder.ts'

const recordingJob = (signal = new AbortController().signal) => {
  const events: ProgressEvent[] = []
  return { events, signal, report: (event: ProgressEvent) => void events.push(event) }
}

const beginRollback = async () => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  const lock = await acquireLock(home.lock, 'quorate undo')
  const own = recordingJob()
  return { home, lock, events: own.events, report: (await announceSettling(home, own)).report }
}

describe('a rollback that only waits for services', () => {
  it('gives the shells back with its first wait for services, and not while the controllers start', async () => {
    const { home, events, report } = await beginRollback()
    report({ step: 'start-controllers' })
    expect(await readSettling(home)).toBeUndefined()
    report({ step: 'wait-for-services', done: 0 })
    report({ step: 'delete-snapshot' })
    expect(events.map(({ hasShells }) => hasShells)).toEqual([undefined, true, true])
  })

  it('holds other work up until its lock is free, and tells that work which services still start', async () => {
    const { home, lock, report } = await beginRollback()
    report({ step: 'wait-for-services', awaited: ['mariadb', 'keystone'] })
    const other = recordingJob()
    const onSettled = vi.fn()
    const waiting = waitUntilSettled(home, other).then(onSettled)
    await vi.waitUntil(() => other.events.at(-1)?.awaited?.length === 2, 60_000)
    report({ step: 'wait-for-checks', awaited: ['galera'] })
    await vi.waitUntil(() => other.events.at(-1)?.step === 'wait-for-checks', 60_000)
    expect(onSettled).not.toHaveBeenCalled()
    await lock.release()
    await waiting
  })

  it('does not hold up the work beside a later holder of the lock', async () => {
    const { home, lock, report } = await beginRollback()
    report({ step: 'wait-for-services' })
    await lock.release()
    const releasedAt = Date.now()
    await vi.waitUntil(() => Date.now() > releasedAt)
    await using _later = await acquireLock(home.lock, 'quorate solve galera')
    expect(await readSettling(home)).toBeUndefined()
  })

  it('lets Ctrl-C end the wait of other work', async () => {
    const { home, report } = await beginRollback()
    report({ step: 'wait-for-services' })
    await expect(waitUntilSettled(home, recordingJob(AbortSignal.abort()))).rejects.toBeInstanceOf(Interrupted)
  })
})
