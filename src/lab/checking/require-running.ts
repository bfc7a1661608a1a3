import type { CheckReport } from '../../check/outcome.ts'
import { environmentError } from '../../common/errors.ts'
import type { OpenLab } from '../store/open-lab.ts'

/**
 * Turns a report that failed because no controller runs into an error with a clear message.
 * @throws environment error `controllers-not-running`
 */
export const requireRunning = async (open: OpenLab, report: CheckReport): Promise<void> => {
  if (report.outcome !== 'error' || report.labs.some(({ checks }) => checks.some(({ outcome }) => outcome === 'pass')))
    return
  const machines = await open.controllers.inspect()
  if (machines.some(({ state }) => state === 'running')) return
  throw environmentError('controllers-not-running', { nodes: machines.map(({ name }) => name).join(', ') })
}
