import { describe, expect, it } from 'vitest'
import { isAlive, listenUntilExit } from '../../../src/progress/store/liveness.ts'

describe('a process on a system without /proc', () => {
  it('lives for as long as it listens at its socket', async () => {
    expect(await isAlive({ pid: process.pid, born: await listenUntilExit() })).toBe(true)
  })

  it.each(['/nowhere/quorate-0123', ''])('is not another one that has got its number (mark "%s")', async (born) => {
    expect(await isAlive({ pid: process.pid, born })).toBe(false)
  })
})
