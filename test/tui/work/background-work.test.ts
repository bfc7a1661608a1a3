import { describe, expect, it, vi } from 'vitest'
import { environmentError } from '../../../src/base/errors.ts'
import type { Job } from '../../../src/base/job.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { createBackgroundWork } from '../../../src/tui/work/background-work.ts'

const beginSwitch = () => {
  const backgroundWork = createBackgroundWork()
  const [screen, end, begun] = [new AbortController(), Promise.withResolvers<void>(), Promise.withResolvers<Job>()]
  const untilShells = backgroundWork.runUntilShells({ report: () => undefined, signal: screen.signal }, (job) => {
    begun.resolve(job)
    return end.promise
  })
  const openNextUi = () => {
    const notices: (string | undefined)[] = []
    backgroundWork.subscribe((notice) => notices.push(notice(en)))
    return notices
  }
  return { backgroundWork, screen, end, begun: begun.promise, untilShells, openNextUi }
}

const shellsWork = { step: 'wait-for-services', awaited: ['mariadb'], hasShells: true } as const
const notBack = environmentError('services-not-back', { services: 'controller2: mariadb' })

describe('a switch in the UI', () => {
  it('goes on after its screen has closed, and the next UI names the services that still start', async () => {
    const { screen, end, begun, untilShells, openNextUi } = beginSwitch()
    const job = await begun
    job.report(shellsWork)
    await untilShells
    screen.abort()
    expect(job.signal.aborted).toBe(false)
    const notices = openNextUi()
    end.resolve()
    await vi.waitUntil(() => notices.length === 2)
    expect(notices).toEqual([expect.stringContaining('(mariadb)'), undefined])
  })

  it('reports a service that has not come back, also if that happens between two UIs', async () => {
    const { end, begun, untilShells, openNextUi } = beginSwitch()
    ;(await begun).report(shellsWork)
    await untilShells
    end.reject(notBack)
    await end.promise.catch(() => undefined)
    expect(openNextUi()).toEqual([expect.stringContaining('controller2: mariadb')])
  })

  it('fails on its own screen while the shells do not work yet', async () => {
    const { end, untilShells } = beginSwitch()
    end.reject(notBack)
    await expect(untilShells).rejects.toBe(notBack)
  })

  it('stops when the learner leaves the program', async () => {
    const { backgroundWork, begun } = beginSwitch()
    const job = await begun
    job.report(shellsWork)
    backgroundWork[Symbol.dispose]()
    expect(job.signal.aborted).toBe(true)
  })
})
