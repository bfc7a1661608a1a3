import { describe, expect, it } from 'vitest'
import { leftPoint, untouched } from '../../../src/progress/snapshots/snapshot-names.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import {
  createManifest,
  getTestbedIdentity,
  type SavedSnapshot,
  type TestbedManifest
} from '../../../src/progress/store/manifest.ts'
import { courseWorkspace } from '../../../src/progress/store/workspace-id.ts'
import { dropParkedMemory } from '../../../src/testbed/snapshots/parked-memory.ts'
import { folderWith } from '../../support/folder.ts'
import { Machines } from '../refusing.ts'

const saved = (name: string, key: string) => ({ name, key }) as SavedSnapshot

/** The learner has left the course for the lab `power`, and has paused the lab `grow` earlier. */
const duringSwitch: TestbedManifest = {
  ...createManifest('vagrant', '10.77'),
  workspace: 'lab/power',
  snapshots: [saved('power/start', 'shared'), saved(leftPoint, 'power-left')],
  parked: [
    { id: 'lab/grow', snapshots: [saved('grow/start', 'grow-start'), saved(leftPoint, 'grow-left')] },
    {
      id: courseWorkspace,
      snapshots: [
        saved(untouched, 'pristine'),
        saved('mine', 'mine'),
        saved('ntp/done', 'shared'),
        saved(leftPoint, 'left')
      ]
    }
  ]
}

const dropIn = async (manifest: TestbedManifest, machines = new Machines()): Promise<readonly string[]> => {
  const keys: string[] = []
  const bound = machines.bound(getTestbedIdentity(manifest))
  const dropMemory = async (node: string, key: string) => void (node === 'controller3' && keys.push(key))
  const controllers = { ...bound, snapshots: { ...bound.snapshots, dropMemory } }
  const job = { report: () => undefined, signal: new AbortController().signal }
  await dropParkedMemory(
    { home: locateHome({ QUORATE_HOME: folderWith({}) }), manifest, controllers },
    courseWorkspace,
    job
  )
  return keys
}

describe('the memory in snapshots', () => {
  it('stays only for the open workspace, the fresh controllers, and the state that the learner has just left', async () => {
    expect(await dropIn(duringSwitch)).toEqual(['grow-start', 'grow-left', 'mine'])
  })

  it('stays if no snapshot will replace the present state of the controllers', async () => {
    expect(await dropIn({ ...duringSwitch, snapshots: [saved('power/start', 'shared')] })).toEqual([])
  })

  it('stays on a full disk, so that the switch does not fail', async () => {
    expect(await dropIn(duringSwitch, Object.assign(new Machines(), { free: 0 }))).toEqual([])
  })
})
