import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { environmentError, Interrupted } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import type { RunProgram } from '../../process/run.ts'
import type { ExecResult } from '../engine.ts'
import { execOver } from '../exec.ts'
import { getHostSlowness } from '../host-slowness.ts'
import { recipeProperty } from '../image/recipe.ts'
import { readDenials } from '../unit-trouble.ts'
import { stackedRules } from './apparmor.ts'
import type { LxdClient } from './client.ts'
import { readInherited } from './copy.ts'
import { EngineRefusal } from './errors.ts'
import { madeBy, poolName, selfTestKey } from './names.ts'
import { parseSelfTest, runSelfTest, type SelfTest, type Subject, suggestFix } from './self-test/self-test.ts'

/** The names on the engine of everything that is made from one recipe. */
export interface TemplateNames {
  /** The instance that controllers are copied from. */
  readonly instance: string
  /** The snapshot that they are copies of. It is made last: where it exists, the template is complete. */
  readonly snapshot: string
  /** The volume with the package archive. */
  readonly archive: string
}

export const nameTemplate = (hash: string): TemplateNames => ({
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
export const buildRecipe = (hash: string): ControllerRecipe => {
  const names = nameTemplate(hash)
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
export const readRecipe = async (client: LxdClient, hash: string): Promise<ControllerRecipe> => {
  const recipe = buildRecipe(hash)
  const { config } = await readInherited(client, recipe.source)
  return { ...recipe, inherited: { ...config, ...(parseSelfTest(config[selfTestKey])?.isStacked && stackedRules) } }
}

const instancePath = (name: string): string => `/1.0/instances/${name}`
const volumePath = (name: string): string => `/1.0/storage-pools/${poolName}/volumes/custom/${name}`

const configSchema = z.object({ config: z.record(z.string(), z.string()) }).optional()
const volumeSchema = z.object({ used_by: z.array(z.string()).nullish() }).optional()

const snapshotPath = ({ instance, snapshot }: TemplateNames): string =>
  `${instancePath(instance)}/snapshots/${snapshot}`

const selfTestAt = async (client: LxdClient, path: string): Promise<SelfTest | undefined> =>
  parseSelfTest(configSchema.parse(await client.find(path))?.config[selfTestKey])

/** The result of the last self-test of a recipe's template, passed or not. */
export const readLastSelfTest = (client: LxdClient, hash: string): Promise<SelfTest | undefined> =>
  selfTestAt(client, instancePath(nameTemplate(hash).instance))

/** Whether controllers can be created from a recipe. A template of an earlier version was not tested, and is made again. */
export const isTemplateReady = async (client: LxdClient, hash: string): Promise<boolean> => {
  const names = nameTemplate(hash)
  // One after the other: daemons answer 500, not 404, for some parts of a pool that does not exist.
  if ((await selfTestAt(client, snapshotPath(names))) === undefined) return false
  return (await client.find(volumePath(names.archive))) !== undefined
}

/** Whether the package archive of a recipe is complete: a template was finished with it. Controllers may have it mounted. */
export const hasArchive = async (client: LxdClient, hash: string): Promise<boolean> => {
  const names = nameTemplate(hash)
  const volume = volumeSchema.parse(await client.find(volumePath(names.archive)))
  if (volume === undefined) return false
  const isOfController = (user: string): boolean => !user.includes(names.instance)
  return volume.used_by?.some(isOfController) || (await client.find(snapshotPath(names))) !== undefined
}

const statusSchema = z.object({ status: z.string() })

/**
 * Removes an instance, running or not. It need not exist.
 * @throws environment error `engine-stray-snapshot`
 */
export const removeInstance = async (client: LxdClient, name: string, signal: AbortSignal): Promise<void> => {
  const found = await client.find(instancePath(name))
  if (found === undefined) return
  if (statusSchema.parse(found).status !== 'Stopped')
    await client.change('PUT', `${instancePath(name)}/state`, { action: 'stop', force: true, timeout: -1 }, signal)
  await client.change('DELETE', instancePath(name), undefined, signal).catch((error: unknown) => {
    // See `waitForSnapshots`. The engine has deleted the snapshots that it knows by now, and has no call for the others.
    if (!(error instanceof EngineRefusal && error.message.includes('volume that has snapshots'))) throw error
    const folder = `/var/lib/lxd/storage-pools/${poolName}/containers-snapshots/${client.target.project}_${name}`
    throw environmentError('engine-stray-snapshot', { name, folder }, error)
  })
}

/** Removes a volume. It need not exist. */
export const removeVolume = async (client: LxdClient, name: string, signal: AbortSignal): Promise<void> => {
  if ((await client.find(volumePath(name))) !== undefined)
    await client.change('DELETE', volumePath(name), undefined, signal)
}

/** SIGKILL of POSIX. */
const kill = 9

const runIn = async (
  client: LxdClient,
  instance: string,
  command: readonly string[],
  signal: AbortSignal
): Promise<ExecResult> => {
  const session = await client.startSession(instance, command)
  const result = await execOver(session, () => session.signal(kill), { signal })
  if (signal.aborted) throw new Interrupted()
  return result
}

/** Seconds for the template to boot. On an idle machine it takes one. */
const bootLimit = 120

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

const createArchive = async (client: LxdClient, name: string, signal: AbortSignal): Promise<void> => {
  await removeVolume(client, name, signal)
  await client.change('POST', `/1.0/storage-pools/${poolName}/volumes/custom`, { name, description: madeBy }, signal)
}

/**
 * Creates the template from an image that the engine has; an unfinished template is removed first. It is started once, for its
 * self-test, and because the engine then changes the owners of all its files to those of an unprivileged container. Copies are
 * spared that.
 * @param archiveFolder undefined to keep the archive that the engine has
 * @param run starts programs on the engine's machine; undefined where that is another one
 * @throws environment error `template-not-working`
 */
export const makeTemplate = async (
  client: LxdClient,
  { hash, archiveFolder, run }: { hash: string; archiveFolder: string | undefined; run: RunProgram | undefined },
  job: Job
): Promise<void> => {
  const { signal } = job
  const names = nameTemplate(hash)
  const path = instancePath(names.instance)
  const switchTo = (action: 'start' | 'stop'): Promise<unknown> =>
    client.change('PUT', `${path}/state`, { action, force: action === 'stop', timeout: -1 }, signal)
  const configure = (config: object): Promise<unknown> => client.change('PATCH', path, { config }, signal)
  const bash = (script: string, ...args: readonly string[]): Promise<ExecResult> =>
    runIn(client, names.instance, ['bash', '-c', script, 'bash', ...args], signal)
  job.report({ step: 'prepare-template', done: 0 })
  await removeInstance(client, names.instance, signal)
  if (archiveFolder !== undefined) await createArchive(client, names.archive, signal)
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
  await switchTo('start')
  job.report({ step: 'prepare-template', done: 0.2 })
  const subject: Subject = {
    run: async (...call) => (await bash(...call)).stdout,
    restart: async (config) => {
      await switchTo('stop')
      if (config !== undefined) await configure(config)
      await switchTo('start')
    },
    denials: async () => run && readDenials(run, names.instance)
  }
  const result = await runSelfTest(subject, bootLimit * getHostSlowness())
  await configure({ [selfTestKey]: JSON.stringify(result) })
  if (result.failures.length > 0) {
    // It stays, for `doctor`.
    await switchTo('stop')
    throw environmentError('template-not-working', { ...result, mend: suggestFix(result) })
  }
  if (archiveFolder !== undefined) await fillArchive(client, names.instance, archiveFolder, job)
  const { exitCode, stdout, stderr } = await bash(settleScript)
  if (exitCode !== 0) throw environmentError('template-not-settled', { detail: (stdout + stderr).trim().slice(-300) })
  await switchTo('stop')
  // Classes copy the template into restricted projects. `recipeOn` gives the rules to the other controllers.
  if (result.isStacked) await configure({ 'raw.apparmor': '' })
  await client.change('POST', `${path}/snapshots`, { name: names.snapshot, stateful: false }, signal)
  job.report({ step: 'prepare-template', done: 1 })
}
