// The journal records changes. A result that repeats the last result is left out, unless a grade can depend on its
// time.

import { isDeepStrictEqual } from 'node:util'
import { isInDesk } from '../../base/desk.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { JournalEvent, JournalLine } from '../../progress/journal/journal-line.ts'
import { extractScreenRules, listReductions } from '../../progress/score/reductions.ts'
import type { Study } from '../../progress/study/build-study.ts'

/** These events leave the controllers as they are. After any other event, a result may be about another state. */
const neutralEvents: readonly JournalLine['event'][] = [
  'opened',
  'hint',
  'answered',
  'passed',
  'snapshot-saved',
  'snapshot-deleted'
]

/** A desk records the same result at most once in this many milliseconds. */
const deskInterval = 10 * 60_000

/** The grade of a class dates some work by the last time at which the learner saw its check fail. */
const isLaterTimeNeeded = (study: Study, lab: CourseLab, before: string, now: string): boolean => {
  const rules = extractScreenRules(study)
  const reductionsAt = (at: string): unknown => listReductions(rules, lab, { at, hints: 0, isSolved: false })
  return (
    Date.parse(now) - Date.parse(before) > deskInterval || !isDeepStrictEqual(reductionsAt(before), reductionsAt(now))
  )
}

export const isRepeat = (study: Study, event: JournalEvent, now: string = new Date().toISOString()): boolean => {
  if (event.event !== 'checked') return false
  const lab = study.course.labs.find(({ id }) => id === event.lab)
  // The screens show when an experiment has passed last.
  if (lab === undefined || lab.checks.some((check) => isExperiment(check) && check.id in event.checks)) return false
  const last = study.workspace.lines.findLast((line) =>
    line.event === 'checked' ? line.lab === lab.id : !neutralEvents.includes(line.event)
  )
  if (last?.event !== 'checked') return false
  // A line that an import or a hand-in has written has further keys, so a new result never equals such a line.
  const { at, previous: _, workspace: __, solved: ___, ...recorded } = last
  return isDeepStrictEqual(recorded, event) && !(isInDesk() && isLaterTimeNeeded(study, lab, at, now))
}
