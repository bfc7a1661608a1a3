import * as z from 'zod'
import { findNamedMirror } from '../../base/downloads.ts'
import { environmentError, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { Release } from '../../base/release.ts'
import { formatGiB, gibibyte, rateSpace } from '../amounts.ts'
import type { DoctorFinding, DoctorFindingId } from '../engine.ts'
import type { Host } from '../host.ts'
import { buildPrograms } from '../image/build.ts'
import { findBuildObstacle } from '../image/contained.ts'
import { findMirror } from '../image/mirror.ts'
import { findArchitecture } from '../image/recipe.ts'
import { findMissingPackages, installPackages } from '../install.ts'
import { admitUser, markNeedsRoot } from '../user-rights.ts'
import { stackingSwitchFile } from './apparmor.ts'
import { LxdClient } from './client.ts'
import {
  type Daemon,
  type DaemonKind,
  findDaemon,
  findSocketGroup,
  getDisksFolder,
  hasLxcfs,
  mountLxcfs,
  restartDaemon,
  startDaemon
} from './daemon.ts'
import { translateErrors } from './failure.ts'
import { examineLima, examineWsl } from './in-vm.ts'
import {
  buildRaiseCommand,
  canRaise,
  findLimits,
  inotifyInstances,
  type LimitFound,
  raiseLimits,
  socketBuffers
} from './kernel-limits.ts'
import { keys, poolName, projectName } from './names.ts'
import { listMissingForBuild, listMissingForEngine } from './packages.ts'
import { findPoolGrowth, growPool, type PoolGrowth, readPoolSpace } from './pool.ts'
import { ensureProjectAndPool } from './prepare.ts'
import { hasOldKeyring, lacksRootRights } from './requirements.ts'
import type { SelfTest } from './self-test/self-test.ts'
import { isTemplateReady, readLastSelfTest } from './template.ts'

/** An installation is an engine on a host, with the release and the recipe that its template should have. */
export interface Installation {
  readonly kind: DaemonKind
  readonly host: Host
  readonly release: Release
  readonly hash: string
}

const isSupported = (host: Host): boolean =>
  host.platform === 'linux' && findArchitecture(host.architecture) !== undefined

/** The limits are in bytes, and `rateSpace` applies them. */
const limits = {
  /** Three controllers with everything installed take 4 GiB, and image and archive 0.5 GiB. Snapshots need more. */
  disk: { error: 3 * gibibyte, warn: 8 * gibibyte },
  /** A controller with all services takes 0.5 GiB. Its limit is 2 GiB. */
  memory: { error: gibibyte, warn: 3 * gibibyte }
} as const

const poolSchema = z.object({ driver: z.string() })

/** Quorate has these objects on the daemon. */
interface Belongings {
  readonly hasProject: boolean
  readonly pool: { readonly driver: string; readonly free: number } | undefined
  readonly growth?: PoolGrowth | undefined
  readonly hasTemplate: boolean
  readonly selfTest?: SelfTest | undefined
  /** The controllers of all testbeds are counted. */
  readonly controllers: number
}

const nothing: Belongings = { hasProject: false, pool: undefined, hasTemplate: false, controllers: 0 }

const instancesSchema = z.array(z.object({ config: z.record(z.string(), z.string()) }))

const countControllers = async (client: LxdClient): Promise<number> =>
  instancesSchema
    .parse(await client.get('/1.0/instances?recursion=1'))
    .filter(({ config }) => config[keys.lab] !== undefined).length

const askPool = async (client: LxdClient): Promise<Belongings['pool']> => {
  const path = `/1.0/storage-pools/${poolName}`
  const pool = await client.find(path)
  // Daemons answer 500, not 404, for the resources of a pool that does not exist.
  if (pool === undefined) return undefined
  const space = await readPoolSpace(client)
  return { driver: poolSchema.parse(pool).driver, free: space.total - space.used }
}

const belongingsOf = async (host: Host, daemon: Daemon, hash: string): Promise<Belongings> => {
  if (daemon.state !== 'ready') return nothing
  using client = new LxdClient({ socketPath: daemon.socketPath, project: projectName })
  return await translateErrors(async () => {
    const [project, pool] = await Promise.all([client.find(`/1.0/projects/${projectName}`), askPool(client)])
    const hasProject = project !== undefined
    const growth = await findPoolGrowth(client, host)
    if (!hasProject) return { ...nothing, pool, growth }
    const [hasTemplate, selfTest, controllers] = await Promise.all([
      isTemplateReady(client, hash),
      readLastSelfTest(client, hash),
      countControllers(client)
    ])
    return { hasProject, pool, growth, hasTemplate, selfTest, controllers }
  })
}

/** Names the mirror from which the image's packages will come. There is no finding if apt does not know it yet. */
const mirrorFinding = async ({ host, release }: Installation): Promise<readonly DoctorFinding[]> => {
  const common = { id: 'lxd.mirror', fixable: false } as const
  const architecture = findArchitecture(host.architecture)
  if (architecture === undefined) return []
  const query = {
    runProgram: host.runProgram,
    target: { architecture, release },
    mirror: findNamedMirror(host.environment)
  }
  try {
    const { kind, location } = await findMirror(query)
    return kind === 'unknown' ? [] : [{ ...common, level: kind === 'public' ? 'warn' : 'ok', detail: location }]
  } catch (error) {
    if (error instanceof QuorateError) return [{ ...common, level: 'error' }]
    throw error
  }
}

/** Says why root has to build the image for this user. There is no finding if the user can build the image. */
const builderFinding = async ({ host }: Installation): Promise<readonly DoctorFinding[]> => {
  const detail = await findBuildObstacle(host.runProgram, host.user)
  return detail === undefined ? [] : [{ id: 'lxd.builder', level: 'warn', fixable: true, detail }]
}

/** A failure is only a warning, because the next `up` tries again. */
const selfTestFindings = ({ switchedOff, failures, units, denials = [] }: SelfTest): readonly DoctorFinding[] => {
  const seen = [...failures.map(({ part, detail }) => `${part}: ${detail}`), ...units, ...denials].join('; ')
  const common = { fixable: false, detail: seen }
  return [
    { ...common, id: 'lxd.self-test', level: failures.length > 0 ? 'warn' : 'ok' },
    ...(failures.length === 0 && units.length > 0 ? [{ ...common, id: 'lxd.units', level: 'warn' } as const] : []),
    ...(switchedOff.length > 0
      ? [{ ...common, id: 'lxd.sandbox', level: 'ok', detail: switchedOff.join(', ') } as const]
      : [])
  ]
}

/** An upgrade of the system can turn the switch on after the self-test, whose result is stored with the template. */
const stackingFinding = async (host: Host, { isStacked }: SelfTest): Promise<readonly DoctorFinding[]> =>
  !isStacked && (await host.readText(stackingSwitchFile))?.trim() === '1'
    ? [{ id: 'lxd.apparmor', level: 'warn', fixable: false }]
    : []

/**
 * Without inotify instances, a new testbed is unusable, so there has to be room for one more testbed.
 * Keys are judged only for the existing testbeds. Otherwise, every learner with one testbed would be warned.
 */
const kernelLimitsOf = (host: Host, controllers: number): Promise<readonly LimitFound[]> =>
  findLimits(host, (limit) => (limit === inotifyInstances ? controllers + 3 : Math.max(controllers, 3)))

const findingOf = ({ limit }: LimitFound): DoctorFindingId =>
  limit === inotifyInstances ? 'lxd.watchers' : socketBuffers.includes(limit) ? 'lxd.buffers' : 'lxd.keys'

const kernelFindings = async (host: Host, controllers: number): Promise<readonly DoctorFinding[]> => {
  const [here, outside]: [LimitFound[], LimitFound[]] = [[], []]
  for (const found of await kernelLimitsOf(host, controllers))
    (found.isEnough || (await canRaise(host, found.limit)) ? here : outside).push(found)
  const findings = [...Map.groupBy(here, findingOf)].map(([id, own]): DoctorFinding => {
    const low = own.find(({ isEnough }) => !isEnough)
    return { id, level: low === undefined ? 'ok' : 'warn', fixable: true, detail: String((low ?? own[0])?.value) }
  })
  if (outside.length === 0) return findings
  const detail = buildRaiseCommand(
    outside.map(({ limit }) => limit),
    controllers
  )
  return [...findings, { id: 'lxd.outer-limits', level: 'warn', fixable: false, detail }]
}

/** Members of the engine's group can fix these findings. The other findings need root. */
const fixableByMembers: readonly DoctorFindingId[] = ['lxd.project', 'lxd.pool']

/** Finds what this machine has and lacks, in the order of the findings in the catalogue. Nothing is changed. */
export const examineLxd = async (installation: Installation): Promise<readonly DoctorFinding[]> => {
  const { kind, host, release, hash } = installation
  const finding = (
    id: DoctorFindingId,
    level: DoctorFinding['level'],
    detail?: string,
    fixable = false
  ): DoctorFinding => ({
    id,
    level,
    fixable,
    ...(detail === undefined ? {} : { detail })
  })
  const platform = `${host.platform} ${host.architecture}`
  if (!isSupported(host)) return [finding('lxd.platform', 'error', platform)]

  const daemon = await findDaemon(host, kind)
  const [enginePackages, buildPackages, lxcfs, hasApt, hostFree, ours] = await Promise.all([
    listMissingForEngine(host, kind, daemon),
    listMissingForBuild(host),
    hasLxcfs(host, kind, daemon),
    host.findProgram('apt-get').then((path) => path !== undefined),
    host.freeDiskBytes('socketPath' in daemon ? getDisksFolder(daemon.socketPath) : '/var/lib'),
    belongingsOf(host, daemon, hash)
  ])
  // Root has to start the engine, and builds in namespaces of its own.
  const isRootNeeded = !('socketPath' in daemon) || (host.user === 'root' && !ours.hasTemplate)
  if (isRootNeeded && (await lacksRootRights(host))) return [finding('lxd.rights', 'error')]
  const packages = (id: DoctorFindingId, missing: readonly string[], level: DoctorFinding['level']): DoctorFinding =>
    missing.length === 0 ? finding(id, 'ok') : finding(id, level, missing.join(' '), hasApt)
  const disk = Math.min(hostFree, ours.pool?.free ?? hostFree)
  const memory = host.freeMemoryBytes()

  const findings = [
    finding('lxd.platform', 'ok', platform),
    packages('lxd.packages', enginePackages, 'error'),
    daemon.state === 'not-installed' || daemon.state === 'not-running'
      ? finding('lxd.daemon', 'error', kind, daemon.state === 'not-running' || hasApt)
      : finding('lxd.daemon', 'ok', daemon.state === 'ready' ? `${kind} ${daemon.version}` : kind)
  ]
  if (daemon.state === 'forbidden') findings.push(finding('lxd.permission', 'error', daemon.group, true))
  if (daemon.state === 'ready') {
    findings.push(
      finding('lxd.permission', 'ok'),
      ours.hasProject ? finding('lxd.project', 'ok') : finding('lxd.project', 'warn', undefined, true),
      ours.pool ? finding('lxd.pool', 'ok', ours.pool.driver) : finding('lxd.pool', 'warn', undefined, true),
      ...(ours.growth ? [finding('lxd.pool-size', 'warn', formatGiB(ours.growth.bytes), true)] : [])
    )
  }
  findings.push(
    lxcfs ? finding('lxd.lxcfs', 'ok') : finding('lxd.lxcfs', 'warn', undefined, true),
    ...(await kernelFindings(host, ours.controllers)),
    packages('lxd.image-tools', buildPackages, ours.hasTemplate ? 'warn' : 'error'),
    ...(!ours.hasTemplate && (await hasOldKeyring(host, release))
      ? [finding('lxd.keyring', 'error', String(release))]
      : []),
    ...(ours.hasTemplate ? [] : await builderFinding(installation)),
    ...(hasApt && !ours.hasTemplate ? await mirrorFinding(installation) : [])
  )
  if (daemon.state === 'ready') findings.push(finding('lxd.image', ours.hasTemplate ? 'ok' : 'warn'))
  findings.push(
    ...(ours.selfTest ? [...selfTestFindings(ours.selfTest), ...(await stackingFinding(host, ours.selfTest))] : []),
    finding('lxd.disk', rateSpace(disk, limits.disk), formatGiB(disk)),
    finding('lxd.memory', rateSpace(memory, limits.memory), formatGiB(memory))
  )
  return markNeedsRoot(host, [...findings, ...(await examineWsl(host)), ...(await examineLima(host))], fixableByMembers)
}

/** A running daemon does not notice these packages. Without them, it creates no networks and only slow pools. */
const detectedAtStart = ['nftables', 'btrfs-progs']

/** Installs and starts the missing parts, and creates the project and the pool. */
export const fixLxd = async ({ kind, host, hash }: Installation, job: Job): Promise<void> => {
  if (!isSupported(host))
    throw environmentError('platform-unsupported', { platform: `${host.platform} ${host.architecture}` })
  const found = await findDaemon(host, kind)
  if (found.state === 'forbidden') throw environmentError('engine-group', { group: found.group })
  const { hasTemplate, controllers, growth } = await belongingsOf(host, found, hash)
  const missing = [
    ...(await listMissingForEngine(host, kind, found)),
    ...(hasTemplate ? [] : await listMissingForBuild(host))
  ]
  if ((missing.length > 0 || found.state !== 'ready') && host.user !== 'root')
    throw environmentError('root-needed', { command: `quorate doctor --engine ${kind} --fix` })
  if (missing.length > 0) await installPackages(host, missing, job)
  if (host.user === 'root') {
    await mountLxcfs(host, kind, found, job)
    await raiseLimits(host, await kernelLimitsOf(host, controllers))
  }
  const daemon =
    found.state !== 'ready'
      ? await startDaemon(host, kind, job)
      : missing.some((name) => detectedAtStart.includes(name))
        ? await restartDaemon(host, kind, found, job)
        : found
  using client = new LxdClient({ socketPath: daemon.socketPath, project: projectName })
  await translateErrors(() =>
    ensureProjectAndPool({ client, freeBytes: () => host.freeDiskBytes(getDisksFolder(daemon.socketPath)) }, job)
  )
  if (growth !== undefined && host.user === 'root') await translateErrors(() => growPool(client, host, growth))
}

/** Lets a user use the running daemon. */
export const admitToDaemon = async (host: Host, kind: DaemonKind, user: string, job: Job): Promise<void> => {
  const daemon = await findDaemon(host, kind)
  if (daemon.state !== 'ready') throw environmentError('engine-not-running', {})
  // Root builds the image without newuidmap, so the program may be missing.
  const missing = await findMissingPackages(host, { newuidmap: buildPrograms.newuidmap })
  if (missing.length > 0 && (await host.findProgram('apt-get')) !== undefined) await installPackages(host, missing, job)
  await admitUser(host, user, await findSocketGroup(host, kind, daemon.socketPath), daemon.socketPath)
}
