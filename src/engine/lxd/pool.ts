// The size of the storage pool. Its file is sparse, and takes only what is written.

import { dirname, join } from 'node:path'
import * as z from 'zod'
import { environmentError } from '../../common/errors.ts'
import { rootFolder } from '../../common/root.ts'
import { gibibyte } from '../amounts.ts'
import type { Host } from '../host.ts'
import type { LxdClient } from './client.ts'
import { poolName } from './names.ts'

/** In GiB. A course has to fit, and every file system has to allow the file. */
const sizeLimits = { least: 8, most: 8192 } as const

/** The size for a pool, in bytes. A fifth of the disk stays for the host. */
export const choosePoolSize = (freeBytes: number): number =>
  Math.min(sizeLimits.most, Math.max(sizeLimits.least, Math.floor((freeBytes * 0.8) / gibibyte))) * gibibyte

const resourcesSchema = z.object({ space: z.object({ used: z.number(), total: z.number() }) })

/** Size and use of a pool, in bytes. */
export const readPoolSpace = async (
  client: LxdClient,
  name = poolName
): Promise<{ readonly used: number; readonly total: number }> =>
  resourcesSchema.parse(await client.get(`/1.0/storage-pools/${name}/resources`)).space

const poolSchema = z.object({
  driver: z.literal('btrfs'),
  config: z.object({ source: z.string().endsWith(`/${poolName}.img`), 'user.quorate': z.string() })
})

/** The file of the pool. A pool of plain folders, or on a disk of its own, has none. */
export const findPoolFile = async (client: LxdClient, query = ''): Promise<string | undefined> =>
  poolSchema.safeParse(await client.find(`/1.0/storage-pools/${poolName}${query}`)).data?.config.source

const serverSchema = z.object({
  config: z.object({ 'core.https_address': z.string().min(1) }),
  environment: z.object({ server_clustered: z.boolean(), server_name: z.string() })
})

export interface PoolGrowth {
  readonly file: string
  readonly bytes: number
  /** Names this machine, if it is a member of a cluster. */
  readonly query: string
}

/** How far the pool of a server for classes can grow. Undefined on a learner's computer, and for less than a tenth. */
export const findPoolGrowth = async (client: LxdClient, host: Host): Promise<PoolGrowth | undefined> => {
  const server = serverSchema.safeParse(await client.get('/1.0')).data?.environment
  const query = server?.server_clustered ? `?target=${encodeURIComponent(server.server_name)}` : ''
  const file = server && (await findPoolFile(client, query))
  if (file === undefined) return undefined
  const { used, total } = await readPoolSpace(client)
  const bytes = choosePoolSize((await host.freeDiskBytes(dirname(file))) + used)
  return bytes > total * 1.1 ? { file, bytes, query } : undefined
}

/** Grows the pool while it is in use. It needs root, and can be repeated. @throws environment error `pool-not-grown` */
export const growPool = async (client: LxdClient, host: Host, { file, bytes, query }: PoolGrowth): Promise<void> => {
  await client.change('PATCH', `/1.0/storage-pools/${poolName}${query}`, { config: { size: String(bytes) } })
  // LXD 5.0.2 accepts a new size, and changes nothing.
  if ((await readPoolSpace(client)).total >= bytes) return
  const result = await host.runProgram('sh', [join(rootFolder, 'src/engine/lxd/grow-pool.sh'), file, String(bytes)])
  if (result.kind !== 'ended' || result.exitCode !== 0)
    throw environmentError('pool-not-grown', { detail: 'stderr' in result ? result.stderr.trim() : result.kind })
}
