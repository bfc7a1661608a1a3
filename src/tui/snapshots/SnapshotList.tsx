import type { ReactElement } from 'react'
import type { Messages } from '../../i18n/messages.ts'
import { Frame } from '../frame/Frame.tsx'
import type { CommandHandlers } from '../frame/keys.ts'
import { findFirstRow } from '../frame/layout.ts'
import { drawNotice, formatError, type Notice } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useClock } from '../frame/useClock.ts'
import { useScreen } from '../frame/useScreen.tsx'
import { drawMilestone, drawTimeline, makeSetting, speakTimeline } from './timeline-rows.ts'
import type { LoadedTimeline } from './useTimeline.ts'

export interface SnapshotListProps {
  readonly loaded: LoadedTimeline
  /** This is the index of the chosen snapshot. */
  readonly chosen: number
  readonly notice: string | undefined
  readonly commands: CommandHandlers
}

/** Shows the timeline, and the details of the chosen snapshot. */
export const SnapshotList = ({ loaded, chosen, notice, commands }: SnapshotListProps): ReactElement => {
  const ui = useUi()
  const { paint, language, size } = ui
  const setting = makeSetting(ui, useClock(false))
  const overlay = useScreen('snapshots', commands)
  if (overlay !== undefined) return overlay

  const { columns } = size
  const said = drawNotice(noticeOf(notice, loaded, language.messages), columns, paint)
  const room = size.rows - 3 - said.length
  const rows = (): readonly string[] => {
    if (loaded.kind !== 'timeline') return []
    const { timeline } = loaded
    const milestone = timeline.milestones[chosen]
    const details = milestone === undefined ? [] : drawMilestone(milestone, setting)
    const list = paint.spoken
      ? speakTimeline(timeline, chosen, setting)
      : { rows: drawTimeline(timeline, chosen, setting), chosenRow: chosen }
    // The details stand below the list, as far as a long list leaves room.
    const listRows = Math.max(3, Math.min(list.rows.length, room - details.length - 1))
    const first = findFirstRow(list.rows.length, listRows, list.chosenRow)
    return [...list.rows.slice(first, first + listRows), '', ...details]
  }
  return (
    <Frame scope="snapshots" title={language.messages.tui.snapshots.title} notice={said}>
      <Rows size={{ columns, rows: room }} rows={rows()} />
    </Frame>
  )
}

/** Returns the UI's notice, or else what is wrong with the snapshots, or that they are being read. */
const noticeOf = (said: string | undefined, loaded: LoadedTimeline, messages: Messages): Notice => {
  if (said !== undefined) return { text: said, tone: 'accent' }
  if (loaded.kind === 'problem') return { text: formatError(loaded.error, messages), tone: 'bad' }
  if (loaded.kind === 'loading') return { text: messages.tui.loading, tone: 'quiet' }
  const { unfinished } = loaded
  return { text: unfinished === undefined ? '' : messages.cli.status.pending(unfinished), tone: 'warning' }
}
