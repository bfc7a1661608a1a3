// A new controller is the old machine, restored to the testbed's first snapshot. So it keeps its name, addresses, BMC
// and ssh keys, and all snapshots stay valid.

import { PassThrough } from 'node:stream'
import { environmentError, Interrupted } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import { stripControl } from '../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Controllers, ExecResult } from '../../engines/engine.ts'
import { findFreeName, findPristine, findSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import type { Contents } from '../../progress/store/contents.ts'
import { clearPending, type Pending, writePending } from '../../progress/store/pending.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { waitUntilUp } from './readiness.ts'
import { restoreControllers, saveSnapshot } from './snapshots.ts'
import { waitForServices } from './wait-for-services.ts'

/** This file has the time of the rebuild, in seconds since 1970. */
const marker = '/var/lib/quorate/rebuilt'

/** Pacemaker gets this many milliseconds, times the slowness, to miss a controller and fence it. */
const fencingLimit = 60_000

/** After a long freeze, Galera seems whole for a second or two, and splits only then. The delay is in ms. */
const splitDelay = 5000

const othersThan = (node: NodeName): readonly NodeName[] => nodeNames.filter((other) => other !== node)

const notRunning = async (controllers: Controllers, nodes: readonly NodeName[]): Promise<readonly NodeName[]> => {
  const states = await Promise.all(nodes.map((node) => controllers.stateOf(node)))
  return nodes.filter((_, index) => states[index] !== 'running')
}

/** The controller itself may be off or broken. @throws environment error `rebuild-others-down` or `controllers-gone` */
export const checkRebuild = async ({ controllers }: Testbed, node: NodeName): Promise<void> => {
  if ((await controllers.stateOf(node)) === 'absent') throw environmentError('controllers-gone', { nodes: node })
  const down = await notRunning(controllers, othersThan(node))
  if (down.length > 0) throw environmentError('rebuild-others-down', { node, nodes: down.join(', ') })
}

/** Later fencing would cut the power of the new controller. Fencing that does not work is no reason to fail. */
const waitForFencing = async (testbed: Testbed, node: NodeName, { report, signal }: Job): Promise<void> => {
  const slowness = getSlowness(testbed)
  const script = `status=$(timeout ${Math.ceil(10 * slowness)} crm_mon --output-as=xml); [ $? = 124 ] && echo late
echo "$status" | grep -E '<node name="${node}" .*(online|unclean)="true"'`
  const ask = (other: NodeName) =>
    testbed.controllers.exec(other, ['sh', '-c', script], { signal }).catch(() => undefined)
  const poll = async (): Promise<true | undefined> => {
    if ((await Promise.all(othersThan(node).map(ask))).every((answer) => !answer?.stdout)) return true
    report({ step: 'wait-for-fencing' })
    return undefined
  }
  await waitFor(poll, { limit: fencingLimit * slowness, interval: 1000, signal })
}

/**
 * Copies the packages of labs from the controller that has most. An archive lacks what that controller had installed
 * from its other archives, so all archives come from the same controller. @returns the command that failed, if any
 */
const copyPackages = async (controllers: Controllers, node: NodeName, job: Job): Promise<ExecResult | undefined> => {
  const { signal } = job
  const offers = await Promise.all(
    othersThan(node).map(async (other) => {
      const { stdout } = await controllers.exec(other, ['sh', '-c', 'ls /srv/packages-*/complete-*'], { signal })
      return { other, labs: stdout.match(/(?<=^\/srv\/packages-)[\w-]+(?=\/)/gm) ?? [] }
    })
  )
  const { other, labs } = offers.reduce((best, offer) => (offer.labs.length > best.labs.length ? offer : best))
  if (labs.length === 0) return undefined
  job.report({ step: 'copy-packages' })
  const paths = labs.flatMap((id) => [`srv/packages-${id}`, `etc/apt/sources.list.d/quorate-${id}.list`])
  // The copy does not use ssh, which the learner may have blocked.
  const stdin = new PassThrough()
  const onOutput = (stream: string, chunk: Buffer): void => void (stream === 'stdout' && stdin.write(chunk))
  const unpack = 'tar -xC / && apt-get update -qq || { rm -f /srv/packages-*/complete-*; exit 1; }'
  const [, unpacked] = await Promise.all([
    controllers.exec(other, ['tar', '-cC', '/', ...paths], { onOutput, signal }).finally(() => stdin.end()),
    controllers.exec(node, ['sh', '-c', unpack], { stdin, signal })
  ])
  return unpacked.exitCode === 0 ? undefined : unpacked
}

/** Starts and equips a controller that has just been restored. */
const bringUp = async (testbed: Testbed, node: NodeName, job: Job): Promise<void> => {
  const { home, controllers } = testbed
  if ((await controllers.stateOf(node)) !== 'stopped') {
    // A virtual machine is restored with its memory. Fencing would lose unwritten data, such as the ssh keys.
    await controllers.start([node])
    await waitUntilUp(testbed, job, [node])
    await controllers.exec(node, ['sync'])
  }
  await writePending(home, { action: 'rebuild', node, isRestored: true })
  await waitForFencing(testbed, node, job)
  // The other controllers are off if a restart of the lab host interrupted the rebuild.
  const nodes = [node, ...(await notRunning(controllers, othersThan(node)))]
  await controllers.start(nodes)
  await waitUntilUp(testbed, job, nodes)
  const notCopied = await copyPackages(controllers, node, job)
  if (job.signal.aborted) throw new Interrupted()
  const marked = await controllers.exec(node, [
    'sh',
    '-c',
    `mkdir -p /var/lib/quorate && date +%s >${marker} && sync -f /`
  ])
  // The pending action is cleared before the error, which would otherwise stop every later command, too.
  await clearPending(home)
  const { exitCode, stderr } = notCopied ?? marked
  if (exitCode !== 0)
    throw environmentError('rebuild-incomplete', { node, detail: stripControl(stderr).trim().slice(-300) })
}

const cutPower = async ({ home, controllers }: Testbed, node: NodeName, job: Job): Promise<void> => {
  await writePending(home, { action: 'rebuild', node })
  job.report({ step: 'rebuild', node })
  await controllers.stop([node], 'at-once')
}

/** Rebuilds a controller, or completes an interrupted rebuild. The machine may get a new generation. */
export const finishRebuild = async (
  testbed: Testbed,
  { node, isRestored }: Omit<Extract<Pending, { action: 'rebuild' }>, 'action'>,
  job: Job
): Promise<void> => {
  if (isRestored) return bringUp(testbed, node, job)
  const { key } = findPristine(testbed.manifest)
  await cutPower(testbed, node, job)
  await bringUp(await restoreControllers(testbed, key, { ...job, report: () => undefined }, [node]), node, job)
}

/** Saves all controllers, and rebuilds one of them. @returns the name of the snapshot */
export const saveAndRebuild = async (testbed: Testbed, node: NodeName, job: Job, holds?: Contents): Promise<string> => {
  await checkRebuild(testbed, node)
  const name = findFreeName(
    'before-rebuild',
    testbed.manifest.snapshots.map((snapshot) => snapshot.name)
  )
  const manifest = await saveSnapshot(testbed, name, job, {
    mayBeDown: { node, ...findPristine(testbed.manifest).machines[node] },
    holds,
    before: `rebuild ${node}`
  })
  // A cluster that is still forming again after the snapshot could lose its quorum with this member.
  const { machines } = findSnapshot(manifest, name)
  if (Object.keys(machines[node].health).length > 0) await pause(splitDelay * getSlowness(testbed), job.signal)
  await waitForServices(testbed, machines, job)
  if (job.signal.aborted) throw new Interrupted()
  await finishRebuild({ ...testbed, manifest }, { node }, job)
  return name
}

/** Rebuilds a controller for a solution, unless that is done. No new generation is made, so `testbed` stays valid. */
export const ensureRebuilt = async (testbed: Testbed, node: NodeName, job: Job): Promise<void> => {
  const { controllers } = testbed
  const runs = (await controllers.stateOf(node)) === 'running'
  if (runs && (await controllers.exec(node, ['test', '-e', marker])).exitCode === 0) return
  await checkRebuild(testbed, node)
  const { key } = findPristine(testbed.manifest)
  await cutPower(testbed, node, job)
  await controllers.snapshots.restore(node, key)
  await bringUp(testbed, node, job)
}
