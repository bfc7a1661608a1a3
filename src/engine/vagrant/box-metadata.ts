// A box names its provider, and sometimes its processor, in its file metadata.json.

import { readdir } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import * as z from 'zod'
import type { Host } from '../host.ts'
import { architectureOf } from '../image/recipe.ts'

const metadataSchema = z.object({
  provider: z.string(),
  // Vagrant has other values, too, such as `unknown`.
  architecture: z.enum(['amd64', 'arm64']).optional().catch(undefined)
})

const parseMetadata = (text = ''): z.infer<typeof metadataSchema> | undefined => {
  try {
    return metadataSchema.parse(JSON.parse(text))
  } catch {
    return undefined
  }
}

/** Whether a box in Vagrant says that it is for another processor. No command of Vagrant prints a box's metadata.json. */
export const isForOtherProcessor = async (host: Host, name: string, provider: string): Promise<boolean> => {
  const home = host.environment['VAGRANT_HOME'] || join(homedir(), '.vagrant.d')
  const folder = join(home, 'boxes', name.replaceAll('/', '-VAGRANTSLASH-'))
  const files = await readdir(folder, { recursive: true }).catch(() => [])
  const own = architectureOf(host.architecture)?.debian
  // Vagrant can keep several versions of a box, also for different processors.
  const named = await Promise.all(
    files
      .filter((file) => file.endsWith(join(provider, 'metadata.json')))
      .map(async (file) => parseMetadata(await host.readText(join(folder, file)))?.architecture ?? own)
  )
  return named.length > 0 && !named.includes(own)
}
