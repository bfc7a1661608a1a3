// What Quorate relies on in a daemon. `contract.test.ts` runs it against the fake engine, `npm run test:engines` against each
// daemon of Debian. Each test goes on where the one before has ended.

import { afterAll, beforeAll, expect, it } from 'vitest'
import { buildTopology, nodeNames } from '../../../src/base/topology.ts'
import { copyTemplate, dropItem, ensureProject, volumesPath } from '../../../src/class/servers/containers.ts'
import { findLowLevel, type LowLevel, makeRestrictions } from '../../../src/class/servers/restore-trial.ts'
import type { TestbedIdentity } from '../../../src/engines/engine.ts'
import { createHost } from '../../../src/engines/host.ts'
import type { BuildContext } from '../../../src/engines/image/build.ts'
import { listBelongings, removeAllBelongings } from '../../../src/engines/lxd/belongings.ts'
import { LxdClient } from '../../../src/engines/lxd/client.ts'
import { LxdControllers } from '../../../src/engines/lxd/controllers.ts'
import { createController } from '../../../src/engines/lxd/create.ts'
import type { DaemonKind } from '../../../src/engines/lxd/daemon.ts'
import { examineLxd } from '../../../src/engines/lxd/doctor.ts'
import { nameInstance } from '../../../src/engines/lxd/names.ts'
import { prepareLxd } from '../../../src/engines/lxd/prepare.ts'
import { buildRecipe, nameTemplate, readRecipe, removeInstance } from '../../../src/engines/lxd/template.ts'
import { silentJob as job } from '../../support/debian.ts'

export interface Daemon {
  readonly kind: DaemonKind
  readonly socketPath: string
  /** Has a finished image. */
  readonly build: BuildContext
  readonly hash: string
}

const identity: TestbedIdentity = {
  id: '0c0c0c0c',
  topology: buildTopology('10.76'),
  release: 13,
  size: 'small',
  generations: { controller1: 1, controller2: 1, controller3: 1 }
}

