import { setTimeout as sleep } from 'node:timers/promises'
import { nodeNames } from '../../base/topology.ts'
import type { LogEntry } from '../../checks/outages/log.ts'
import { maxRunSeconds } from '../../checks/outages/timeline.ts'
import { fillClientSettings } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { operationNames } from '../../course/drills/schema.ts'
import { isHostOverloaded } from '../../engines/host-slowness.ts'
import { readCurrentDrill } from '../../progress/store/drill.ts'
import { waitForLock } from '../../progress/store/lock.ts'
import { getTestbedIdentity } from '../../progress/store/manifest.ts'
import { openStudy } from '../../progress/study/study.ts'
import { createOperations, runClient } from '../client/client.ts'
import { createServedWatch } from '../client/served.ts'
import { findWantedTestbed } from '../host-services/host-services.ts'
import { requireManifest } from '../machines/require-manifest.ts'
import type { TestbedContext } from '../machines/session.ts'
import { logCommands } from './commands.ts'
import { logCluster } from './log-cluster.ts'
import { appendLog } from './log-file.ts'

/** Once in this many milliseconds, the log is written, and the recorder looks whether it is still wanted. */
const writeEvery = 500

/**
 * Runs the process that outlives commands and the UI during a drill. The process runs the client, and logs its answers,
 * the cluster's events and the learner's commands. It ends with the drill, with the testbed, or after two hours.
 */
export const runRecorder = async (context: TestbedContext, interrupted: AbortSignal): Promise<void> => {
  const { home } = context
  await using _lock = await waitForLock(home.drillLock, 'quorate drill')
  const [current, manifest, study] = await Promise.all([
    readCurrentDrill(home),
    requireManifest(context),
    openStudy(home, context.courseFolder)
  ])
  const { common } = await loadDrills(study.course)
  if (current === undefined || common === undefined) return
  using controllers = await (await context.connect(manifest.engine)).controllers(getTestbedIdentity(manifest))
  const stop = new AbortController()
  const signal = AbortSignal.any([interrupted, stop.signal])
  const unwritten: LogEntry[] = []
  const served = createServedWatch(manifest.slowness)
  const log = (entry: LogEntry): void => {
    served.note(entry)
    unwritten.push(entry)
  }
  const isWanted = async (): Promise<boolean> =>
    (await readCurrentDrill(home))?.run === current.run &&
    (await findWantedTestbed(home)) === manifest.id &&
    Date.now() - current.startedAt < maxRunSeconds * 1000
  const write = async (): Promise<void> => {
    while (!signal.aborted && (await isWanted())) {
      log({ entry: 'load', at: Date.now(), isOverloaded: isHostOverloaded() })
      await appendLog(home, unwritten.splice(0))
      await sleep(writeEvery)
    }
  }
  const all = createOperations(fillClientSettings(common, study.values), controllers.identity.topology, log)
  const wanted = operationNames.filter((name) => current.operations.includes(name))
  try {
    await Promise.race([
      write(),
      runClient(new Map(wanted.map((name) => [name, all[name]])), { log, slowness: manifest.slowness, signal }),
      logCluster({ home, manifest, controllers }, served, log, signal),
      ...nodeNames.map((node) => logCommands(controllers, node, study, log, signal))
    ])
  } finally {
    stop.abort()
  }
}
