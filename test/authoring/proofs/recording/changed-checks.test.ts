import { expect, it } from 'vitest'
import { nameChangedChecks } from '../../../../src/authoring/proofs/recording/changed-checks.ts'
import { listCheckFacts, listFactChecks } from '../../../../src/course/course.ts'
import { loadCourse } from '../../../../src/course/load/loader.ts'
import { listSectionsToJudge, nameSection } from '../../../../src/probes/registry.ts'

it("a changed script is named by its check, and a probe's section by itself", async () => {
  const lab = (await loadCourse('test/fixtures/courses/edited')).labs[0]!
  const [section] = listSectionsToJudge(listCheckFacts(listFactChecks(lab).find(({ id }) => id === 'members')!))
  const changes = new Map(
    [`section ${nameSection(section!)}`, 'section host.main'].map((name) => [name, 'own'] as const)
  )
  expect([...nameChangedChecks(changes, lab).keys()]).toEqual(['check locks.members', 'section host.main'])
})
