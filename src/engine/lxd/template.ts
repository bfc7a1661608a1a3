import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { environmentError, Interrupted } from '../../errors.ts'
import type { Job } from '../../job.ts'
import { pause } from '../../runtime/pause.ts'
import { hostSlowness } from '../host-slowness.ts'
import { recipeProperty } from '../image/recipe.ts'
import type { LxdClient } from './client.ts'
import { inheritedFrom } from './copy.ts'
import { madeBy, poolName } from './names.ts'

/** The names on the engine of everything that is made from one recipe. */
export interface TemplateNames {
  /** The instance that controllers are copied from. */
  readonly instance: string
  /** The snapshot that they are copies of. It is made last: where it exists, the template is complete. */
  readonly snapshot: string
  /** The volume with the package archive. */
  readonly archive: string
}

export const templateNames = (hash: string): TemplateNames => ({
  instance: `template-${hash}`,
  snapshot: 'ready',
  archive: `archive-${hash}`
})

/** Whether an instance is the template of some recipe. */
export const isTemplateName = (name: string): boolean => /^template-[0-9a-f]+$/.test(name)

/** Whether a volume is the package archive of some recipe. */
export const isArchiveName = (name: string): boolean => /^archive-[0-9a-f]+$/.test(name)

/** The folder of the package archive in a controller. apt's sources in the image name it, too. */
const archivePath = '/srv/packages'

/** The limit of a controller's disk. Everything that the labs install takes 1.5 GiB. */
const diskSize = '6GiB'

const rootDisk = { type: 'disk', pool: poolName, path: '/' }

const archiveDisk = (names: TemplateNames) => ({
  type: 'disk',
  pool: poolName,
  source: names.archive,
  path: archivePath
})

/** The source and the limits of a controller. */
export interface ControllerRecipe {
  /** The instance and snapshot to copy, as `instance/snapshot`. */
  readonly source: string
  readonly config: Readonly<Record<string, string>>
  /** Settings of the source that a copy has to keep. */
  readonly inherited?: Readonly<Record<string, string>>
  /** The root disk and the package archive. Network cards are added when a controller is created. */
  readonly devices: Readonly<Record<string, Readonly<Record<string, string>>>>
}

/** The source and the limits of the controllers of a recipe. Without limits, one controller could use up the host. */
export const controllerRecipe = (hash: string): ControllerRecipe => {
  const names = templateNames(hash)
  return {
    source: `${names.instance}/${names.snapshot}`,
    config: {
      'limits.memory': '2GiB',
      'limits.processes': '4000',
      // The same map of user ids for all: the files of copies and of the archive keep their owners.
      'security.idmap.isolated': 'false'
    },
    devices: {
      root: { ...rootDisk, size: diskSize },
      archive: { ...archiveDisk(names), readonly: 'true' }
    }
  }
}

/** The same, for a client that may read the template. */
export const recipeOn = async (client: LxdClient, hash: string): Promise<ControllerRecipe> => {
  const recipe = controllerRecipe(hash)
  return { ...recipe, inherited: (await inheritedFrom(client, recipe.source)).config }
}

const instancePath = (name: string): string => `/1.0/instances/${name}`
const volumePath = (name: string): string => `/1.0/storage-pools/${poolName}/volumes/custom/${name}`

/** Whether controllers can be created from a recipe. */
export const isTemplateReady = async (client: LxdClient, hash: string): Promise<boolean> => {
  const names = templateNames(hash)
  // One after the other: daemons answer 500, not 404, for some parts of a pool that does not exist.
  if ((await client.find(`${instancePath(names.instance)}/snapshots/${names.snapshot}`)) === undefined) return false
  return (await client.find(volumePath(names.archive))) !== undefined
}

const statusSchema = z.object({ status: z.string() })

