import { describe, expect, it } from 'vitest'
import { turnIntoChallenge } from '../../../src/course/challenge/challenge.ts'
import { createManifest, manifestSchema, type SolvedStart } from '../../../src/progress/store/manifest.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { findLongestStart, type StartContents, stampStart } from '../../../src/testbed/workspace/solved-starts.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const labOf = (id: string) => requireCourseLab(course, id)
const startOf = (ids: string, more: Partial<StartContents> = {}): StartContents => ({
  solved: ids.split(' ').map(labOf),
  labs: [],
  values: { dbPassword: 'own' },
  ...more
})

/** The key of each kept start is its list of labs. */
const findBase = async (wanted: StartContents, kept: readonly string[], inEngine = kept) => {
  const solvedStarts = await Promise.all(
    kept.map(async (key) => ({ stamps: (await stampStart(startOf(key))).all, snapshot: { key } }) as SolvedStart)
  )
  const open = { manifest: { solvedStarts }, controllers: { snapshots: { keys: async () => inEngine } } }
  return (await findLongestStart(open as unknown as Testbed, await stampStart(wanted)))?.snapshot.key
}

describe('a new workspace', () => {
  it('begins from the longest start that has no other lab', async () => {
    const kept = ['pacemaker', 'galera pacemaker', 'galera rabbitmq pacemaker']
    expect(await findBase(startOf('galera pacemaker haproxy'), kept)).toBe('galera pacemaker')
    expect(await findBase(startOf('galera'), kept)).toBeUndefined()
  })

  it('skips a start that the engine has lost', async () => {
    const kept = ['pacemaker', 'galera pacemaker']
    expect(await findBase(startOf('galera pacemaker'), kept, ['pacemaker'])).toBe('pacemaker')
  })

  it.each([
    ['other values', startOf('galera', { values: { dbPassword: 'of the exam' } })],
    [
      'only some tasks',
      startOf('galera', { solved: [{ ...labOf('galera'), tasks: labOf('galera').tasks.slice(0, 2) }] })
    ],
    ['the manuals of a challenge', startOf('galera', { labs: [turnIntoChallenge(labOf('haproxy'), 'build')] })]
  ])('with %s does not begin from the start of homework', async (_, wanted) => {
    expect(await findBase(wanted, ['galera'])).toBeUndefined()
  })
})

it('the solved lab that an earlier manifest kept for repairs becomes a start, so that its snapshot is deleted in time', () => {
  const machine = { machineId: '', hostName: '', services: [], health: {} }
  const machines = { controller1: machine, controller2: machine, controller3: machine }
  const snapshot = { name: 'challenge/solved', key: 's-1', createdAt: '', machines }
  const manifest = createManifest('lxd', '10.77')
  expect(manifestSchema.parse({ ...manifest, solvedForRepairs: { digest: 'old', snapshot } })).toEqual({
    ...manifest,
    solvedStarts: [{ stamps: ['old'], isOfChallenge: true, snapshot }]
  })
})
