// This module reads what `errors.sh` prints about the last starts of the broker.

interface Message {
  /** The time is in seconds since 1970. */
  readonly at: number
  /** This Erlang process wrote the message. */
  readonly process: string
  readonly text: string
}

const bootFailed = /^BOOT FAILED =+ /

/** The broker prints this text around the reason: an introduction, and places in its code. */
const around = /^BOOT FAILED =+ (?:(?:Error|Exception) during startup: )?| [a-z_]+:[\w$/<>-]+\/\d+, line \d+.*$/g

const maxMessages = 4

/**
 * Reads the broker's message about its last failed start: the errors of the process that gave up, or else the reason
 * that it gave at its end, or else what the start script printed.
 * @param now is in seconds since 1970
 * @param startedAgo is the number of seconds since the last start
 */
export const readStartErrors = (lines: readonly string[], now: number, startedAgo: number): readonly string[] => {
  // Two seconds are added, as the log and systemd round their times. An automatic restart may just have begun.
  const since = now - startedAgo - 2
  const messages = lines.flatMap(readMessage)
  const failure = messages
    .filter(({ at, text }) => bootFailed.test(text) && at >= since - 60)
    .reduce<Message | undefined>((last, one) => (last === undefined || one.at >= last.at ? one : last), undefined)
  const written = Number(lines.find((line) => /^file \d{1,12}$/.test(line))?.slice(5) ?? 0)
  const last = lines.findLast((line) => line !== '') ?? ''
  // A line that begins with a path is from the start script, which came no further.
  if (written >= since - 60 && last.startsWith('/')) return [shorten(last)]
  if (failure === undefined) return []
  const before = messages.filter(
    ({ at, process, text }) =>
      process === failure.process && at < failure.at && at > failure.at - 8 && !/^supervisor:/.test(text)
  )
  return (before.length > 0 ? before : [failure]).slice(0, maxMessages).map(({ text }) => shorten(text))
}

const shorten = (text: string): string => text.replaceAll(around, '').replaceAll(/\s+/g, ' ').trim().slice(0, 400)

const readMessage = (line: string): readonly Message[] => {
  const { day, time, process, text } =
    /^(?<day>\d{4}-\d\d-\d\d) (?<time>\d\d:\d\d:\d\d\.\d+[+-]\d\d:\d\d) (?<process><[\d.]+>) (?<text>.*)$/.exec(line)
      ?.groups ?? {}
  if (day === undefined || process === undefined || text === undefined || text.trim() === '') return []
  return [{ at: Date.parse(`${day}T${time}`) / 1000, process, text: text.trim() }]
}
