const typed =
  /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?:[T ]+(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)?)? *(Z|UTC|[+-]\d\d(?::?\d\d)?)?$/i

/** An abbreviation can mean several zones: CST is China or Chicago. And `Etc/GMT+8` is eight hours behind UTC. */
const ambiguousZone = /^(?:[a-z]{2}t|etc\/gmt[+-][1-9]\d?)$/i

/** Tells whether a name means exactly one time zone. */
export const isTimeZone = (timeZone: string): boolean => {
  if (ambiguousZone.test(timeZone)) return false
  try {
    new Intl.DateTimeFormat('en', { timeZone })
    return true
  } catch {
    return false
  }
}

/** Returns the time zone of this machine, in a form that `course.yaml` accepts. */
export const getOwnTimeZone = (): string => {
  const { timeZoneId, offset } = Temporal.Now.zonedDateTimeISO()
  return isTimeZone(timeZoneId) ? timeZoneId : offset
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
 * Reads a date as people type it, year first. A time that summer time skips means the same time after the change.
 * @returns the form of ISO 8601 with an offset, or undefined
 */
export const parseMoment = (text: string, { timeZone, day: edge = 'end' }: MomentOptions = {}): string | undefined => {
  const [, year, month, day, hour, minute, second = '0', offset] = typed.exec(text.normalize('NFKC').trim()) ?? []
  const zone = offset?.replace(/^z$/i, 'UTC') ?? timeZone ?? Temporal.Now.timeZoneId()
  try {
    const date = new Temporal.PlainDate(Number(year), Number(month), Number(day))
    const plainTime =
      hour === undefined ? undefined : new Temporal.PlainTime(Number(hour), Number(minute), Number(second))
    // A day with a change of the clocks can have its last hour twice, so its end is found from the next day.
    const moment =
      plainTime || edge === 'start'
        ? date.toZonedDateTime({ timeZone: zone, plainTime })
        : date.add({ days: 1 }).toZonedDateTime(zone).subtract({ seconds: 1 })
    return moment.toString({ timeZoneName: 'never' })
  } catch {
    return undefined
  }
}
