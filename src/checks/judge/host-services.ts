// A service of the lab host that is out of order excuses only the checks that use it (docs/reference/faults.md).

import type { Messages } from '../../i18n/messages.ts'
import type { HostTrouble } from './experiment.ts'
import type { CheckReport, CheckResult } from './outcome.ts'
import { reportLabs, sumUp } from './report.ts'

/** An excuse names a check of facts that did not pass, and the trouble of the lab host that can explain this. */
export interface Excuse {
  readonly check: string
  readonly trouble: HostTrouble
}

/** An excused check has no verdict and gets no points, so its lab is incomplete. */
export const applyExcuses = (report: CheckReport, excuses: readonly Excuse[], messages: Messages): CheckReport => {
  if (excuses.length === 0) return report
  const excuse = (result: CheckResult): CheckResult => {
    const trouble = excuses.find(({ check }) => check === result.id)?.trouble
    if (trouble === undefined || result.outcome === 'pass') return result
    const { id, task, title, points, possible, durationMs } = result
    const observed = messages.check.experiment.troubles[trouble]
    return { id, task, title, outcome: 'error', points, possible, durationMs, observed }
  }
  const labs = report.labs.map((lab) => {
    const checks = lab.checks.map(excuse)
    return { ...lab, ...sumUp(checks), checks }
  })
  return reportLabs(labs, report.durationMs)
}
