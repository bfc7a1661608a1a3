import { machineSizes, type NodeName, nodeNames, type Topology } from '../../base/topology.ts'
import type { TestbedIdentity } from '../engine.ts'

/** The machines of a testbed have these settings in addition to the identity. */
export interface MachineSettings {
  readonly box: string
  /**
   * The box of `--box` may have no package archive. For that box only, this file on this host keeps the archive
   * as soon as the first machine has downloaded it.
   */
  readonly archive?: string
  /** This flag is true if KVM works. Otherwise machines are emulated, and are ten times slower. */
  readonly hardware: boolean
  /** This key is the testbed's ssh key. */
  readonly publicKey: string
}

/** These network cards are for the testbed's two networks. Vagrant has a third NIC. */
export const nics = ['management', 'cluster'] as const
type Card = (typeof nics)[number]

/** The MAC address is from the range for local use, and differs between the testbeds of a host. */
export const getMacAddress = ({ id }: TestbedIdentity, node: NodeName, nic: Card): string => {
  const bytes = id.match(/../g) ?? []
  const last = nodeNames.indexOf(node) * nics.length + nics.indexOf(nic) + 1
  return ['02', ...bytes, last.toString(16).padStart(2, '0')].join(':')
}

/** The names of the testbed's machines on the hypervisor begin with this prefix. */
export const getMachinePrefix = ({ id }: TestbedIdentity): string => `q-${id}-`

/** Returns the names of the testbed's networks on the host. */
export const nameNetworks = ({ id }: TestbedIdentity): Readonly<Record<Card, string>> => ({
  management: `q-${id}-management`,
  cluster: `q-${id}-cluster`
})

/** A machine has this number of seconds to boot. An emulated machine takes some minutes on a busy host. */
const bootTimeout = { hardware: 300, emulated: 1200 } as const

const addressOf = ({ nodes }: Topology, node: NodeName, nic: Card): string => nodes[node][nic]

/** Returns the port of this host that a provider may forward to a machine's ssh. Testbeds differ by their prefix. */
const sshPortOf = ({ topology }: TestbedIdentity, node: NodeName): number =>
  20_000 + 10 * Number(topology.prefix.split('.')[1]) + nodeNames.indexOf(node) + 1

/** Builds the part of the `Vagrantfile` that differs between testbeds. */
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

/** @param template the text of `Vagrantfile.tpl` */
export const renderVagrantfile = (template: string, identity: TestbedIdentity, settings: MachineSettings): string =>
  // The replacement is a function, because `replace` would interpret `$` patterns in a string.
  template.replace('{{lab}}', () => JSON.stringify(labDocument(identity, settings), undefined, 2))
