import { basename } from 'node:path'
import { environmentError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import { stripControl } from '../../base/text/control.ts'
import type { NodeName } from '../../base/topology.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { extendTimeLimits } from '../inspect/slow-machine.ts'

/** timeout(1) has this exit code for a command that it has ended. */
const timedOut = 124

/** This many lines are shown of a failed script's output. They are its end, which tells the reason. */
const shownLines = 5

/** Runs a script file of the course as root on several controllers at once, with the learner's values filled in. */
export const runScript = async (
  open: Testbed,
  file: string,
  nodes: readonly NodeName[],
  values: Values,
  signal: AbortSignal
): Promise<void> => runText(open, basename(file), await readText(file), nodes, values, signal)

/** Works like `runScript`, for a script without a file of its own. */
export const runText = async (
  open: Testbed,
  name: string,
  text: string,
  nodes: readonly NodeName[],
  values: Values,
  signal: AbortSignal
): Promise<void> => {
  const script = extendTimeLimits(fillPlaceholders(text, values), getSlowness(open))
  const environment = { DEBIAN_FRONTEND: 'noninteractive' }
  const results = await Promise.all(
    nodes.map(async (node) => ({
      node,
      ...(await open.controllers.exec(node, ['bash', '-c', script, name], { environment, signal }))
    }))
  )
  for (const { node, exitCode, stdout, stderr } of results) {
    if (exitCode === 0) continue
    if (exitCode === timedOut) throw environmentError('script-too-slow', { script: name, node })
    const detail = stripControl(stderr.trim() || stdout.trim())
      .split('\n')
      .slice(-shownLines)
      .join(' ')
    throw environmentError('script-failed', { script: name, node, exitCode, detail })
  }
}
