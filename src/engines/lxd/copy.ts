import * as z from 'zod'
import type { LxdClient } from './client.ts'

const texts = z.record(z.string(), z.string())
const sourceSchema = z.object({ config: texts, devices: z.record(z.string(), texts) })

/** These keys name the image and the owners of the files on the disk. Other volatile keys belong to one instance. */
const keptVolatile = ['volatile.base_image', 'volatile.last_state.idmap']

/**
 * Reads the settings and devices that a copy gets from its source. From LXD 6.8 on, the client has to pass them.
 * @param source an instance, or `instance/snapshot`
 */
export const readInherited = async (client: LxdClient, source: string): Promise<z.infer<typeof sourceSchema>> => {
  const { config, devices } = sourceSchema.parse(
    await client.get(`/1.0/instances/${source.replace('/', '/snapshots/')}`)
  )
  const kept = Object.entries(config).filter(([key]) => !key.startsWith('volatile.') || keptVolatile.includes(key))
  return { config: Object.fromEntries(kept), devices }
}
