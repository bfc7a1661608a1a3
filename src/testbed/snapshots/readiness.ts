import { isDeepStrictEqual } from 'node:util'
import { environmentError, type QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { getHostSlowness, isHostOverloaded } from '../../engines/host-slowness.ts'
import { areSignalsDenied, signalTrial } from '../../engines/lxd/apparmor.ts'
import { listTroubledUnits, toShownLines, unitStatusScript } from '../../engines/unit-trouble.ts'
import type { Wait } from '../../i18n/subjects/controllers.ts'
import { listAllSnapshots, type SavedMachines } from '../../progress/store/manifest.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { findDamage } from '../inspect/damage.ts'
import { FactsReader } from '../inspect/facts-reader.ts'
import { readHealth } from '../inspect/health.ts'
import { type Vitals, VitalsReader } from '../inspect/vitals.ts'
import { createWaitReport, findWait } from './waits.ts'

/** A boot gets this many ms, times the slowness. It includes the slowest service: RabbitMQ waits for its peers. */
export const bootLimit = 180_000

/** A booted controller gets this many ms for its addresses. A snapshot may hold a network that the learner broke. */
export const addressLimit = 20_000

/** A snapshot waits this many milliseconds, times the slowness, for a booting controller. */
const startLimit = 90_000

/** Opens channels to the controllers for as long as `ask` takes. */
export const withReaders = async <T>(
  testbed: Testbed,
  ask: (readers: { readonly vitals: VitalsReader; readonly facts: FactsReader }) => Promise<T>
): Promise<T> => {
  const [{ controllers }, slowness] = [testbed, getSlowness(testbed)]
  using vitals = new VitalsReader(controllers, slowness)
  using facts = new FactsReader(controllers, slowness)
  return await ask({ vitals, facts })
}

/**
 * Reads the vitals when no controller is booting any more, or after the time limit. A service that was saved during its
 * start may not start after a restore. The nodes of RabbitMQ, for example, would disagree about the last member.
 */
export const readWhenStarted = async (
  testbed: Testbed,
  reader: VitalsReader,
  job: Job
): Promise<ReadonlyMap<NodeName, Vitals>> => {
  let vitals = await reader.readAll()
  // One late answer on a busy machine is no reason to give up.
  if (vitals.size < nodeNames.length) vitals = await reader.readAll()
  const starts = (): boolean => [...vitals.values()].some(({ systemState }) => systemState === 'starting')
  if (!starts()) return vitals
  const report = createWaitReport(job)
  report({ step: 'wait-for-start' })
  const poll = async (): Promise<true | undefined> => {
    vitals = await reader.readAll({ whenBooted: true })
    report({
      step: 'wait-for-start',
      waits: nodeNames.flatMap((node) => findWait(testbed, node, vitals.get(node)) ?? [])
    })
    return starts() ? undefined : true
  }
  await waitFor(poll, { limit: startLimit * getSlowness(testbed), interval: 300, signal: job.signal })
  return vitals
}

/** The identity of this controller is known without asking it. */
export type KnownMachine = Pick<Vitals, 'machineId' | 'hostName'> & { readonly node: NodeName }

/** Reads the identity and the healthy services of each controller. @throws environment error `controller-silent` */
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
  testbed: Testbed,
  job: Job,
  nodes: readonly NodeName[] = nodeNames
): Promise<ReadonlyMap<NodeName, Vitals>> =>
  withReaders(testbed, ({ vitals }) => untilUp(testbed, vitals, job, nodes, true))

/** Waits for an answer, long before the services run. @throws environment error `controllers-not-up` */
export const waitUntilAnswering = (
  testbed: Testbed,
  job: Job,
  nodes: readonly NodeName[] = nodeNames
): Promise<ReadonlyMap<NodeName, Vitals>> =>
  withReaders(testbed, ({ vitals }) => untilUp(testbed, vitals, job, nodes, false))

