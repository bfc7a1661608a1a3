import type { DrillRecording } from '../../checks/drills/recording.ts'
import type { CheckResult } from '../../checks/judge/outcome.ts'
import { type Drill, listDrillLabs } from '../../course/drills/drills.ts'
import type { Locale } from '../../i18n/messages.ts'
import { openChecker } from '../checking/checker.ts'
import type { Stage } from './steps.ts'

/** Runs the checks that a drill needs. @returns the checks that do not pass, with the blocked checks last */
export const findUnpassed = async (
  { testbed, study, job, onProbeRun }: Stage,
  drill: Drill,
  locale: Locale
): Promise<readonly CheckResult[]> => {
  job.report({ step: 'check-health' })
  using checker = openChecker(testbed, study, locale)
  const { labs } = await checker.check(listDrillLabs(study.course, drill), {
    settle: true,
    signal: job.signal,
    onProbeRun
  })
  return labs
    .flatMap(({ checks }) => checks.filter(({ outcome }) => outcome !== 'pass'))
    .toSorted((one, other) => Number(one.outcome === 'blocked') - Number(other.outcome === 'blocked'))
}

/** Returns what the recording of a drill keeps of the checks at its end. */
export const summarizeEndChecks = (checks: readonly CheckResult[]): Pick<DrillRecording, 'unpassed' | 'failed'> => ({
  unpassed: checks.filter(({ outcome }) => outcome !== 'pass' && outcome !== 'blocked').map(({ id }) => id),
  failed: checks.filter(({ outcome }) => outcome === 'fail').map(({ id }) => id)
})
