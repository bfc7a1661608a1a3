// This module tells a learner after a hand-in where points were lost.

import type { CheckReport } from '../../checks/judge/outcome.ts'
import { summarizeFailure } from '../../checks/wording/failure.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Credit, Grade } from '../../progress/score/grade.ts'
import { explainLostCredit } from '../report/words.ts'

/** Returns a line for each cause of lost points. Together with the grade, the lines add up to the possible points. */
export const describeLostPoints = (grade: Grade, report: CheckReport, language: Language): readonly string[] => {
  const { messages } = language
  const words = messages.handIn
  const results = new Map(report.labs.flatMap(({ checks }) => checks.map((check) => [check.id, check])))
  const causeOf = (item: Credit): string => {
    const result = results.get(item.id)
    if (result?.outcome === 'fail' || result?.outcome === 'error')
      return words.lostBy[result.outcome]({ title: result.title, cause: summarizeFailure(result, language) })
    const obstacle = results.get(result?.blockedBy ?? '')
    if (obstacle !== undefined && obstacle.outcome !== 'not-yet') return words.lostBy.blocked(obstacle.title)
    const reductions = explainLostCredit(messages, { ...item, title: '' })
    if (item.kind === 'drill' && item.points < item.possible)
      return messages.check.statements([words.lostBy.drills, ...reductions])
    if (item.kind === 'challenge' && item.outcome !== 'pass' && item.outcome !== 'not-yet')
      return messages.check.statements([
        messages.challenge.lostBy[item.outcome === 'error' ? 'evidence' : 'checks'],
        ...reductions
      ])
    if (item.outcome === 'wrong' || item.outcome === 'unanswered') return words.lostBy[item.outcome]
    return item.points > 0 ? messages.check.statements(reductions) : words.lostBy.notBegun
  }
  const lines = grade.labs.flatMap(({ id: lab, items }) =>
    [
      ...Map.groupBy(
        items.filter(({ credit, possible }) => credit < possible),
        causeOf
      )
    ].map(([cause, same]) => {
      const points = roundToHundredths(same.reduce((sum, { credit, possible }) => sum + possible - credit, 0))
      return `  ${words.lostIn({ lab, points, cause })}`
    })
  )
  return lines.length === 0 ? [] : [words.lost, ...lines]
}
