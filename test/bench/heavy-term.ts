// The journal of a learner who has checked very often, as version 0.10.0 wrote it: with a line for each result.

import { type Course, factChecksOf } from '../../src/course/course.ts'
import type { JournalEvent } from '../../src/lab/store/journal.ts'

const resultsOfHeavyTerm = 8300

/** Each lab gets the same number of results. Its checks pass one after another, and each third result has a failure. */
export const listHeavyTerms = ({ labs }: Course, terms: number): readonly JournalEvent[] => {
  const checked = labs.filter((lab) => factChecksOf(lab).length > 0)
  const perLab = Math.ceil((terms * resultsOfHeavyTerm) / checked.length)
  return checked.flatMap((lab) => {
    const checks = factChecksOf(lab)
    return Array.from({ length: perLab }, (_, run): JournalEvent => {
      const reached = Math.floor((run / perLab) * checks.length)
      const outcomeOf = (index: number) =>
        index === run % checks.length && run % 3 === 0 ? 'fail' : index < reached ? 'pass' : 'not-yet'
      const outcomes = Object.fromEntries(checks.map(({ id }, index) => [id, outcomeOf(index)] as const))
      return { event: 'checked', lab: lab.id, outcome: 'fail', points: 0, possible: lab.points, checks: outcomes }
    })
  })
}
