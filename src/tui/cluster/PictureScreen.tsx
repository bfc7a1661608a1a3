import { type ReactElement, useState } from 'react'
import type { MenuEntry } from '../../course/quorum-model/play.ts'
import type { Picture } from '../../render/picture/state.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { type Foot, Frame } from '../frame/Frame.tsx'
import type { CommandHandlers } from '../frame/keys.ts'
import { findFirstRow } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { cursorSign } from '../frame/theme.ts'
import { useUi } from '../frame/ui.ts'
import { useScreen } from '../frame/useScreen.tsx'
import { drawPictureRows } from './picture-rows.ts'

/** The cursor is at an entry of the menu itself, or in the list of the entry `opened`. */
export interface MenuCursor {
  readonly opened?: number
  readonly index: number
}

export interface PictureScreenProps<Choice> {
  readonly scope: 'scene' | 'faults'
  readonly title: string
  readonly aside: string
  /** These rows stand above the picture. */
  readonly head?: readonly string[]
  readonly picture: Picture | undefined
  readonly sentence: string
  /** These rows stand between the sentence and the menu. An opened list shows its name in place of the last row. */
  readonly prompt: readonly string[]
  readonly menu: readonly MenuEntry<Choice>[]
  readonly firstCursor?: MenuCursor | undefined
  readonly onChoose: (choice: Choice) => void
  /** Moves by this many moments. */
  readonly onStep: (by: number) => void
  readonly onClose: () => void
  readonly commands?: CommandHandlers
  readonly foot?: Foot
  /** The cover shows in place of the picture and the menu. */
  readonly cover?: ReactElement | undefined
}

/** The sentence gets at least this many rows, so that the menu does not jump from moment to moment. */
const sentenceRows = 3

/** Shows a cluster, a menu of faults, and keys that step through time, for the model and the real controllers. */
export const PictureScreen = <Choice,>(props: PictureScreenProps<Choice>): ReactElement => {
  const { scope, menu, picture, prompt, onStep } = props
  const { language, paint, size } = useUi()
  const { messages } = language
  const [{ opened, index: wanted }, setCursor] = useState<MenuCursor>(props.firstCursor ?? { index: 0 })
  const parent = menu[opened ?? -1]
  const entries = parent && 'entries' in parent ? parent.entries : menu
  const index = Math.min(wanted, entries.length - 1)
  const closeList = (): void => setCursor({ index: opened ?? wanted })
  const step = (by: number): void => {
    closeList()
    onStep(by)
  }
  const overlay = useScreen(scope, {
    move: (by) => setCursor({ ...(opened !== undefined && { opened }), index: Math.max(0, index + by) }),
    time: step,
    edge: (by) => step(by * Number.MAX_SAFE_INTEGER),
    pick: () => {
      const entry = entries[index]
      if (entry === undefined || props.cover) return
      if ('entries' in entry) return setCursor({ opened: index, index: 0 })
      if (scope === 'faults') setCursor({ index: 0 })
      else closeList()
      props.onChoose(entry.play())
    },
    back: () => (opened === undefined ? props.onClose() : closeList()),
    ...props.commands
  })
  if (overlay !== undefined) return overlay

  const { columns } = size
  const sentence = wrapText(props.sentence, columns)
  const above = [
    ...(props.head ?? []),
    ...(picture ? drawPictureRows(picture, columns, messages, paint) : []),
    ...sentence,
    ...Array<string>(Math.max(0, sentenceRows - sentence.length)).fill(''),
    ...(parent ? [...prompt.slice(0, -1), paint('strong', parent.label)] : prompt)
  ]
  const list = entries.map(({ label }, at) => {
    if (at !== index) return fitText(`  ${label}`, columns)
    return fitText(
      paint.spoken ? messages.tui.spoken.chosen(label) : `${paint('accent', cursorSign)} ${paint('strong', label)}`,
      columns
    )
  })
  const room = { columns, rows: size.rows - 3 }
  const listRows = Math.max(1, room.rows - above.length)
  const from = findFirstRow(list.length, listRows, index)
  const foot: Foot = ['time', 'move', 'pick', ...(props.foot ?? []), 'back']
  return (
    <Frame scope={scope} title={props.title} aside={props.aside} foot={foot}>
      {props.cover ?? (
        <Rows size={room} rows={[...above.slice(0, room.rows - 1), ...list.slice(from, from + listRows)]} />
      )}
    </Frame>
  )
}
