import type { NodeName, Topology } from '../../../src/base/topology.ts'
import { diagnoseFailures } from '../../../src/checks/judge/diagnose.ts'
import { type ClusterFacts, evaluateChecks } from '../../../src/checks/judge/evaluate.ts'
import { listFactChecks } from '../../../src/course/course.ts'
import type { DiagnosisDefinition } from '../../../src/course/schema/diagnosis.ts'
import { drawValues, type Values } from '../../../src/course/variables.ts'
import type { NodeFacts } from '../../../src/probes/registry.ts'
import { topology } from '../../probes/recorded.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

/** A lab of the course with its checks, and what they say of a cluster; `isOwn` leaves only causes of its own. */
export const labOf = async (
  id: string,
  {
    more = {},
    isOwn = () => true,
    at = topology
  }: { more?: Values; isOwn?: (code: string) => boolean; at?: Topology } = {}
) => {
  const course = await loadSharedCourse('labs')
  const lab = course.labs.find((one) => one.id === id)
  if (lab === undefined) throw new Error(`the course has no lab ${id}`)
  const values = { ...drawValues(course.file.variables, 'seed', at), ...more }
  const causes: readonly DiagnosisDefinition[] = course.diagnoses.filter(({ code }) => isOwn(code))
  const judge = (facts: ClusterFacts) => {
    const judgements = evaluateChecks(listFactChecks(lab), facts, values)
    const found = diagnoseFailures(judgements, causes, facts, values)
    return judgements.map((judgement) => ({
      id: judgement.check.id,
      outcome: judgement.outcome,
      codes: (found.get(judgement) ?? []).map(({ definition }) => definition.code)
    }))
  }
  /** Those that do not pass. */
  const unpassed = (facts: ClusterFacts) => judge(facts).filter(({ outcome }) => outcome !== 'pass')
  /** Those that fail. */
  const failed = (facts: ClusterFacts) => judge(facts).filter(({ outcome }) => outcome === 'fail')
  return { judge, unpassed, failed }
}

/** The facts of all three controllers. */
export const everywhere = (seen: (node: NodeName) => NodeFacts): ClusterFacts => ({
  controller1: seen('controller1'),
  controller2: seen('controller2'),
  controller3: seen('controller3')
})
