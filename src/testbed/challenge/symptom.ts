// This module looks at the symptoms of a repair on the controllers, as the learner will.

import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { nodeNames } from '../../base/topology.ts'
import type { Complaint } from '../../course/schema/lab.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'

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
