import { useCursor } from 'ink'
import type { ReactElement } from 'react'
import { fitText, measureWidth } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { Frame } from '../frame/Frame.tsx'
import { formatError } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useEveryKey } from '../frame/useKeys.ts'

export interface NameSnapshotProps {
  readonly typed: string
  /** The name was suggested, so the first letter that is typed replaces it. */
  readonly isSuggested: boolean
  /** The problem says why the name cannot be used. */
  readonly problem: unknown
  readonly onType: (typed: string) => void
  readonly onSave: () => void
  readonly onCancel: () => void
}

/** The input may be longer than a valid name, so that the learner is told when a name is too long. */
const maxNameLength = 70

/** The name stands in this row below the title. */
const nameRow = 2

export const NameSnapshot = (props: NameSnapshotProps): ReactElement => {
  const { typed, isSuggested, problem } = props
  const { paint, language, size } = useUi()
  const { messages } = language
  const words = messages.tui.snapshots
  const type = (text: string): void => props.onType(text.slice(0, maxNameLength))
  useEveryKey((key) => {
    if (key === 'escape' || key === 'ctrl+c') props.onCancel()
    else if (key === 'ctrl+u') type('')
    else if (key === 'backspace') type(Array.from(typed).slice(0, -1).join(''))
    else if (key === 'return' && problem === undefined) props.onSave()
    else if (Array.from(key).length === 1) type(isSuggested ? key : typed + key)
  })
  // Input methods open at the cursor, and screen readers follow it.
  useCursor().setCursorPosition({
    x: measureWidth(`${words.name} ${typed}`),
    y: nameRow + (paint.spoken ? 1 : 2)
  })
  const { columns } = size
  const why = problem === undefined ? [] : wrapText(formatError(problem, messages), columns)
  const rows = [
    paint('strong', fitText(words.saving, columns)),
    '',
    fitText(`${words.name} ${isSuggested ? paint('quiet', typed) : typed}`, columns),
    '',
    ...why.map((row) => paint('warning', row))
  ]
  return (
    <Frame scope="snapshots" title={words.title} keys={words.saveKeys}>
      <Rows size={{ columns, rows: size.rows - 3 }} rows={rows} />
    </Frame>
  )
}
