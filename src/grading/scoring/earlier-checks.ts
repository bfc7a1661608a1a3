// A submission is judged by the earlier versions of checks that it was made with, because its state may be gone.

import { isAtLeast } from '../../base/version.ts'
import { dropSteps, findCheckVersion } from '../../course/check-versions.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { ExperimentCheck } from '../../course/schema/check.ts'
import { wasAsked } from '../submission/evidence.ts'
import type { Submission } from '../submission/submission.ts'

/** The texts of earlier steps are not kept, so a failure is reported with the title of the check. */
const restoreSubmittedExperiment = (
  check: ExperimentCheck,
  given: Submission['experiments'][number] | undefined
): ExperimentCheck => {
  const earlier = given && check.earlier?.[given.revision ?? 0]
  if (given === undefined || earlier === undefined) return check
  // With faults, the number of steps depends on the checks that have passed.
  if ('without' in earlier) return dropSteps(check, earlier.without)
  const experiment = Array.from({ length: earlier.steps }, (_, at) => {
    const nodes = given.steps[at]?.map(({ node }) => node) ?? []
    return { says: check.title, on: nodes.length === 0 ? ('each' as const) : nodes, run: '' }
  })
  return { ...check, experiment }
}

export const restoreSubmittedChecks = (
  lab: CourseLab,
  { looks, experiments, quorate }: Pick<Submission, 'looks' | 'experiments' | 'quorate'>
): CourseLab => ({
  ...lab,
  checks: lab.checks.map((check) =>
    isExperiment(check)
      ? restoreSubmittedExperiment(
          check,
          experiments.find((given) => given.check === `${lab.id}.${check.id}`)
        )
      : findCheckVersion(
          check,
          (probe) => wasAsked(probe, looks),
          (version) => !isAtLeast(quorate, version)
        )
  )
})
