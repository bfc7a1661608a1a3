// A submission is judged by the checks that it was made with (`earlier` of a check): a learner cannot hand in again what
// is gone.

import { findVersion } from '../../course/check-versions.ts'
import { type CourseLab, isBehaviour } from '../../course/course.ts'
import type { BehaviourCheck, FactCheck } from '../../course/schema/check.ts'
import { wasAsked } from '../submission/evidence.ts'
import type { Submission } from '../submission/submission.ts'
import { isAtLeast } from './versions.ts'

/** The texts of earlier steps are not kept, so a failure is reported with the title of the check. */
const experimentOf = (check: BehaviourCheck, given: Submission['experiments'][number] | undefined): BehaviourCheck => {
  const earlier = given && check.earlier?.[given.revision ?? 0]
  if (given === undefined || earlier === undefined) return check
  // With faults, the number of steps depends on the checks that have passed.
  if ('without' in earlier)
    return {
      ...check,
      experiment: check.experiment.filter(
        ({ name }, at) => !earlier.without.some((lacked) => lacked === name || lacked === at + 1)
      )
    }
  const experiment = Array.from({ length: earlier.steps }, (_, at) => {
    const nodes = given.steps[at]?.map(({ node }) => node) ?? []
    return { says: check.title, on: nodes.length === 0 ? ('each' as const) : nodes, run: '' }
  })
  return { ...check, experiment }
}

/**
 * Facts that come from output which earlier versions have recorded too, each with the first version that judged it.
 * With `LAB.CHECK` before the fact, this holds only for that check.
 */
const judgedSince: Readonly<Record<string, string>> = {
  'pacemaker.failedStarts': '0.7.1',
  'rabbitmq.service-queues rabbitmq.singleQueues': '0.8.0',
  'rabbitmq.service-queues rabbitmq.incompleteQueues': '0.8.0'
}

const withoutLaterFacts = (lab: CourseLab, check: FactCheck, version: string): FactCheck => {
  const isKnown = (fact: string): boolean => {
    const since = judgedSince[fact] ?? judgedSince[`${lab.id}.${check.id} ${fact}`]
    return since === undefined || isAtLeast(version, since)
  }
  const strip = <Version extends Pick<FactCheck, 'expect'>>(whole: Version): Version => ({
    ...whole,
    expect: Object.fromEntries(Object.entries(whole.expect).filter(([fact]) => isKnown(fact)))
  })
  return Object.keys(check.expect).every(isKnown) ? check : { ...strip(check), earlier: check.earlier?.map(strip) }
}

export const asSubmitted = (lab: CourseLab, { looks, experiments, quorate }: Submission): CourseLab => ({
  ...lab,
  checks: lab.checks.map((check) =>
    isBehaviour(check)
      ? experimentOf(
          check,
          experiments.find((given) => given.check === `${lab.id}.${check.id}`)
        )
      : findVersion(withoutLaterFacts(lab, check, quorate), (probe) => wasAsked(probe, looks))
  )
})
