import { environmentError } from '../../base/errors.ts'
import type { RunProgram } from '../../base/programs/run.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Belonging, MachineState, TestbedIdentity } from '../engine.ts'
import { explainFailure } from './failure.ts'
import type { Hypervisor } from './hypervisor.ts'
import { getMacAddress, getMachinePrefix, nameNetworks, nics } from './vagrantfile.ts'

/** Vagrant reaches the machines over this network. The plug-in creates the network once for the host. */
const vagrantNetwork = 'vagrant-libvirt'

/** This storage pool has the plug-in's disks and its copies of boxes. */
const pool = 'default'

/** Returns the connection that Vagrant's plug-in uses. */
export const getLibvirtUri = (environment: NodeJS.ProcessEnv): string =>
  environment['LIBVIRT_DEFAULT_URI'] || 'qemu:///system'

const states: Readonly<Record<string, MachineState>> = {
  running: 'running',
  idle: 'running',
  'in shutdown': 'running',
  paused: 'frozen',
  pmsuspended: 'frozen',
  'shut off': 'stopped',
  crashed: 'stopped'
}

/** Parses the output of `virsh domstate`. With `no state` or an unknown word, the machine may well run. */
export const parseDomainState = (word: string): MachineState => states[word.trim()] ?? 'unknown'

const lines = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')

/** Names the snapshots of one key. Only `memory` is known to have a flushed disk, which works without the memory. */
const snapshotNames = (key: string): Readonly<Record<'plain' | 'memory' | 'scratch', string>> => ({
  plain: key,
  memory: `${key}.memory`,
  scratch: `${key}.scratch`
})

/** virsh has no exit codes for things that do not exist, or are in the wanted state already. */
const isAbsence =
  /domain not found|failed to get domain|no domain snapshot with matching name|network not found|storage (?:pool|volume) not found|failed to get vol/i
const isDoneAlready =
  /domain is already running|domain is not running|domain is already active|network is already active|not paused/i

/**
 * Controls the machines of a testbed with `virsh`, which takes milliseconds where Vagrant takes seconds. So three
 * machines can be frozen, or resumed after a restore, at the same time. Vagrant sees the same machines and snapshots.
 */
