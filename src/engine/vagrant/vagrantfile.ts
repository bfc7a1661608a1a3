import { machineSizes, type NodeName, nodeNames, type Topology } from '../../common/topology.ts'
import type { TestbedIdentity } from '../engine.ts'

/** Settings of a lab's machines, beside its identity. */
export interface MachineSettings {
  readonly box: string
  /**
   * Only for the box of `--box`, which may have no package archive: the file on this host that keeps it, as soon as the first
   * machine has downloaded it.
   */
  readonly archive?: string
  /** Whether KVM works. Otherwise machines are emulated, ten times slower. */
  readonly hardware: boolean
  /** The lab's ssh key. */
  readonly publicKey: string
}

/** The network cards for the lab's two networks. Vagrant has a third NIC. */
export const nics = ['management', 'cluster'] as const
type Card = (typeof nics)[number]

/** The MAC address of a NIC, from the range for local use. It differs between the labs of a host. */
export const getMacAddress = ({ id }: TestbedIdentity, node: NodeName, nic: Card): string => {
  const bytes = id.match(/../g) ?? []
  const last = nodeNames.indexOf(node) * nics.length + nics.indexOf(nic) + 1
  return ['02', ...bytes, last.toString(16).padStart(2, '0')].join(':')
}

/** Begins the names of the lab's machines on the hypervisor. */
export const getMachinePrefix = ({ id }: TestbedIdentity): string => `q-${id}-`

/** The names of the lab's networks on the host. */
export const nameNetworks = ({ id }: TestbedIdentity): Readonly<Record<Card, string>> => ({
  management: `q-${id}-management`,
  cluster: `q-${id}-cluster`
})

/** Seconds for a machine to boot. An emulated one takes some minutes on a busy host. */
const bootTimeout = { hardware: 300, emulated: 1200 } as const

const addressOf = ({ nodes }: Topology, node: NodeName, nic: Card): string => nodes[node][nic]

/** The port of this host that leads to a machine's ssh, where a provider forwards one. Labs differ by their prefix. */
const sshPortOf = ({ topology }: TestbedIdentity, node: NodeName): number =>
  20_000 + 10 * Number(topology.prefix.split('.')[1]) + nodeNames.indexOf(node) + 1

/** The part of the `Vagrantfile` that differs between labs. */
const labDocument = (identity: TestbedIdentity, { box, archive, hardware, publicKey }: MachineSettings): object => ({
  box,
  archive,
  ...machineSizes[identity.size],
  hardware,
  bootTimeout: hardware ? bootTimeout.hardware : bootTimeout.emulated,
  publicKey,
  prefix: getMachinePrefix(identity),
  networks: nameNetworks(identity),
  labHost: identity.topology.labHost,
  machines: nodeNames.map((name) => ({
    name,
    sshPort: sshPortOf(identity, name),
    ...Object.fromEntries(
      nics.map((nic) => [
        nic,
        { address: addressOf(identity.topology, name, nic), mac: getMacAddress(identity, name, nic) }
      ])
    )
  }))
})

export const hasEmulatedMachines = (vagrantfile: string): boolean => vagrantfile.includes('"hardware": false')

export const findLabHost = (vagrantfile: string): string | undefined => /"labHost": "([\d.]+)"/.exec(vagrantfile)?.[1]

/** The `Vagrantfile` of a lab. @param template the text of `Vagrantfile.tpl` */
export const renderVagrantfile = (template: string, identity: TestbedIdentity, settings: MachineSettings): string =>
  // As a function: in a string, `replace` would interpret `$` patterns.
  template.replace('{{lab}}', () => JSON.stringify(labDocument(identity, settings), undefined, 2))
