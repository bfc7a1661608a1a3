/** Formats minutes and seconds, such as `12:05`. */
export const formatElapsed = (milliseconds: number): string => {
  const seconds = Math.floor(Math.max(0, milliseconds) / 1000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

const units = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60]
] as const satisfies readonly (readonly [Intl.RelativeTimeFormatUnit, number])[]

/** Formats the time since `at` in words, in its largest whole unit. */
export const formatAge = (at: string, now: number, locale: string): string => {
  const seconds = Math.max(0, Math.floor((now - Date.parse(at)) / 1000))
  const [unit, length] = units.find(([, size]) => seconds >= size) ?? (['second', 1] as const)
  return new Intl.RelativeTimeFormat(locale).format(-Math.floor(seconds / length), unit)
}
