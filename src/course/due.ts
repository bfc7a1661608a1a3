import type { Locale } from '../i18n/messages.ts'
import type { Grading } from './schema.ts'

/** The deadline of a lab, if the course has deadlines. */
export const dueOf = (grading: Grading | undefined, lab: string): string | undefined =>
  grading?.late && (Object.hasOwn(grading.late.labs, lab) ? grading.late.labs[lab] : grading.late.due)

/** In the time zone of this machine, and with its name: that of a desk may not be the learner's. */
export const shownDue = (due: string, locale: Locale): string =>
  new Date(due).toLocaleString(locale, {
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
    timeZoneName: 'short'
  })
