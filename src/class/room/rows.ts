// The room as rows of text.

import type { Messages } from '../../i18n/messages.ts'
import { fit, fitExactly, widthOf } from '../../terminal/cells.ts'
import type { Paint, Tone } from '../../terminal/paint.ts'
import type { RoomRow } from './room.ts'

/** A check that has been red for this many minutes is marked. */
const stuckAfter = 10

const minutesSince = (at: string, now: number): number => Math.max(0, Math.floor((now - Date.parse(at)) / 60_000))

/** Damaged desks and raised hands come first, the oldest first; then those who have been stuck longest; then the order of the roster. */
export const byUrgency = (rows: readonly RoomRow[], now: number): readonly RoomRow[] => {
  const keyOf = ({ hand, red, desk }: RoomRow): string => {
    if (desk === 'damaged') return '0'
    if (hand !== undefined) return `0${hand.at}`
    return desk === 'running' && red !== undefined && minutesSince(red.since, now) >= stuckAfter ? `1${red.since}` : '2'
  }
  return rows.toSorted((one, other) => keyOf(one).localeCompare(keyOf(other)))
}

type Cell = readonly [text: string, tone?: Tone]

const cellsOf = (row: RoomRow, now: number, messages: Messages): readonly Cell[] => {
  const words = messages.class.room
  const {
    student,
    name,
    desk,
    lab,
    task,
    isPassed,
    green,
    red,
    hints,
    drill,
    hand,
    exam,
    handedIn,
    ungraded = {}
  } = row
  const ago = (at: string): string => words.minutes(minutesSince(at, now))
  const state = (): Cell => {
    const left = exam && Math.max(0, Math.ceil((Date.parse(exam.endsAt) - now) / 60_000))
    const clock = handedIn
      ? words.handedIn[handedIn.state](handedIn)
      : left !== undefined && words.exam(words.minutes(left))
    const [failure] = Object.values(ungraded)
    const withClock = (text: string): string => [clock, text].filter(Boolean).join(', ')
    if (hand !== undefined) return [withClock(`${words.hand(ago(hand.at))} ${hand.question}`.trim()), 'warning']
    if (handedIn?.state === 'unsaved' || handedIn?.state === 'lost') return [withClock(''), 'bad']
    if (failure !== undefined) return [withClock(words.ungraded(failure)), 'bad']
    if (desk !== 'running') return [withClock(words.desks[desk]), desk === 'stopped' ? 'quiet' : 'bad']
    if (row.challenge !== undefined) return [withClock(messages.challenge.inRoom(row.challenge)), 'accent']
    return [withClock(drill === undefined ? '' : words.drill(drill)), 'accent']
  }
  return [
    [name === undefined ? student : `${student} ${name}`],
    [[lab, task ?? (isPassed ? words.passed : undefined)].filter(Boolean).join('/')],
    [green === undefined ? '' : `${ago(green.at)} ${green.check}`, 'good'],
    [
      red === undefined ? '' : `${ago(red.since)} ${red.check}`,
      red && minutesSince(red.since, now) >= stuckAfter ? 'bad' : 'warning'
    ],
    [hints === 0 ? '' : String(hints)],
    state()
  ]
}

const gap = '  '

/** The heading and a line for each row, none wider than `columns`. The widest columns give way first. */
export const roomLines = (
  rows: readonly RoomRow[],
  { messages, paint, columns }: { readonly messages: Messages; readonly paint: Paint; readonly columns: number },
  now: number
): readonly string[] => {
  const words = messages.class.room
  const table = [
    words.columns.map((title): Cell => [title, 'quiet']),
    ...rows.map((row) => cellsOf(row, now, messages))
  ]
  const widths = words.columns.map((_, column) => Math.max(...table.map((cells) => widthOf(cells[column]?.[0] ?? ''))))
  const room = Math.max(widths.length, columns - gap.length * (widths.length - 1))
  while (widths.reduce((sum, width) => sum + width) > room) {
    const widest = Math.max(...widths)
    widths[widths.lastIndexOf(widest)] = widest - 1
  }
  return table.map((cells) =>
    cells
      .map(([text, tone], column) => {
        const shown = (column === widths.length - 1 ? fit : fitExactly)(text, widths[column] ?? 0)
        return tone === undefined || text === '' ? shown : paint(tone, shown)
      })
      .join(gap)
      .trimEnd()
  )
}
