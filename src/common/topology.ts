/**
 * The three controllers and their two networks, as course, probe, check and engine all know them. Pure data: naming a
 * machine needs no engine.
 */

/** The names of the controllers, in the order in which everything lists them. */
export const nodeNames = ['controller1', 'controller2', 'controller3'] as const

/** The host name of a controller. Its instance may have another name on the engine. */
export type NodeName = (typeof nodeNames)[number]

/** Whether a string from outside names a controller. */
export const isNodeName = (text: string): text is NodeName => (nodeNames as readonly string[]).includes(text)

/** The addresses of one controller, IPv4 in dotted form. */
export interface NodeAddresses {
  /** API, clients and the VIP. */
  readonly management: string
  /** Replication and heartbeat. */
  readonly cluster: string
}

/** The addresses of a lab. */
export interface Topology {
  /** First two octets of both networks, such as `10.77`. */
  readonly prefix: string
  /** The floating address that clients use, on the management network. */
  readonly vip: string
  /** The lab host's own address on the management network. */
  readonly labHost: string
  readonly nodes: Readonly<Record<NodeName, NodeAddresses>>
}

/** Sizes of controllers that are virtual machines. The first one is the default. */
export const machineSizeNames = ['small', 'full'] as const
export type MachineSize = (typeof machineSizeNames)[number]

/**
 * Memory in MiB and processors of each size: `small` is enough for the labs, `full` follows the hardware table of the
 * HA guide.
 */
export const machineSizes = {
  small: { memory: 1536, cpus: 1 },
  full: { memory: 12 * 1024, cpus: 4 }
} as const satisfies Record<MachineSize, { readonly memory: number; readonly cpus: number }>

/**
 * Ports of the lab host on the management network: the time source (NTP over UDP), the virtual BMC (Redfish over TLS),
 * the pager, the backup store and the power strip (HTTP). They are above 1023, so that their programs need no root.
 */
export const hostPorts = { time: 1123, bmc: 8443, pager: 8911, store: 8912, strip: 8913 } as const
export const hostServices = ['time', 'bmc', 'pager', 'store', 'strip'] as const
export type HostService = (typeof hostServices)[number]

/** The prefix of a lab where none was chosen. */
export const defaultPrefix = '10.77'

const prefixPattern = /^10\.(?:0|[1-9]\d?|1\d\d|2[0-4]\d|25[0-5])$/

/** Whether a lab may use this prefix: `10.N`, because the third octet tells the two networks apart. */
export const isPrefix = (text: string): boolean => prefixPattern.test(text)

/** The addresses of a lab: `PREFIX.0.x` is the management network, `PREFIX.1.x` the cluster network. */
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
 * Whether a machine on a lab's two networks has an address. That includes the addresses which a learner adds. The lab host's
 * address is not included, because every user of the lab host sends from it.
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
