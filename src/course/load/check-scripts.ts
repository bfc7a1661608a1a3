// A check's script (`run`) is a `command(…)` with a short name: `run` in that check, and `run(LAB.CHECK)` in diagnoses.

import { expectationsOfChecks, isExperiment, listFactChecks } from '../course.ts'
import type { FactCheck } from '../schema/check.ts'
import type { DiagnosisDefinition } from '../schema/diagnosis.ts'
import type { LabFile } from '../schema/lab.ts'
import type { Expectation } from '../schema/matcher.ts'

const mapFacts = (expectation: Expectation, change: (fact: string) => string): Expectation =>
  Object.fromEntries(Object.entries(expectation).map(([fact, matcher]) => [change(fact), matcher]))

const withScript = (fact: string, script: string | undefined): string =>
  script === undefined ? fact : `command(${script})${fact.slice(fact.lastIndexOf('.'))}`

const withRun = (expectation: Expectation, script: string | undefined): Expectation =>
  mapFacts(expectation, (fact) => (fact.startsWith('run.') ? withScript(fact, script) : fact))

export const expandChecks = (lab: LabFile): LabFile => ({
  ...lab,
  checks: lab.checks.map((check) => {
    if (isExperiment(check)) return check
    const expanded = expectationsOfChecks.flatMap((key) => (check[key] ? [[key, withRun(check[key], check.run)]] : []))
    const earlier = check.earlier?.map((version) => ({ ...version, expect: withRun(version.expect, version.run) }))
    return { ...check, ...Object.fromEntries(expanded), ...(earlier && { earlier }) }
  })
})

/** A diagnosis reads today's script. It also explains the failures of earlier scripts in stored output. */
export const expandDiagnosis = (diagnosis: DiagnosisDefinition, labs: readonly LabFile[]): DiagnosisDefinition => {
  const findCheck = (fact: string): FactCheck | undefined => {
    const [, labId, checkId] = /^run\(([\w-]+)\.([\w-]+)\)\.\w+$/.exec(fact) ?? []
    const lab = labs.find(({ id }) => id === labId)
    return lab && listFactChecks(lab).find(({ id }) => id === checkId)
  }
  const expand = (fact: string): string => withScript(fact, findCheck(fact)?.run)
  const expandEarlier = (fact: string): readonly string[] =>
    findCheck(fact)?.earlier?.flatMap(({ run }) => (run === undefined ? [] : withScript(fact, run))) ?? []
  const explains = [...diagnosis.explains.map(expand), ...diagnosis.explains.flatMap(expandEarlier)]
  return { ...diagnosis, when: mapFacts(diagnosis.when, expand), explains }
}
