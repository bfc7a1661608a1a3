// This module finds the scripts of a check that may pass because a command ran out of time. No answer is never a pass.

import { isExperiment } from '../../course/course.ts'
import { findTimeOuts } from '../../course/lint/time-outs.ts'
import type { CheckDefinition } from '../../course/schema/check.ts'
import type { Expectation, WrittenMatcher } from '../../course/schema/matcher.ts'
import { fillMatcher, findPlaceholders } from '../../course/variables.ts'
import type { ProblemDetail } from '../../i18n/subjects/course-problem.ts'
import type { FactValue } from '../../probes/probe.ts'
import { meetsMatcher } from './matcher.ts'

/** A script that prints nothing, and ends with 0, has these facts. */
const silence: Readonly<Record<string, FactValue>> = { exitCode: 0, output: '', lines: [] }

/** The value of a variable is not known here. The lint assumes that the script has to print that value. */
const acceptsSilence = (fact: string, matcher: WrittenMatcher): boolean =>
  findPlaceholders(JSON.stringify(matcher)).length === 0 && meetsMatcher(fillMatcher(matcher, {}), silence[fact], [])

/** Lists the scripts that an expectation accepts when they are silent. */
const listPassingInSilence = (expectation: Expectation): readonly string[] => {
  const judged = Object.entries(expectation).flatMap(([fact, matcher]) => {
    const [, script, name = ''] = /^command\((.+)\)\.(\w+)$/s.exec(fact) ?? []
    return script === undefined ? [] : { script, passes: acceptsSilence(name, matcher) }
  })
  const byScript = Map.groupBy(judged, ({ script }) => script)
  return [...byScript].flatMap(([script, facts]) => (facts.every(({ passes }) => passes) ? script : []))
}

/** Earlier versions of a check are not linted, because submissions were made with them. */
export const lintAnswers = (check: CheckDefinition): readonly ProblemDetail[] => {
  // An internal step judges nothing.
  const scripts = isExperiment(check)
    ? check.experiment.flatMap(({ run, internal }) => (internal ? [] : run))
    : [check.expect, check.orExpect ?? {}].flatMap(listPassingInSilence)
  return scripts.flatMap(findTimeOuts).flatMap(({ command, effect }): readonly ProblemDetail[] => {
    if (effect === 'success') return [{ code: 'time-out-passes', check: check.id, command }]
    // Steps also disturb the cluster and collect reasons, with commands whose result does not matter.
    return effect === 'ignored' && !isExperiment(check) ? [{ code: 'time-out-ignored', check: check.id, command }] : []
  })
}
