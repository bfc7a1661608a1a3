import { readFileSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Interrupted, QuorateError } from '../../../src/base/errors.ts'
import type { Job, ProgressEvent } from '../../../src/base/job.ts'
import { LxdClient } from '../../../src/engines/lxd/client.ts'
import { choosePoolSize } from '../../../src/engines/lxd/pool.ts'
import { type Preparation, prepareLxd } from '../../../src/engines/lxd/prepare.ts'
import { buildRecipe, isTemplateReady, readRecipe } from '../../../src/engines/lxd/template.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { FakeEngine } from './fake-engine.ts'

const hash = '0123456789ab'
const older = 'ba9876543210'
const ofOtherRelease = '111111111111'

let engine: FakeEngine
let imagesFolder: string
let kernelLog = ''

const recorded = (name: string): string =>
  readFileSync(new URL(`../../fixtures/hosts/${name}`, import.meta.url), 'utf8')

const finishedImage = async (name: string): Promise<void> => {
  const folder = join(imagesFolder, name)
  await mkdir(join(folder, 'archive'), { recursive: true })
  await writeFile(join(folder, 'metadata.tar'), name)
  await writeFile(join(folder, 'rootfs.squashfs'), 'root')
  for (const file of ['Packages', 'Release', 'memcached.deb']) await writeFile(join(folder, 'archive', file), file)
}

beforeEach(async () => {
  engine = await FakeEngine.start()
  imagesFolder = await mkdtemp(join(tmpdir(), 'images-'))
  await finishedImage(hash)
})

afterEach(async () => {
  await engine.stop()
  await rm(imagesFolder, { recursive: true })
})

const quiet = (): Job => ({ report: () => undefined, signal: new AbortController().signal })

const run = async (recipe: string = hash, how: Job = quiet(), on: FakeEngine = engine): Promise<void> => {
  const client = new LxdClient({ socketPath: on.socketPath, project: 'quorate' })
  const preparation: Preparation = {
    client,
    hash: recipe,
    kept: [recipe, ofOtherRelease],
    freeBytes: async () => 100 * 1024 ** 3,
    build: {
      runProgram: async (file, args) => {
        if (args.join().includes('dmesg')) return { kind: 'ended', exitCode: 0, stdout: kernelLog, stderr: '' }
        throw new Error(`${file} was started although the image is there`)
      },
      recipeFolder: imagesFolder,
      imagesFolder,
      target: { architecture: { debian: 'amd64', engine: 'x86_64' }, release: 13 },
      user: 'root'
    }
  }
  try {
    await prepareLxd(preparation, how)
  } finally {
    client[Symbol.dispose]()
  }
}

const isReady = async (recipe: string): Promise<boolean> => {
  const client = new LxdClient({ socketPath: engine.socketPath, project: 'quorate' })
  try {
    return await isTemplateReady(client, recipe)
  } finally {
    client[Symbol.dispose]()
  }
}

const codeOf = async (promise: Promise<unknown>): Promise<string> => {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason
  )
  return error instanceof QuorateError ? error.code : String(error)
}

/** Expects all that a complete preparation leaves on the engine. */
const expectComplete = (on: FakeEngine = engine): void => {
  expect([...on.projects.keys()]).toEqual(['quorate'])
  expect(on.pools.get('quorate')?.driver).toBe('btrfs')
  expect([...on.images.keys()]).toEqual([hash])
  expect([...(on.volumes.get('quorate') ?? [])]).toEqual([[`archive-${hash}`, 3]])
  expect([...on.instances.keys()]).toEqual([`template-${hash}`])
  expect(on.instances.get(`template-${hash}`)).toMatchObject({ status: 'Stopped', snapshots: new Set(['ready']) })
}

