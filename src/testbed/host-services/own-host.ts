import type { Job } from '../../base/job.ts'
import { hostServices } from '../../base/topology.ts'
import type { Engine } from '../../engines/engine.ts'
import { createLoadGauge, findBusyPrograms } from '../../engines/host-load.ts'
import type { Home } from '../../progress/store/home.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { getTestbedIdentity, type TestbedManifest } from '../../progress/store/manifest.ts'
import type { LabHost } from '../../progress/store/testbed.ts'
import { readFencing } from './fencing.ts'
import { ensureHostServices, readHostServices } from './host-services.ts'
import { getServicePaths } from './paths.ts'

/** Presents this machine as the host of a testbed. @param program the file that starts Quorate */
export const openOwnHost = (
  home: Home,
  manifest: TestbedManifest,
  engine: Engine,
  program: string,
  job: Job
): LabHost => {
  const paths = getServicePaths(home)
  const isOverloaded = createLoadGauge(manifest.id)
  return {
    readServices: async () => {
      const [holder, states, actions] = await Promise.all([
        findHolder(paths.lock),
        readHostServices(home),
        readFencing(paths.fencing)
      ])
      const lastFailure = actions.findLast(({ outcome }) => outcome === 'failed')?.at
      return {
        fingerprint: JSON.stringify([holder?.pid, states, lastFailure]),
        areRunning: Object.values(states).every((state) => state === 'running' || state === 'blocked'),
        blocked: hostServices.filter((service) => states[service] === 'blocked')
      }
    },
    startServices: () => ensureHostServices(home, manifest.id, program),
    // Starting the engine needs root. For other users, systemd starts the engine again.
    startEngine: () => engine.fix(getTestbedIdentity(manifest).release, job).catch(() => undefined),
    isOverloaded: async () => isOverloaded(),
    findBusyPrograms: () => findBusyPrograms(manifest.id)
  }
}
