const typed =
  /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?:[T ]+(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)?)? *(Z|UTC|[+-]\d\d(?::?\d\d)?)?$/i

const padToTwoDigits = (number: string | number): string => String(number).padStart(2, '0')

/** Returns the offset from UTC of a time zone at an instant, such as `+01:00`. */
const findOffsetAtInstant = (instant: number, timeZone: string | undefined): string => {
  const shown = new Date(instant).toLocaleString('en', { timeZone, timeZoneName: 'longOffset' })
  return /[+-]\d\d:\d\d/.exec(shown)?.[0] ?? '+00:00'
}

/** Returns the offset for a local time. The first guess may be on the other side of a change to summer time. */
const findOffsetOfLocalTime = (local: string, timeZone: string | undefined): string =>
  findOffsetAtInstant(Date.parse(local + findOffsetAtInstant(Date.parse(`${local}Z`), timeZone)), timeZone)

/** An abbreviation can mean several zones: CST is China or Chicago. And `Etc/GMT+8` is eight hours behind UTC. */
const ambiguousZone = /^(?:[a-z]{2}t|etc\/gmt[+-][1-9]\d?)$/i

/** Tells whether a name means exactly one time zone. */
export const isTimeZone = (timeZone: string): boolean => {
  if (ambiguousZone.test(timeZone)) return false
  try {
    findOffsetAtInstant(0, timeZone)
    return true
  } catch {
    return false
  }
}

/** Returns the time zone of this machine, in a form that `course.yaml` accepts. */
export const getOwnTimeZone = (): string => {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()
  return isTimeZone(timeZone) ? timeZone : findOffsetAtInstant(Date.now(), undefined)
}

/** Tells whether a date lacks an offset from UTC. */
export const needsTimeZone = (text: string): boolean => typed.exec(text.normalize('NFKC').trim())?.[7] === undefined

export interface MomentOptions {
  /** This zone applies to a date without an offset from UTC. The default is the zone of this machine. */
  readonly timeZone?: string | undefined
  /** A day without a time means the start or the end of that day. */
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
  const time =
    hour === undefined ? { start: '00:00:00', end: '23:59:59' }[edge] : `${padToTwoDigits(hour)}:${minute}:${second}`
  const local = `${year}-${padToTwoDigits(month)}-${padToTwoDigits(day)}T${time}`
  // Date would turn 30 February into 2 March.
  if (new Date(`${local}Z`).toJSON()?.slice(0, 19) !== local) return undefined
  if (zone === undefined) return `${local}${findOffsetOfLocalTime(local, timeZone)}`
  const [, hours, minutes = '00'] = /^([+-]\d\d):?(\d\d)?$/.exec(zone) ?? []
  const moment = `${local}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`
  return Number.isNaN(Date.parse(moment)) ? undefined : moment
}
