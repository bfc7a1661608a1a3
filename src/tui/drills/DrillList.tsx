import type { ReactElement } from 'react'
import { wrapParagraph } from '../../checks/drills/text/recording-rows.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { describeStanding } from '../../progress/drills/standing.ts'
import { fitExactly, measureWidth } from '../../render/terminal/cells.ts'
import type { DrillOverview } from '../../testbed/drills/overview.ts'
import { Frame } from '../frame/Frame.tsx'
import { findFirstRow } from '../frame/layout.ts'
import { drawNotice } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { speakList } from '../frame/spoken-list.ts'
import { cursorSign } from '../frame/theme.ts'
import { useUi } from '../frame/ui.ts'
import { useScreen } from '../frame/useScreen.tsx'

interface DrillListProps {
  /** The overview is undefined while it is being read. */
  readonly overview: DrillOverview | undefined
  readonly chosen: number
  readonly notice: string | undefined
  readonly onChoose: (index: number) => void
  readonly onBegin: (drill: Drill) => void
  readonly onShift: () => void
  readonly onReview: (drill: Drill) => void
  readonly onClose: () => void
}

/** Shows the drills of the course, with the learner's results. */
export const DrillList = ({
  overview,
  chosen,
  notice,
  onChoose,
  onBegin,
  onShift,
  onReview,
  onClose
}: DrillListProps): ReactElement => {
  const { paint, language, size, study } = useUi()
  const { locale, messages } = language
  const words = messages.drill
  const all = overview?.drills.all ?? []
  const drill = all[chosen]
  const choose = (index: number): void => onChoose(Math.max(0, Math.min(index, all.length - 1)))
  const overlay = useScreen('drills', {
    back: onClose,
    move: (by) => choose(chosen + by),
    edge: (by) => choose(by * all.length),
    beginDrill: () => drill && onBegin(drill),
    onCall: onShift,
    review: () => drill && onReview(drill)
  })
  if (overlay !== undefined) return overlay

  const { columns } = size
  const states = overview?.standings.map((standing) => describeStanding(standing, messages)) ?? []
  const width = Math.min(Math.floor(columns / 2), Math.max(0, ...states.map(measureWidth)))
  const items = all.map(({ title }, index) => ({
    title: title[locale],
    state: states[index] ?? '',
    isChosen: index === chosen
  }))
  const list = paint.spoken
    ? speakList(
        items.map(({ title, state, isChosen }) => ({ text: messages.tui.spoken.list([title, state]), isChosen })),
        columns,
        messages
      )
    : {
        chosenRow: chosen,
        rows: items.map(({ title, state, isChosen }) => {
          const shown = fitExactly(title, columns - width - 4)
          return `${paint('accent', isChosen ? cursorSign : ' ')} ${isChosen ? paint('strong', shown) : shown}  ${paint('quiet', fitExactly(state, width))}`
        })
      }
  const rule = study.exam === undefined ? words.list.rule : words.list.ruleInExam
  const below = [
    '',
    ...wrapParagraph(
      overview === undefined ? words.ui.loading : all.length === 0 ? words.list.none : rule,
      { columns, paint },
      'quiet'
    )
  ]
  const said = drawNotice({ text: notice ?? '', tone: 'accent' }, columns, paint)
  const room = { columns, rows: size.rows - 3 - said.length }
  const listRows = Math.max(1, room.rows - below.length)
  const from = findFirstRow(list.rows.length, listRows, list.chosenRow)
  return (
    <Frame scope="drills" title={words.title} notice={said} foot={['beginDrill', 'onCall', 'review', 'back']}>
      <Rows size={room} rows={[...list.rows.slice(from, from + listRows), ...below]} />
    </Frame>
  )
}