describe('prepareLxd', () => {
  it('creates project, pool, image, archive and template on an empty engine', async () => {
    await run()
    expectComplete()
    expect(await isReady(hash)).toBe(true)
  })

  it('changes nothing the second time', async () => {
    await run()
    const before = engine.changes
    await run()
    expect(engine.changes).toBe(before)
  })

  it('completes a call that was interrupted at any request, whether or not the engine had performed it', async () => {
    await run()
    const requests = engine.changes
    expect(requests).toBeGreaterThan(10)
    const losses = Array.from({ length: requests }, (_, index) => index + 1).flatMap((request) => [
      { request, when: 'before' as const },
      { request, when: 'after' as const }
    ])
    await Promise.all(
      losses.map(async (loss) => {
        const other = await FakeEngine.start()
        try {
          other.loss = loss
          expect(await codeOf(run(hash, quiet(), other)), JSON.stringify(loss)).toBe('engine-lost')
          other.loss = undefined
          await run(hash, quiet(), other)
          expectComplete(other)
        } finally {
          await other.stop()
        }
      })
    )
  }, 60_000)

  it('stops between two files when it is interrupted, and is completed by the next call', async () => {
    const abort = new AbortController()
    const report = ({ step, done = 0 }: ProgressEvent): void => {
      if (step === 'prepare-template' && done > 0.3) abort.abort()
    }
    await expect(run(hash, { report, signal: abort.signal })).rejects.toBeInstanceOf(Interrupted)
    expect(await isReady(hash)).toBe(false)
    await run()
    expectComplete()
  })

  it('removes images of older recipes from the engine and the disk', async () => {
    await finishedImage(older)
    await run(older)
    await finishedImage(hash)
    await run()
    expectComplete()
    expect(await readdir(imagesFolder)).toEqual([hash])
  })

  it('keeps what the other release is made from', async () => {
    await finishedImage(ofOtherRelease)
    await run(ofOtherRelease)
    await finishedImage(hash)
    await run()
    expect([...engine.images.keys()].sort()).toEqual([hash, ofOtherRelease])
    expect([...engine.instances.keys()].sort()).toEqual([`template-${hash}`, `template-${ofOtherRelease}`])
    expect((await readdir(imagesFolder)).sort()).toEqual([hash, ofOtherRelease])
  })

  it('keeps what controllers of an older recipe still use', async () => {
    await finishedImage(older)
    await run(older)
    const template = engine.instances.get(`template-${older}`)
    engine.instances.set('q-1-g1-controller1', {
      status: 'Running',
      config: { ...template?.config },
      devices: { archive: { source: `archive-${older}` } },
      snapshots: new Set()
    })
    await finishedImage(hash)
    await run()
    expect([...engine.images.keys()].sort()).toEqual([hash, older])
    expect([...(engine.volumes.get('quorate')?.keys() ?? [])].sort()).toEqual([`archive-${hash}`, `archive-${older}`])
  })

  it('uses plain folders if btrfs is not available', async () => {
    engine.server.drivers = ['dir']
    await run()
    expect(engine.pools.get('quorate')?.driver).toBe('dir')
  })

  it('uses plain folders if btrfs fails', async () => {
    engine.brokenDrivers = ['btrfs']
    await run()
    expect(engine.pools.get('quorate')?.driver).toBe('dir')
  })

  it('does not use a project or a pool of its name that somebody else created', async () => {
    engine.projects.set('quorate', { config: {} })
    expect(await codeOf(run())).toBe('name-taken')
    engine.projects.clear()
    engine.pools.set('quorate', { driver: 'zfs', config: {} })
    engine.volumes.set('quorate', new Map())
    expect(await codeOf(run())).toBe('name-taken')
    expect(engine.instances.size).toBe(0)
  })

  it('reports steps in order, with fractions that never decrease', async () => {
    const events: ProgressEvent[] = []
    await run(hash, { ...quiet(), report: (event) => events.push(event) })
    expect([...new Set(events.map(({ step }) => step))]).toEqual(['create-pool', 'import-image', 'prepare-template'])
    const fractions = events.filter(({ step }) => step === 'prepare-template').map(({ done = 0 }) => done)
    expect(fractions).toEqual(fractions.toSorted((a, b) => a - b))
    expect(fractions.at(-1)).toBe(1)
  })
})

