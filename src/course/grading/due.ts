// This module reads and formats the dates of a course.

import { join } from 'node:path'
import { callError } from '../../base/errors.ts'
import type { Locale } from '../../i18n/messages.ts'
import type { Course } from '../course.ts'
import type { Grading } from '../schema/course.ts'
import { getOwnTimeZone, type MomentOptions, needsTimeZone, parseMoment } from './moment.ts'
import type { Part } from './part.ts'

export const findLatestDate = (dates: readonly (string | undefined)[]): string | undefined =>
  dates
    .filter((date) => date !== undefined)
    .toSorted((first, second) => Date.parse(first) - Date.parse(second))
    .at(-1)

/**
 * Finds the deadline of a part for one student. An extension for a lab also moves the parts that need this lab.
 * @param extensions has the student's own deadlines, by the id of the part
 */
export const findDeadline = (
  { id, needs, due }: Pick<Part, 'id' | 'needs' | 'due'>,
  extensions?: ReadonlyMap<string, string>
): string | undefined =>
  due && extensions?.size
    ? (extensions.get(id) ?? findLatestDate([due, ...needs.map((lab) => extensions.get(lab))]))
    : due

/** Uses the course's time zone, or else this machine's. The zone is named, because it may not be the learner's. */
export const formatCourseDate = (date: string | number, grading: Grading | undefined, locale: Locale): string =>
  new Date(date).toLocaleString(locale, {
    // A term may reach into the next year, and still needs no year.
    year: Math.abs(new Date(date).getFullYear() - new Date().getFullYear()) > 1 ? 'numeric' : undefined,
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
    timeZone: grading?.timeZone,
    timeZoneName: 'short'
  })

/** @throws call error `time-zone-missing`, because the grade would depend on the machine that computes it */
export const requireTimeZone = ({ folder, assumedZone }: Pick<Course, 'folder' | 'assumedZone'>): void => {
  if (assumedZone) throw callError('time-zone-missing', { file: join(folder, 'course.yaml'), zone: assumedZone })
}

/** Gives all dates an offset from UTC. `assumedZone` is this machine's zone, if a date had to be read in it. */
export const addDateOffsets = (written: Grading): { readonly grading: Grading; readonly assumedZone?: string } => {
  const { timeZone, late, opens, exams } = written
  let isAssumed = false
  const read = (text: string, day: MomentOptions['day'] = 'end'): string => {
    isAssumed ||= timeZone === undefined && needsTimeZone(text)
    return parseMoment(text, { timeZone, day }) ?? text
  }
  const readAll = (dates: Readonly<Record<string, string>>, day?: MomentOptions['day']) =>
    Object.fromEntries(Object.entries(dates).map(([part, text]) => [part, read(text, day)]))
  const grading: Grading = {
    ...written,
    ...(late && { late: { ...late, due: read(late.due), labs: readAll(late.labs) } }),
    ...(opens && { opens: readAll(opens, 'start') }),
    ...(exams && {
      exams: exams.map((exam) => ({ ...exam, opens: read(exam.opens, 'start'), closes: read(exam.closes) }))
    })
  }
  return isAssumed ? { grading, assumedZone: getOwnTimeZone() } : { grading }
}
