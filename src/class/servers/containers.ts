// This module manages a class's volumes, and its containers besides the controllers. Each call can be repeated.

import * as z from 'zod'
import { waitForAll } from '../../base/all-of.ts'
import { environmentError, Interrupted } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import type { ExecOptions } from '../../engines/engine.ts'
import { execOver } from '../../engines/exec.ts'
import { LxdClient } from '../../engines/lxd/client.ts'
import { readInherited } from '../../engines/lxd/copy.ts'
import { EngineRefusal } from '../../engines/lxd/errors.ts'
import { instanceSchema } from '../../engines/lxd/instance.ts'
import { madeBy, poolName } from '../../engines/lxd/names.ts'
import { nameTemplate, removeInstance } from '../../engines/lxd/template.ts'
import { nameTemplateProject } from '../names.ts'
import type { ServerMachine } from './reach.ts'

export const volumesPath = `/1.0/storage-pools/${poolName}/volumes/custom`

/** Creates an item in a collection of the engine, unless an item of that name exists. */
export const ensureItem = async (
  client: LxdClient,
  collection: string,
  wanted: { readonly name: string; readonly [key: string]: unknown },
  signal: AbortSignal
): Promise<void> => {
  if ((await client.find(`${collection}/${wanted.name}`)) !== undefined) return
  await client.change('POST', collection, { description: madeBy, ...wanted }, signal)
}

/** Tells whether a pool or a network exists on all machines of the server. In a cluster it is pending until then. */
export const isCreated = (found: unknown): boolean =>
  z.object({ status: z.literal('Created') }).safeParse(found).success

/**
 * Creates a pool or a network. A cluster wants it defined on each member first, with what differs between members.
 * @param own returns the settings of one machine
 */
export const ensureOnAll = async (
  machine: ServerMachine,
  collection: string,
  wanted: { readonly name: string; readonly config: object; readonly [key: string]: unknown },
  own: (member: string | undefined) => Promise<object>
): Promise<void> => {
  const on = async <T>(member: string | undefined, use: (client: LxdClient) => Promise<T>): Promise<T> => {
    using client = new LxdClient({ remote: machine.remote, project: 'default', member })
    return await use(client)
  }
  const found = await on(undefined, (client) => client.find(`${collection}/${wanted.name}`))
  if (isCreated(found)) return
  const { locations } = z.object({ locations: z.array(z.string()).nullish() }).parse(found ?? {})
  for (const member of machine.members.filter((one) => !locations?.includes(one))) {
    const config = await own(member)
    await on(member, (client) => client.change('POST', collection, { ...wanted, config }))
  }
  const config = { ...wanted.config, ...(machine.member === undefined && (await own(undefined))) }
  await on(undefined, (client) => client.change('POST', collection, { description: madeBy, ...wanted, config }))
}

const features = { 'features.images': 'true', 'features.profiles': 'true', 'features.storage.volumes': 'true' }

const projectSchema = z.object({ description: z.string(), config: z.record(z.string(), z.string()) })

/** Creates a project, or gives an existing project these settings. */
export const ensureProject = async (
  client: LxdClient,
  name: string,
  config: Readonly<Record<string, string>>,
  signal: AbortSignal
): Promise<void> => {
  const path = `/1.0/projects/${name}`
  const found = projectSchema.optional().parse(await client.find(path))
  if (found === undefined)
    return ensureItem(client, '/1.0/projects', { name, config: { ...features, ...config } }, signal)
  if (Object.entries(config).every(([key, value]) => found.config[key] === value)) return
  await client.change('PUT', path, { ...found, config: { ...found.config, ...config } }, signal)
}

/** Removes the item at a path of the engine, if it exists. */
export const dropItem = async (client: LxdClient, path: string, signal: AbortSignal): Promise<void> => {
  if ((await client.find(path)) !== undefined) await client.change('DELETE', path, undefined, signal)
}

export const makeVolumeDevice = (source: string, path: string, access: 'read' | 'write') => ({
  type: 'disk',
  pool: poolName,
  source,
  path,
  ...(access === 'read' && { readonly: 'true' })
})

export interface Container {
  readonly name: string
  readonly config: Readonly<Record<string, string>>
  readonly devices: Readonly<Record<string, object>>
}

export const rootDisk = { type: 'disk', pool: poolName, path: '/', size: '2GiB' } as const

/** This object locates the template of a machine, or its copy in another project. */
export interface Template {
  readonly machine: ServerMachine
  readonly hash: string
  readonly project?: string
}

/** Creates a stopped copy of the controllers' template, without their package archive. */
export const ensureContainer = async (
  client: LxdClient,
  { machine, hash, project = nameTemplateProject(machine.member) }: Template,
  { name, config, devices }: Container,
  signal: AbortSignal
): Promise<void> => {
  const { instance, snapshot } = nameTemplate(hash)
  const source = { type: 'copy', source: `${instance}/${snapshot}`, project }
  const inherited = await client.inProject(source.project, (templates) => readInherited(templates, source.source))
  return ensureItem(
    client,
    '/1.0/instances',
    {
      name,
      profiles: [],
      // All containers have the same map of user ids, so that they can share volumes.
      config: { ...inherited.config, 'security.idmap.isolated': 'false', ...config },
      devices: {
        root: rootDisk,
        archive: { type: 'none' },
        ...devices
      },
      source
    },
    signal
  )
}

