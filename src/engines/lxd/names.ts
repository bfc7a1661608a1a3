import { createHash } from 'node:crypto'
import { type NodeName, nodeNames, type Topology } from '../../base/topology.ts'
import type { TestbedIdentity } from '../engine.ts'

/** This project of the engine has all objects of Quorate: instances, images and volumes. */
export const projectName = 'quorate'

/** Quorate makes this storage pool for itself. */
export const poolName = 'quorate'

/** Every object that Quorate creates has this description. */
export const madeBy = 'Made by Quorate'

/** Some configuration keys mark an instance as Quorate's. The other keys fill the image's templates. */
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

/** A template keeps the result of its self-test under this key. It is not in `keys`, because a desk sends all those. */
export const selfTestKey = 'user.quorate.self-test'

/**
 * Returns the name of a controller's instance. The host name is only the last part. The name has the testbed's id,
 * so a new testbed never finds the broken machine of an old testbed.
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

/** Returns the values that the image's templates write into a new controller. */
export const getTemplateKeys = (topology: Topology, node: NodeName): Record<string, string> => ({
  [keys.hostname]: node,
  [keys.hosts]: nodeNames.map((name) => `${topology.nodes[name].management} ${name}`).join('\n'),
  [keys.management]: topology.nodes[node].management,
  [keys.cluster]: topology.nodes[node].cluster,
  [keys.gateway]: topology.labHost
})

/** The digest tells whether an existing instance has the wanted configuration. */
export const hashConfiguration = (configuration: unknown): string =>
  createHash('sha256').update(JSON.stringify(configuration)).digest('hex').slice(0, 16)
