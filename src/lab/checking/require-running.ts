import type { CheckReport } from '../../check/outcome.ts'
import { environmentError } from '../../common/errors.ts'
import type { Testbed } from '../store/testbed.ts'

/**
 * Turns a report that failed because no controller runs into an error with a clear message.
 * @throws environment error `controllers-not-running`
 */
export const requireRunning = async (open: Testbed, report: CheckReport): Promise<void> => {
  if (report.outcome !== 'error' || report.labs.some(({ checks }) => checks.some(({ outcome }) => outcome === 'pass')))
    return
  const machines = await open.controllers.inspect()
  if (machines.some(({ state }) => state === 'running')) return
  throw environmentError('controllers-not-running', { nodes: machines.map(({ name }) => name).join(', ') })
}
