import { type SectionOutput, splitLines } from '../../probe.ts'

export interface LogLine {
  readonly secondsAgo: number
  readonly text: string
}

/** This shell text prints the current time in the format of the logs. */
export const logClock = "date '+now %b %d %H:%M:%S'"

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** Converts a time such as `Nov 22 13:17:19` to seconds. The logs name no year, so one fixed leap year is used. */
const secondsOf = (text: string): number | undefined => {
  const [, month = '', day, hours, minutes, seconds] = /^(\w{3}) +(\d{1,2}) (\d\d):(\d\d):(\d\d)/.exec(text) ?? []
  const at = months.indexOf(month)
  return at < 0 ? undefined : Date.UTC(2024, at, Number(day), Number(hours), Number(minutes), Number(seconds)) / 1000
}

/**
 * Reads the current time and the lines of a log after it. The result is undefined without the time. A line that seems
 * to be from the future is from last year, and is left out.
 */
export const readLog = ({ output }: SectionOutput): readonly LogLine[] | undefined => {
  const [first = '', ...lines] = splitLines(output)
  const now = first.startsWith('now ') ? secondsOf(first.slice(4)) : undefined
  if (now === undefined) return undefined
  return lines.flatMap((text) => {
    const at = secondsOf(text)
    return at === undefined || at > now ? [] : [{ secondsAgo: now - at, text }]
  })
}
