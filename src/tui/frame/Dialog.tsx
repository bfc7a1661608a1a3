import { useCursor } from 'ink'
import { type ReactElement, useState } from 'react'
import { measureWidth } from '../../render/terminal/cells.ts'
import { wrapIndented, wrapText } from '../../render/terminal/wrap.ts'
import { Frame } from './Frame.tsx'
import { Rows } from './Rows.tsx'
import { useUi } from './ui.ts'
import { useEveryKey } from './useKeys.ts'

export interface DialogProps {
  readonly title: string
  /** Indented lines are items of a list. The lines scroll if the window is too small. */
  readonly lines: readonly string[]
  /** The prompt stands below the lines, and always shows. */
  readonly prompt: string
  /** The value is true if the learner types at the end of the prompt. */
  readonly hasCursor?: boolean
  readonly keys: string
  readonly onKey: (key: string) => void
}

/** Shows a page of text with a question at its end. */
export const Dialog = ({ title, lines, prompt, hasCursor, keys, onKey }: DialogProps): ReactElement => {
  const { paint, language, size } = useUi()
  const { columns } = size
  const [scroll, setScroll] = useState(0)
  const asked = wrapText(prompt, columns)
  const rows = lines.flatMap((line) =>
    wrapIndented(line, columns).map((row) => (line.startsWith(' ') ? paint('warning', row) : row))
  )
  const height = Math.max(1, size.rows - 4 - asked.length)
  const limit = Math.max(0, rows.length - height)
  const first = Math.min(scroll, limit)
  useEveryKey((key) => {
    if (key === 'up' || key === 'down') setScroll(Math.max(0, first + (key === 'up' ? -1 : 1)))
    else onKey(key)
  })
  const shown = [...rows.slice(first, first + height), '', ...asked.map((row) => paint('strong', row))]
  // Input methods open at the cursor, and screen readers follow it.
  const x = measureWidth(asked.at(-1)?.trimEnd() ?? '') + (prompt.endsWith(' ') ? 1 : 0)
  useCursor().setCursorPosition(hasCursor ? { x, y: shown.length + (paint.spoken ? 0 : 1) } : undefined)
  const { cli, rollback } = language.messages
  return (
    <Frame scope="snapshots" title={title} keys={limit > 0 ? cli.sentences([keys, rollback.ui.scrollKeys]) : keys}>
      <Rows size={{ columns, rows: size.rows - 3 }} rows={shown} />
    </Frame>
  )
}
