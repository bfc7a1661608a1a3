import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import { removeFile, writeJson } from '../../progress/store/files.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { stopHostServices } from '../host-services/host-services.ts'
import { describeMachines, withReaders } from '../snapshots/readiness.ts'

/** Stores what `up` has to wait for. A controller that does not answer must not keep the testbed from stopping. */
const noteServices = (testbed: Testbed): Promise<void> =>
  withReaders(testbed, async ({ vitals, facts }) =>
    writeJson(testbed.home.stopped, await describeMachines(facts, await vitals.readAll()))
  ).catch(() => undefined)

/**
 * Freezes all three controllers, and cuts their power at once. Clusters recover from that by themselves. After a
 * shutdown one by one, somebody would have to bootstrap Galera again, and RabbitMQ would wait for its last member.
 */
export const stopTestbed = async (testbed: Testbed, job: Job): Promise<void> => {
  job.report({ step: 'stop-controllers' })
  const running = (await testbed.controllers.inspect()).filter(({ state }) => state === 'running')
  if (running.length > 0) await removeFile(testbed.home.stopped)
  if (running.length === nodeNames.length) await noteServices(testbed)
  // The virtual BMC ends first. Otherwise running controllers would fence stopped controllers, which switches them on.
  await stopHostServices(testbed.home)
  // Some controllers may be off by now, for example after fencing.
  const stillRunning = (await testbed.controllers.inspect()).filter(({ state }) => state === 'running')
  await testbed.controllers.freeze(stillRunning.map(({ name }) => name))
  await testbed.controllers.stop(nodeNames, 'at-once')
}
