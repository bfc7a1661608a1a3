import type { NodeName } from '../../base/topology.ts'
import { nodeNames } from '../../base/topology.ts'
import type { Belonging, MachineState, TestbedIdentity } from '../engine.ts'
import type { Hypervisor } from './hypervisor.ts'
import { selectValues } from './machine-readable.ts'
import type { Vagrant } from './vagrant.ts'
import { getMachinePrefix } from './vagrantfile.ts'

/** `vagrant status` prints these states for VirtualBox, VMware, Parallels, Hyper-V and libvirt. */
const states: Readonly<Record<string, MachineState>> = {
  running: 'running',
  starting: 'running',
  stopping: 'running',
  saving: 'running',
  restoring: 'running',
  resuming: 'running',
  suspending: 'running',
  gurumeditation: 'running',
  paused: 'frozen',
  saved: 'frozen',
  'aborted-saved': 'frozen',
  suspended: 'frozen',
  poweroff: 'stopped',
  aborted: 'stopped',
  not_running: 'stopped',
  stopped: 'stopped',
  off: 'stopped',
  shutoff: 'stopped',
  not_created: 'absent'
}

/** VMware lists a snapshot by its path, after its ancestors: `parent/child`. */
const isSnapshot = /^[a-z0-9-]+(?:\/[a-z0-9-]+)*$/

const keyOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** With an unknown word, the machine may well run. */
export const parseMachineState = (word: string): MachineState => states[word] ?? 'unknown'

/**
 * Controls the machines of a testbed with Vagrant's commands, which work with every provider.
 * The commands are slow, so some seconds pass between the suspension of one machine and the next.
 */
export const openGenericProvider = (identity: TestbedIdentity, vagrant: Vagrant): Hypervisor => {
  const act = async (...args: readonly string[]): Promise<void> => {
    await vagrant.call(args)
  }
  const state = async (node: NodeName): Promise<MachineState> =>
    parseMachineState(selectValues(await vagrant.call(['status', node]), 'state').get(node) ?? 'not_created')
  const paths = async (node: NodeName): Promise<readonly string[]> =>
    // Without snapshots, Vagrant prints advice in lines of the same type.
    (await vagrant.call(['snapshot', 'list', node])).flatMap(({ type, data: [kind, text = ''] }) =>
      type === 'ui' && kind === 'detail' && isSnapshot.test(text) ? [text] : []
    )
  const pathOf = async (node: NodeName, key: string): Promise<string | undefined> =>
    (await paths(node)).find((path) => keyOf(path) === key)
  return {
    state,
    start: (node) => act('up', node, '--no-provision'),
    powerOff: (node) => act('halt', node, '--force'),
    pressPower: (node) => act('halt', node),
    pause: (node) => act('suspend', node),
    resume: (node) => act('resume', node, '--no-provision'),
    snapshots: {
      keys: async (node) => (await paths(node)).map(keyOf),
      // Without the machine's name, some versions take the snapshot's name for the machine's name.
      save: (node, key) => act('snapshot', 'save', node, key),
      restore: async (node, key) =>
        act('snapshot', 'restore', node, (await pathOf(node, key)) ?? key, '--no-provision', '--no-start'),
      delete: async (node, key) => {
        const path = await pathOf(node, key)
        if (path !== undefined) await act('snapshot', 'delete', node, path)
      }
    },
    belongings: async () => {
      const found = await Promise.all(nodeNames.map(async (node) => ({ node, state: await state(node) })))
      return found
        .filter((machine) => machine.state !== 'absent')
        .map(({ node }): Belonging => ({ kind: 'controller', name: `${getMachinePrefix(identity)}${node}` }))
    },
    clear: async () => undefined,
    sweep: async () => undefined,
    diskFolder: async () => vagrant.folder
  }
}
