import { beforeEach, expect, it } from 'vitest'
import type { TestbedManifest } from '../../../src/progress/store/manifest.ts'
import { newSystemInMemory } from './in-memory.ts'
import { memory } from './memory.ts'

let system: Awaited<ReturnType<typeof newSystemInMemory>>
beforeEach(async () => {
  system = await newSystemInMemory()
  await system.shell('echo own > /srv/wander/store.install\necho own > /srv/wander/store.start\nsystemctl start store')
})

const run = (command: string) => system.quorate(command.split(' '))
const newestSnapshot = () => (memory.files.get(system.context.home.manifest) as TestbedManifest).snapshots.at(-1)
const always = Number.POSITIVE_INFINITY

it.each([
  ['solve store', 1, 0],
  ['goto api --needed', 1, 0],
  ['solve clock', always, 0]
])('%s takes no points for unchecked work on the store after %d time-outs', async (command, timeOuts, code) => {
  system.disturb({ timeOuts })
  expect(await run(command)).toMatchObject({ code })
  system.disturb({})
  expect((await run('submit store')).stdout).toContain('7 of 7')
})

it.each(['goto api --needed', 'solve store'])(
  'undo brings back the points of work that %s could not check',
  async (command) => {
    system.disturb({ timeOuts: always })
    expect((await run(command)).stderr).toContain('may also lose work that no check has seen')
    system.disturb({})
    await run('undo')
    expect((await run('submit store')).stdout).toContain('7 of 7')
  }
)

it('a time-out gets neither into a snapshot nor into the points', async () => {
  await run('check store')
  const before = await run('labs')
  system.disturb({ timeOuts: always })
  await run('snapshot save mine')
  expect(newestSnapshot()?.holds).toBeUndefined()
  expect(await run('labs')).toEqual(before)
})

it('the snapshot of a passed lab does not store the time-out of another lab', async () => {
  await system.shell('touch /srv/wander/clock.install\ntouch /srv/wander/clock.start')
  system.disturb({ timeOuts: always })
  await run('check --all')
  expect(newestSnapshot()?.name).toBe('clock/done')
  expect(newestSnapshot()?.holds).toBeUndefined()
})

it("a time-out after a solved task does not make the solution overwrite the learner's next task", async () => {
  // Imported here, after `in-memory.ts` has replaced their modules.
  const { withTestbed } = await import('../../../src/testbed/machines/session.ts')
  const { solveTasks } = await import('../../../src/testbed/rollback/build-start.ts')
  const { openStudy, requireCourseLab } = await import('../../../src/progress/study/study.ts')
  const job = { report: () => undefined, signal: new AbortController().signal }
  const open = await withTestbed(system.context, 'exclusively', job, async (testbed) => testbed)
  const study = await openStudy(open.home, system.context.courseFolder)
  const solving = { lab: requireCourseLab(study.course, 'store'), tasks: ['install'], earned: [] }
  system.disturb({ timeOuts: always })
  await solveTasks(open, study, solving, job, () => undefined)
  expect(await system.readDisk()).toEqual({ 'store.install': 'solution', 'store.start': 'own' })
})
