// `systemctl start` succeeds for a simple service even if its program ends at once. So a step that starts a unit has
// passed only when the unit stays up.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from '../../base/root.ts'
import type { NodeName } from '../../base/topology.ts'
import type { StepResult } from '../../checks/judge/experiment.ts'
import { runUntilPassed, type ScriptContext } from './run-script.ts'

/** The path is relative to the root of the project. */
const startedUnitsFile = 'src/testbed/experiment/started-units.sh'

/** Lists the units that a script starts by name. A start whose result the script tests itself is left out. */
export const listStartedUnits = (script: string): readonly string[] =>
  [...script.matchAll(/(?:^|; |&& )(?:timeout \d+ )?systemctl (?:re)?start((?: \w[\w@.-]*)+)(?=$| &&)/gm)].flatMap(
    ([, names = '']) => names.trim().split(' ')
  )

/** @returns a failure for each controller on which a unit that the script has started has failed for good */
export const confirmStarts = async (
  context: ScriptContext,
  nodes: readonly NodeName[],
  script: string
): Promise<readonly StepResult[]> => {
  const units = listStartedUnits(script).join(' ')
  if (units === '') return []
  const watching = readFileSync(join(rootFolder, startedUnitsFile), 'utf8')
  return (await runUntilPassed(context, nodes, watching, { units }, 0)).filter(({ exitCode }) => exitCode === 1)
}
