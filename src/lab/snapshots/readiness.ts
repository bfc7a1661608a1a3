import { isDeepStrictEqual } from 'node:util'
import { hostSlowness, isHostOverloaded } from '../../engine/host-slowness.ts'
import { areSignalsDenied, signalTrial } from '../../engine/lxd/apparmor.ts'
import { shownLines, troubledUnits, unitStatusScript } from '../../engine/unit-trouble.ts'
import { environmentError, type QuorateError } from '../../errors.ts'
import type { Job, Wait } from '../../job.ts'
import { stripControl } from '../../text/control.ts'
import { forEachNode, type NodeName, nodeNames } from '../../topology.ts'
import { findDamage } from '../inspect/damage.ts'
import { FactsReader } from '../inspect/facts-reader.ts'
import { newHealthWatch, notRunning, readHealth } from '../inspect/health.ts'
import { hasBooted, isUp, type Vitals, VitalsReader } from '../inspect/vitals.ts'
import { type OpenLab, slownessOf } from '../store/open-lab.ts'
import type { SavedMachines } from '../store/record.ts'
import { waitFor } from '../store/wait.ts'
import { clearQueuedStarts, newStarter } from './units.ts'
import { findWait, newWaitReport } from './waits.ts'

/**
 * Milliseconds for the controllers to boot, to be multiplied by the machine's slowness. A boot includes the start of the
 * slowest service: RabbitMQ waits for its peers.
 */
const bootLimit = 180_000

/**
 * Milliseconds for services to be healthy after a restore, to be multiplied by the machine's slowness. They share the
 * processors, and wait for each other: Keystone for RabbitMQ, and for a database at the VIP.
 */
const servicesLimit = (machines: SavedMachines): number =>
  Math.max(120_000, ...nodeNames.map((node) => 45_000 * Object.keys(machines[node].health).length))

/** Milliseconds that a snapshot waits for a booting controller, to be multiplied by the machine's slowness. */
const startLimit = 90_000

/** Services of a controller that should run. */
export interface MissingServices {
  readonly node: NodeName
  readonly services: readonly string[]
}

/** Opens channels to the controllers for as long as `ask` takes. */
export const withReaders = async <T>(
  lab: OpenLab,
  ask: (readers: { readonly vitals: VitalsReader; readonly facts: FactsReader }) => Promise<T>
): Promise<T> => {
  const [{ controllers }, slowness] = [lab, slownessOf(lab)]
  const readers = { vitals: new VitalsReader(controllers, slowness), facts: new FactsReader(controllers, slowness) }
  try {
    return await ask(readers)
  } finally {
    readers.vitals.close()
    readers.facts.close()
  }
}

/**
 * Reads the vitals of the controllers when none is booting any more, or after the time limit. A service that was saved during
 * its start may not start after a restore: the nodes of RabbitMQ, for example, would then disagree about the last member.
 */
export const readWhenStarted = async (
  lab: OpenLab,
  reader: VitalsReader,
  job: Job
): Promise<ReadonlyMap<NodeName, Vitals>> => {
  let vitals = await reader.readAll()
  // One late answer on a busy machine is no reason to give up.
  if (vitals.size < nodeNames.length) vitals = await reader.readAll()
  const starts = (): boolean => [...vitals.values()].some(({ systemState }) => systemState === 'starting')
  if (!starts()) return vitals
  const report = newWaitReport(job)
  report({ step: 'wait-for-start' })
  const poll = async (): Promise<true | undefined> => {
    vitals = await reader.readAll({ whenBooted: true })
    report({ step: 'wait-for-start', waits: nodeNames.flatMap((node) => findWait(lab, node, vitals.get(node)) ?? []) })
    return starts() ? undefined : true
  }
  await waitFor(poll, { limit: startLimit * slownessOf(lab), interval: 300, signal: job.signal })
  return vitals
}

/** A controller whose identity is known without asking it. */
export type KnownMachine = Pick<Vitals, 'machineId' | 'hostName'> & { readonly node: NodeName }

/** The identity and the healthy services of each controller. @throws environment error `controller-silent` */
export const describeMachines = async (
  reader: FactsReader,
  vitals: ReadonlyMap<NodeName, Vitals>,
  mayBeDown?: KnownMachine
): Promise<SavedMachines> => {
  const vitalsOf = (node: NodeName): Pick<Vitals, 'machineId' | 'hostName' | 'services'> => {
    const found = vitals.get(node)
    if (found === undefined && node === mayBeDown?.node) return { ...mayBeDown, services: [] }
    if (found === undefined) throw environmentError('controller-silent', { node })
    return found
  }
  const health = await readHealth(reader, (node) => vitalsOf(node).services)
  return forEachNode(async (node) => {
    const { machineId, hostName, services } = vitalsOf(node)
    return { machineId, hostName, services: [...services], health: health[node] }
  })
}

