const typed =
  /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?:[T ]+(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)?)? *(Z|UTC|[+-]\d\d(?::?\d\d)?)?$/i

const two = (number: string | number): string => String(number).padStart(2, '0')

/** The offset from UTC of a time zone at an instant, such as `+01:00`. */
const offsetAt = (instant: number, timeZone: string | undefined): string => {
  const shown = new Date(instant).toLocaleString('en', { timeZone, timeZoneName: 'longOffset' })
  return /[+-]\d\d:\d\d/.exec(shown)?.[0] ?? '+00:00'
}

/** The same for a time on the clocks of that zone. The first guess may be on the other side of a change to summer time. */
const offsetOf = (local: string, timeZone: string | undefined): string =>
  offsetAt(Date.parse(local + offsetAt(Date.parse(`${local}Z`), timeZone)), timeZone)

/** An abbreviation can stand for several zones: CST for China or for Chicago. And `Etc/GMT+8` is eight hours behind UTC. */
const ambiguousZone = /^(?:[a-z]{2}t|etc\/gmt[+-][1-9]\d?)$/i

/** Whether a name can mean only one time zone. */
export const isTimeZone = (timeZone: string): boolean => {
  if (ambiguousZone.test(timeZone)) return false
  try {
    offsetAt(0, timeZone)
    return true
  } catch {
    return false
  }
}

/** The time zone of this machine, in a form that `course.yaml` accepts. */
export const ownTimeZone = (): string => {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()
  return isTimeZone(timeZone) ? timeZone : offsetAt(Date.now(), undefined)
}

/** Whether a date has no offset from UTC of its own. */
export const needsTimeZone = (text: string): boolean => typed.exec(text.normalize('NFKC').trim())?.[7] === undefined

export interface MomentOptions {
  /** For a date without an offset from UTC; by default that of this machine. */
  readonly timeZone?: string | undefined
  /** The meaning of a day without a time. */
  readonly day?: 'start' | 'end'
}

/**
 * Reads a date as people type it, year first.
 * @returns the form of ISO 8601 with an offset, or undefined
 */
export const parseMoment = (text: string, { timeZone, day: edge = 'end' }: MomentOptions = {}): string | undefined => {
  const [, year, month = '', day = '', hour, minute, second = '00', zone] =
    typed.exec(text.normalize('NFKC').trim()) ?? []
  if (year === undefined) return undefined
  const time = hour === undefined ? { start: '00:00:00', end: '23:59:59' }[edge] : `${two(hour)}:${minute}:${second}`
  const local = `${year}-${two(month)}-${two(day)}T${time}`
  // Date would turn 30 February into 2 March.
  if (new Date(`${local}Z`).toJSON()?.slice(0, 19) !== local) return undefined
  if (zone === undefined) return `${local}${offsetOf(local, timeZone)}`
  const [, hours, minutes = '00'] = /^([+-]\d\d):?(\d\d)?$/.exec(zone) ?? []
  const moment = `${local}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`
  return Number.isNaN(Date.parse(moment)) ? undefined : moment
}
