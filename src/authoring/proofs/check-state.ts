import { internalError } from '../../base/errors.ts'
import { redact } from '../../base/secrets/redact.ts'
import type { NodeName, Topology } from '../../base/topology.ts'
import { createExplainer } from '../../checks/causes/explainer.ts'
import type { RightSetups } from '../../checks/causes/right-setups.ts'
import type { LabResult } from '../../checks/judge/outcome.ts'
import { type CheckRun, runChecks } from '../../checks/judge/run.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import type { Values } from '../../course/variables.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { Locale } from '../../i18n/messages.ts'
import type { RawSetup } from '../../probes/setup/setup.ts'
import { clock } from '../../testbed/checking/checker.ts'

/** A setting is a course with the values and addresses of one testbed. */
export interface Setting {
  readonly course: Course
  readonly values: Values
  readonly topology: Topology
  readonly locale: Locale
}

/** The facts and the results of experiments come from controllers, or from a recording. */
type Source = Pick<CheckRun, 'collect' | 'experiments' | 'extendLimits' | 'settle' | 'signal'>

export const checkLabs = async (
  { course, values, locale }: Setting,
  labs: readonly CourseLab[],
  source: Source
): Promise<readonly LabResult[]> => {
  const localization = new Localization({ messages: await loadMessages(locale), locale, values })
  return (await runChecks({ course, labs, localization, clock, ...source })).labs
}

export const checkLab = async (setting: Setting, lab: CourseLab, source: Source): Promise<LabResult> => {
  const [result] = await checkLabs(setting, [lab], source)
  if (result === undefined) throw internalError(`no result for the lab ${lab.id}`)
  return result
}

/**
 * Adds the evidence that needs no rule to the failed checks.
 * @param right is left out by a proof, so that the proof does not depend on the recordings of other states
 */
export const addDifferences = (
  { course, values, topology }: Setting,
  lab: CourseLab,
  result: LabResult,
  raw: Readonly<Record<NodeName, RawSetup>>,
  right?: RightSetups
): LabResult => {
  const withoutSecrets = (text: string): string => redact(text, course.file.variables, values)
  const known = new Map(right && [[lab.id, right]])
  const explain = createExplainer({ labs: [lab], topology, values, raw, withoutSecrets, right: known })
  return explain({ ...result, durationMs: 0, labs: [result] }).labs[0] ?? result
}
