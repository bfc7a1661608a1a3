/**
 * Course, probe, check and engine all know the three controllers and their two networks from this module.
 * The module is pure data, so naming a machine needs no engine.
 */

/** Every list of the controllers has this order. */
export const nodeNames = ['controller1', 'controller2', 'controller3'] as const

/** A node name is the host name of a controller. Its instance may have another name on the engine. */
export type NodeName = (typeof nodeNames)[number]

export const isNodeName = (text: string): text is NodeName => (nodeNames as readonly string[]).includes(text)

/** The addresses are IPv4 in dotted form. */
export interface NodeAddresses {
  /** The management network carries the API, the clients and the VIP. */
  readonly management: string
  /** The cluster network carries the replication and the heartbeat. */
  readonly cluster: string
}

/** A topology has the addresses of a testbed. */
export interface Topology {
  /** The prefix is the first two octets of both networks, such as `10.77`. */
  readonly prefix: string
  /** Clients use this floating address, which is on the management network. */
  readonly vip: string
  /** The lab host has this address on the management network. */
  readonly labHost: string
  readonly nodes: Readonly<Record<NodeName, NodeAddresses>>
}

/** Controllers that are virtual machines have one of these sizes. The first size is the default. */
export const machineSizeNames = ['small', 'full'] as const
export type MachineSize = (typeof machineSizeNames)[number]

/**
 * Each size has its memory in MiB and its number of processors. `small` is enough for the labs,
 * and `full` follows the hardware table of the HA guide.
 */
export const machineSizes = {
  small: { memory: 1536, cpus: 1 },
  full: { memory: 12 * 1024, cpus: 4 }
} as const satisfies Record<MachineSize, { readonly memory: number; readonly cpus: number }>

/**
 * The lab host has these ports on the management network: the time source (NTP over UDP), the virtual BMC (Redfish
 * over TLS), the pager, the backup store and the power strip (HTTP). Ports above 1023 need no root.
 */
export const hostPorts = { time: 1123, bmc: 8443, pager: 8911, store: 8912, strip: 8913 } as const
export const hostServices = ['time', 'bmc', 'pager', 'store', 'strip'] as const
export type HostService = (typeof hostServices)[number]

export const defaultPrefix = '10.77'

const prefixPattern = /^10\.(?:0|[1-9]\d?|1\d\d|2[0-4]\d|25[0-5])$/

/** A prefix has the form `10.N`, because the third octet tells the two networks apart. */
export const isPrefix = (text: string): boolean => prefixPattern.test(text)

/** `PREFIX.0.x` is the management network, and `PREFIX.1.x` is the cluster network. */
export const buildTopology = (prefix: string): Topology => {
  const node = (index: number): NodeAddresses => ({
    management: `${prefix}.0.${10 + index}`,
    cluster: `${prefix}.1.${10 + index}`
  })
  return {
    prefix,
    vip: `${prefix}.0.10`,
    labHost: `${prefix}.0.1`,
    nodes: { controller1: node(1), controller2: node(2), controller3: node(3) }
  }
}

/**
 * Tests whether an address belongs to a machine on the testbed's networks, including addresses that a learner adds.
 * The lab host's address is not included, because every user of the lab host sends from that address.
 */
export const isInsideTestbed = ({ prefix, labHost }: Topology, address: string): boolean =>
  address !== labHost && [`${prefix}.0.`, `${prefix}.1.`].some((network) => address.startsWith(network))

/** Calls a function for all controllers at the same time. */
export const forEachNode = async <T>(call: (node: NodeName) => Promise<T>): Promise<Record<NodeName, T>> => {
  const [controller1, controller2, controller3] = await Promise.all([
    call(nodeNames[0]),
    call(nodeNames[1]),
    call(nodeNames[2])
  ])
  return { controller1, controller2, controller3 }
}

export type ByNode<T> = Readonly<Record<NodeName, T>>

export const mapNodes = <T>(make: (node: NodeName) => T): ByNode<T> => ({
  controller1: make('controller1'),
  controller2: make('controller2'),
  controller3: make('controller3')
})
