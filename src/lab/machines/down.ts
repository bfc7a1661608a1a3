import type { Job } from '../../job.ts'
import { nodeNames } from '../../topology.ts'
import { stopHostServices } from '../host-services/host-services.ts'
import type { OpenLab } from '../store/open-lab.ts'

/**
 * Cuts the power of all three controllers at the same time, after freezing them. Clusters recover from that by themselves.
 * After a shutdown one by one, somebody would have to bootstrap Galera again, and RabbitMQ would wait for its last member.
 */
export const down = async (lab: OpenLab, job: Job): Promise<void> => {
  job.report({ step: 'stop-controllers' })
  // The virtual BMC ends first. Otherwise running controllers would fence stopped ones, which switches them on again.
  await stopHostServices(lab.home)
  // Some may be off already, for example after fencing.
  const running = (await lab.controllers.inspect()).filter(({ state }) => state === 'running')
  await lab.controllers.freeze(running.map(({ name }) => name))
  await lab.controllers.stop(nodeNames, 'at-once')
}
