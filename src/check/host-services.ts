// A service of the lab host that is out of order excuses only the checks that use it (docs/reference/grading.md).

import { type HostService, hostServices } from '../common/topology.ts'
import { type CourseLab, factChecksOf, factsOfCheck } from '../course/course.ts'
import type { ExperimentStep, FactCheck } from '../course/schema/check.ts'
import type { Messages } from '../i18n/messages.ts'
import type { HostTrouble } from './experiment.ts'
import type { CheckReport, CheckResult } from './outcome.ts'
import { reportLabs, sumUp } from './report.ts'

/** The variable by which a script reaches each service, and the facts that depend on the service. */
const signs: Readonly<Record<HostService, RegExp>> = {
  time: /\{\{timePort\}\}|^chrony\.(?:reference|stratum|leap|offset|source[SR]|servedBy|unsynchronised)|\.(?:timeSource|clockOffset)$/,
  bmc: /\{\{bmcPort\}\}|^pacemaker\.fence(?:Ready|Failed)$/,
  pager: /\{\{pagerPort\}\}|^pager\./,
  store: /\{\{storePort\}\}/,
  strip: /\{\{stripPort\}\}/
}

const servicesIn = (texts: readonly string[]): readonly HostService[] =>
  hostServices.filter((service) => texts.some((text) => signs[service].test(text)))

/** The name of a script's fact contains the script. */
export const servicesOfCheck = (check: FactCheck): readonly HostService[] => servicesIn(factsOfCheck(check))

/**
 * The services that these steps name, and those that the cluster under test relies on: Pacemaker may fence in any experiment.
 * @param labs the lab of the steps, and those that it builds on
 */
export const servicesOfSteps = (steps: readonly ExperimentStep[], labs: readonly CourseLab[]): readonly HostService[] =>
  servicesIn([
    ...steps.flatMap(({ run, undo = '' }) => [run, undo]),
    ...labs.flatMap(factChecksOf).flatMap(factsOfCheck)
  ])

/** A check of facts that did not pass while the lab host had trouble that can explain it. */
export interface Excuse {
  readonly check: string
  readonly trouble: HostTrouble
}

/** An excused check has no verdict, so its lab is incomplete. It gets no points. */
export const withExcuses = (report: CheckReport, excuses: readonly Excuse[], messages: Messages): CheckReport => {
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
