import { type ErrorCode, getMessage, QuorateError } from '../../base/errors.ts'
import { toOneLine } from '../../checks/judge/text.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitText } from '../../render/terminal/cells.ts'
import type { Paint, Tone } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'

/** A notice is a message above the row of keys. */
export interface Notice {
  readonly text: string
  readonly tone: Tone
}

/** Says in one paragraph what happened, why, and what to do. The fix names a key if the UI has such a key. */
export const formatError = (error: unknown, messages: Messages): string => {
  if (!(error instanceof QuorateError)) return toOneLine(getMessage(error), 300)
  const { message, fix: command } = error.render(messages)
  const keys: Readonly<Partial<Record<ErrorCode, string>>> = messages.tui.fixes
  const fix = keys[error.code] ?? command
  // A Chinese full stop includes its space.
  return message.endsWith('。') ? message + fix : `${message} ${fix}`
}

/** More rows would hide the subject of the notice. */
const maxRows = 3

/** An empty notice has a row as well, so that the screen does not move when a notice appears. */
export const drawNotice = ({ text, tone }: Notice, columns: number, paint: Paint): readonly string[] => {
  const rows = wrapText(text, columns)
  const kept = rows.slice(0, maxRows)
  const cutOff = fitText(rows.slice(maxRows - 1).join(' '), columns)
  return (rows.length > maxRows ? [...kept.slice(0, -1), cutOff] : kept).map((row) => paint(tone, row))
}
