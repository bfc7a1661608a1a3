import { appendFile, copyFile, stat, truncate } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import pLimit from 'p-limit'
import { environmentError } from '../../common/errors.ts'
import { hostPorts, isInsideTestbed, nodeNames, type Topology, topologyOf } from '../../common/topology.ts'
import { drawValues } from '../../course/variables.ts'
import type { Controllers, Engine } from '../../engine/engine.ts'
import { listenForBackups } from '../../host-services/backup-server.ts'
import { listenForRedfish } from '../../host-services/bmc-server.ts'
import { keptCertificate } from '../../host-services/certificate.ts'
import { createOutlets } from '../../host-services/outlets.ts'
import { listenForPages, type PagerStore } from '../../host-services/pager-server.ts'
import { createPower, type TestbedOperation } from '../../host-services/power.ts'
import { keepListening, type ServiceState } from '../../host-services/service.ts'
import { listenForOutlets } from '../../host-services/strip-server.ts'
import { listenForTime } from '../../host-services/time-server.ts'
import { watchSleep } from '../../runtime/sleep.ts'
import { backupPaths } from '../store/backups.ts'
import { readDeadBmcs } from '../store/drill.ts'
import { writeJson } from '../store/files.ts'
import type { Home } from '../store/home.ts'
import { readLearner } from '../store/learner.ts'
import { getTestbedIdentity, readManifest, type TestbedManifest } from '../store/manifest.ts'
import { type Pending, readPending } from '../store/pending.ts'
import { recordFencing } from './fencing.ts'
import { acquireServiceLock, findWantedTestbed, reportState } from './host-services.ts'
import { readPager } from './pager.ts'
import { getServicePaths } from './paths.ts'

interface ServeContext {
  readonly home: Home
  /** The file that starts Quorate. */
  readonly program: string
  readonly connect: (kind: TestbedManifest['engine']) => Promise<Engine>
}

/** The user of every virtual BMC, and of the power strip. The password differs for each learner. */
const bmcUser = 'admin'

/** How often the process checks whether its services are still wanted, in milliseconds. */
const pollInterval = 2000

/** How long a power action waits while the engine restarts, in milliseconds. */
const engineTimeout = 15_000

/** How long a power action waits for a save or a restore, in milliseconds. Pacemaker waits as long for fencing. */
const ownWorkTimeout = 60_000

/** How long running power actions may still take when the services end, in milliseconds. */
const lastActions = 8000

/** A compressed backup of the course's databases has a few MB. */
const storeLimits = { maxBytes: 200e6, maxFiles: 500 } as const

/** A longer log, in bytes, is moved to `log.old`. */
const maxLogBytes = 256 * 1024

const appendLog = async (path: string, event: string, detail?: unknown): Promise<void> => {
  const line = JSON.stringify({ at: new Date().toISOString(), event, ...(detail === undefined ? {} : { detail }) })
  await appendFile(path, `${line.slice(0, 2000)}\n`, { mode: 0o600 })
  if ((await stat(path)).size < maxLogBytes) return
  // Not renamed: the output of this process, such as a crash, goes to the same file.
  await copyFile(path, `${path}.old`)
  await truncate(path)
}

const reasonOf = (error: unknown): string => {
  const parts: string[] = []
  for (let cause = error; cause instanceof Error; cause = cause.cause) parts.push(cause.message)
  return parts.join(': ')
}

/** Gives the name of the controller that has an address, or the address. */
const namesIn = (topology: Topology): ((address: string) => string) => {
  const names = new Map(
    nodeNames.flatMap((name) => Object.values(topology.nodes[name]).map((address) => [address, name]))
  )
  return (address) => names.get(address) ?? address
}

/** The operation on the machines that power actions would disturb. */
const operationOf = (pending: Pending | undefined): TestbedOperation => {
  switch (pending?.action) {
    case 'save':
      return 'saving'
    case 'restore':
      return pending.isUp ? 'none' : 'restoring'
    case 'rebuild':
      return pending.isRestored ? 'none' : 'saving'
    case 'destroy':
      return 'ending'
    default:
      return 'none'
  }
}

