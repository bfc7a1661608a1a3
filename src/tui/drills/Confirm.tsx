import type { ReactElement } from 'react'
import { wrapText } from '../../terminal/wrap.ts'
import { Frame } from '../frame/Frame.tsx'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useEveryKey } from '../frame/useKeys.ts'

interface ConfirmProps {
  /** The last paragraph is the question. */
  readonly paragraphs: readonly string[]
  readonly onConfirm: () => void
  readonly onCancel: () => void
}

/** Asks before a drill begins or ends. */
export const Confirm = ({ paragraphs, onConfirm, onCancel }: ConfirmProps): ReactElement => {
  const { paint, language, size } = useUi()
  const words = language.messages.drill
  useEveryKey((key) => (key === 'return' ? onConfirm() : ['escape', 'q', 'ctrl+c'].includes(key) && onCancel()))
  const rows = paragraphs.flatMap((text, index) => [
    ...wrapText(text, size.columns).map((row) => (index === paragraphs.length - 1 ? paint('strong', row) : row)),
    ''
  ])
  return (
    <Frame scope="drills" title={words.title} keys={words.ui.confirmKeys}>
      <Rows size={{ columns: size.columns, rows: size.rows - 3 }} rows={rows} />
    </Frame>
  )
}
