import type { Challenge } from '../../course/challenge/kinds.ts'
import type { Locale } from '../../i18n/messages.ts'

/**
 * - `exam`: begin or end the exam
 * - `end`: leave the challenge
 * - `follow`: another command has opened another workspace
 */
export type SwitchTarget = Challenge | { readonly homework: string } | 'exam' | 'end' | 'follow'

/** The UI ends with this in place of an exit code. Its command then opens another workspace, and the UI again. */
export interface SwitchRequest {
  readonly target: SwitchTarget
  /** The language that the learner has chosen in the UI. */
  readonly locale: Locale
}
