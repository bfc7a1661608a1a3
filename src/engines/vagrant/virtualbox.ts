import { stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { getMessage, QuorateError } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Belonging, MachineState, TestbedIdentity } from '../engine.ts'
import type { Host } from '../host.ts'
import type { Hypervisor } from './hypervisor.ts'
import { findLabHost, getMachinePrefix } from './vagrantfile.ts'
import { inEnglish, locateVBoxManage, VBoxManage, type VirtualBoxHost } from './vboxmanage.ts'
import { findHostNetworks, type HostNetwork, removeUnusedMasters, removeUnusedNetwork } from './virtualbox-shared.ts'
import { deleteSnapshot, dropMemory, finishDeletions, listKeys } from './virtualbox-snapshots.ts'

/** VirtualBox's states are written without spaces. A saved machine counts as frozen, because it can be resumed. */
const states: Readonly<Record<string, MachineState>> = {
  running: 'running',
  starting: 'running',
  stopping: 'running',
  saving: 'running',
  restoring: 'running',
  livesnapshotting: 'running',
  deletingsnapshotlive: 'running',
  gurumeditation: 'running',
  paused: 'frozen',
  onlinesnapshotting: 'frozen',
  deletingsnapshotlivepaused: 'frozen',
  saved: 'frozen',
  'aborted-saved': 'frozen',
  poweredoff: 'stopped',
  poweroff: 'stopped',
  aborted: 'stopped'
}

const isSaved = (word: string | undefined): boolean => word === 'saved' || word === 'aborted-saved'

/** Finds the folder for new machines, or its parent folder before the first machine is made. */
export const findMachineFolder = async (host: Host): Promise<string | undefined> => {
  const result = await host.runProgram(locateVBoxManage(host), ['list', 'systemproperties'], inEnglish)
  const folder = result.kind === 'ended' ? /^Default machine folder:\s*(.+)/m.exec(result.stdout)?.[1] : undefined
  for (const path of folder === undefined ? [] : [folder, dirname(folder)]) if (await host.exists(path)) return path
  return undefined
}

/** Some versions cannot load the memory that they have saved. */
const isMemoryUnreadable = (error: unknown): boolean =>
  error instanceof QuorateError && /Failed to load unit|VERR_SSM_/.test(getMessage(error.cause))

/**
 * Controls the machines of a testbed with `VBoxManage`. Vagrant would take longer for a fencing than Pacemaker waits,
 * and would suspend the machines to disk one after the other.
 */
