// What a learner should know after the controllers were started, although nothing has failed.

import { isInDesk } from '../../common/desk.ts'
import type { Job } from '../../common/job.ts'
import { nodeNames } from '../../common/topology.ts'
import type { DoctorFinding } from '../../engine/engine.ts'
import type { Damage } from '../../probe/live/damage.ts'
import { stripControl } from '../../text/control.ts'
import { readHostServices } from '../host-services/host-services.ts'
import { isUndoPoint } from '../snapshots/snapshot-names.ts'
import { waitForServices } from '../snapshots/wait-for-services.ts'
import { readJson, removeFile } from '../store/files.ts'
import { type OpenLab, slownessOf } from '../store/open-lab.ts'
import { machinesSchema } from '../store/record.ts'
import { waitFor } from '../store/wait.ts'
import { examinePorts, hasOwnFilter, tryNetwork } from './network.ts'

export type LabNotice =
  /** This machine was restarted while the controllers ran. `failed` are the services that are not back. */
  | { readonly kind: 'restarted'; readonly failed: readonly string[]; readonly snapshot: string }
  /** Services that ran before `down`, and are not back within the time limit. */
  | { readonly kind: 'not-back'; readonly failed: readonly string[] }
  /** Emulated controllers on which `emulated.sh` has failed. */
  | { readonly kind: 'not-prepared'; readonly nodes: readonly string[] }
  | { readonly kind: 'damage'; readonly damage: readonly Damage[] }
  | { readonly kind: 'finding'; readonly finding: DoctorFinding }

const listFailed = ['systemctl', 'list-units', '--type=service', '--state=failed,activating', '--no-legend', '--plain']

/** For controllers that have booted after a restart of this machine, or are stuck in their boot. */
export const afterRestart = async ({ controllers, record }: OpenLab): Promise<LabNotice> => {
  const failed = await Promise.all(
    nodeNames.map(async (node) => {
      const { stdout } = await controllers.exec(node, listFailed)
      return [...stripControl(stdout).matchAll(/^(\S{1,80})\.service /gm)].map(([, name]) => `${node}: ${name}`)
    })
  )
  return {
    kind: 'restarted',
    failed: failed.flat().slice(0, 12),
    snapshot: record.snapshots.findLast((snapshot) => !isUndoPoint(snapshot))?.name ?? ''
  }
}

/** Waits for the services that ran before `down`. */
export const afterDown = async (lab: OpenLab, job: Job): Promise<readonly LabNotice[]> => {
  const before = await readJson(lab.home.stopped, machinesSchema).catch(() => undefined)
  // Removed first, so that an `up` that was interrupted because it waited too long does not wait again.
  await removeFile(lab.home.stopped)
  const missing = before === undefined ? [] : await waitForServices(lab, before, job)
  const failed = missing.flatMap(({ node, services }) => services.map((name) => `${node}: ${stripControl(name)}`))
  return failed.length === 0 ? [] : [{ kind: 'not-back', failed }]
}

/** Milliseconds for the services of the lab host to listen. */
const listenLimit = 5000

const toNotice = (finding: DoctorFinding): LabNotice => ({ kind: 'finding', finding })

/** Waits until the services of the lab host listen, and names those whose port is taken. */
export const portNotices = async (lab: OpenLab, { signal }: Job): Promise<readonly LabNotice[]> => {
  if (isInDesk()) return []
  const hasStarted = async () => ['running', 'blocked'].includes((await readHostServices(lab.home)).bmc) || undefined
  await waitFor(hasStarted, { limit: listenLimit * slownessOf(lab), interval: 50, signal })
  return (await examinePorts(lab)).map(toNotice)
}

/** For controllers that have just started. A rule for the firewall may have ended with the last start of this machine. */
export const firewallNotices = async (lab: OpenLab): Promise<readonly LabNotice[]> => {
  const failed = (await tryNetwork(lab)).filter(({ level }) => level !== 'ok')
  return failed.length === 0 || (await hasOwnFilter(lab)) ? [] : failed.map(toNotice)
}