/** Waits until the controllers have booted and have their addresses. @throws environment error `controllers-not-up` */
export const waitUntilUp = (
  lab: OpenLab,
  job: Job,
  nodes: readonly NodeName[] = nodeNames
): Promise<ReadonlyMap<NodeName, Vitals>> => withReaders(lab, ({ vitals }) => untilUp(lab, vitals, job, nodes, true))

/** Waits until the controllers answer, which is long before their services run. @throws environment error `controllers-not-up` */
export const waitUntilAnswering = (
  lab: OpenLab,
  job: Job,
  nodes: readonly NodeName[] = nodeNames
): Promise<ReadonlyMap<NodeName, Vitals>> => withReaders(lab, ({ vitals }) => untilUp(lab, vitals, job, nodes, false))

const hasSystemd = ({ systemState }: Vitals): boolean => !['offline', 'unknown'].includes(systemState)

/** The units that hold up a controller. @throws environment error `apparmor-switch` */
const findTroubledUnits = async (lab: OpenLab, node: NodeName): Promise<readonly string[]> => {
  const channel = await lab.controllers.openChannel(node).catch(() => undefined)
  const limits = { milliseconds: 10_000 * slownessOf(lab), bytes: 64_000 }
  const answer = await channel?.ask(`${signalTrial}\n${unitStatusScript}`, limits)
  channel?.close()
  const printed = answer?.kind === 'output' ? answer.text : ''
  if (areSignalsDenied(printed)) throw environmentError('apparmor-switch', {})
  return troubledUnits(printed).slice(0, 4)
}

const explainWaits = async (
  lab: OpenLab,
  waits: readonly Wait[],
  seen: ReadonlyMap<NodeName, Vitals>
): Promise<QuorateError> => {
  const late = await Promise.all(waits.map(async ({ node }) => ({ node, units: await findTroubledUnits(lab, node) })))
  if (lab.record.snapshots.length > 0) {
    const units = late.flatMap(({ node, units }) => (units.length === 0 ? [] : `${node}: ${units.join(', ')}`))
    return environmentError('controllers-not-up', { waits, units, damage: await findDamage(lab) })
  }
  const states = late.map(({ node, units }) => {
    const vitals = seen.get(node)
    const state = vitals === undefined ? ['-'] : shownLines(`${vitals.systemState} [${vitals.addresses.join(' ')}]`)
    return `${node}: ${[...state, ...units].join(', ')}`
  })
  return environmentError('controllers-not-up-yet', { nodes: states.join('; ') })
}

const untilUp = async (
  lab: OpenLab,
  reader: VitalsReader,
  job: Job,
  nodes: readonly NodeName[],
  whenBooted: boolean
): Promise<ReadonlyMap<NodeName, Vitals>> => {
  const seen = new Map<NodeName, Vitals>()
  const lookAt = async ({ node }: Wait): Promise<Wait | undefined> => {
    const vitals = await reader.read(node, { whenBooted })
    if (vitals !== undefined) seen.set(node, vitals)
    else if ((await lab.controllers.stateOf(node).catch(() => undefined)) === 'stopped')
      return { node, on: 'power', names: [] }
    return vitals && !whenBooted && hasSystemd(vitals) ? undefined : findWait(lab, node, vitals)
  }
  const report = newWaitReport(job)
  let waits = nodes.map((node): Wait => ({ node, on: 'answer', names: [] }))
  let changedAt = Date.now()
  const poll = async (): Promise<true | undefined> => {
    const before = waits
    waits = (await Promise.all(waits.map(lookAt))).filter((wait) => wait !== undefined)
    report({ step: 'wait-for-controllers', done: 1 - waits.length / nodes.length, waits })
    if (!isDeepStrictEqual(waits, before)) changedAt = Date.now()
    // Only a boot ends by itself. The other states get a moment, in which fencing may switch a controller on again.
    const isBooting = waits.some(({ on }) => on === 'boot' || on === 'answer')
    const hasStalled = Date.now() > changedAt + (isBooting ? bootLimit : addressLimit) * lab.record.slowness
    // A new lab is not measured yet, and no learner has damaged it.
    const mayBeSlow = lab.record.snapshots.length === 0 || (isBooting && isHostOverloaded())
    return waits.length === 0 || (hasStalled && !mayBeSlow) || undefined
  }
  report({ step: 'wait-for-controllers', done: 0 })
  await waitFor(poll, {
    limit: bootLimit * Math.max(slownessOf(lab), hostSlowness()),
    interval: 150,
    signal: job.signal
  })
  if (waits.length > 0) throw await explainWaits(lab, waits, seen)
  return seen
}

/** Milliseconds between two looks at the units of missing services. */
const unitInterval = 3000

/** Milliseconds that the others still get where a service has ended for good, to be multiplied by the machine's slowness. */
const lastChance = 20_000

/** If no service comes back for so many milliseconds, the rest will not come either. To be multiplied by the machine's slowness. */
const stallLimit = 120_000

/** Milliseconds that a booted controller gets for its addresses. A snapshot may hold a network that the learner has broken. */
const addressLimit = 20_000

