// The note of a testbed is on its network. On an instance, the restore of a snapshot would bring back an old note.

import * as z from 'zod'
import { forEachNode, nodeNames } from '../../base/topology.ts'
import type { TestbedRemains } from '../engine.ts'
import type { LxdClient } from './client.ts'
import { instanceSchema } from './instance.ts'
import { keys, nameInstance, nameNetworks, parseGeneration } from './names.ts'

const noteKey = 'user.quorate.note'

const networkSchema = z.object({ description: z.string().optional(), config: z.record(z.string(), z.string()) })
const snapshotsSchema = z.array(z.object({ name: z.string(), created_at: z.coerce.date() }))

export const writeNote = async (client: LxdClient, id: string, note: string): Promise<void> => {
  const path = `/1.0/networks/${nameNetworks({ id }).cluster}`
  const { description, config } = networkSchema.parse(await client.get(path))
  if (config[noteKey] !== note)
    await client.change('PUT', path, { description, config: { ...config, [noteKey]: note } })
}

export const listNotes = async (client: LxdClient): Promise<ReadonlyMap<string, string>> => {
  const networks = z.array(networkSchema).parse((await client.find('/1.0/networks?recursion=1')) ?? [])
  return new Map(
    networks.flatMap(({ config: { [keys.lab]: id, [noteKey]: note } }) => (id && note ? [[id, note]] : []))
  )
}

export const findRemains = async (client: LxdClient, id: string): Promise<TestbedRemains> => {
  const instances = z.array(instanceSchema).parse(await client.get('/1.0/instances?recursion=1'))
  const generations = await forEachNode(async (node) => {
    const own = instances.filter(({ config }) => config[keys.lab] === id && config[keys.node] === node)
    return Math.max(1, ...own.map(({ name }) => parseGeneration(name)))
  })
  const saved = await forEachNode(async (node) => {
    const path = `/1.0/instances/${nameInstance({ id, generations }, node)}/snapshots?recursion=1`
    return snapshotsSchema.parse((await client.find(path)) ?? [])
  })
  const snapshots = saved.controller1
    .filter(({ name }) => nodeNames.every((node) => saved[node].some((other) => other.name === name)))
    .map(({ name, created_at }) => ({ key: name, createdAt: created_at.toISOString() }))
    .sort((one, other) => one.createdAt.localeCompare(other.createdAt))
  return { generations, snapshots }
}
