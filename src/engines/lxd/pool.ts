// This module decides the size of the storage pool. Its file is sparse, so only written data takes space.

import { dirname, join } from 'node:path'
import * as z from 'zod'
import { environmentError } from '../../base/errors.ts'
import { rootFolder } from '../../base/root.ts'
import { gibibyte } from '../amounts.ts'
import type { Host } from '../host.ts'
import type { LxdClient } from './client.ts'
import { poolName } from './names.ts'

/** The limits are in GiB. A course has to fit, and every file system has to allow the file. */
const sizeLimits = { least: 8, most: 8192 } as const

/** Returns the size in bytes. A fifth of the disk stays free for the host. */
export const choosePoolSize = (freeBytes: number): number =>
  Math.min(sizeLimits.most, Math.max(sizeLimits.least, Math.floor((freeBytes * 0.8) / gibibyte))) * gibibyte

const resourcesSchema = z.object({ space: z.object({ used: z.number(), total: z.number() }) })

/** Reads the size and the use of a pool, in bytes. */
export const readPoolSpace = async (
  client: LxdClient,
  name = poolName
): Promise<{ readonly used: number; readonly total: number }> =>
  resourcesSchema.parse(await client.get(`/1.0/storage-pools/${name}/resources`)).space

const poolSchema = z.object({
  driver: z.literal('btrfs'),
  config: z.object({ source: z.string().endsWith(`/${poolName}.img`), 'user.quorate': z.string() })
})

/** A pool of plain folders, or on a disk of its own, has no file. */
export const findPoolFile = async (client: LxdClient, query = ''): Promise<string | undefined> =>
  poolSchema.safeParse(await client.find(`/1.0/storage-pools/${poolName}${query}`)).data?.config.source

const serverSchema = z.object({
  config: z.object({ 'core.https_address': z.string().min(1) }),
  environment: z.object({ server_clustered: z.boolean(), server_name: z.string() })
})

export interface PoolGrowth {
  readonly file: string
  readonly bytes: number
  /** The query names this machine, if it is a member of a cluster. */
  readonly query: string
}

/** Finds how far the pool of a class's server can grow. @returns undefined on other computers, or below a tenth */
export const findPoolGrowth = async (client: LxdClient, host: Host): Promise<PoolGrowth | undefined> => {
  const server = serverSchema.safeParse(await client.get('/1.0')).data?.environment
  const query = server?.server_clustered ? `?target=${encodeURIComponent(server.server_name)}` : ''
  const file = server && (await findPoolFile(client, query))
  if (file === undefined) return undefined
  const { used, total } = await readPoolSpace(client)
  const bytes = choosePoolSize((await host.freeDiskBytes(dirname(file))) + used)
  return bytes > total * 1.1 ? { file, bytes, query } : undefined
}

/** Grows the pool while it is in use. The call needs root, and is idempotent. @throws error `pool-not-grown` */
export const growPool = async (client: LxdClient, host: Host, { file, bytes, query }: PoolGrowth): Promise<void> => {
  await client.change('PATCH', `/1.0/storage-pools/${poolName}${query}`, { config: { size: String(bytes) } })
  // LXD 5.0.2 accepts a new size, and changes nothing.
  if ((await readPoolSpace(client)).total >= bytes) return
  const result = await host.runProgram('sh', [join(rootFolder, 'src/engines/lxd/grow-pool.sh'), file, String(bytes)])
  if (result.kind !== 'ended' || result.exitCode !== 0)
    throw environmentError('pool-not-grown', { detail: 'stderr' in result ? result.stderr.trim() : result.kind })
}
