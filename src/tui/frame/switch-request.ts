import type { Locale } from '../../i18n/messages.ts'

/**
 * - `exam`: begin or end the exam
 * - `follow`: another workspace is open already
 */
export type SwitchTarget = { readonly homework: string } | 'exam' | 'follow'

/** The UI ends with this in place of an exit code. Its command then opens another workspace, and the UI again. */
export interface SwitchRequest {
  readonly target: SwitchTarget
  /** The language that the learner has chosen in the UI. */
  readonly locale: Locale
  /** How far the learner has scrolled the sheet while its challenge was prepared. */
  readonly sheetRow?: number | undefined
}