/** Removes an instance, running or not. It need not exist. */
export const removeInstance = async (client: LxdClient, name: string, signal: AbortSignal): Promise<void> => {
  const found = await client.find(instancePath(name))
  if (found === undefined) return
  if (statusSchema.parse(found).status !== 'Stopped')
    await client.change('PUT', `${instancePath(name)}/state`, { action: 'stop', force: true, timeout: -1 }, signal)
  await client.change('DELETE', instancePath(name), undefined, signal)
}

/** Removes a volume. It need not exist. */
export const removeVolume = async (client: LxdClient, name: string, signal: AbortSignal): Promise<void> => {
  if ((await client.find(volumePath(name))) !== undefined)
    await client.change('DELETE', volumePath(name), undefined, signal)
}

const runIn = async (
  client: LxdClient,
  instance: string,
  script: string
): Promise<{ code: number; output: string }> => {
  const session = await client.startSession(instance, ['sh', '-c', script])
  const chunks: Buffer[] = []
  session.onData((_stream, chunk) => chunks.push(chunk))
  session.end()
  const code = await session.ended
  return { code, output: Buffer.concat(chunks).toString('utf8').trim() }
}

/** Milliseconds for the template to boot. On an idle machine it takes one second. */
const bootLimit = 120_000

const waitForBoot = async (client: LxdClient, instance: string, signal: AbortSignal): Promise<void> => {
  const until = Date.now() + bootLimit * hostSlowness()
  for (;;) {
    const { output } = await runIn(client, instance, 'systemctl is-system-running 2>/dev/null')
    if (output === 'running' || output === 'degraded') return
    if (Date.now() > until) throw environmentError('template-not-booting', { state: output })
    await pause(100, signal)
  }
}

/** Lets apt read the archive, and removes the traces of the template's own boot, so that copies do not have them. */
const settleScript = `set -e
chmod 755 ${archivePath}
apt-get update
rm -rf /var/log/journal/* /tmp/* /root/.bash_history
sync`

const fillArchive = async (client: LxdClient, instance: string, folder: string, job: Job): Promise<void> => {
  const files = await readdir(folder)
  for (const [index, file] of files.entries()) {
    if (job.signal.aborted) throw new Interrupted()
    await client.writeFile(instance, `${archivePath}/${file}`, await readFile(join(folder, file)), 0o644)
    job.report({ step: 'prepare-template', done: 0.3 + (0.6 * index) / files.length })
  }
}

/**
 * Creates the template from an image that the engine has; an unfinished template is removed first. It is started once, because
 * the engine then changes the owners of all its files to those of an unprivileged container. Copies are spared that.
 */
export const makeTemplate = async (client: LxdClient, hash: string, archiveFolder: string, job: Job): Promise<void> => {
  const { signal } = job
  const names = templateNames(hash)
  const path = instancePath(names.instance)
  job.report({ step: 'prepare-template', done: 0 })
  await removeInstance(client, names.instance, signal)
  await removeVolume(client, names.archive, signal)
  await client.change(
    'POST',
    `/1.0/storage-pools/${poolName}/volumes/custom`,
    { name: names.archive, description: madeBy },
    signal
  )
  await client.change(
    'POST',
    '/1.0/instances',
    {
      name: names.instance,
      description: madeBy,
      profiles: [],
      devices: { root: rootDisk, archive: archiveDisk(names) },
      source: { type: 'image', properties: { [recipeProperty]: hash } }
    },
    signal
  )
  await client.change('PUT', `${path}/state`, { action: 'start', timeout: -1 }, signal)
  job.report({ step: 'prepare-template', done: 0.2 })
  await waitForBoot(client, names.instance, signal)
  await fillArchive(client, names.instance, archiveFolder, job)
  const settled = await runIn(client, names.instance, settleScript)
  if (settled.code !== 0) throw environmentError('template-not-settled', { detail: settled.output.slice(-300) })
  await client.change('PUT', `${path}/state`, { action: 'stop', force: true, timeout: -1 }, signal)
  await client.change('POST', `${path}/snapshots`, { name: names.snapshot, stateful: false }, signal)
  job.report({ step: 'prepare-template', done: 1 })
}
