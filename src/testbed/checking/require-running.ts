import { environmentError } from '../../base/errors.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import type { Testbed } from '../../progress/store/testbed.ts'

/** @throws environment error `controllers-not-running`, which is clearer than a report full of errors */
export const requireRunning = async (open: Testbed, report: CheckReport): Promise<void> => {
  if (report.outcome !== 'error' || report.labs.some(({ checks }) => checks.some(({ outcome }) => outcome === 'pass')))
    return
  const machines = await open.controllers.inspect()
  if (machines.some(({ state }) => state === 'running')) return
  throw environmentError('controllers-not-running', { nodes: machines.map(({ name }) => name).join(', ') })
}
