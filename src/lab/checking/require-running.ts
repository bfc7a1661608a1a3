import type { CheckReport } from '../../check/outcome.ts'
import { environmentError } from '../../common/errors.ts'
import type { Testbed } from '../store/testbed.ts'

/** @throws environment error `controllers-not-running`, which is clearer than a report full of errors */
export const requireRunning = async (open: Testbed, report: CheckReport): Promise<void> => {
  if (report.outcome !== 'error' || report.labs.some(({ checks }) => checks.some(({ outcome }) => outcome === 'pass')))
    return
  const machines = await open.controllers.inspect()
  if (machines.some(({ state }) => state === 'running')) return
  throw environmentError('controllers-not-running', { nodes: machines.map(({ name }) => name).join(', ') })
}
