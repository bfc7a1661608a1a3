import { appendFile, copyFile, stat, truncate } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import pLimit from 'p-limit'
import { environmentError } from '../../base/errors.ts'
import { watchSleep } from '../../base/own-process/sleep.ts'
import { buildTopology, hostPorts, isInsideTestbed, nodeNames, type Topology } from '../../base/topology.ts'
import { drawValues } from '../../course/variables.ts'
import type { Controllers, Engine } from '../../engines/engine.ts'
import { getBackupPaths } from '../../progress/store/backups.ts'
import { readDeadBmcs } from '../../progress/store/drill.ts'
import { writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { readLearner } from '../../progress/store/learner.ts'
import { getTestbedIdentity, readManifest, type TestbedManifest } from '../../progress/store/manifest.ts'
import { type Pending, readPending } from '../../progress/store/pending.ts'
import { recordFencing } from './fencing.ts'
import { acquireServiceLock, findWantedTestbed, reportState } from './host-services.ts'
import { readPager } from './pager.ts'
import { getServicePaths } from './paths.ts'
import { listenForBackups } from './servers/backup-server.ts'
import { listenForRedfish } from './servers/bmc-server.ts'
import { ensureCertificate } from './servers/certificate.ts'
import { createOutlets } from './servers/outlets.ts'
import { listenForPages, type PagerStore } from './servers/pager-server.ts'
import { createPower, type TestbedOperation } from './servers/power.ts'
import { keepListening, type ServiceState } from './servers/service.ts'
import { listenForOutlets } from './servers/strip-server.ts'
import { listenForTime } from './servers/time-server.ts'

interface ServeContext {
  readonly home: Home
  /** This file starts Quorate. */
  readonly program: string
  readonly connect: (kind: TestbedManifest['engine']) => Promise<Engine>
}

/** Every virtual BMC and the power strip have this user. The password differs for each learner. */
const bmcUser = 'admin'

/** The process checks once in this many milliseconds whether its services are still wanted. */
const pollInterval = 2000

/** A power action waits this many milliseconds while the engine restarts. */
const engineTimeout = 15_000

/** A power action waits this many milliseconds for a save or a restore. Pacemaker waits as long for fencing. */
const ownWorkTimeout = 60_000

/** Running power actions may still take this many milliseconds when the services end. */
const lastActions = 8000

/** A compressed backup of the course's databases has a few MB. */
const storeLimits = { maxBytes: 200e6, maxFiles: 500 } as const

/** A longer log, in bytes, is moved to `log.old`. */
const maxLogBytes = 256 * 1024

const appendLog = async (path: string, event: string, detail?: unknown): Promise<void> => {
  const line = JSON.stringify({ at: new Date().toISOString(), event, ...(detail === undefined ? {} : { detail }) })
  await appendFile(path, `${line.slice(0, 2000)}\n`, { mode: 0o600 })
  if ((await stat(path)).size < maxLogBytes) return
  // The file is not renamed, because the output of this process, such as a crash, goes to the same file.
  await copyFile(path, `${path}.old`)
  await truncate(path)
}

const reasonOf = (error: unknown): string => {
  const parts: string[] = []
  for (let cause = error; cause instanceof Error; cause = cause.cause) parts.push(cause.message)
  return parts.join(': ')
}

/** Makes a function that returns the name of the controller with an address, or else the address. */
const namesIn = (topology: Topology): ((address: string) => string) => {
  const names = new Map(
    nodeNames.flatMap((name) => Object.values(topology.nodes[name]).map((address) => [address, name]))
  )
  return (address) => names.get(address) ?? address
}

/** Returns the operation on the machines that power actions would disturb. */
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

/** Runs the services of a testbed until they are no longer wanted. */
const runServices = async (context: ServeContext, manifest: TestbedManifest, stop: AbortController): Promise<void> => {
  const { home } = context
  const { signal } = stop
  const paths = getServicePaths(home)
  const topology = buildTopology(manifest.prefix)
  const inOrder = pLimit(1)
  const log = (event: string, detail?: unknown): void => {
    inOrder(() => appendLog(paths.log, event, detail)).catch(() => undefined)
  }
  const reach = async (): Promise<Controllers> => {
    // The manifest is read each time, because a restore may have created another generation of a machine.
    const current = await readManifest(home)
    if (current === undefined) throw environmentError('lab-absent', {})
    return (await context.connect(current.engine)).controllers(getTestbedIdentity(current))
  }
  const power = createPower({
    reach,
    // When the services end, the testbed is being switched off, so no new action may begin.
    operation: async () => (signal.aborted ? 'ending' : operationOf(await readPending(home))),
    record: (action) => inOrder(() => recordFencing(paths.fencing, action)),
    onFailure: (error) => log('power', reasonOf(error)),
    engineLimit: engineTimeout,
    operationLimit: ownWorkTimeout
  })
  const outlets = createOutlets(power)
  const seed = (await readLearner(home)).seed
  const certificate = await ensureCertificate(paths, topology.labHost)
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

  const backups = { ...getBackupPaths(home), ...storeLimits, accepts }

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
      .then(async (reached) => {
        using controllers = reached
        await controllers.setClocks?.()
      })
      .catch((error: unknown) => log('clocks', reasonOf(error)))
  })
  try {
    while (!signal.aborted) {
      const wanted = (await findWantedTestbed(home)) === manifest.id && (await readManifest(home))?.id === manifest.id
      if (!wanted) stop.abort()
      // This call notices a machine that Quorate has started, before anybody stops the machine in another way.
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

/** Runs the process of the lab host's services, which ends when the services are no longer wanted. */
export const serveTestbed = async (context: ServeContext, signal: AbortSignal): Promise<void> => {
  const { home, program } = context
  const manifest = await readManifest(home)
  if (manifest === undefined) return
  await using lock = await acquireServiceLock(home, manifest.id, program)
  if (lock === undefined) return
  const stop = new AbortController()
  signal.addEventListener('abort', () => stop.abort(), { once: true })
  if (signal.aborted) stop.abort()
  if ((await findWantedTestbed(home)) === manifest.id) await runServices(context, manifest, stop)
}
