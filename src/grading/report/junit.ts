import type { CheckResult, LabResult, Outcome } from '../../checks/judge/outcome.ts'
import { reportLabs } from '../../checks/judge/report.ts'
import { toJunit } from '../../checks/wording/junit.ts'
import type { Locale } from '../../i18n/locales.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Credit } from '../../progress/score/grade.ts'
import type { GradeDocument, GradedItem, GradedLab } from './document.ts'

/** Maps the outcomes of questions to the outcomes of checks. */
const outcomeOf = (outcome: Credit['outcome']): Outcome => {
  switch (outcome) {
    case 'right':
      return 'pass'
    case 'wrong':
      return 'fail'
    case 'unanswered':
      return 'not-yet'
    case 'not-checked':
      return 'error'
    default:
      return outcome
  }
}

const resultOf = (item: GradedItem, messages: Messages): CheckResult => ({
  ...item,
  // Viewers show the message of a failure, which is made of `observed`. A question has only its outcome to show.
  ...(item.kind === 'question' ? { observed: messages.grade.outcomes[item.outcome] } : {}),
  task: item.task ?? item.kind,
  outcome: outcomeOf(item.outcome),
  points: item.credit,
  durationMs: item.durationMs ?? 0
})

const labResultOf = ({ id, credit, possible, items }: GradedLab, messages: Messages): LabResult => {
  const checks = items.map((item) => resultOf(item, messages))
  const outcome = checks.every((check) => check.outcome === 'pass') ? 'pass' : 'fail'
  return { id, outcome, points: credit, possible, checks }
}

/** Formats a grade as `check --junit` does, with the questions among the tests. */
export const formatGradeJunit = (document: GradeDocument, messages: Messages, locale: Locale): string =>
  toJunit(
    reportLabs(
      document.labs.map((lab) => labResultOf(lab, messages)),
      document.durationMs
    ),
    { messages, locale },
    document.student
  )
