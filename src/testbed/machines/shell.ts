// This module opens a learner's shell on a controller, and gives the reason if the shell cannot be used.

import { isInDesk } from '../../base/desk.ts'
import { environmentError, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { TerminalSize } from '../../base/programs/terminal.ts'
import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import type { Controllers, Shell } from '../../engines/engine.ts'
import { openUnlessGraded } from '../../progress/store/grading.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { findDamage } from '../inspect/damage.ts'
import { waitUntilAnswering } from '../snapshots/readiness.ts'
import { startControllers } from '../snapshots/waits.ts'
import { type TestbedContext, withTestbed } from './session.ts'

/** Throws the error of a call on a controller, or an error that says that the controller is off. */
export const explainRefusal = async (controllers: Controllers, node: NodeName, error: unknown): Promise<never> => {
  if (!(error instanceof QuorateError)) throw error
  const states = await forEachNode((one) => controllers.stateOf(one)).catch(() => undefined)
  if (states?.[node] !== 'stopped') throw error
  // A whole testbed needs the lab host's services, and its clusters have to start together.
  if (nodeNames.every((one) => states[one] === 'stopped'))
    throw environmentError('controllers-not-running', { nodes: nodeNames.join(', ') })
  throw environmentError('controller-off', { node })
}

/** Starts one controller, and leaves the other controllers as they are. */
export const startController = (context: TestbedContext, node: NodeName, job: Job): Promise<void> =>
  withTestbed(context, 'beside-drill', job, async (testbed) => {
    await startControllers(testbed, [node], job)
    await waitUntilAnswering(testbed, job, [node])
  })

/** The start-up files of a shell take at most this many milliseconds, times the slowness. */
const startUpLimit = 10_000

/** Higher exit codes stand for signals, such as the signals of a shutdown. */
const highestOwnCode = 127

/** Makes bash save each command at once and with its time, for `class history`. */
const savingHistory = ({ PROMPT_COMMAND: others }: Readonly<Record<string, string>>) => ({
  HISTTIMEFORMAT: '',
  PROMPT_COMMAND: others === undefined ? 'history -a' : `${others}; history -a`
})

/** A pager would hold up a block of a lesson, and take its next lines as keys. Manual pages keep their pager. */
const withoutPager = { PAGER: 'cat', SYSTEMD_PAGER: 'cat', MANPAGER: 'pager' }

/** `exited` rejects with `shell-ends` if the shell ends before any key. @throws environment error `controller-off` */
export const openLearnerShell = async (
  testbed: Testbed,
  node: NodeName,
  size: TerminalSize,
  environment: Readonly<Record<string, string>> = {}
): Promise<Shell> => {
  const { home, controllers } = testbed
  // The controllers lack the program for debconf's dialogs. debconf would warn each time, and use plain lines anyway.
  const variables = {
    DEBIAN_FRONTEND: 'teletype',
    ...withoutPager,
    ...environment,
    ...(isInDesk() && savingHistory(environment))
  }
  const shell = await openUnlessGraded(home, () =>
    controllers.openShell(node, size, variables).catch((error: unknown) => explainRefusal(controllers, node, error))
  )
  const until = Date.now() + startUpLimit * getSlowness(testbed)
  let isUsed = false
  const exited = shell.exited.then(async (exitCode) => {
    if (isUsed || exitCode < 0 || exitCode > highestOwnCode || Date.now() > until) return exitCode
    const damage = (await findDamage(testbed, [node])).filter(
      ({ kind }) => kind === 'login-shell' || kind === 'start-up'
    )
    throw environmentError('shell-ends', { node, damage })
  })
  // A caller may close the shell without waiting for its end.
  exited.catch(() => undefined)
  return {
    ...shell,
    exited,
    write: (data) => {
      isUsed = true
      shell.write(data)
    },
    close: () => {
      isUsed = true
      shell.close()
    }
  }
}
