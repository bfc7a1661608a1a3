import type { Challenge } from '../../course/challenge/kinds.ts'
import type { Locale } from '../../i18n/messages.ts'

/** The UI ends with this in place of an exit code. Its command then begins or ends the exam, and opens it again. */
export const toExam = -1

/** The same for a challenge. */
export interface ToChallenge {
  readonly request: Challenge | 'end'
  /** The language that the learner has chosen in the UI. */
  readonly locale: Locale
}