/** Returns the status in the engine's words, or undefined if the instance does not exist. */
export const fetchStatus = async (client: LxdClient, name: string): Promise<string | undefined> =>
  instanceSchema.optional().parse(await client.find(`/1.0/instances/${name}`))?.status

export const fetchInstances = async (client: LxdClient) =>
  z.array(instanceSchema).parse(await client.get('/1.0/instances?recursion=1'))

/** Stopping is a power cut. */
export const switchInstance = async (client: LxdClient, name: string, wanted: 'Running' | 'Stopped'): Promise<void> => {
  const status = await fetchStatus(client, name)
  if (status === wanted || (status === undefined && wanted === 'Stopped')) return
  const change = wanted === 'Running' ? { action: 'start' } : { action: 'stop', force: true }
  await client.change('PUT', `/1.0/instances/${name}/state`, { ...change, timeout: -1 })
}

/** Freezes a running instance, or thaws a frozen instance. An instance in any other state stays as it is. */
export const setFrozen = async (client: LxdClient, name: string, isFrozen: boolean): Promise<void> => {
  const isDue = async (): Promise<boolean> => (await fetchStatus(client, name)) === (isFrozen ? 'Running' : 'Frozen')
  if (!(await isDue())) return
  try {
    await client.change('PUT', `/1.0/instances/${name}/state`, {
      action: isFrozen ? 'freeze' : 'unfreeze',
      timeout: -1
    })
  } catch (error) {
    if (!(error instanceof EngineRefusal) || (await isDue())) throw error
  }
}

export interface RunOptions extends Pick<ExecOptions, 'stdin'> {
  readonly signal: AbortSignal
  readonly seconds?: number
  readonly bytes?: number
  /** This callback gets the standard output, which is then not returned. */
  readonly into?: (chunk: Buffer) => void
}

/** This number is SIGKILL in POSIX. */
const kill = 9

/**
 * Runs a script as root. A learner can replace every program of a desk, so time and output are limited on this side.
 * @returns its standard output
 * @throws environment error `class-script-failed`
 */
export const runInInstance = async (
  client: LxdClient,
  name: string,
  script: string,
  { stdin = '', signal, seconds = 120, bytes = 4 * 1024 ** 2, into }: RunOptions
): Promise<string> => {
  const environment = { HOME: '/root', LANG: 'C.UTF-8' }
  const session = await client.startSession(name, ['sh', '-ec', script], { environment })
  const output = { stdout: [] as Buffer[], stderr: [] as Buffer[] }
  const tooMuch = new AbortController()
  const end = AbortSignal.any([signal, tooMuch.signal, AbortSignal.timeout(seconds * 1000)])
  let size = 0
  const onOutput: ExecOptions['onOutput'] = (stream, chunk) => {
    size += chunk.length
    if (size > bytes) tooMuch.abort()
    else if (into && stream === 'stdout') into(chunk)
    else output[stream].push(chunk)
  }
  const givenUp = Promise.withResolvers<undefined>()
  const giveUp = (): void => {
    session.signal(kill)
    session.close()
    givenUp.resolve(undefined)
  }
  const running = execOver(session, giveUp, { stdin, signal: end, onOutput })
  running.catch(() => undefined)
  const result = await Promise.race([running, givenUp.promise])
  if (signal.aborted) throw new Interrupted()
  if (result?.exitCode === 0) return Buffer.concat(output.stdout).toString()
  const said = stripControl(Buffer.concat(output.stderr).toString()).trim().split('\n').at(-1)?.slice(0, 400)
  const why = result !== undefined ? 'failed' : tooMuch.signal.aborted ? 'too-much' : 'too-long'
  throw environmentError('class-script-failed', { name, why, detail: said || `exit ${result?.exitCode}` })
}

/** This shell text waits until systemd has started everything. In the first moment, systemd does not answer. */
export const untilBooted =
  'until systemctl is-system-running 2>/dev/null | grep -qE "running|degraded"; do sleep 0.3; done'

/** Copies the package archive of a template from its project into the project of the client. */
export const copyArchive = (client: LxdClient, project: string, hash: string, signal: AbortSignal): Promise<void> => {
  const { archive: name } = nameTemplate(hash)
  return ensureItem(client, volumesPath, { name, source: { type: 'copy', pool: poolName, name, project } }, signal)
}

/** Removes a project with its instances and volumes, if it exists. `own` is a client for that project. */
export const dropProject = async (server: LxdClient, own: LxdClient, signal: AbortSignal): Promise<void> => {
  const path = `/1.0/projects/${own.target.project}`
  if ((await server.find(path)) === undefined) return
  await waitForAll((await fetchInstances(own)).map(({ name }) => removeInstance(own, name, signal)))
  const volumes = z.array(z.object({ name: z.string() })).parse(await own.get(`${volumesPath}?recursion=1`))
  for (const { name } of volumes) await dropItem(own, `${volumesPath}/${name}`, signal)
  await dropItem(server, path, signal)
}

/** Copies the template and its package archive from their project into the project of the client. */
export const copyTemplate = async (
  client: LxdClient,
  project: string,
  hash: string,
  signal: AbortSignal
): Promise<void> => {
  const { instance } = nameTemplate(hash)
  await copyArchive(client, project, hash, signal)
  const inherited = await client.inProject(project, (templates) => readInherited(templates, instance))
  const source = { type: 'copy', source: instance, project }
  await ensureItem(client, '/1.0/instances', { name: instance, profiles: [], ...inherited, source }, signal)
}
