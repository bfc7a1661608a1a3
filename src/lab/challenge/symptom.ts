// This module makes the mistakes of a repair on the controllers, and looks at their symptoms as the learner will.

import type { Job } from '../../common/job.ts'
import { nodeNames } from '../../common/topology.ts'
import type { Repair } from '../../course/challenge/repairs.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Complaint } from '../../course/schema/lab.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { stripControl } from '../../text/control.ts'
import { makeMistakes } from '../solving/plant.ts'
import { runText } from '../solving/run-script.ts'
import { getSlowness, type Testbed } from '../store/testbed.ts'

export const makeRepairMistakes = (
  open: Testbed,
  lab: CourseLab,
  repairs: readonly Repair[],
  values: Values,
  job: Job
): Promise<void> => {
  const steps = repairs.flatMap((repair) =>
    repair.isMadeInTurn ? repair.on.map((node) => ({ ...repair, on: [node] })) : repair
  )
  return makeMistakes(open, lab, steps, values, job)
}

/**
 * The script gives all configuration files one old time, so that neither the time of a change nor that of an inode
 * shows a mistake. The time differs by controller, because rsync skips a file with the same size and time. systemd
 * keeps a time of its own in `.updated`. Pacemaker's numbered copies of its configuration are deleted, because the
 * newest copy has the state before the mistake.
 */
const sameTimeScript = `rm -f /var/lib/pacemaker/cib/cib-*.raw*
find /etc /usr/local -xdev ! -name .updated -exec touch -chd "@$((1700000000 + SRANDOM % 10000000))" {} +`

export const hideFileTimes = (open: Testbed, { signal }: Job): Promise<void> =>
  runText(open, 'touch', sameTimeScript, nodeNames, {}, signal)

/** The limit is in seconds. A client that hangs shows a symptom, too. */
const commandLimit = 90

/** Runs the command of a complaint. */
export const lookForSymptom = async (
  open: Testbed,
  { command }: Complaint,
  values: Values,
  { signal }: Job
): Promise<{ readonly isShown: boolean; readonly output: string }> => {
  const argv = [
    'timeout',
    String(commandLimit * getSlowness(open)),
    'bash',
    '-c',
    `exec 2>&1; ${fillPlaceholders(command, values)}`
  ]
  const { exitCode, stdout } = await open.controllers.exec(nodeNames[0], argv, { signal })
  return { isShown: exitCode !== 0, output: stripControl(stdout).trim() }
}
