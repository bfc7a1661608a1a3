// A notice tells the learner something after the controllers were started, although nothing has failed.

import { isInDesk } from '../../base/desk.ts'
import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { nodeNames } from '../../base/topology.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import type { Damage } from '../../i18n/subjects/controllers.ts'
import { isUndoPoint } from '../../progress/snapshots/snapshot-names.ts'
import { readJson, removeFile } from '../../progress/store/files.ts'
import { machinesSchema } from '../../progress/store/manifest.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { readHostServices } from '../host-services/host-services.ts'
import { waitForServices } from '../snapshots/wait-for-services.ts'
import { examinePorts, hasOwnFilter, tryNetwork } from './network.ts'

export type TestbedNotice =
  /** This machine was restarted while the controllers ran. `failed` are the services that are not back. */
  | { readonly kind: 'restarted'; readonly failed: readonly string[]; readonly snapshot: string }
  /** These services ran before `down`, and are not back within the time limit. */
  | { readonly kind: 'not-back'; readonly failed: readonly string[] }
  /** `emulated.sh` has failed on these emulated controllers. */
  | { readonly kind: 'not-prepared'; readonly nodes: readonly string[] }
  | { readonly kind: 'damage'; readonly damage: readonly Damage[] }
  | { readonly kind: 'finding'; readonly finding: DoctorFinding }

const listFailed = ['systemctl', 'list-units', '--type=service', '--state=failed,activating', '--no-legend', '--plain']

/** Makes the notice for controllers that have booted after a restart of this machine, or are stuck in their boot. */
export const makeRestartNotice = async ({ controllers, manifest }: Testbed): Promise<TestbedNotice> => {
  const failed = await Promise.all(
    nodeNames.map(async (node) => {
      const { stdout } = await controllers.exec(node, listFailed)
      return [...stripControl(stdout).matchAll(/^(\S{1,80})\.service /gm)].map(([, name]) => `${node}: ${name}`)
    })
  )
  return {
    kind: 'restarted',
    failed: failed.flat().slice(0, 12),
    snapshot: manifest.snapshots.findLast((snapshot) => !isUndoPoint(snapshot))?.name ?? ''
  }
}

/** Waits for the services that ran before `down`. */
export const waitAfterDown = async (testbed: Testbed, job: Job): Promise<readonly TestbedNotice[]> => {
  const before = await readJson(testbed.home.stopped, machinesSchema).catch(() => undefined)
  // The file is removed first, so that an `up` that was interrupted for waiting too long does not wait again.
  await removeFile(testbed.home.stopped)
  const missing = before === undefined ? [] : await waitForServices(testbed, before, job)
  const failed = missing.flatMap(({ node, services }) => services.map((name) => `${node}: ${stripControl(name)}`))
  return failed.length === 0 ? [] : [{ kind: 'not-back', failed }]
}

/** The services of the lab host get this many milliseconds to listen. */
const listenLimit = 5000

const toNotice = (finding: DoctorFinding): TestbedNotice => ({ kind: 'finding', finding })

/** Waits until the services of the lab host listen, and names the services whose port is taken. */
export const listPortNotices = async (testbed: Testbed, { signal }: Job): Promise<readonly TestbedNotice[]> => {
  if (isInDesk()) return []
  const hasStarted = async () =>
    ['running', 'blocked'].includes((await readHostServices(testbed.home)).bmc) || undefined
  await waitFor(hasStarted, { limit: listenLimit * getSlowness(testbed), interval: 50, signal })
  return (await examinePorts(testbed)).map(toNotice)
}

/** Tests controllers that have just started. A firewall rule may have ended with the last start of this machine. */
export const listFirewallNotices = async (testbed: Testbed): Promise<readonly TestbedNotice[]> => {
  const failed = (await tryNetwork(testbed)).filter(({ level }) => level !== 'ok')
  return failed.length === 0 || (await hasOwnFilter(testbed)) ? [] : failed.map(toNotice)
}
