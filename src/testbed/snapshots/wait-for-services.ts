import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { isHostOverloaded } from '../../engines/host-slowness.ts'
import type { Wait } from '../../i18n/subjects/controllers.ts'
import type { SavedMachines } from '../../progress/store/manifest.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { createHealthWatch, listMissingServices } from '../inspect/health.ts'
import { hasBooted, isUp, type Vitals } from '../inspect/vitals.ts'
import { addressLimit, bootLimit, withReaders } from './readiness.ts'
import { clearQueuedStarts, createStarter } from './units.ts'
import { createWaitReport, findWait } from './waits.ts'

/** These services of a controller should run, but do not. */
export interface MissingServices {
  readonly node: NodeName
  readonly services: readonly string[]
}

/**
 * Returns the milliseconds, before the slowness, that services get to be healthy after a restore. The services share
 * the processors, and wait for each other: Keystone waits for RabbitMQ, and for a database at the VIP.
 */
const servicesLimit = (machines: SavedMachines): number =>
  Math.max(120_000, ...nodeNames.map((node) => 45_000 * Object.keys(machines[node].health).length))

/** The units of missing services are read once in this many milliseconds. */
const unitInterval = 3000

/** After a service has ended for good, the other services get this many milliseconds, times the slowness. */
const lastChance = 20_000

/** If no service comes back for this many milliseconds, times the slowness, the rest will not come either. */
const stallLimit = 120_000

/** The services of the system are waited for, but the progress does not name them. */
const isOfSystem = (service: string): boolean => /^(?:dbus$|systemd-|(?:console-|serial-)?getty)/.test(service)

/** @param replaced services of which only the health is waited for */
const findMissing = (
  machines: SavedMachines,
  vitals: ReadonlyMap<NodeName, Vitals>,
  replaced: ReadonlySet<string>
): readonly MissingServices[] =>
  nodeNames.flatMap((node) => {
    const services = listMissingServices(
      node,
      (one) => machines[one].services,
      (one) => vitals.get(one)?.services ?? []
    ).filter((service) => !replaced.has(service))
    return services.length > 0 ? [{ node, services }] : []
  })

const listWaits = (
  testbed: Testbed,
  vitals: ReadonlyMap<NodeName, Vitals>,
  missing: readonly MissingServices[]
): readonly Wait[] =>
  nodeNames.flatMap((node): Wait | [] => {
    const names = missing.flatMap((entry) => (entry.node === node ? entry.services.map(stripControl) : []))
    return findWait(testbed, node, vitals.get(node)) ?? (names.length > 0 ? { node, on: 'services', names } : [])
  })

/**
 * Waits until the controllers have booted, and their services run as they did before a snapshot or before the testbed
 * was stopped. Services that the boot leaves out are started.
 * @param onBooted is called once, when all controllers have booted. It is for controllers that have just been started
 * @param stalls the points at which earlier boots of the same saved state have stalled after a service had failed. This
 * call adds to the set. A grade may restore such a state ten times, so a known stall gets a shorter wait
 * @returns the services that are not back
 */
export const waitForServices = (
  testbed: Testbed,
  machines: SavedMachines,
  job: Job,
  onBooted?: () => Promise<void>,
  stalls = new Set<string>()
): Promise<readonly MissingServices[]> =>
  withReaders(testbed, async (readers) => {
    const wanted = nodeNames.flatMap((node) => machines[node].services)
    const pacemakerNode = nodeNames.find((node) => machines[node].services.includes('pacemaker'))
    const replaced = new Set<string>()
    const start = createStarter(testbed, pacemakerNode !== undefined, job, replaced)
    const findUnhealthy = createHealthWatch(readers.facts, (node) => machines[node].health)
    const report = createWaitReport(job)
    const began = Date.now()
    let missing: readonly MissingServices[] = []
    const seen = new Set<string>()
    let stallsAt = Number.POSITIVE_INFINITY
    let ended: readonly string[] = []
    let [isBooted, lookedAt, givesUpAt] = [false, 0, Number.POSITIVE_INFINITY]
    const poll = async (): Promise<true | undefined> => {
      const vitals = await readers.vitals.readAll({ whenBooted: !isBooted && lookedAt > 0 })
      const needsAddresses = Date.now() < began + addressLimit * getSlowness(testbed)
      const up = [...vitals].filter(([node, seen]) =>
        needsAddresses ? isUp(testbed.controllers, node, seen) : hasBooted(seen)
      )
      if (!isBooted && (onBooted === undefined || up.length === nodeNames.length)) {
        isBooted = true
        givesUpAt = Math.min(givesUpAt, Date.now() + servicesLimit(machines) * getSlowness(testbed))
        await onBooted?.()
        // Machines that are up at the first look have got their memory back, with the learner's own failures.
        if (lookedAt > 0 && pacemakerNode !== undefined) await clearQueuedStarts(testbed, pacemakerNode)
      }
      missing = findMissing(machines, vitals, replaced)
      if (Date.now() > lookedAt + unitInterval) {
        const named = async ({ node, services }: MissingServices) =>
          (await start(node, services)).map((service) => `${node} ${service}`)
        ended = (await Promise.all(missing.map(named))).flat()
        lookedAt = Date.now()
      }
      const isEnded = ({ node, services }: MissingServices) => services.every((one) => ended.includes(`${node} ${one}`))
      if (missing.every(isEnded)) {
        if (missing.length > 0) givesUpAt = Math.min(givesUpAt, Date.now() + lastChance * getSlowness(testbed))
        const unhealthy = (await findUnhealthy(missing.length > 0)).flatMap(({ node, services }) => {
          const running = services.filter((service) => !ended.includes(`${node} ${service}`))
          return running.length > 0 ? [{ node, services: running }] : []
        })
        missing = [...missing, ...unhealthy]
      }
      const names = missing.flatMap(({ services }) => services.map(stripControl))
      const done = 1 - names.length / Math.max(1, wanted.length)
      const awaited = [...new Set(names)].filter((name) => !isOfSystem(name))
      report({ step: 'wait-for-services', done, awaited, waits: listWaits(testbed, vitals, missing) })
      if (!seen.has(names.join())) {
        seen.add(names.join())
        stallsAt = Date.now() + stallLimit * getSlowness(testbed)
      }
      const state = JSON.stringify([missing, ended])
      if (stalls.has(state)) stallsAt = Math.min(stallsAt, Date.now() + lastChance * getSlowness(testbed))
      const hasStalled = Date.now() > stallsAt && !isHostOverloaded()
      if (hasStalled && ended.length > 0) stalls.add(state)
      return (isBooted && missing.every(isEnded)) || Date.now() > givesUpAt || hasStalled || undefined
    }
    job.report({ step: 'wait-for-services', done: 0 })
    const limit = (bootLimit + servicesLimit(machines)) * getSlowness(testbed)
    await waitFor(poll, { limit, interval: 300, signal: job.signal })
    return missing
  })
