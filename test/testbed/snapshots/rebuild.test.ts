import { beforeEach, describe, expect, it } from 'vitest'
import { drawValues } from '../../../src/course/variables.ts'
import type { Controllers, ExecResult } from '../../../src/engines/engine.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity, readManifest } from '../../../src/progress/store/manifest.ts'
import { readPending } from '../../../src/progress/store/pending.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { ensureRebuilt, saveAndRebuild } from '../../../src/testbed/snapshots/rebuild.ts'
import { recoverTestbed } from '../../../src/testbed/snapshots/recover.ts'
import { saveSnapshot } from '../../../src/testbed/snapshots/snapshots.ts'
import { applySolution } from '../../../src/testbed/solving/solve.ts'
import { silentJob as job } from '../../support/debian.ts'
import { folderWith } from '../../support/folder.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { Machines } from '../refusing.ts'

const node = 'controller3'
let machines: Machines
let testbed: Testbed
let answer: (call: string) => Partial<ExecResult>

const calls = (pattern: RegExp): string[] => machines.calls.flatMap((call) => pattern.exec(call)?.[0] ?? [])

beforeEach(async () => {
  machines = new Machines()
  answer = () => ({})
  const exec: Controllers['exec'] = async (on, command) => {
    const call = `${on}: ${command.join(' ')}`
    machines.calls.push(call)
    const lacksMarker = command[0] === 'test' && calls(/date \+%s >/).length === 0
    return { exitCode: lacksMarker ? 1 : 0, stdout: '', stderr: '', ...answer(call) }
  }
  const [home, manifest] = [locateHome({ QUORATE_HOME: folderWith({}) }), createManifest('lxd', '10.77')]
  testbed = { home, manifest, controllers: { ...machines.bound(getTestbedIdentity(manifest)), exec } }
  const saved = await saveSnapshot(testbed, 'untouched', job)
  testbed = { ...testbed, manifest: { ...saved, snapshots: saved.snapshots.map((one) => ({ ...one, key: 'first' })) } }
  machines.calls.length = 0
})

describe('a rebuild', () => {
  it.each(['running', 'stopped', 'frozen'] as const)('saves all three, and replaces one that is %s', async (state) => {
    machines.states.set(node, state)
    expect(await saveAndRebuild(testbed, node, job)).toBe('before-rebuild-1')
    expect(calls(/^(?:save|(?:stop|restore|start) \w+)/).join()).toBe(
      `save,save,save,stop ${node},restore ${node},start ${node}`
    )
    expect(await readPending(testbed.home)).toBeUndefined()
  })

  it('changes nothing while another controller is down', async () => {
    machines.states.set('controller1', 'stopped')
    await expect(saveAndRebuild(testbed, node, job)).rejects.toThrow('rebuild-others-down')
    expect(machines.calls).toEqual([])
  })

  it('leaves the controller off until Pacemaker has fenced it', async () => {
    answer = (call) => (call.includes('crm_mon') && calls(/crm_mon/).length === 1 ? { stdout: 'unclean' } : {})
    await ensureRebuilt(testbed, node, job)
    expect(calls(/crm_mon|^start/)).toEqual([...Array(4).fill('crm_mon'), 'start'])
  })

  it('lets a machine that is restored with its memory write its disk before it is fenced', async () => {
    testbed.controllers.snapshots.restore = async () => void machines.states.set(node, 'frozen')
    await ensureRebuilt(testbed, node, job)
    expect(calls(/^start|sync$|crm_mon/).slice(0, 3)).toEqual(['start', 'sync', 'crm_mon'])
  })

  it('does not take the starting point of an exam for a new controller', async () => {
    const { workspace: id, snapshots } = testbed.manifest
    const manifest = {
      ...testbed.manifest,
      workspace: 'exam/midterm',
      snapshots: snapshots.map((one) => ({ ...one, key: 'exam' })),
      parked: [{ id, snapshots }]
    }
    testbed.controllers.snapshots.restore = async (_node, key) => void machines.calls.push(`restore ${key}`)
    await ensureRebuilt({ ...testbed, manifest }, node, job)
    expect(calls(/^restore.*/)).toEqual(['restore first'])
  })

  it('replaces a machine that the engine cannot restore', async () => {
    machines.refuse = (call) => call === `restore ${node} g1`
    await saveAndRebuild(testbed, node, job)
    expect(await readManifest(testbed.home)).toMatchObject({
      generations: { controller1: 1, [node]: 2 },
      snapshots: [{}, {}]
    })
  })

  it('reports packages that were not copied, and does not block the next command', async () => {
    answer = (call) =>
      call.startsWith('controller2: sh -c ls')
        ? { stdout: '/srv/packages-web/complete-1\n' }
        : { exitCode: Number(call.includes('tar -x')) }
    await expect(saveAndRebuild(testbed, node, job)).rejects.toThrow('rebuild-incomplete')
    expect(calls(/^controller2: tar .*packages-web/)).toHaveLength(1)
    expect(await readPending(testbed.home)).toBeUndefined()
  })

  it.each(['stop', 'restore', 'start'])(
    'is completed after it failed to %s, also with another one off',
    async (step) => {
      machines.refuse = (call) => call.startsWith(step)
      await expect(ensureRebuilt(testbed, node, job)).rejects.toThrow('engine-refused')
      machines.refuse = () => false
      machines.states.set('controller1', 'stopped')
      const pending = await readPending(testbed.home)
      if (pending?.action === 'rebuild') await recoverTestbed(testbed, pending, 'keep', job)
      expect([...machines.states.values()]).toEqual(['running', 'running', 'running'])
      expect(calls(/date \+%s >/)).toHaveLength(1)
      expect(await readPending(testbed.home)).toBeUndefined()
    }
  )

  it('comes before the script of a task that asks for it, once, and without a snapshot', async () => {
    const course = await loadSharedCourse('labs')
    const plain = requireCourseLab(course, 'memcached')
    const tasks = plain.tasks.map((task, index) => (index === 1 ? ({ ...task, rebuilds: node } as const) : task))
    const values = drawValues(course.file.variables, 'seed', testbed.controllers.identity.topology)
    for (const _ of [1, 2]) await applySolution(testbed, { ...plain, tasks }, values, job)
    expect(calls(/^save|^restore|0[12](?=-[\w-]+\.sh$)/).join()).toBe('01,01,01,restore,02,02,02,01,01,01,02,02,02')
  })
})
