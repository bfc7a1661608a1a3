import type { Timeline, Track } from './timeline.ts'

/** A sign is the worst answer in a second: answered, slow, some failed, none answered, or not measured. */
export type Sign = '=' | '~' | '!' | 'x' | ' '

/** A busy lab host stops the client for at most this many ms. In a longer pause, host and controllers sleep. */
export const maxStall = 10_000

/** Outages have a resolution of this many milliseconds. */
const unit = 50
const firstLetter = 'a'.charCodeAt(0)

export const encodeSecond = (sign: Sign, outage: number): string =>
  sign + String.fromCharCode(firstLetter + Math.min(1000 / unit, Math.round(outage / unit)))

export const getSign = ({ seconds }: Track, second: number): Sign => (seconds[2 * second] ?? ' ') as Sign

const outageAt = ({ seconds }: Track, second: number): number =>
  2 * second < seconds.length ? (seconds.charCodeAt(2 * second + 1) - firstLetter) * unit : 0

/** Lists the whole seconds that a span of milliseconds touches. */
const secondsOf = (from: number, to: number): readonly number[] => {
  const first = Math.max(0, Math.floor(from / 1000))
  return Array.from({ length: Math.max(0, Math.ceil(to / 1000) - first) }, (_, index) => first + index)
}

/** Returns the ms without good answers within a span. Each second counts with the operation that suffered most. */
export const measureOutage = (tracks: readonly Track[], from: number, to: number): number =>
  secondsOf(from, to).reduce((sum, second) => sum + Math.max(0, ...tracks.map((track) => outageAt(track, second))), 0)

/** Returns the time up to which the result of every operation is known. */
export const findKnownEnd = ({ tracks }: Timeline): number =>
  tracks.length === 0 ? 0 : Math.min(...tracks.map(({ until }) => until))

/** Returns the end of the last operation. */
export const findLastEnd = ({ tracks }: Timeline): number => Math.max(0, ...tracks.map(({ until }) => until))

/** This share of a time may be outage while it counts as served. On a shared machine, single answers come late. */
const tolerance = 0.05

/** This share of a time has to be measured. The client measures nothing while the lab host stands still. */
const leastMeasured = 0.8

/** Tells whether every operation was answered throughout the `length` milliseconds before `to`. */
export const isServed = (tracks: readonly Track[], to: number, length: number): boolean => {
  const seconds = secondsOf(to - length, to)
  const isMeasured = (track: Track): boolean =>
    seconds.filter((second) => getSign(track, second) !== ' ').length >= (leastMeasured * length) / 1000
  return tracks.length > 0 && tracks.every(isMeasured) && measureOutage(tracks, to - length, to) <= tolerance * length
}

/** Returns the span whose outage counts: from the fault until the repair was judged, or until now. */
export const getCountedSpan = (timeline: Timeline): readonly [from: number, to: number] => [
  timeline.marks.fault ?? 0,
  timeline.marks.judged ?? findLastEnd(timeline)
]

/** Finds the first report of a system after the fault. */
export const findFirstNotice = (timeline: Timeline): Timeline['notices'][number] | undefined => {
  const [from, to] = getCountedSpan(timeline)
  return timeline.notices.find(({ at, source }) => at >= from && at <= to && source !== 'machines')
}