export const openLibvirt = (identity: TestbedIdentity, runProgram: RunProgram, uri: string): Hypervisor => {
  const nameOf = (node: NodeName): string => `${getMachinePrefix(identity)}${node}`
  const networks = Object.values(nameNetworks(identity))

  /** @returns the output of virsh, or undefined if the object of the call does not exist */
  const ask = async (...args: readonly string[]): Promise<string | undefined> => {
    const result = await runProgram('virsh', ['--quiet', '--connect', uri, ...args], {
      environment: { LC_ALL: 'C.UTF-8' }
    })
    if (result.kind !== 'ended')
      throw environmentError('vagrant-failed', { detail: `virsh ${args[0]}: ${result.kind}` })
    if (result.exitCode === 0 || isDoneAlready.test(result.stderr)) return result.stdout
    if (isAbsence.test(result.stderr)) return undefined
    throw explainFailure({ type: '', text: result.stderr })
  }
  const act = async (...args: readonly string[]): Promise<void> => {
    if ((await ask(...args)) === undefined)
      throw environmentError('vagrant-failed', { detail: `virsh ${args.join(' ')}` })
  }
  /** Networks may be inactive, for example after a restart of the host. */
  const startNetworks = async (): Promise<void> => {
    const inactive = lines((await ask('net-list', '--inactive', '--name')) ?? '')
    for (const name of [vagrantNetwork, ...networks]) if (inactive.includes(name)) await act('net-start', name)
  }
  const clear = async (node: NodeName): Promise<void> => {
    await ask('vol-delete', `${nameOf(node)}.img`, '--pool', pool)
  }
  const setLinks = async (node: NodeName, state: 'down' | 'up'): Promise<void> => {
    for (const nic of nics) await act('domif-setlink', nameOf(node), getMacAddress(identity, node, nic), state)
  }
  const state = async (node: NodeName): Promise<MachineState> => {
    const word = await ask('domstate', nameOf(node))
    return word === undefined ? 'absent' : parseDomainState(word)
  }
  const listSnapshots = async (node: NodeName): Promise<readonly string[]> =>
    lines((await ask('snapshot-list', '--name', nameOf(node))) ?? '')
  const deleteSnapshots = async (node: NodeName, names: readonly string[]): Promise<void> => {
    for (const name of await listSnapshots(node))
      if (names.includes(name)) await act('snapshot-delete', nameOf(node), name)
  }
  /** The pause lets all three machines resume together. A recreated machine has a new id, which needs `--force`. */
  const restore = async (node: NodeName, key: string): Promise<void> => {
    const { plain, memory } = snapshotNames(key)
    const source = (await listSnapshots(node)).includes(memory) ? [memory, '--paused'] : [plain]
    await act('snapshot-revert', nameOf(node), ...source, '--force')
  }
  /** libvirt cannot change a snapshot. So a new snapshot of the same disk, taken without power, replaces the old. */
  const dropMemory = async (node: NodeName, key: string): Promise<void> => {
    const { plain, memory, scratch } = snapshotNames(key)
    if (!(await listSnapshots(node)).includes(memory)) return
    await deleteSnapshots(node, [plain, scratch])
    await restore(node, key)
    // QEMU keeps a restored memory in the disk until it has saved another memory. The new snapshot must not hold it.
    await act('snapshot-create-as', nameOf(node), scratch)
    await act('destroy', nameOf(node))
    await deleteSnapshots(node, [scratch])
    await act('snapshot-create-as', nameOf(node), plain)
    await deleteSnapshots(node, [memory])
  }
  const domains = async (): Promise<readonly string[]> => {
    const all = lines((await ask('list', '--all', '--name')) ?? '')
    return nodeNames.map(nameOf).filter((name) => all.includes(name))
  }
  const presentNetworks = async (): Promise<readonly string[]> => {
    const all = lines((await ask('net-list', '--all', '--name')) ?? '')
    return networks.filter((name) => all.includes(name))
  }

  return {
    state,
    start: async (node) => {
      await startNetworks()
      await act('start', nameOf(node))
    },
    powerOff: (node) => act('destroy', nameOf(node)),
    pressPower: (node) => act('shutdown', nameOf(node)),
    pause: (node) => act('suspend', nameOf(node)),
    resume: (node) => act('resume', nameOf(node)),
    links: {
      cut: (node) => setLinks(node, 'down'),
      heal: (node) => setLinks(node, 'up')
    },
    snapshots: {
      keys: async (node) => [...new Set((await listSnapshots(node)).map((name) => name.replace(/\..*/, '')))],
      save: async (node, key) =>
        act(
          'snapshot-create-as',
          nameOf(node),
          snapshotNames(key)[(await state(node)) === 'stopped' ? 'plain' : 'memory']
        ),
      restore,
      delete: (node, key) => deleteSnapshots(node, Object.values(snapshotNames(key))),
      dropMemory
    },
    belongings: async () => [
      ...(await domains()).map((name): Belonging => ({ kind: 'controller', name })),
      ...(await presentNetworks()).map((name): Belonging => ({ kind: 'network', name }))
    ],
    clear,
    sweep: async () => {
      for (const name of await domains()) {
        await ask('destroy', name)
        await act('undefine', name, '--managed-save', '--snapshots-metadata', '--remove-all-storage')
      }
      for (const node of nodeNames) await clear(node)
      for (const name of await presentNetworks()) {
        await ask('net-destroy', name)
        await act('net-undefine', name)
      }
    },
    diskFolder: async () => '/var/lib/libvirt/images'
  }
}

/**
 * Removes the plug-in's copies of a box from libvirt's storage, which `vagrant box remove` leaves there.
 * A copy stays if the disk of any testbed is based on the copy.
 */
export const removeBoxCopies = async (box: string, runProgram: RunProgram, uri: string): Promise<void> => {
  const virsh = async (...args: readonly string[]): Promise<string> => {
    const result = await runProgram('virsh', ['--quiet', '--connect', uri, ...args])
    return result.kind === 'ended' ? result.stdout : ''
  }
  const names = lines(await virsh('vol-list', pool)).map((line) => line.split(/\s+/)[0] ?? '')
  const described = await Promise.all(
    names.map(async (name) => ({ name, text: await virsh('vol-dumpxml', name, '--pool', pool) }))
  )
  const prefix = `${box.replaceAll('/', '-VAGRANTSLASH-')}_vagrant_box_image_`
  for (const copy of names.filter((name) => name.startsWith(prefix))) {
    if (described.some(({ name, text }) => name !== copy && text.includes(`/${copy}</path>`))) continue
    await virsh('vol-delete', copy, '--pool', pool)
  }
}
