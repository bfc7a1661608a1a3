import type { ReactElement } from 'react'
import { hasGap } from '../../base/text/code-kind.ts'
import { removeControls } from '../../base/text/control.ts'
import type { NodeName } from '../../base/topology.ts'
import { cutText, fitText } from '../../render/terminal/cells.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useEveryKey } from '../frame/useKeys.ts'
import type { HeldPaste } from './input.ts'

export interface ConfirmPasteProps {
  readonly node: NodeName
  readonly paste: HeldPaste
  readonly onAnswer: (isWanted: boolean) => void
}

/** Asks before several lines are pasted into a shell, which may run each of them. */
export const ConfirmPaste = ({ node, paste, onAnswer }: ConfirmPasteProps): ReactElement => {
  const { paint, language, size } = useUi()
  const words = language.messages.tui.paste
  useEveryKey((key) => {
    if (key === 'return') onAnswer(true)
    else if (key === 'escape' || key === 'q' || key === 'ctrl+c') onAnswer(false)
  })
  const lines = paste.text.split(/\r\n|\r|\n/)
  const { columns } = size
  const warnings = [...(paste.isWhole ? [] : [words.cutOff]), ...(hasGap(paste.text) ? [words.hasGap] : [])]
  const room = size.rows - 5 - warnings.length
  const shown = lines.slice(0, room).flatMap((line) => cutText(removeControls(line.replaceAll('\t', '    ')), columns))
  const rows = [
    paint('strong', fitText(words.title(lines.length, node), columns)),
    ...warnings.map((warning) => paint('warning', fitText(warning, columns))),
    '',
    ...shown.slice(0, room).map((row) => paint('accent', row)),
    ...(shown.length > room || lines.length > room ? [paint('quiet', '…')] : []),
    '',
    paint('quiet', fitText(words.keys, columns))
  ]
  return <Rows size={size} rows={rows} />
}
