import { beforeEach, expect, it } from 'vitest'
import { newSystemInMemory } from './in-memory.ts'

let system: Awaited<ReturnType<typeof newSystemInMemory>>
const run = (command: string) => system.quorate(command.split(' '))
beforeEach(async () => {
  system = await newSystemInMemory()
  await run('goto store --needed')
})

it('solve waits for a service that needs time, and then says that the checks pass', async () => {
  await system.shell('echo 20000 > /srv/wander/delay')
  expect(await run('solve store')).toMatchObject({ code: 0, stdout: expect.stringContaining('its checks pass') })
})

it.each([
  ['the check that still fails', 'echo Infinity > /srv/wander/delay', 1, 'still do not pass:\n  It is started\n'],
  ['the task whose script has stopped', 'touch /srv/wander/stops-start', 3, 'could not finish this task: Start it']
])('solve names %s, and a command that ends green', async (_, damage, code, text) => {
  await system.shell(damage)
  const failed = await run('solve store')
  expect(failed).toMatchObject({ code, stdout: '', stderr: expect.stringContaining(text) })
  const [, offered = ''] = /quorate (solve .*)/.exec(failed.stderr) ?? []
  expect(offered).toBe('solve store --from-start --yes')
  const before = await system.readDisk()
  expect(await run(offered)).toMatchObject({ code: 0, stdout: expect.stringContaining('its checks pass') })
  await run('undo')
  expect(await system.readDisk()).toEqual(before)
})

it('solve from the start keeps the points of a task that the learner has earned', async () => {
  await system.shell('echo own > /srv/wander/store.install')
  await run('solve store --from-start')
  expect(await system.readDisk()).toMatchObject({ 'store.install': 'solution', 'store.start': 'solution' })
  expect((await run('submit store')).stdout).toContain('1 of 7')
})

it('solve from the start ends with the task that is named', async () => {
  await system.shell('echo own > /srv/wander/store.start')
  expect(await run('solve store install --from-start')).toMatchObject({ code: 0 })
  expect(await system.readDisk()).toEqual({ 'store.install': 'solution' })
})

it('solve of one task names the earlier check that holds it up', async () =>
  expect(await run('solve store start')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('  It is installed')
  }))
