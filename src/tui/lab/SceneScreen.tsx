import { type ReactElement, useState } from 'react'
import { drawPicture } from '../../picture/picture.ts'
import { describeMoment, toPicture } from '../../quorum-model/describe.ts'
import { isGoalReached, type Scene } from '../../quorum-model/goal.ts'
import { beginPlay, buildMenu, moveInTime, presentMoment } from '../../quorum-model/play.ts'
import { fit } from '../../terminal/cells.ts'
import { wrapText } from '../../terminal/wrap.ts'
import { Frame } from '../frame/Frame.tsx'
import { windowStart } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { cursorSign } from '../frame/theme.ts'
import { useUi } from '../frame/ui.ts'
import { useScreen } from '../frame/useScreen.tsx'
import { indexWithin } from './lab-state.ts'

export interface SceneScreenProps {
  readonly scene: Scene
  readonly onClose: () => void
}

/** The sentence gets at least this many rows, so that the menu does not jump from moment to moment. */
const sentenceRows = 3

/** Lets the learner play a scene of the model of quorum and fencing. */
export const SceneScreen = ({ scene, onClose }: SceneScreenProps): ReactElement => {
  const { language, paint, size } = useUi()
  const { messages } = language
  const words = messages.quorumModel
  const [play, setPlay] = useState(() => beginPlay(scene.settings))
  const [{ opened, index }, setCursor] = useState<{ readonly opened?: number; readonly index: number }>({ index: 0 })
  const menu = buildMenu(play, messages)
  const parent = menu[opened ?? -1]
  const entries = parent && 'entries' in parent ? parent.entries : menu
  const closeList = (): void => setCursor({ index: opened ?? index })
  const overlay = useScreen('lab', {
    move: (by) =>
      setCursor({ ...(opened !== undefined && { opened }), index: indexWithin(index + by, entries.length) }),
    section: (by) => {
      closeList()
      setPlay(moveInTime(play, by))
    },
    open: () => {
      const entry = entries[Math.min(index, entries.length - 1)]
      if (entry === undefined || 'entries' in entry) return setCursor({ opened: index, index: 0 })
      closeList()
      setPlay(entry.play())
    },
    back: () => (opened === undefined ? onClose() : closeList())
  })
  if (overlay !== undefined) return overlay

  const { columns } = size
  const moment = presentMoment(play)
  const isReached = isGoalReached(scene, moment.world)
  const hasLater = play.at < play.moments.length - 1
  const sentence = wrapText(describeMoment(moment, language), columns)
  const picture = drawPicture(toPicture(moment.world), messages, paint)
  const above = [
    ...wrapText((isReached ? words.reached : words.goal)(scene.goal), columns).map((row) =>
      paint(isReached ? 'good' : 'accent', row)
    ),
    ...picture.flatMap((row) => (paint.spoken ? wrapText(row, columns) : fit(row, columns))),
    ...sentence,
    ...Array<string>(Math.max(0, sentenceRows - sentence.length)).fill(''),
    paint('strong', parent?.label ?? (hasLater ? words.goOn : words.choose(moment.world.settings)))
  ]
  const list = entries.map(({ label }, at) => {
    if (at !== Math.min(index, entries.length - 1)) return fit(`  ${label}`, columns)
    return fit(
      paint.spoken ? messages.tui.spoken.chosen(label) : `${paint('accent', cursorSign)} ${paint('strong', label)}`,
      columns
    )
  })
  const room = { columns, rows: size.rows - 3 }
  const listRows = Math.max(1, room.rows - above.length)
  const from = windowStart(list.length, listRows, index)
  return (
    <Frame scope="lab" title={words.title} aside={words.moment(play.at + 1, play.moments.length)} keys={words.keys}>
      <Rows size={room} rows={[...above.slice(0, room.rows - 1), ...list.slice(from, from + listRows)]} />
    </Frame>
  )
}