describe('the self-test of the template', () => {
  const failure = async (selfTest: string, status = ''): Promise<QuorateError> => {
    engine.outputs = { 'Usage: self-test.sh': selfTest, 'systemctl status': status }
    return run().then(
      () => expect.unreachable(),
      (error) => error
    )
  }
  const template = () => engine.instances.get(`template-${hash}`)

  it("refuses a degraded template without a network, and names unit, status and the kernel's denial", async () => {
    kernelLog = recorded('credentials-denied.dmesg.txt').replaceAll('6fda99cde4ee', hash)
    const error = await failure('network failed\nend\n', recorded('credentials-denied.status.txt'))
    expect(error).toMatchObject({ kind: 'environment', code: 'template-not-working' })
    for (const { message } of [error.render(en), error.render(zhCN)]) {
      expect(message).toContain('systemd-sysctl.service failed (status=243/CREDENTIALS)')
      expect(message).toContain('operation="mount" name="/dev/shm/" flags="ro, nosuid, nodev, noexec, remount, bind"')
      expect(message).not.toContain('/run/systemd/namespace')
    }
    expect(await isReady(hash)).toBe(false)
    expect(template()?.status).toBe('Stopped')
  })

  it("says how to read the denials where the kernel's log is closed", async () => {
    kernelLog = ''
    expect((await failure('journal failed\nend\n')).render(en).message).toContain('dmesg | grep DENIED')
  })

  it.each([
    ['filter Error: Could not process rule: Operation not supported', 'sudo modprobe nf_tables'],
    ['frames Error: Could not process rule: Operation not supported', 'wsl --update'],
    ['network Error: Unknown device type.', 'sudo modprobe veth'],
    ['boot starting', 'may only be very busy'],
    ['sandbox Job failed.', 'QUORATE_VM=lima']
  ])('after "%s" advises: %s', async (line, advice) => {
    expect((await failure(`${line}\nend\n`)).render(en).fix).toContain(advice)
  })

  it('gives controllers rules for the stacked label where signals are denied, and keeps them off the template', async () => {
    engine.outputs = { 'signals denied': 'signals denied\n', 'Usage: self-test.sh': 'end\n' }
    await run()
    const client = new LxdClient({ socketPath: engine.socketPath, project: 'quorate' })
    const { inherited } = await readRecipe(client, hash).finally(() => client[Symbol.dispose]())
    expect(inherited?.['raw.apparmor']).toContain('signal peer="@{profile_name}//&**",')
    expect(template()?.config['raw.apparmor']).toBe('')
  })

  it('does not take a script that printed nothing for a success', async () => {
    expect((await failure('')).code).toBe('template-not-working')
  })

  it('is repeated by the next call', async () => {
    await failure('filter no\nend\n')
    engine.outputs = { 'Usage: self-test.sh': 'end\n' }
    await run()
    expectComplete()
  })

  it('is made up for a template of an earlier version, without a build, while controllers keep its archive', async () => {
    await run()
    delete template()?.config['user.quorate.self-test']
    const devices = { archive: { source: `archive-${hash}` } }
    engine.instances.set('q-1-g1-controller1', { status: 'Running', config: {}, devices, snapshots: new Set() })
    await rm(join(imagesFolder, hash), { recursive: true })
    expect(await isReady(hash)).toBe(false)
    await failure('filter no\nend\n')
    engine.outputs = { 'Usage: self-test.sh': 'end\n' }
    await run()
    expect(await isReady(hash)).toBe(true)
    expect(engine.volumes.get('quorate')?.get(`archive-${hash}`)).toBe(3)
  })
})

describe('choosePoolSize', () => {
  it('is at least 8 GiB, and above that most of what the disk has left', async () => {
    await fc.assert(
      fc.property(fc.nat({ max: 4 * 1024 ** 4 }), (free) => {
        const size = choosePoolSize(free)
        expect(size).toBeGreaterThanOrEqual(8 * 1024 ** 3)
        expect(size).toBeGreaterThan(free * 0.7)
        if (size > 8 * 1024 ** 3) expect(size).toBeLessThanOrEqual(free * 0.8)
      })
    )
  })
})

describe('buildRecipe', () => {
  it('copies the finished template, limits memory, processes and disk, and mounts the archive read-only', () => {
    expect(buildRecipe(hash)).toMatchObject({
      source: `template-${hash}/ready`,
      config: { 'limits.memory': '2GiB', 'limits.processes': '4000' },
      devices: { root: { path: '/', size: '6GiB' }, archive: { source: `archive-${hash}`, readonly: 'true' } }
    })
  })
})
