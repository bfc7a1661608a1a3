// This module reads and formats the dates of a course.

import type { Locale } from '../../i18n/messages.ts'
import type { Grading } from '../schema/course.ts'
import { getOwnTimeZone, type MomentOptions, needsTimeZone, parseMoment } from './moment.ts'

/** Finds the deadline of a lab, if the course has deadlines. */
export const findDeadline = (grading: Grading | undefined, lab: string): string | undefined =>
  grading?.late && (Object.hasOwn(grading.late.labs, lab) ? grading.late.labs[lab] : grading.late.due)

/** Uses the course's time zone, or else this machine's. The zone is named, because it may not be the learner's. */
export const formatCourseDate = (date: string | number, grading: Grading | undefined, locale: Locale): string =>
  new Date(date).toLocaleString(locale, {
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
    timeZone: grading?.timeZone,
    timeZoneName: 'short'
  })

/** Gives all dates an offset from UTC. `assumedZone` is this machine's zone, if a date had to be read in it. */
export const addDateOffsets = (written: Grading): { readonly grading: Grading; readonly assumedZone?: string } => {
  const { timeZone, late, opens, exams } = written
  let isAssumed = false
  const read = (text: string, day: MomentOptions['day'] = 'end'): string => {
    isAssumed ||= timeZone === undefined && needsTimeZone(text)
    return parseMoment(text, { timeZone, day }) ?? text
  }
  const readAll = (dates: Readonly<Record<string, string>>, day?: MomentOptions['day']) =>
    Object.fromEntries(Object.entries(dates).map(([lab, text]) => [lab, read(text, day)]))
  const grading: Grading = {
    ...written,
    ...(late && { late: { ...late, due: read(late.due), labs: readAll(late.labs) } }),
    ...(opens && { opens: readAll(opens, 'start') }),
    ...(exams && {
      exams: exams.map((exam) =>
        exam.openBook ? exam : { ...exam, opens: read(exam.opens, 'start'), closes: read(exam.closes) }
      )
    })
  }
  return isAssumed ? { grading, assumedZone: getOwnTimeZone() } : { grading }
}
