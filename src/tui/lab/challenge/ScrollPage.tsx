import type { ReactElement } from 'react'
import { Frame } from '../../frame/Frame.tsx'
import { findCommand, type UiCommand } from '../../frame/keys.ts'
import { Rows } from '../../frame/Rows.tsx'
import { useUi } from '../../frame/ui.ts'
import { useEveryKey } from '../../frame/useKeys.ts'
import { clampIndex } from '../lab-state.ts'

export interface ScrollPageProps {
  readonly title: string
  readonly rows: readonly string[]
  /** This row is the first row that shows. */
  readonly scroll: number
  readonly notice?: readonly string[]
  readonly keys: string
  readonly onScroll: (update: (before: number) => number) => void
  /** This callback gets the commands of the keys that do not scroll. */
  readonly onCommand: (command: UiCommand) => void
}

/** Shows a text that fills the window, and scrolls with the keys of a lesson. */
export const ScrollPage = ({
  title,
  rows,
  scroll,
  notice = [],
  keys,
  onScroll,
  onCommand
}: ScrollPageProps): ReactElement => {
  const { size, language } = useUi()
  const room = { columns: size.columns, rows: size.rows - 3 - notice.length }
  const last = Math.max(0, rows.length - room.rows)
  const first = Math.min(scroll, last)
  const steps: Readonly<Partial<Record<UiCommand, number>>> = { move: 1, page: room.rows - 1, edge: last }
  useEveryKey((key) => {
    const found = findCommand('lab', key)
    const step = found && steps[found.command]
    if (found && step === undefined) onCommand(found.command)
    else if (found && step) onScroll((before) => clampIndex(Math.min(before, last) + found.argument * step, last + 1))
  })
  const position = last > 0 ? language.messages.tui.lab.position(first + 1, first + room.rows, rows.length) : ''
  return (
    <Frame scope="lab" title={title} aside={position} notice={notice} keys={keys}>
      <Rows size={room} rows={rows.slice(first, first + room.rows)} />
    </Frame>
  )
}
