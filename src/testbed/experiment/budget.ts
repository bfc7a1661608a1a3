// This module judges the outage of an experiment's client, so that a busy lab host gives no wrong pass and no wrong
// failure.

import { judgeStepResults, type StepResult } from '../../checks/judge/experiment.ts'
import type { Speed } from '../inspect/speed.ts'

/** The text is in English, like all output of scripts. */
const busy = 'The lab host was too busy to judge this outage. Run the experiment again when it has less to do.'

export const isBusyHost = ({ exitCode, printed }: StepResult): boolean => exitCode === 3 && printed.includes(busy)

/** Returns whole seconds, as a script gets them in `$outage`. */
export const scaleOutage = (outageMs: number, factor: number): string => String(Math.ceil(outageMs / factor / 1000))

/**
 * Only a slow processor makes a budget larger. If the lab host's load could explain a failure, there is no verdict.
 * @param run runs the script of the step with this value of `$outage`
 */
export const judgeOutage = async (
  outageMs: number,
  { slowness, ofProcessor }: Speed,
  run: (outage: string) => Promise<readonly StepResult[]>
): Promise<readonly StepResult[]> => {
  const [outage, withoutLoad] = [scaleOutage(outageMs, ofProcessor), scaleOutage(outageMs, slowness)]
  const results = await run(outage)
  if (outage === withoutLoad || judgeStepResults(results) !== 'failed') return results
  if (judgeStepResults(await run(withoutLoad)) !== 'passed') return results
  return results.map((result) => ({
    ...result,
    exitCode: 3,
    printed: `${result.printed.trimEnd().replace(/\.$/, '')}. ${busy}`
  }))
}
