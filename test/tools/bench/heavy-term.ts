// The journal of a learner who has checked very often, as version 0.10.0 wrote it: with a line for each result.

import type { Outcome } from '../../../src/checks/judge/outcome.ts'
import { type Course, listFactChecks } from '../../../src/course/course.ts'
import type { JournalEvent } from '../../../src/progress/journal/journal.ts'

const resultsOfHeavyTerm = 8300

/** The learner runs the checks so many times until a result changes. */
const runsPerChange = 5

/** Each lab gets the same number of results. Its checks pass one after another, and each second change is a failure. */
export const listHeavyTerms = ({ labs }: Course, terms: number): readonly JournalEvent[] => {
  const checked = labs.filter((lab) => listFactChecks(lab).length > 0)
  const perLab = Math.ceil((terms * resultsOfHeavyTerm) / checked.length)
  return checked.flatMap((lab) => {
    const checks = listFactChecks(lab)
    return Array.from({ length: perLab }, (_, run): JournalEvent => {
      const change = Math.floor(run / runsPerChange)
      const reached = Math.floor(((change * runsPerChange) / perLab) * checks.length)
      const outcomeOf = (index: number): Outcome =>
        change % 2 === 0 && index === change % checks.length ? 'fail' : index < reached ? 'pass' : 'not-yet'
      const outcomes = Object.fromEntries(checks.map(({ id }, index) => [id, outcomeOf(index)] as const))
      return { event: 'checked', lab: lab.id, outcome: 'fail', points: 0, possible: lab.points, checks: outcomes }
    })
  })
}
