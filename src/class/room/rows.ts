// This module formats the room as rows of text.

import type { Messages } from '../../i18n/messages.ts'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint, Tone } from '../../render/terminal/paint.ts'
import type { RoomRow, RoomView } from './room.ts'

/** A check that has been red for this many minutes is marked, and so is a learner who has pressed no key. */
const stuckAfter = 10

const minutesSince = (at: string, now: number): number => Math.max(0, Math.floor((now - Date.parse(at)) / 60_000))

export const formatAge = (at: string, now: number, messages: Messages): string =>
  messages.class.room.minutes(minutesSince(at, now))

const minutesUntil = (at: string, now: number): number => Math.max(0, Math.ceil((Date.parse(at) - now) / 60_000))

const isLongAgo = (at: string | undefined, now: number): boolean =>
  at !== undefined && minutesSince(at, now) >= stuckAfter

/** A second login may be the learner's second shell, or another person. Only the instructor in the room can tell. */
const isSharedInExam = ({ logins = 0, exam, handedIn }: RoomRow): boolean =>
  logins > 1 && exam !== undefined && handedIn?.exam !== exam.id

/**
 * Sorts damaged desks and raised hands first, the oldest hand first. Then come the learners who have not begun the
 * exam or have two logins in it, the stuck learners, the idle learners, and the others in the order of the roster.
 */
export const sortByUrgency = (rows: readonly RoomRow[], now: number): readonly RoomRow[] => {
  const keyOf = (row: RoomRow): string => {
    const { hand, red, desk, notBegun, activeAt } = row
    if (desk === 'damaged') return '0'
    if (hand !== undefined) return `0${hand.at}`
    if (notBegun !== undefined || isSharedInExam(row)) return '1'
    if (desk === 'running' && isLongAgo(red?.since, now)) return `2${red?.since}`
    return isLongAgo(activeAt, now) ? `3${activeAt}` : '4'
  }
  return rows.toSorted((one, other) => keyOf(one).localeCompare(keyOf(other)))
}

type Cell = readonly [text: string, tone?: Tone]

const stateCell = (row: RoomRow, now: number, messages: Messages): Cell => {
  const words = messages.class.room
  const { desk, drill, hand, exam, notBegun, handedIn, failed, ungraded = {} } = row
  const ago = (at: string): string => formatAge(at, now, messages)
  const clock = exam && words.exam(words.minutes(minutesUntil(exam.endsAt, now)))
  const ofExam = notBegun ? words.notBegun : handedIn ? words.handedIn[handedIn.state](handedIn) : clock
  const [failure] = Object.values(ungraded)
  const logins = (row.logins ?? 0) > 1 && words.logins(row.logins ?? 0)
  const withExam = (text: string): string =>
    [logins, ofExam, row.challenge && messages.challenge.inRoom(row.challenge), text].filter(Boolean).join(', ')
  if (hand !== undefined) return [withExam(`${words.hand(ago(hand.at))} ${hand.question}`.trim()), 'warning']
  if (handedIn?.state === 'unsaved' || handedIn?.state === 'lost') return [withExam(''), 'bad']
  if (failure !== undefined) return [withExam(words.ungraded(failure)), 'bad']
  if (desk !== 'running') return [withExam(words.desks[desk]), desk === 'stopped' && !notBegun ? 'quiet' : 'bad']
  if (drill !== undefined) return [withExam(words.drill(drill)), 'accent']
  if (failed !== undefined) return [withExam(words.failed(failed.command)), 'warning']
  return [withExam(''), notBegun || handedIn?.state === 'ended' || isSharedInExam(row) ? 'warning' : 'accent']
}

