import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { dirname } from 'node:path/posix'
import * as z from 'zod'
import { environmentError, Interrupted } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { RunProgram } from '../../base/programs/run.ts'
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

/** The objects that are made from one recipe have these names on the engine. */
export interface TemplateNames {
  /** Controllers are copied from this instance. */
  readonly instance: string
  /** Controllers are copies of this snapshot. The snapshot is made last, so it proves that the template is complete. */
  readonly snapshot: string
  /** This volume holds the package archive. */
  readonly archive: string
}

export const nameTemplate = (hash: string): TemplateNames => ({
  instance: `template-${hash}`,
  snapshot: 'ready',
  archive: `archive-${hash}`
})

export const isTemplateName = (name: string): boolean => /^template-[0-9a-f]+$/.test(name)

export const isArchiveName = (name: string): boolean => /^archive-[0-9a-f]+$/.test(name)

/** A controller has the package archive in this folder. apt's sources in the image name the folder too. */
const archivePath = '/srv/packages'

/** A controller's disk has this limit. Everything that the labs install takes 1.5 GiB. */
const diskSize = '6GiB'

const rootDisk = { type: 'disk', pool: poolName, path: '/' }

const archiveDisk = (names: TemplateNames) => ({
  type: 'disk',
  pool: poolName,
  source: names.archive,
  path: archivePath
})

/** The recipe has the source and the limits of a controller. */
export interface ControllerRecipe {
  /** The source has the form `instance/snapshot`. */
  readonly source: string
  readonly config: Readonly<Record<string, string>>
  /** A copy has to keep these settings of the source. */
  readonly inherited?: Readonly<Record<string, string>>
  /** The devices are the root disk and the package archive. Network cards are added when a controller is created. */
  readonly devices: Readonly<Record<string, Readonly<Record<string, string>>>>
}

/** Returns the source and the limits of the controllers. Without limits, one controller could use up the host. */
export const buildRecipe = (hash: string): ControllerRecipe => {
  const names = nameTemplate(hash)
  return {
    source: `${names.instance}/${names.snapshot}`,
    config: {
      'limits.memory': '2GiB',
      'limits.processes': '4000',
      // All controllers have the same map of user ids, so the files of copies and of the archive keep their owners.
      'security.idmap.isolated': 'false'
    },
    devices: {
      root: { ...rootDisk, size: diskSize },
      archive: { ...archiveDisk(names), readonly: 'true' }
    }
  }
}

/** Adds the settings of the template to `buildRecipe`, for a client that may read the template. */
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

/** Reads the result of the last self-test of a recipe's template, passed or not. */
export const readLastSelfTest = (client: LxdClient, hash: string): Promise<SelfTest | undefined> =>
  selfTestAt(client, instancePath(nameTemplate(hash).instance))

/** Tests whether controllers can be created. A template of an earlier version has no self-test, and is made again. */
export const isTemplateReady = async (client: LxdClient, hash: string): Promise<boolean> => {
  const names = nameTemplate(hash)
  // The requests run in turn, because daemons answer 500, not 404, for some parts of a pool that does not exist.
  if ((await selfTestAt(client, snapshotPath(names))) === undefined) return false
  return (await client.find(volumePath(names.archive))) !== undefined
}

/** The package archive is complete if a template was finished with it. Controllers may have the archive mounted. */
export const hasArchive = async (client: LxdClient, hash: string): Promise<boolean> => {
  const names = nameTemplate(hash)
  const volume = volumeSchema.parse(await client.find(volumePath(names.archive)))
  if (volume === undefined) return false
  const isOfController = (user: string): boolean => !user.includes(names.instance)
  return volume.used_by?.some(isOfController) || (await client.find(snapshotPath(names))) !== undefined
}

const serverSchema = z.object({ environment: z.object({ server: z.string() }) })

/** A daemon keeps its pools beside its socket. Without such a socket, the daemon's kind gives the usual folder. */
const findPoolsFolder = async (client: LxdClient): Promise<string> => {
  const { target } = client
  if ('socketPath' in target && !target.socketPath.startsWith('/run/'))
    return `${dirname(target.socketPath)}/storage-pools`
  return `/var/lib/${serverSchema.parse(await client.get('/1.0')).environment.server}/storage-pools`
}

const statusSchema = z.object({ status: z.string() })

/**
 * Removes an instance, running or not. The instance need not exist.
 * @throws environment error `engine-stray-snapshot`
 */
export const removeInstance = async (client: LxdClient, name: string, signal: AbortSignal): Promise<void> => {
  const found = await client.find(instancePath(name))
  if (found === undefined) return
  if (statusSchema.parse(found).status !== 'Stopped')
    await client.change('PUT', `${instancePath(name)}/state`, { action: 'stop', force: true, timeout: -1 }, signal)
  await client.change('DELETE', instancePath(name), undefined, signal).catch(async (error: unknown) => {
    // See `waitForSnapshots`. The engine has deleted the snapshots that it knows, and has no call for the others.
    if (!(error instanceof EngineRefusal && error.message.includes('volume that has snapshots'))) throw error
    const folder = `${await findPoolsFolder(client)}/${poolName}/containers-snapshots/${client.target.project}_${name}`
    throw environmentError('engine-stray-snapshot', { name, folder }, error)
  })
}

/** Removes a volume, if it exists. */
export const removeVolume = async (client: LxdClient, name: string, signal: AbortSignal): Promise<void> => {
  if ((await client.find(volumePath(name))) !== undefined)
    await client.change('DELETE', volumePath(name), undefined, signal)
}

/** POSIX gives SIGKILL this number. */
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

/** The template has this number of seconds to boot. On an idle machine, the boot takes one second. */
const bootLimit = 120

/** This script lets apt read the archive, and removes the traces of the template's boot, so that copies are clean. */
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
 * Creates the template from an image that the engine has. An unfinished template is removed first.
 * The template is started once for its self-test, and because the engine then maps the owners of all its files
 * to an unprivileged container. Copies are spared that step.
 * @param archiveFolder undefined to keep the archive that the engine has
 * @param run starts programs on the engine's machine; undefined if the engine is on another machine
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
    // The template stays, so that `doctor` can read the result.
    await switchTo('stop')
    throw environmentError('template-not-working', { ...result, mend: suggestFix(result) })
  }
  if (archiveFolder !== undefined) await fillArchive(client, names.instance, archiveFolder, job)
  const { exitCode, stdout, stderr } = await bash(settleScript)
  if (exitCode !== 0) throw environmentError('template-not-settled', { detail: (stdout + stderr).trim().slice(-300) })
  await switchTo('stop')
  // Classes copy the template into restricted projects. `readRecipe` gives the rules to the other controllers.
  if (result.isStacked) await configure({ 'raw.apparmor': '' })
  await client.change('POST', `${path}/snapshots`, { name: names.snapshot, stateful: false }, signal)
  job.report({ step: 'prepare-template', done: 1 })
}
