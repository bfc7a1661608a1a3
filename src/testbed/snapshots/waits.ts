// This module names the controllers that hold up a start, and the reasons.

import { environmentError, getMessage, QuorateError } from '../../base/errors.ts'
import type { Job, ProgressEvent } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import type { NodeName } from '../../base/topology.ts'
import type { Wait } from '../../i18n/subjects/controllers.ts'
import { listAllSnapshots } from '../../progress/store/manifest.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { hasBooted, type Vitals } from '../inspect/vitals.ts'

/** A wait names its reasons after this many milliseconds. */
const quietTime = 10_000

/** Makes a function that reports a step, and leaves out its `waits` at first. */
export const createWaitReport = (job: Job): ((event: ProgressEvent) => void) => {
  const from = Date.now() + quietTime
  return ({ waits, ...event }) => job.report(waits?.length && Date.now() >= from ? { ...event, waits } : event)
}

/** Finds the reason why a controller is not up. @returns undefined if the controller is up */
export const findWait = ({ controllers }: Testbed, node: NodeName, vitals: Vitals | undefined): Wait | undefined => {
  if (vitals === undefined) return { node, on: 'answer', names: [] }
  if (vitals.systemState === 'maintenance') return { node, on: 'rescue', names: [] }
  if (!hasBooted(vitals))
    return { node, on: 'boot', names: (vitals.jobs ?? []).slice(0, 3).map((unit) => stripControl(unit).slice(0, 80)) }
  const names = Object.values(controllers.identity.topology.nodes[node]).filter(
    (one) => !vitals.addresses.includes(one)
  )
  return names.length === 0 ? undefined : { node, on: 'address', names }
}

/** @throws environment error `controller-not-started`, for example if a learner has removed the init program */
export const startControllers = async (
  { controllers, manifest }: Testbed,
  nodes: readonly NodeName[],
  job: Job
): Promise<void> => {
  const findStopped = async (): Promise<readonly NodeName[]> => {
    const states = await Promise.all(nodes.map((node) => controllers.stateOf(node).catch(() => undefined)))
    return nodes.filter((_, index) => states[index] === 'stopped')
  }
  let isOver = false
  const timer = setInterval(async () => {
    const waits = (await findStopped()).map((node): Wait => ({ node, on: 'power', names: [] }))
    if (!isOver && waits.length > 0) job.report({ step: 'start-controllers', waits })
  }, quietTime).unref()
  job.report({ step: 'start-controllers' })
  try {
    await controllers.start(nodes)
  } catch (error) {
    if (!(error instanceof QuorateError && error.code === 'engine-refused') || listAllSnapshots(manifest).length === 0)
      throw error
    const stopped = await findStopped()
    const detail = getMessage(error.cause ?? error)
    throw environmentError('controller-not-started', { nodes: stopped.length > 0 ? stopped : nodes, detail }, error)
  } finally {
    isOver = true
    clearInterval(timer)
  }
}

/** Tells whether an error says that the state of the controllers does not boot. */
export const isFailedBoot = (error: unknown): boolean =>
  error instanceof QuorateError && ['controller-not-started', 'controllers-not-up'].includes(error.code)
