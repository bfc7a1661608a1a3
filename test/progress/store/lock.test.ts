import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { watch } from 'node:fs'
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { QuorateError } from '../../../src/base/errors.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import {
  acquireAutomaticLock,
  acquireLock,
  acquireUiLock,
  findHolder,
  waitForLock
} from '../../../src/progress/store/lock.ts'

let folder: string
let path: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-lock-'))
  path = join(folder, 'lab.lock')
})
afterEach(() => rm(folder, { recursive: true }))

/** A process that takes the lock, says so, and holds it until it is killed. */
const holderScript = `
const { acquireLock } = await import(${JSON.stringify(new URL('../../../src/progress/store/lock.ts', import.meta.url).href)})
try {
  await acquireLock(process.argv[1], 'holder')
  process.stdout.write('held')
  setInterval(() => {}, 1000)
} catch { process.stdout.write('busy') }
`
const startHolder = async () => {
  const child = spawn(process.execPath, ['--input-type=module', '-e', holderScript, path], {
    stdio: ['ignore', 'pipe', 'inherit']
  })
  const [said] = await once(child.stdout, 'data')
  return { child, said: String(said) }
}
const kill = async (child: ReturnType<typeof spawn>) => {
  const gone = once(child, 'exit')
  child.kill('SIGKILL')
  await gone
}

describe('a lock', () => {
  it('names its holder to other processes', async () => {
    const lock = await acquireLock(path, 'quorate up')
    const refused = await acquireLock(path, 'quorate down').catch((error: unknown) => error)
    expect(refused).toBeInstanceOf(QuorateError)
    expect(refused).toMatchObject({ code: 'lab-busy', kind: 'environment' })
    expect(await findHolder(path)).toMatchObject({ pid: process.pid, command: 'quorate up' })
    await lock.release()
    expect(await findHolder(path)).toBeUndefined()
  })

  it('of the terminal UI does not tell the learner to wait, because a UI never finishes', async () => {
    const lock = await acquireUiLock(path, 'quorate learn')
    const refused = (await acquireUiLock(path, 'quorate learn').catch((error: unknown) => error)) as QuorateError
    expect(refused.code).toBe('lab-busy')
    expect(refused.render(await loadMessages('en')).message).toContain('open in another terminal')
    await lock.release()
  })

  it('that this process holds itself does not name another Quorate, or a process to end', async () => {
    const lock = await acquireLock(path, 'quorate learn')
    const refused = (await acquireLock(path, 'quorate learn').catch((error: unknown) => error)) as QuorateError
    expect(refused.code).toBe('lab-busy')
    expect(refused.render(await loadMessages('en'))).toMatchObject({
      message: 'Quorate is still busy with the controllers.',
      fix: 'Wait until it is done, then try again.'
    })
    await lock.release()
  })

  it('that another process holds names that process', async () => {
    const { child } = await startHolder()
    const refused = (await acquireLock(path, 'second').catch((error: unknown) => error)) as QuorateError
    await kill(child)
    expect(refused.render(await loadMessages('en')).message).toContain(`«holder», process ${child.pid}`)
  })

  it('is taken over at once from a killed process', async () => {
    const { child, said } = await startHolder()
    expect(said).toBe('held')
    await expect(acquireLock(path, 'second')).rejects.toMatchObject({ code: 'lab-busy' })
    await kill(child)
    const lock = await acquireLock(path, 'third')
    expect(await findHolder(path)).toMatchObject({ command: 'third' })
    await lock.release()
  })

  it('is taken over by only one of many processes', async () => {
    const dead = await startHolder()
    await kill(dead.child)
    const rivals = await Promise.all(Array.from({ length: 6 }, startHolder))
    expect(rivals.filter(({ said }) => said === 'held')).toHaveLength(1)
    await Promise.all(rivals.filter(({ said }) => said === 'held').map(({ child }) => kill(child)))
  })

  it('never has two holders, in whatever order rivals find that its process has ended', async () => {
    const stale = JSON.stringify({ pid: process.pid, born: '1', command: 'old', since: '2020-01-01T00:00:00Z' })
    for (let round = 0; round < 15; round += 1) {
      await writeFile(path, stale)
      // Each rival starts some file operations later than the one before.
      const rivals = await Promise.allSettled(
        Array.from({ length: 12 }, async (_, rival) => {
          for (let step = 0; step < rival; step += 1) await readdir(folder)
          return acquireLock(path, `rival ${rival}`)
        })
      )
      const holders = rivals.flatMap((rival) => (rival.status === 'fulfilled' ? [rival.value] : []))
      expect(holders).toHaveLength(1)
      await holders[0]?.release()
    }
    expect(await readdir(folder)).toEqual([])
  })

  it('is taken over although a process was killed while it took it over', async () => {
    const stale = JSON.stringify({ pid: process.pid, born: '1', command: 'old', since: '2020-01-01T00:00:00Z' })
    for (const file of [path, `${path}.stale`]) await writeFile(file, stale)
    await (await acquireLock(path, 'new')).release()
    expect(await readdir(folder)).toEqual([])
  })

  it('is free if its process number belongs to another program now', async () => {
    await writeFile(
      path,
      JSON.stringify({ pid: process.pid, born: '1', command: 'old', since: '2020-01-01T00:00:00Z' })
    )
    await (await acquireLock(path, 'new')).release()
  })

  it('with unreadable content does not block for ever', async () => {
    await writeFile(path, '{"pid":')
    await (await acquireLock(path, 'new')).release()
    expect(await readdir(folder)).toEqual([])
  })

  it('is awaited if it is only held for a moment', async () => {
    const first = await acquireLock(path, 'first')
    const second = waitForLock(path, 'second')
    await first.release()
    await (await second).release()
  })
})

it('a command waits for an automatic snapshot, and an automatic snapshot gives way to a command', async () => {
  const snapshot = await acquireAutomaticLock(path, 'quorate')
  const attempts = watch(folder)
  const experiment = acquireLock(path, 'quorate check --experiments')
  // Each try writes a file with a name of its own.
  const names = new Set<unknown>()
  const hasTriedAgain = new Promise((resolve) =>
    attempts.on('change', (_, name) => names.add(name).size > 2 && resolve(true))
  )
  await Promise.race([experiment, hasTriedAgain]).finally(() => attempts.close())
  await snapshot.release()
  await experiment
  await expect(acquireAutomaticLock(path, 'quorate')).rejects.toMatchObject({ code: 'lab-busy' })
})
