import type { Testbed } from '../../progress/store/testbed.ts'
import type { Log } from '../client/operation.ts'
import type { ServedWatch } from '../client/served.ts'
import { Chronicle, loadLanguages } from '../faults/chronicle.ts'
import { createNoticeLog } from '../faults/notices.ts'
import { getServicePaths } from '../host-services/paths.ts'
import { readClusterState } from '../live/cluster-state.ts'
import { LiveCluster } from '../live/live.ts'

/** Logs the events of the live view, and the steps for the review, until the signal aborts. */
export const logCluster = async (
  { home, controllers, manifest }: Testbed,
  served: ServedWatch,
  log: Log,
  signal: AbortSignal
): Promise<void> => {
  const languages = await loadLanguages()
  const [chronicle, logNotices] = [new Chronicle(languages), createNoticeLog(log, languages)]
  const live = new LiveCluster({
    controllers,
    slowness: manifest.slowness,
    fencing: getServicePaths(home).fencing,
    pager: home.pager
  })
  live.subscribe(() => {
    logNotices(live.getState())
    const state = readClusterState(live.getState(), { areUsersServed: served.areServed() })
    const step = state && chronicle.note(Date.now(), state)
    if (step !== undefined) log({ entry: 'step', ...step })
  })
  live.setShown(true)
  await live.run(signal)
}
