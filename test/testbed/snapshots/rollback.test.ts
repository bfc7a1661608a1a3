import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Interrupted } from '../../../src/base/errors.ts'
import { gradePoint, handInPoint, leftPoint } from '../../../src/progress/snapshots/snapshot-names.ts'
import { writeHandIn } from '../../../src/progress/store/hand-in.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import {
  createManifest,
  getTestbedIdentity,
  readManifest,
  type TestbedManifest,
  writeManifest
} from '../../../src/progress/store/manifest.ts'
import { readPending, writePending } from '../../../src/progress/store/pending.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { recoverTestbed } from '../../../src/testbed/snapshots/recover.ts'
import { isRollbackDue, restoreReturnPoint, withRollback } from '../../../src/testbed/snapshots/rollback.ts'
import { saveSnapshot } from '../../../src/testbed/snapshots/snapshots.ts'
import { Machines } from '../refusing.ts'

let home: Home
let machines: Machines
let manifest: TestbedManifest
beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-kept-')) })
  machines = new Machines()
  manifest = createManifest('lxd', '10.77')
  await writeManifest(home, manifest)
})
afterEach(() => rm(home.folder, { recursive: true }))

const open = (): Testbed => ({ home, manifest, controllers: machines.bound(getTestbedIdentity(manifest)) })
const job = (signal = new AbortController().signal) => ({ report: () => undefined, signal })
const never = () => expect.unreachable()
const restores = (): number => machines.calls.filter((call) => call.startsWith('restore')).length
const leftBehind = async (): Promise<boolean> => {
  const now = await readManifest(home)
  return now !== undefined && isRollbackDue(now)
}

describe('the state of the controllers', () => {
  it('is restored after the work, and its snapshot deleted', async () => {
    const result = await withRollback(
      open(),
      job(),
      async ({ manifest: during }) => {
        expect(isRollbackDue(during)).toBe(true)
        expect(restores()).toBe(0)
        return 42
      },
      never
    )
    expect(result).toBe(42)
    expect(restores()).toBe(3)
    expect(await leftBehind()).toBe(false)
    expect([...machines.saved.values()].every((keys) => keys.size === 0)).toBe(true)
  })

  it('is also restored when the work is interrupted', async () => {
    const interruption = new AbortController()
    const work = withRollback(
      open(),
      job(interruption.signal),
      async () => {
        interruption.abort()
        throw new Interrupted()
      },
      never
    )
    await expect(work).rejects.toThrow(Interrupted)
    expect(restores()).toBe(3)
    expect(await leftBehind()).toBe(false)
    expect([...machines.states.values()]).toEqual(['running', 'running', 'running'])
  })

  it('of a killed hand-in is kept for it, also by a command that will replace the present one', async () => {
    manifest = await saveSnapshot(open(), gradePoint, job())
    const saved = { workspace: manifest.workspace, key: manifest.snapshots[0]!.key, checksum: '', results: {} }
    await writeHandIn(home, { labs: [], startedAt: new Date().toISOString(), graded: [saved] })
    await restoreReturnPoint(open(), 'replace', job())
    expect((await readManifest(home))?.snapshots).toMatchObject([{ name: handInPoint, key: saved.key }])
  })

  it('of a workspace that was left is restored also by a command that will replace it', async () => {
    manifest = await saveSnapshot(open(), leftPoint, job())
    await restoreReturnPoint(open(), 'replace', job())
    expect([restores(), await leftBehind()]).toEqual([3, false])
  })

  it('is not restored a second time where the learner may have gone on working', async () => {
    manifest = await saveSnapshot(open(), leftPoint, job())
    const pending = {
      action: 'restore',
      name: leftPoint,
      key: manifest.snapshots[0]?.key ?? '',
      isStarted: true
    } as const
    await writePending(home, pending)
    await recoverTestbed(open(), pending, 'keep', job())
    expect([restores(), await leftBehind(), await readPending(home)]).toEqual([0, false, undefined])
  })

  it('is restored by the next command after a killed one, or dropped if it will be replaced', async () => {
    for (const use of ['keep', 'replace'] as const) {
      machines = new Machines()
      // As a kill leaves it: kept, and nobody there to put it back.
      machines.refuse = (call) => call.startsWith('restore')
      await withRollback(
        open(),
        job(),
        async () => undefined,
        () => undefined
      )
      machines.refuse = () => false
      machines.calls.length = 0
      const left = (await readManifest(home)) ?? manifest
      expect(isRollbackDue(left)).toBe(true)
      await restoreReturnPoint(
        { home, manifest: left, controllers: machines.bound(getTestbedIdentity(left)) },
        use,
        job()
      )
      expect(restores()).toBe(use === 'keep' ? 3 : 0)
      expect(await leftBehind()).toBe(false)
    }
  })
})
