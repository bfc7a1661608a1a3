const typed =
  /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?:[T ]+(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)?)? *(Z|UTC|[+-]\d\d(?::?\d\d)?)?$/i

const two = (number: string | number): string => String(number).padStart(2, '0')

const offsetOf = (minutes: number): string =>
  `${minutes < 0 ? '-' : '+'}${two(Math.floor(Math.abs(minutes) / 60))}:${two(Math.abs(minutes) % 60)}`

/**
 * Reads a date as people type it, year first. A day alone means its end. Without an offset from UTC it is in the time zone of
 * this machine.
 * @returns the form of ISO 8601 with an offset, or undefined
 */
export const momentOf = (text: string): string | undefined => {
  const [, year, month = '', day = '', hour, minute = '59', second, zone] =
    typed.exec(text.normalize('NFKC').trim()) ?? []
  if (year === undefined) return undefined
  const local = `${year}-${two(month)}-${two(day)}T${two(hour ?? 23)}:${minute}:${second ?? (hour === undefined ? '59' : '00')}`
  // Date would turn 30 February into 2 March.
  if (new Date(`${local}Z`).toJSON()?.slice(0, 19) !== local) return undefined
  if (zone === undefined) return `${local}${offsetOf(-new Date(local).getTimezoneOffset())}`
  const [, hours, minutes = '00'] = /^([+-]\d\d):?(\d\d)?$/.exec(zone) ?? []
  const moment = `${local}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`
  return Number.isNaN(Date.parse(moment)) ? undefined : moment
}
