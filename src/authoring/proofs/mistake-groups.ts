import { type CourseLab, isExperiment, listCheckFacts } from '../../course/course.ts'
import type { CheckDefinition } from '../../course/schema/check.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'

/** Finds a check and all checks that need it, directly or through other checks. */
const dependents = (checks: readonly CheckDefinition[], id: string): ReadonlySet<string> => {
  const found = new Set([id])
  // The loop also visits elements that are added to the set meanwhile.
  for (const known of found) {
    for (const check of checks) if (check.needs.includes(known)) found.add(check.id)
  }
  return found
}

/**
 * Groups mistakes that can be proved at the same time and still be told apart:
 * - no two are caught by the same check, or by checks that judge the same fact
 * - none blocks the check that catches another
 *
 * Two kinds stay alone: mistakes that an experiment catches, because it depends on the whole cluster, and mistakes that
 * fail a check that most others need. Mistakes that only a rollback can undo come last, so that few rollbacks are
 * needed.
 */
export const groupMistakes = ({
  checks,
  mistakes
}: Pick<CourseLab, 'checks' | 'mistakes'>): readonly (readonly MistakeDefinition[])[] => {
  const experiments = new Set(checks.filter(isExperiment).map(({ id }) => id))
  const reach = new Map(checks.map(({ id }) => [id, dependents(checks, id)]))
  const hides = (one: MistakeDefinition, other: MistakeDefinition): boolean =>
    one.fails.some((failed) => other.fails.some((id) => failed === id || reach.get(failed)?.has(id)))
  const facts = new Map(checks.map((check) => [check.id, isExperiment(check) ? [] : listCheckFacts(check)]))
  const factsOf = ({ fails }: MistakeDefinition): readonly string[] => fails.flatMap((id) => facts.get(id) ?? [])
  const judgedAlike = (one: MistakeDefinition, other: MistakeDefinition): boolean =>
    factsOf(one).some((fact) => factsOf(other).includes(fact))
  const isFoundation = (id: string): boolean => (reach.get(id)?.size ?? 0) > checks.length / 2
  const isLasting = ({ undo }: MistakeDefinition): boolean => undo === false
  const isAlone = ({ fails, alone }: MistakeDefinition): boolean =>
    alone === true || fails.some((id) => experiments.has(id) || isFoundation(id))
  const fits = (mistake: MistakeDefinition, group: readonly MistakeDefinition[]): boolean =>
    !isAlone(mistake) &&
    group.every(
      (other) =>
        !isAlone(other) &&
        isLasting(mistake) === isLasting(other) &&
        !judgedAlike(mistake, other) &&
        !hides(mistake, other) &&
        !hides(other, mistake)
    )

  const groups: MistakeDefinition[][] = []
  for (const mistake of [...mistakes.filter((one) => !isLasting(one)), ...mistakes.filter(isLasting)]) {
    const group = groups.find((candidate) => fits(mistake, candidate))
    if (group === undefined) groups.push([mistake])
    else group.push(mistake)
  }
  return groups
}
