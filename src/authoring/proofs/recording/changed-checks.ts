import { type CourseLab, listCheckFacts, listFactChecks } from '../../../course/course.ts'
import { isGeneralId } from '../../../probes/general/general.ts'
import { listSectionsToJudge, nameSection } from '../../../probes/registry.ts'
import type { Changes } from './status.ts'

/** Replaces the hashed section names of general facts, which tell an author nothing, by the checks that use them. */
export const nameChangedChecks = (changes: Changes, lab: CourseLab): Changes => {
  const usersOf = (change: string): readonly string[] =>
    listFactChecks(lab)
      .filter((check) =>
        listSectionsToJudge(listCheckFacts(check)).some(
          (section) => isGeneralId(section.probe) && change === `section ${nameSection(section)}`
        )
      )
      .map(({ id }) => `check ${lab.id}.${id}`)
  return new Map(
    [...changes].flatMap(([change, kind]) => {
      const users = usersOf(change)
      return (users.length > 0 ? users : [change]).map((name) => [name, kind] as const)
    })
  )
}
