// A box names its provider, and sometimes its processor, in its file metadata.json.

import { readdir } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import * as z from 'zod'
import { callError } from '../../base/errors.ts'
import type { RunProgram } from '../../base/programs/run.ts'
import type { Host } from '../host.ts'
import { findArchitecture } from '../image/recipe.ts'
import { formatDetail } from './failure.ts'

const metadataSchema = z.object({
  provider: z.string(),
  // Vagrant has other values, too, such as `unknown`.
  architecture: z.enum(['amd64', 'arm64']).optional().catch(undefined)
})

type BoxMetadata = z.infer<typeof metadataSchema>

const parseMetadata = (text = ''): BoxMetadata | undefined => {
  try {
    return metadataSchema.parse(JSON.parse(text))
  } catch {
    return undefined
  }
}

/** Returns the folder in which Vagrant keeps the files of a box. */
export const getBoxFolder = ({ environment }: Pick<Host, 'environment'>, name: string): string =>
  join(environment['VAGRANT_HOME'] || join(homedir(), '.vagrant.d'), 'boxes', name.replaceAll('/', '-VAGRANTSLASH-'))

/** Reads the whole archive, so that a file which was cut off is refused, too. @throws call error `box-file` */
export const readBoxMetadata = async (file: string, runProgram: RunProgram): Promise<BoxMetadata> => {
  let detail = ''
  // GNU tar takes these names as different. It would also take a relative path with a colon for a remote file.
  for (const name of ['metadata.json', './metadata.json']) {
    const result = await runProgram('tar', ['-xOf', resolve(file), name])
    const metadata = result.kind === 'ended' && result.exitCode === 0 ? parseMetadata(result.stdout) : undefined
    if (metadata !== undefined) return metadata
    detail ||=
      result.kind === 'ended' ? result.stderr.split('\n')[0] || `${name}: ${result.stdout}` : `tar: ${result.kind}`
  }
  throw callError('box-file', { file, detail: formatDetail(detail) })
}

/** Reads the metadata.json of a box in Vagrant directly, because no command of Vagrant prints that file. */
export const isForOtherProcessor = async (host: Host, name: string, provider: string): Promise<boolean> => {
  const folder = getBoxFolder(host, name)
  const files = await readdir(folder, { recursive: true }).catch(() => [])
  const own = findArchitecture(host.architecture)?.debian
  // Vagrant can keep several versions of a box, also for different processors.
  const named = await Promise.all(
    files
      .filter((file) => file.endsWith(join(provider, 'metadata.json')))
      .map(async (file) => parseMetadata(await host.readText(join(folder, file)))?.architecture ?? own)
  )
  return named.length > 0 && !named.includes(own)
}
