import type { ReactElement } from 'react'
import type { Milestone } from '../../progress/snapshots/timeline.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { Frame } from '../frame/Frame.tsx'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useClock } from '../frame/useClock.ts'
import { useEveryKey } from '../frame/useKeys.ts'
import { drawMilestone, makeSetting } from './timeline-rows.ts'

export interface ConfirmDeleteProps {
  readonly milestone: Milestone
  readonly onConfirm: () => void
  readonly onCancel: () => void
}

export const ConfirmDelete = (props: ConfirmDeleteProps): ReactElement => {
  const { milestone } = props
  const ui = useUi()
  const { paint, language, size } = ui
  const setting = makeSetting(ui, useClock(false))
  useEveryKey((key) => {
    if (key === 'return') props.onConfirm()
    else if (key === 'escape' || key === 'q' || key === 'ctrl+c') props.onCancel()
  })
  const words = language.messages.tui.snapshots
  const room = { columns: size.columns, rows: size.rows - 3 }
  const deleteRows = (): readonly string[] => {
    const question = language.messages.cli.snapshot.deleteQuestion(milestone.name)
    const asked = wrapText(question, room.columns).map((row) => paint('strong', row))
    return [...asked, '', ...drawMilestone(milestone, setting)]
  }
  return (
    <Frame scope="snapshots" title={words.title} keys={words.deleteKeys}>
      <Rows size={room} rows={deleteRows()} />
    </Frame>
  )
}
