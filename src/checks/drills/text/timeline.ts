import type { Messages } from '../../../i18n/messages.ts'
import { fitExactly, measureWidth } from '../../../render/terminal/cells.ts'
import type { Paint, Tone } from '../../../render/terminal/paint.ts'
import { noticeSources } from '../../outages/log.ts'
import { findLastEnd, getSign, type Sign } from '../../outages/outage.ts'
import { findFirstSecond } from '../../outages/requests.ts'
import type { Timeline } from '../../outages/timeline.ts'

/** A sheet has the room and the language for a text about a drill. */
export interface Sheet {
  readonly columns: number
  readonly paint: Paint
  readonly messages: Messages
}

/** A lane is one row of a timeline, with a label, and a character for each second. */
interface Lane {
  readonly label: string
  readonly at: (second: number) => string
}

/** Colour only repeats the sign. */
const tones: Readonly<Record<string, Tone>> = {
  '=': 'good',
  '~': 'warning',
  '!': 'bad',
  x: 'bad',
  '.': 'quiet'
} satisfies Partial<Record<Sign | '.', Tone>>

/** Within one second, each of these signs gives way to the signs after it. */
const noticeSigns = { noticed: '|', changed: '*', vip: 'V', fenced: 'F', page: 'A' } as const
const precedence: readonly string[] = Object.values(noticeSigns)

const markLane = (label: string, marks: readonly { readonly at: number; readonly sign: string }[]): Lane => {
  const ordered = marks.toSorted((one, other) => precedence.indexOf(one.sign) - precedence.indexOf(other.sign))
  const signs = new Map(ordered.map(({ at, sign }) => [Math.floor(at / 1000), sign]))
  return { label, at: (second) => signs.get(second) ?? '.' }
}

/** Makes lanes for the operations, the systems that have noticed something, and the learner. */
const lanesOf = ({ tracks, notices, commands }: Timeline, { drill: words }: Messages): readonly Lane[] => [
  ...tracks.map((track): Lane => ({ label: words.operations[track.name], at: (second) => getSign(track, second) })),
  ...noticeSources.flatMap((source) => {
    const own = notices.filter((notice) => notice.source === source)
    return own.length === 0
      ? []
      : [
          markLane(
            words.sources[source],
            own.map(({ at, kind }) => ({ at, sign: noticeSigns[kind] }))
          )
        ]
  }),
  ...(commands.length === 0
    ? []
    : [
        markLane(
          words.you,
          commands.map(({ at }) => ({ at, sign: '$' }))
        )
      ])
]

const labelWidth = ({ drill }: Messages): number => Math.max(...Object.values(drill.operations).map(measureWidth)) + 1

const signsOf = ({ at }: Lane, from: number, to: number): string =>
  Array.from({ length: to - from }, (_, index) => at(from + index)).join('')

/** The seconds are counted from the fault. */
const axisOf = (zero: number, from: number, to: number): string => {
  let axis = ''
  for (let second = Math.max(from, zero); second < to; second += 1) {
    const label = String(second - zero)
    if ((second - zero) % 10 === 0 && second + label.length <= to) axis = axis.padEnd(second - from) + label
  }
  return axis
}

const blockOf = (
  timeline: Timeline,
  lanes: readonly Lane[],
  from: number,
  to: number,
  { paint, messages }: Sheet
): readonly string[] => {
  const label = (text: string): string => fitExactly(text, labelWidth(messages))
  const painted = (signs: string): string =>
    signs.replace(/(\S)\1*/g, (run, sign: string) => paint(tones[sign] ?? 'accent', run))
  const zero = Math.floor((timeline.marks.fault ?? 0) / 1000)
  return [
    paint('quiet', label(messages.drill.axis) + axisOf(zero, from, to)),
    ...lanes.map((lane) => label(lane.label) + painted(signsOf(lane, from, to)))
  ]
}

/** Lays out the last seconds before `until` in at most `most` rows. The lanes of systems are dropped first. */
export const layOutLatest = (
  timeline: Timeline,
  until: number,
  sheet: Sheet,
  most = Number.POSITIVE_INFINITY
): readonly string[] => {
  const to = Math.max(findFirstSecond(timeline), Math.ceil(until / 1000))
  const from = Math.max(findFirstSecond(timeline), to - (sheet.columns - labelWidth(sheet.messages)))
  const lanes = [...lanesOf(timeline, sheet.messages)]
  const last = timeline.commands.length === 0 ? 0 : 1
  const systems = lanes.splice(timeline.tracks.length, lanes.length - timeline.tracks.length - last)
  const room = Math.max(0, most - 1 - lanes.length)
  const withNews = systems.length > room ? systems.filter((lane) => /[^.]/.test(signsOf(lane, from, to))) : systems
  lanes.splice(timeline.tracks.length, 0, ...withNews.slice(Math.max(0, withNews.length - room)))
  return blockOf(timeline, lanes, from, to, sheet)
}

/** Lays out the whole timeline in blocks below each other. Blocks in which nothing new happens are left out. */
export const layOutTimeline = (timeline: Timeline, sheet: Sheet): readonly string[] => {
  const lanes = lanesOf(timeline, sheet.messages)
  const width = Math.max(10, sheet.columns - labelWidth(sheet.messages))
  const end = Math.ceil(findLastEnd(timeline) / 1000)
  const rows: string[] = []
  let before = ''
  let skipped = 0
  for (let from = findFirstSecond(timeline); from < end; from += width) {
    const to = Math.min(end, from + width)
    const kinds = lanes.map((lane) => [...new Set(signsOf(lane, from, to))].sort().join(''))
    const isQuiet = kinds.slice(timeline.tracks.length).every((signs) => signs === '.')
    if (isQuiet && kinds.join() === before && to < end) skipped += width
    else {
      if (skipped > 0) rows.push(sheet.paint('quiet', sheet.messages.drill.unchanged(skipped)), '')
      rows.push(...blockOf(timeline, lanes, from, to, sheet), '')
      skipped = 0
    }
    before = kinds.join()
  }
  return rows
}