/** Runs the services of a lab until they are no longer wanted. */
const runServices = async (context: ServeContext, manifest: TestbedManifest, stop: AbortController): Promise<void> => {
  const { home } = context
  const { signal } = stop
  const paths = getServicePaths(home)
  const topology = topologyOf(manifest.prefix)
  const inOrder = pLimit(1)
  const log = (event: string, detail?: unknown): void => {
    inOrder(() => appendLog(paths.log, event, detail)).catch(() => undefined)
  }
  const reach = async (): Promise<Controllers> => {
    // Read each time: a restore may have created another generation of a machine.
    const current = await readManifest(home)
    if (current === undefined) throw environmentError('lab-absent', {})
    return (await context.connect(current.engine)).controllers(getTestbedIdentity(current))
  }
  const power = createPower({
    reach,
    // When the services end, the lab is being switched off: no new action may begin.
    operation: async () => (signal.aborted ? 'ending' : operationOf(await readPending(home))),
    record: (action) => inOrder(() => recordFencing(paths.fencing, action)),
    onFailure: (error) => log('power', reasonOf(error)),
    engineLimit: engineTimeout,
    operationLimit: ownWorkTimeout
  })
  const outlets = createOutlets(power)
  const seed = (await readLearner(home)).seed
  const certificate = await keptCertificate(paths, topology.labHost)
  const bmc = {
    certificate,
    user: bmcUser,
    password: String(drawValues({}, seed, topology)['bmcPassword']),
    power,
    nameOf: namesIn(topology),
    dead: async () => [...(await readDeadBmcs(home)), ...(await outlets.listOff().catch(() => []))],
    onUnauthorised: (by: string) => log('unauthorised', by)
  }

  const accepts = (address: string): boolean => isInsideTestbed(topology, address)
  const pager: PagerStore = {
    accepts,
    read: () => readPager(home.pager),
    change: (change) => inOrder(async () => writeJson(home.pager, change(await readPager(home.pager)))),
    nameOf: namesIn(topology)
  }

  const backups = { ...backupPaths(home), ...storeLimits, accepts }

  const states: Record<keyof typeof hostPorts, ServiceState> = {
    time: 'waiting',
    bmc: 'waiting',
    pager: 'waiting',
    store: 'waiting',
    strip: 'waiting'
  }
  const onState =
    (service: keyof typeof hostPorts) =>
    (state: ServiceState, error?: unknown): void => {
      if (states[service] === state) return
      states[service] = state
      log(service, { state, ...(error === undefined ? {} : { reason: reasonOf(error) }) })
      inOrder(() => reportState(home, { pid: process.pid, ...states })).catch(() => undefined)
    }
  await reportState(home, { pid: process.pid, ...states })

  const { labHost } = topology
  const services = [
    keepListening(() => listenForTime(labHost, hostPorts.time), onState('time'), signal),
    keepListening(() => listenForRedfish(bmc, labHost, hostPorts.bmc), onState('bmc'), signal),
    keepListening(() => listenForPages(pager, labHost, hostPorts.pager), onState('pager'), signal),
    keepListening(() => listenForBackups(backups, labHost, hostPorts.store), onState('store'), signal),
    keepListening(() => listenForOutlets({ ...bmc, outlets }, labHost, hostPorts.strip), onState('strip'), signal)
  ]
  const stopWatching = watchSleep((sleep) => {
    writeJson(home.sleep, sleep).catch(() => undefined)
    reach()
      .then((controllers) => Promise.resolve(controllers.setClocks?.()).finally(() => controllers.close()))
      .catch((error: unknown) => log('clocks', reasonOf(error)))
  })
  try {
    while (!signal.aborted) {
      const wanted = (await findWantedTestbed(home)) === manifest.id && (await readManifest(home))?.id === manifest.id
      if (!wanted) stop.abort()
      // This notices a machine that Quorate has started, before anybody stops it in another way.
      else await outlets.listOff().catch(() => undefined)
      await pause(pollInterval, undefined, { signal }).catch(() => undefined)
    }
  } finally {
    stopWatching()
    stop.abort()
    await Promise.all(services)
  }
  await Promise.race([power.idle(), pause(lastActions, undefined, { ref: false })])
  // After the lock is released, the folder may be removed. A later write would create it again.
  await inOrder(async () => undefined)
}

/** The process of the lab host's services. It ends when they are no longer wanted. */
export const serveTestbed = async (context: ServeContext, signal: AbortSignal): Promise<void> => {
  const { home, program } = context
  const manifest = await readManifest(home)
  if (manifest === undefined) return
  const lock = await acquireServiceLock(home, manifest.id, program)
  if (lock === undefined) return
  const stop = new AbortController()
  signal.addEventListener('abort', () => stop.abort(), { once: true })
  if (signal.aborted) stop.abort()
  try {
    if ((await findWantedTestbed(home)) === manifest.id) await runServices(context, manifest, stop)
  } finally {
    await lock.release()
  }
}
