import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { describe, expect, it } from 'vitest'
import { tryMachineLock, waitForMachineLock } from '../../../src/progress/store/machine-lock.ts'
import { claimPrefix } from '../../../src/testbed/machines/addresses.ts'

const never = new AbortController().signal

/** A purpose of this run of the tests alone. */
const purpose = `test-${process.pid}`

/** A process that takes the lock, says so, and holds it until it is killed. */
const holderScript = `
const { tryMachineLock } = await import(${JSON.stringify(new URL('../../../src/progress/store/machine-lock.ts', import.meta.url).href)})
process.stdout.write((await tryMachineLock(process.argv[1])) === undefined ? 'busy' : 'held')
setInterval(() => {}, 1000)
`

describe('a lock of the whole machine', () => {
  it('is held by one process at a time, and free after its release', async () => {
    const lock = await tryMachineLock(purpose)
    expect(lock).toBeDefined()
    expect(await tryMachineLock(purpose)).toBeUndefined()
    await lock?.release()
    await (await waitForMachineLock(purpose, never)).release()
  })

  it('goes to a waiting process when its holder is killed', async () => {
    const child = spawn(process.execPath, ['--input-type=module', '-e', holderScript, purpose], {
      stdio: ['ignore', 'pipe', 'inherit']
    })
    const [said] = await once(child.stdout, 'data')
    expect(String(said)).toBe('held')
    const waiting = waitForMachineLock(purpose, never)
    expect(await tryMachineLock(purpose)).toBeUndefined()
    child.kill('SIGKILL')
    await (await waiting).release()
  })

  it('can be interrupted while it is awaited', async () => {
    const lock = await tryMachineLock(purpose)
    const interruption = new AbortController()
    const waiting = waitForMachineLock(purpose, interruption.signal)
    interruption.abort()
    await expect(waiting).rejects.toMatchObject({ name: 'Interrupted' })
    await lock?.release()
  })
})

describe('the networks of a prefix', () => {
  it('are claimed by one lab at a time', async () => {
    const claim = await claimPrefix('10.254')
    expect(claim).toBeDefined()
    expect(await claimPrefix('10.254')).toBeUndefined()
    await claim?.release()
    const next = await claimPrefix('10.254')
    expect(next).toBeDefined()
    await next?.release()
  })
})
