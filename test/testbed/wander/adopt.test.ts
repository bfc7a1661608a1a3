import { beforeEach, expect, it } from 'vitest'
import type { TestbedManifest } from '../../../src/progress/store/manifest.ts'
import { newSystemInMemory } from './in-memory.ts'
import { memory } from './memory.ts'
import { readScreen, succeed } from './system.ts'

let system: Awaited<ReturnType<typeof newSystemInMemory>>
beforeEach(async () => {
  system = await newSystemInMemory()
})

const run = (command: string) => succeed(system, ...command.split(' '))
const manifest = () => memory.files.get(system.context.home.manifest) as TestbedManifest

const loseHomeAndAdopt = async () => {
  await run('export /out/backup')
  const { id } = manifest()
  await system.loseHome()
  await run(`up --adopt ${id}`)
  await run('import /out/backup')
}

it('solved tasks in an adopted snapshot earn nothing, also after a new snapshot has got its old name', async () => {
  await run('goto api --needed')
  await run('snapshot save mine')
  await loseHomeAndAdopt()
  const adopted = manifest().snapshots.at(-1)?.name
  await run('snapshot save mine')
  await run(`snapshot restore ${adopted}`)
  await run('check cache')
  expect((await readScreen(system))('cache').points).toBe(0)
})

it.each([0.2, 0.3, 0.4, 0.5, 0.6])(
  'adopted controllers are in the workspace that they held after a switch was killed at %d',
  async (killAt) => {
    await run('goto side')
    await system.quorate(['goto', 'clock'], killAt)
    await system.quorate(['check', '--all'])
    const { workspace } = manifest()
    await loseHomeAndAdopt()
    expect(manifest().workspace).toBe(workspace)
  }
)