/** @param open gives a new daemon that has nothing of Quorate's @param lowLevel what its seats have to allow */
export const engineContract = (open: () => Promise<Daemon>, lowLevel: LowLevel): void => {
  let daemon: Daemon
  let client: LxdClient
  let controllers: LxdControllers

  beforeAll(async () => {
    daemon = await open()
    client = new LxdClient({ socketPath: daemon.socketPath, project: 'quorate' })
    controllers = new LxdControllers(client, identity, () => readRecipe(client, daemon.hash))
  })
  afterAll(() => client?.[Symbol.dispose]())

  const levels = async () => {
    const environment = { LXD_SOCKET: daemon.socketPath, INCUS_SOCKET: daemon.socketPath }
    const host = { ...createHost(async () => ({ kind: 'ended', exitCode: 0, stdout: '', stderr: '' })), environment }
    const findings = await examineLxd({ kind: daemon.kind, host, release: 13, hash: daemon.hash })
    return Object.fromEntries(findings.map(({ id, level }) => [id, level]))
  }
  const states = async () => (await controllers.inspect()).map(({ state }) => state)

  it('answers 404 for a missing pool, but 500 for its resources', async () => {
    await expect(client.get('/1.0/storage-pools/quorate')).rejects.toMatchObject({ status: 404 })
    await expect(client.get('/1.0/storage-pools/quorate/resources')).rejects.toMatchObject({ status: 500 })
  })

  it('is examined while it has no project and no pool, and while it has only the project', async () => {
    expect(await levels()).toMatchObject({ 'lxd.daemon': 'ok', 'lxd.project': 'warn', 'lxd.pool': 'warn' })
    await ensureProject(client, 'quorate', { 'user.quorate': 'true' }, job.signal)
    expect(await levels()).toMatchObject({ 'lxd.project': 'ok', 'lxd.pool': 'warn', 'lxd.image': 'warn' })
    expect(await listBelongings(client)).toEqual([{ kind: 'project', name: 'quorate' }])
  })

  it('gets a pool, the image and a template', async () => {
    const { build, hash } = daemon
    await prepareLxd({ client, build, hash, kept: [hash], freeBytes: async () => 0 }, job)
    expect(await levels()).toMatchObject({ 'lxd.pool': 'ok', 'lxd.image': 'ok' })
  })

  it('makes three controllers that know their image, and starts them', async () => {
    await controllers.create(job)
    expect(await states()).toEqual(['stopped', 'stopped', 'stopped'])
    expect(await client.get(`/1.0/instances/${nameInstance(identity, 'controller1')}`)).toMatchObject({
      config: { 'volatile.base_image': expect.any(String) }
    })
    await controllers.start(nodeNames)
    expect(await states()).toEqual(['running', 'running', 'running'])
    expect(await controllers.exec('controller1', ['true'])).toMatchObject({ exitCode: 0 })
  })

  it.each([3, 126, 127])('gives the exit code %i of a command', async (exitCode) => {
    expect(await controllers.exec('controller1', ['sh', '-c', `exit ${exitCode}`])).toMatchObject({ exitCode })
  })

  it('refuses to remove a running instance, and a volume that is in use', async () => {
    const paths = [
      `/1.0/instances/${nameInstance(identity, 'controller1')}`,
      `${volumesPath}/${nameTemplate(daemon.hash).archive}`
    ]
    for (const path of paths) await expect(client.change('DELETE', path)).rejects.toMatchObject({ status: 400 })
  })

  it('saves a frozen controller, and leaves it stopped after a restore', async () => {
    await controllers.freeze(['controller1'])
    expect(await controllers.stateOf('controller1')).toBe('frozen')
    await controllers.snapshots.save('controller1', 's-1')
    await controllers.thaw(nodeNames)
    await controllers.snapshots.restore('controller1', 's-1')
    expect(await states()).toEqual(['stopped', 'running', 'running'])
  })

  it('restores a frozen controller', async () => {
    await controllers.start(['controller1'])
    await controllers.freeze(['controller1'])
    await controllers.snapshots.restore('controller1', 's-1')
    expect(await states()).toEqual(['stopped', 'running', 'running'])
  })

  it('saves a stopped controller, and keeps that snapshot when a rebuild restores an earlier one', async () => {
    await controllers.snapshots.save('controller1', 's-2')
    for (const key of ['s-1', 's-2']) await controllers.snapshots.restore('controller1', key)
    expect(await controllers.snapshots.keys('controller1')).toEqual(['s-1', 's-2'])
    await controllers.snapshots.delete('controller1', 's-2')
  })

  it('replaces a controller by a copy that has its snapshots, and starts', async () => {
    const renewed = controllers.withIdentity({ ...identity, generations: { ...identity.generations, controller1: 2 } })
    await renewed.snapshots.restore('controller1', 's-1')
    await renewed.start(['controller1'])
    expect(await renewed.snapshots.keys('controller1')).toEqual(['s-1'])
    await renewed.snapshots.delete('controller1', 's-1')
    expect(await renewed.snapshots.keys('controller1')).toEqual([])
  })

  it(`restores a controller of a class where the trial says "${lowLevel}", also in a seat that was made before`, async () => {
    const { hash } = daemon
    const trial = { project: 'trial', member: undefined, templates: 'quorate', hash }
    expect(await findLowLevel(client, trial, job.signal)).toBe(lowLevel)
    expect(await client.find('/1.0/projects/trial')).toBeUndefined()

    await ensureProject(client, 'seat', makeRestrictions('block', undefined), job.signal)
    await client.inProject('seat', async (own) => {
      const seat = new LxdControllers(own, identity, async () => buildRecipe(hash))
      await copyTemplate(own, 'quorate', hash, job.signal)
      await createController(own, identity, 'controller1', buildRecipe(hash), job.signal)
      await seat.start(['controller1'])
      await seat.snapshots.save('controller1', 's-1')
      const isRestored = () =>
        seat.snapshots.restore('controller1', 's-1').then(
          () => true,
          () => false
        )
      expect(await isRestored()).toBe(lowLevel === 'block')
      await ensureProject(client, 'seat', makeRestrictions(lowLevel, undefined), job.signal)
      expect(await isRestored()).toBe(true)
      for (const name of [nameInstance(identity, 'controller1'), nameTemplate(hash).instance])
        await removeInstance(own, name, job.signal)
      await dropItem(own, `${volumesPath}/${nameTemplate(hash).archive}`, job.signal)
    })
    await dropItem(client, '/1.0/projects/seat', job.signal)
  })

  it('has nothing of Quorate after all was removed', async () => {
    await removeAllBelongings(client, job)
    expect(await levels()).toMatchObject({ 'lxd.project': 'warn', 'lxd.pool': 'warn' })
  })
}
