import type { Job } from '../../base/job.ts'
import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import type { SavedMachines } from '../../progress/store/manifest.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { listMissingServices } from '../inspect/health.ts'
import { withReaders } from './readiness.ts'
import { stopEnabled } from './units.ts'
import { waitForServices } from './wait-for-services.ts'

interface BootOptions {
  /** If true, the enabled services that did not run on the originals are stopped. */
  readonly stopsOthers: boolean
  readonly onBooted: () => Promise<void>
  /** Each boot of these copies gets the same set. See `waitForServices`. */
  readonly stalls?: Set<string>
}

/**
 * Starts copies of controllers, with the services that ran on their originals. Missing services are left to the checks.
 * @param running has nothing for an original that did not answer
 */
export const bootAsItRan = async (
  testbed: Testbed,
  running: { readonly [Node in NodeName]?: SavedMachines[Node] | undefined },
  job: Job,
  { stopsOthers, onBooted, stalls }: BootOptions
): Promise<void> => {
  const machines = await forEachNode(
    async (node) => running[node] ?? { machineId: '', hostName: '', services: [], health: {} }
  )
  await testbed.controllers.start(nodeNames)
  await waitForServices(testbed, machines, job, onBooted, stalls)
  if (!stopsOthers) return
  const now = await withReaders(testbed, ({ vitals }) => vitals.readAll())
  await forEachNode(async (node) => {
    const surplus = listMissingServices(
      node,
      (one) => now.get(one)?.services ?? [],
      (one) => machines[one].services
    )
    if (running[node] !== undefined) await stopEnabled(testbed, node, surplus)
  })
}
