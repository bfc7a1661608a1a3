import type { Locale } from './locales.ts'

/** Words a number of minutes as days, hours and minutes. From one day on, the minutes are left out. */
export const formatDelay = (minutes: number, locale: Locale): string => {
  const [days, hours] = [Math.floor(minutes / 1440), Math.floor(minutes / 60) % 24]
  return new Intl.DurationFormat(locale, { style: 'long' }).format({
    days,
    hours,
    minutes: days > 0 ? 0 : minutes % 60
  })
}