/** Services that are waited for, but are not the learner's. */
const isOfSystem = (service: string): boolean => /^(?:dbus$|systemd-|(?:console-|serial-)?getty)/.test(service)

const findMissing = (machines: SavedMachines, vitals: ReadonlyMap<NodeName, Vitals>): readonly MissingServices[] =>
  nodeNames.flatMap((node) => {
    const services = notRunning(
      node,
      (one) => machines[one].services,
      (one) => vitals.get(one)?.services ?? []
    )
    return services.length > 0 ? [{ node, services }] : []
  })

/**
 * Waits until the controllers have booted, and their services run as they did before a snapshot or before the lab was stopped.
 * Services that the boot leaves out are started.
 * @param onBooted for controllers that have just been started: called once, when all have booted
 * @param stalls where earlier boots of the same saved state have stalled after a service had failed. This call adds to it.
 *   A grade may restore such a state ten times, so a stall that is known gets a shorter wait
 * @returns the services that are not back
 */
export const waitForServices = (
  lab: OpenLab,
  machines: SavedMachines,
  job: Job,
  onBooted?: () => Promise<void>,
  stalls = new Set<string>()
): Promise<readonly MissingServices[]> =>
  withReaders(lab, async (readers) => {
    const wanted = nodeNames.flatMap((node) => machines[node].services)
    const pacemakerNode = nodeNames.find((node) => machines[node].services.includes('pacemaker'))
    const start = newStarter(lab, pacemakerNode !== undefined, job)
    const findUnhealthy = newHealthWatch(readers.facts, (node) => machines[node].health)
    const report = newWaitReport(job)
    const began = Date.now()
    let missing: readonly MissingServices[] = []
    const seen = new Set<string>()
    let stallsAt = Number.POSITIVE_INFINITY
    let ended: readonly string[] = []
    let [isBooted, lookedAt, givesUpAt] = [false, 0, Number.POSITIVE_INFINITY]
    const poll = async (): Promise<true | undefined> => {
      const vitals = await readers.vitals.readAll({ whenBooted: !isBooted && lookedAt > 0 })
      const needsAddresses = Date.now() < began + addressLimit * slownessOf(lab)
      const up = [...vitals].filter(([node, seen]) =>
        needsAddresses ? isUp(lab.controllers, node, seen) : hasBooted(seen)
      )
      if (!isBooted && (onBooted === undefined || up.length === nodeNames.length)) {
        isBooted = true
        givesUpAt = Math.min(givesUpAt, Date.now() + servicesLimit(machines) * slownessOf(lab))
        await onBooted?.()
        // Machines that are up at the first look have got their memory back, with the learner's own failures.
        if (lookedAt > 0 && pacemakerNode !== undefined) await clearQueuedStarts(lab, pacemakerNode)
      }
      missing = findMissing(machines, vitals)
      if (Date.now() > lookedAt + unitInterval) {
        const named = async ({ node, services }: MissingServices) =>
          (await start(node, services)).map((service) => `${node} ${service}`)
        ended = (await Promise.all(missing.map(named))).flat()
        lookedAt = Date.now()
      }
      const isEnded = ({ node, services }: MissingServices) => services.every((one) => ended.includes(`${node} ${one}`))
      if (missing.every(isEnded)) {
        if (missing.length > 0) givesUpAt = Math.min(givesUpAt, Date.now() + lastChance * slownessOf(lab))
        const unhealthy = (await findUnhealthy(missing.length > 0)).flatMap(({ node, services }) => {
          const running = services.filter((service) => !ended.includes(`${node} ${service}`))
          return running.length > 0 ? [{ node, services: running }] : []
        })
        missing = [...missing, ...unhealthy]
      }
      const names = missing.flatMap(({ services }) => services.map(stripControl))
      const done = 1 - names.length / Math.max(1, wanted.length)
      const waits = nodeNames.flatMap((node): Wait | [] => {
        const own = missing.flatMap((one) => (one.node === node ? one.services.map(stripControl) : []))
        return findWait(lab, node, vitals.get(node)) ?? (own.length > 0 ? { node, on: 'services', names: own } : [])
      })
      const awaited = [...new Set(names)].filter((name) => !isOfSystem(name))
      report({ step: 'wait-for-services', done, awaited, waits })
      if (!seen.has(names.join())) {
        seen.add(names.join())
        stallsAt = Date.now() + stallLimit * slownessOf(lab)
      }
      const state = JSON.stringify([missing, ended])
      if (stalls.has(state)) stallsAt = Math.min(stallsAt, Date.now() + lastChance * slownessOf(lab))
      const hasStalled = Date.now() > stallsAt && !isHostOverloaded()
      if (hasStalled && ended.length > 0) stalls.add(state)
      return (isBooted && missing.every(isEnded)) || Date.now() > givesUpAt || hasStalled || undefined
    }
    job.report({ step: 'wait-for-services', done: 0 })
    const limit = (bootLimit + servicesLimit(machines)) * slownessOf(lab)
    await waitFor(poll, { limit, interval: 300, signal: job.signal })
    return missing
  })
