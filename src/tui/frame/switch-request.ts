import type { Locale } from '../../i18n/messages.ts'

/** `exam` begins or ends the exam. `follow` means that another workspace is open already. */
export type SwitchTarget = { readonly homework: string } | 'exam' | 'follow'

/** The UI ends with this request in place of an exit code. Its command switches the workspace, and reopens the UI. */
export interface SwitchRequest {
  readonly target: SwitchTarget
  /** The learner has chosen this language in the UI. */
  readonly locale: Locale
  /** The learner has scrolled the sheet to this row while its challenge was prepared. */
  readonly sheetRow?: number | undefined
}