const hasSystemd = ({ systemState }: Vitals): boolean => !['offline', 'unknown'].includes(systemState)

/** Finds the units that hold up a controller. @throws environment error `apparmor-switch` */
const findTroubledUnits = async (testbed: Testbed, node: NodeName): Promise<readonly string[]> => {
  using channel = await testbed.controllers.openChannel(node).catch(() => undefined)
  const limits = { milliseconds: 10_000 * getSlowness(testbed), bytes: 64_000 }
  const answer = await channel?.ask(`${signalTrial}\n${unitStatusScript}`, limits)
  const printed = answer?.kind === 'output' ? answer.text : ''
  if (areSignalsDenied(printed)) throw environmentError('apparmor-switch', {})
  return listTroubledUnits(printed).slice(0, 4)
}

const explainWaits = async (
  testbed: Testbed,
  waits: readonly Wait[],
  seen: ReadonlyMap<NodeName, Vitals>
): Promise<QuorateError> => {
  const late = await Promise.all(
    waits.map(async ({ node }) => ({ node, units: await findTroubledUnits(testbed, node) }))
  )
  if (listAllSnapshots(testbed.manifest).length > 0) {
    const units = late.flatMap(({ node, units }) => (units.length === 0 ? [] : `${node}: ${units.join(', ')}`))
    return environmentError('controllers-not-up', { waits, units, damage: await findDamage(testbed) })
  }
  const states = late.map(({ node, units }) => {
    const vitals = seen.get(node)
    const state = vitals === undefined ? ['-'] : toShownLines(`${vitals.systemState} [${vitals.addresses.join(' ')}]`)
    return `${node}: ${[...state, ...units].join(', ')}`
  })
  return environmentError('controllers-not-up-yet', { nodes: states.join('; ') })
}

const untilUp = async (
  testbed: Testbed,
  reader: VitalsReader,
  job: Job,
  nodes: readonly NodeName[],
  whenBooted: boolean
): Promise<ReadonlyMap<NodeName, Vitals>> => {
  const seen = new Map<NodeName, Vitals>()
  const lookAt = async ({ node }: Wait): Promise<Wait | undefined> => {
    const vitals = await reader.read(node, { whenBooted })
    if (vitals !== undefined) seen.set(node, vitals)
    else if ((await testbed.controllers.stateOf(node).catch(() => undefined)) === 'stopped')
      return { node, on: 'power', names: [] }
    return vitals && !whenBooted && hasSystemd(vitals) ? undefined : findWait(testbed, node, vitals)
  }
  const report = createWaitReport(job)
  let waits = nodes.map((node): Wait => ({ node, on: 'answer', names: [] }))
  let changedAt = Date.now()
  const poll = async (): Promise<true | undefined> => {
    const before = waits
    waits = (await Promise.all(waits.map(lookAt))).filter((wait) => wait !== undefined)
    report({ step: 'wait-for-controllers', done: 1 - waits.length / nodes.length, waits })
    if (!isDeepStrictEqual(waits, before)) changedAt = Date.now()
    // Only a boot ends by itself. The other states get a moment, in which fencing may switch a controller on again.
    const isBooting = waits.some(({ on }) => on === 'boot' || on === 'answer')
    const hasStalled = Date.now() > changedAt + (isBooting ? bootLimit : addressLimit) * testbed.manifest.slowness
    // A new testbed is not measured yet, and no learner has damaged it.
    const mayBeSlow = listAllSnapshots(testbed.manifest).length === 0 || (isBooting && isHostOverloaded())
    return waits.length === 0 || (hasStalled && !mayBeSlow) || undefined
  }
  report({ step: 'wait-for-controllers', done: 0 })
  await waitFor(poll, {
    limit: bootLimit * Math.max(getSlowness(testbed), getHostSlowness()),
    interval: 150,
    signal: job.signal
  })
  if (waits.length > 0) throw await explainWaits(testbed, waits, seen)
  return seen
}
