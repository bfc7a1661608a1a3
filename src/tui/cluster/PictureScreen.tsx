import { type ReactElement, useState } from 'react'
import type { MenuEntry } from '../../course/quorum-model/play.ts'
import { drawFailure, type FailureView } from '../../render/picture/failure.ts'
import { type Foot, Frame } from '../frame/Frame.tsx'
import type { CommandHandlers } from '../frame/keys.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useScreen } from '../frame/useScreen.tsx'
import { drawMenu } from './menu-rows.ts'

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
  readonly view: FailureView
  /** These rows stand between the view and the menu. An opened list shows its name in place of the last row. */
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

/** An opened list, or a menu in which the learner moves, gets this many rows, even if they hide the time line. */
const usedMenuRows = 4

/** Shows a cluster, a menu of faults, and keys that step through time: for the model, the real controllers and a replay. */
export const PictureScreen = <Choice,>(props: PictureScreenProps<Choice>): ReactElement => {
  const { scope, menu, view, prompt, onStep } = props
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
  const room = { columns, rows: size.rows - 3 }
  const head = props.head ?? []
  const shownPrompt = parent ? [...prompt.slice(0, -1), paint('strong', parent.label)] : prompt
  // The size of the picture must not depend on the prompt, whose rows come and go.
  const failure = drawFailure(view, { columns, rows: room.rows - head.length - 2 }, messages, paint)
  const leastMenuRows = Math.min(entries.length, parent || index > 0 ? usedMenuRows : 1)
  const above = [...[...head, ...failure].slice(0, room.rows - shownPrompt.length - leastMenuRows), ...shownPrompt]
  const labels = entries.map(({ label }) => label)
  const list = drawMenu(labels, index, { columns, rows: room.rows - above.length }, messages, paint)
  const foot: Foot = ['time', ...(menu.length > 0 ? (['move', 'pick'] as const) : []), ...(props.foot ?? []), 'back']
  return (
    <Frame scope={scope} title={props.title} aside={props.aside} foot={foot}>
      {props.cover ?? <Rows size={room} rows={[...above, ...list]} />}
    </Frame>
  )
}