export const openVirtualBox = (identity: TestbedIdentity, host: VirtualBoxHost, labFolder: string): Hypervisor => {
  const manage = new VBoxManage(host)
  const nameOf = (node: NodeName): string => `${getMachinePrefix(identity)}${node}`
  const act = (command: string, node: NodeName, ...args: readonly string[]): Promise<void> =>
    manage.act(command, nameOf(node), ...args)
  const settingOf = async (node: NodeName, name: string): Promise<string | undefined> =>
    (await manage.describe(nameOf(node)))?.get(name)
  /** Many callers poll the state. With `showvminfo`, they would disturb each other and each change of the machine. */
  const wordOf = async (node: NodeName): Promise<string | undefined> => {
    const entries = (await manage.list('vms')).filter(({ size }) => size > 0)
    const machine = entries.find((entry) => entry.get('Name') === nameOf(node))
    const word = machine && (machine.get('State') ?? '').replace(/ |\(.*/g, '')
    const isTranslated = entries.some((entry) => !entry.has('Name')) || /\P{ASCII}/u.test(word ?? '')
    if (!isTranslated) return word
    // The short list and the machine-readable settings are the same in all languages.
    return (await manage.ask(['list', 'vms']))?.includes(`"${nameOf(node)}"`) ? settingOf(node, 'VMState') : undefined
  }
  const state = async (node: NodeName): Promise<MachineState> => {
    const word = await wordOf(node)
    return word === undefined ? 'absent' : (states[word] ?? 'unknown')
  }
  const powerOff = async (node: NodeName): Promise<void> => {
    const word = await wordOf(node)
    if (isSaved(word)) return act('discardstate', node)
    if (word === undefined || states[word] === 'stopped') return
    await act('controlvm', node, 'poweroff').catch(async (error: unknown) => {
      // The machine may have shut down by itself meanwhile.
      if ((await state(node)) !== 'stopped') throw error
    })
  }
  const boot = (node: NodeName): Promise<void> => act('startvm', node, '--type', 'headless')
  /**
   * A machine runs as soon as its memory is loaded, and would fence the machines that are still loading. If the memory
   * cannot be loaded, the machine stays off, and boots from its disk later. The snapshot keeps its memory.
   */
  const loadPaused = (node: NodeName): Promise<void> =>
    boot(node).then(
      async () => ((await wordOf(node)) === 'paused' ? undefined : act('controlvm', node, 'pause')),
      (error: unknown) => (isMemoryUnreadable(error) ? powerOff(node) : Promise.reject(error))
    )
  /** Loads the memory of a restored snapshot. An empty file holds no memory. */
  const loadMemory = async (node: NodeName): Promise<void> => {
    const file = await settingOf(node, 'VMStateFile')
    if (file === undefined) return
    const isEmpty = (await stat(file).catch(() => undefined))?.size === 0
    await (isEmpty ? powerOff(node) : loadPaused(node))
  }
  /** `destroy --all` knows only the id of a testbed, so the address comes from the testbed's folder. */
  const findNetworks = async (): Promise<readonly HostNetwork[]> =>
    findHostNetworks(manage, findLabHost((await host.readText(join(labFolder, 'Vagrantfile'))) ?? ''))
  /** Card 1 is Vagrant's own card. */
  const setLinks = async (node: NodeName, link: 'on' | 'off'): Promise<void> => {
    for (const nic of [2, 3]) await act('controlvm', node, `setlinkstate${nic}`, link)
  }
  const present = async (): Promise<readonly NodeName[]> => {
    const found = await Promise.all(nodeNames.map(wordOf))
    return nodeNames.filter((_, index) => found[index] !== undefined)
  }

  return {
    state,
    start: async (node) => {
      // VirtualBox remembers an unplugged cable.
      await act('modifyvm', node, '--cableconnected2', 'on', '--cableconnected3', 'on')
      await boot(node)
    },
    powerOff,
    pressPower: (node) => act('controlvm', node, 'acpipowerbutton'),
    pause: (node) => act('controlvm', node, 'pause'),
    resume: async (node) => {
      if (isSaved(await wordOf(node))) await boot(node)
      if ((await wordOf(node)) === 'paused') await act('controlvm', node, 'resume')
    },
    links: { cut: (node) => setLinks(node, 'off'), heal: (node) => setLinks(node, 'on') },
    snapshots: {
      keys: (node) => listKeys(manage, nameOf(node)),
      save: (node, key) => act('snapshot', node, 'take', key),
      restore: async (node, key) => {
        await powerOff(node)
        await act('snapshot', node, 'restore', key)
        // The state that was replaced may have held up a deletion.
        await finishDeletions(manage, nameOf(node))
        await loadMemory(node)
      },
      delete: (node, key) => deleteSnapshot(manage, nameOf(node), key),
      dropMemory: (node, key) => dropMemory(manage, nameOf(node), key)
    },
    belongings: async () => [
      ...(await present()).map((node): Belonging => ({ kind: 'controller', name: nameOf(node) })),
      ...(await findNetworks()).map(({ name }): Belonging => ({ kind: 'network', name }))
    ],
    clear: async () => undefined,
    sweep: async () => {
      for (const node of await present()) {
        await powerOff(node)
        await act('unregistervm', node, '--delete')
      }
      await removeUnusedMasters(manage)
      for (const network of await findNetworks()) await removeUnusedNetwork(manage, network)
    },
    diskFolder: async () => {
      // The folder of the snapshots is made with the first snapshot.
      const snapshots = await settingOf(nodeNames[0], 'SnapFldr')
      return snapshots === undefined ? labFolder : dirname(snapshots)
    }
  }
}
