import { describe, expect, it } from 'vitest'
import { isAlive, listenUntilExit } from '../../../src/progress/store/liveness.ts'

describe('a process on a system without /proc', () => {
  it('lives for as long as it listens at its socket', async () => {
    expect(await isAlive({ pid: process.pid, born: await listenUntilExit() })).toBe(true)
  })

  it('is not another one that has got its number', async () => {
    expect(await isAlive({ pid: process.pid, born: '/nowhere/quorate-0123' })).toBe(false)
  })
})