const cellsOf = (row: RoomRow, now: number, messages: Messages): readonly Cell[] => {
  const words = messages.class.room
  const { student, name, desk, lab, task, isPassed, points, solved, green, red, hints, activeAt } = row
  const ago = (at: string): string => formatAge(at, now, messages)
  const isSolved = solved?.some((one) => one.lab === lab) === true
  const score = points && `${points.reached}/${points.possible}${row.isUnchecked ? '?' : ''}`
  const absence = desk === 'running' ? words.offline : ''
  return [
    [name === undefined ? student : `${student} ${name}`],
    [[lab, task ?? (isPassed ? words[isSolved ? 'solved' : 'passed'] : undefined)].filter(Boolean).join('/')],
    isSolved ? [`${score} ${words.solved}`, 'warning'] : [score ?? ''],
    [green === undefined ? '' : `${ago(green.at)} ${green.check}`, 'good'],
    [red === undefined ? '' : `${ago(red.since)} ${red.check}`, isLongAgo(red?.since, now) ? 'bad' : 'warning'],
    [hints === 0 ? '' : String(hints)],
    [activeAt === undefined ? absence : ago(activeAt), isLongAgo(activeAt, now) ? 'warning' : 'quiet'],
    [row.fetchedAt === undefined ? '' : ago(row.fetchedAt), row.isCopyTooOld ? 'bad' : 'quiet'],
    stateCell(row, now, messages)
  ]
}

const gap = '  '

/** This column has the last green check, and a narrow window leaves it out. */
const leastNeeded = 3

/** Formats the heading and the rows within `columns`. Empty columns go first, and finally the widest shrinks. */
export const formatRoomLines = (
  rows: readonly RoomRow[],
  { messages, paint, columns }: { readonly messages: Messages; readonly paint: Paint; readonly columns: number },
  now: number
): readonly string[] => {
  const heading = messages.class.room.columns.map((title): Cell => [title, 'quiet'])
  const body = rows.map((row) => cellsOf(row, now, messages))
  let shown = heading.map((_, index) => ({
    index,
    width: Math.max(...[heading, ...body].map((cells) => measureWidth(cells[index]?.[0] ?? '')))
  }))
  const isTooWide = (): boolean => shown.reduce((sum, { width }) => sum + width + gap.length, -gap.length) > columns
  if (isTooWide()) shown = shown.filter(({ index }) => body.some((cells) => cells[index]?.[0]))
  if (isTooWide()) shown = shown.filter(({ index }) => index !== leastNeeded)
  while (isTooWide() && shown.some(({ width }) => width > 1))
    shown.reduce((widest, column) => (column.width >= widest.width ? column : widest)).width -= 1
  return [heading, ...body].map((cells) =>
    shown
      .map(({ index, width }) => {
        const [text = '', tone] = cells[index] ?? []
        const fitted = (index === heading.length - 1 ? fitText : fitExactly)(text, width)
        return tone === undefined || text === '' ? fitted : paint(tone, fitted)
      })
      .join(gap)
      .trimEnd()
  )
}

/** Formats the details that do not fit into the row of a learner. */
export const formatDetailLines = (row: RoomRow, messages: Messages, now: number): readonly string[] => {
  const words = messages.class.room
  const { hand, failed, total, solved = [], isUnchecked } = row
  const bySolve = solved.map(({ lab, tasks }) => `${lab} (${tasks.join(', ')})`).join(', ')
  const sentences = [
    isUnchecked && words.unchecked,
    total && words.total(total),
    bySolve !== '' && words.bySolve(bySolve)
  ]
  return [
    hand?.question ?? '',
    ...(failed
      ? [words.failedOn({ ...failed, ago: words.minutes(minutesSince(failed.at, now)) }), `  ${failed.error}`]
      : []),
    messages.cli.sentences(sentences.filter((text) => typeof text === 'string'))
  ].filter((line) => line.trim() !== '')
}

/** Formats the state of the exam that the instructor holds, if there is one. */
export const formatExamLine = ({ exam, learners }: RoomView, messages: Messages, now: number): string | undefined => {
  if (exam === undefined) return undefined
  const words = messages.class.room
  const until = (at: string): string => words.minutes(minutesUntil(at, now))
  if (now < Date.parse(exam.opens)) return words.examOpens({ id: exam.id, left: until(exam.opens) })
  const count = (is: (row: RoomRow) => boolean): number => learners.filter(is).length
  return words.examState({
    id: exam.id,
    left: now < Date.parse(exam.closes) ? until(exam.closes) : undefined,
    working: count((row) => row.exam?.id === exam.id && row.handedIn?.exam !== exam.id),
    uncollected: count(({ handedIn }) => handedIn?.exam === exam.id && !['saved', 'lost'].includes(handedIn.state)),
    handedIn: count(({ handedIn }) => handedIn?.exam === exam.id && handedIn.state === 'saved'),
    notBegun: count(({ notBegun }) => notBegun !== undefined)
  })
}
