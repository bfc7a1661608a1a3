import { createHash } from 'node:crypto'
import { type NodeName, nodeNames, type Topology } from '../../common/topology.ts'
import type { TestbedIdentity } from '../engine.ts'

/** The project of the engine that has everything of Quorate's: instances, images, volumes. */
export const projectName = 'quorate'

/** The storage pool that Quorate makes for itself. */
export const poolName = 'quorate'

/** The description of everything that Quorate creates. */
export const madeBy = 'Made by Quorate'

/** Configuration keys of an instance: some mark it as Quorate's, the others fill the image's templates. */
export const keys = {
  lab: 'user.quorate.lab',
  node: 'user.quorate.node',
  configuration: 'user.quorate.configuration',
  hostname: 'user.quorate.hostname',
  hosts: 'user.quorate.hosts',
  management: 'user.quorate.management',
  cluster: 'user.quorate.cluster',
  gateway: 'user.quorate.gateway'
} as const

/** The key of a template with the result of its self-test. It is not among `keys`, all of which a desk has to send. */
export const selfTestKey = 'user.quorate.self-test'

/**
 * The name of a controller's instance. Its host name is only the last part. With the lab's id in it, a new lab never finds the
 * broken machine of an old one.
 */
export const nameInstance = (identity: Pick<TestbedIdentity, 'id' | 'generations'>, node: NodeName): string =>
  `q-${identity.id}-g${identity.generations[node]}-${node}`

export const parseGeneration = (name: string): number => Number(/-g(\d+)-/.exec(name)?.[1] ?? 0)

/** Interface names are at most 15 characters long (IFNAMSIZ of Linux). */
export const nameNetworks = ({
  id
}: Pick<TestbedIdentity, 'id'>): { readonly management: string; readonly cluster: string } => ({
  management: `qr${id}m`,
  cluster: `qr${id}c`
})

/** The values that the image's templates write into a new controller. */
export const getTemplateKeys = (topology: Topology, node: NodeName): Record<string, string> => ({
  [keys.hostname]: node,
  [keys.hosts]: nodeNames.map((name) => `${topology.nodes[name].management} ${name}`).join('\n'),
  [keys.management]: topology.nodes[node].management,
  [keys.cluster]: topology.nodes[node].cluster,
  [keys.gateway]: topology.labHost
})

/** A digest of an instance's configuration, which tells whether an existing instance has the wanted one. */
export const hashConfiguration = (configuration: unknown): string =>
  createHash('sha256').update(JSON.stringify(configuration)).digest('hex').slice(0, 16)
