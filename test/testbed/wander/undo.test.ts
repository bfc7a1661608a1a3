import { beforeEach, expect, it } from 'vitest'
import type { TestbedManifest } from '../../../src/progress/store/manifest.ts'
import { newSystemInMemory } from './in-memory.ts'
import { memory } from './memory.ts'

let system: Awaited<ReturnType<typeof newSystemInMemory>>
beforeEach(async () => {
  system = await newSystemInMemory()
})

const run = (command: string) => system.quorate(command.split(' '))
const install = (lab: string) => system.shell(`echo own > /srv/wander/${lab}.install`)
const manifest = () => memory.files.get(system.context.home.manifest) as TestbedManifest
const points = () => manifest().snapshots.flatMap(({ name, before }) => (before ? name : []))

it('three undo points are kept, and an older one stays under a new name if it has the best result', async () => {
  await install('clock')
  for (const _ of [1, 2, 3]) expect((await run('reset clock')).stderr).not.toContain('is deleted')
  expect((await run('labs')).stdout).toContain('clock: you had 1 point in snapshot undo/1')
  expect((await run('submit clock')).stderr).toContain('quorate snapshot restore undo/1, then quorate submit clock')
  expect((await run('reset clock')).stderr).not.toContain('is deleted')
  expect(points()).toEqual(['undo/2', 'undo/3', 'undo/4'])
  expect((await run('labs')).stdout).toContain('clock: you had 1 point in snapshot clock/best')
  await run('snapshot restore clock/best')
  expect(await system.readDisk()).toEqual({ 'clock.install': 'own' })
})

it('a repeated undo pushes no older point out', async () => {
  for (const command of ['solve clock', 'solve cache', 'undo', 'undo', 'undo']) await run(command)
  expect(points()).toEqual(['undo/1', 'undo/5'])
})

it('a controller that is off is saved, too', async () => {
  await install('clock')
  system.power.states.set('controller2', 'stopped')
  expect((await run('reset clock')).stderr).toContain('cannot be checked now')
  await run('undo')
  expect(await system.readDisk()).toEqual({ 'clock.install': 'own' })
})

it('undo does not promise that nothing is lost where its point could not be checked', async () => {
  await install('clock')
  await run('snapshot save good')
  await system.shell('rm -f /srv/wander/clock.install')
  system.power.states.set('controller2', 'stopped')
  await run('snapshot restore good')
  expect((await run('undo')).stderr).toContain('may lose work on:\n  clock')
})

it('on a full disk a rollback says that it cannot be undone, and gives up the older points', async () => {
  for (const command of ['solve clock', 'solve cache']) await run(command)
  system.power.free = 0
  expect(await run('snapshot restore untouched')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('cannot be saved')
  })
  expect(points()).toEqual(['undo/2'])
})

it('during a drill, undo is refused, and a restore does not save the fault', async () => {
  const { home } = system.context
  await run('solve clock')
  memory.files.set(home.drill, { phase: 'running', name: 'trouble' })
  memory.locks.add(home.drillLock)
  expect(await run('undo')).toMatchObject({ code: 3 })
  expect(await run('snapshot restore untouched')).toMatchObject({ code: 0 })
  expect(points()).toEqual(['undo/1'])
})

it('a start of unknown contents that lacks a needed lab is noticed, and not believed again', async () => {
  await run('snapshot save old')
  Object.assign(manifest().snapshots[1] ?? {}, { name: 'api/start', lab: 'api', holds: undefined })
  expect(await run('goto api')).toMatchObject({ code: 3, stderr: expect.stringContaining('expected of cache, store') })
  expect(await run('goto api')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('missing tasks of cache, store')
  })
})
