// This module makes the table of `quorate course`: each graded part with its dates, points and share of the grade.

import { stripControl } from '../../base/text/control.ts'
import type { Course } from '../../course/course.ts'
import { findDeadline, formatCourseDate } from '../../course/grading/due.ts'
import { getPartTitle, listGradedParts, sortByLab } from '../../course/grading/parts.ts'
import type { Language } from '../../i18n/messages.ts'
import { extractAllowance } from '../../progress/score/reductions.ts'
import { sumTotal } from '../../progress/score/total.ts'
import type { Briefing } from '../../progress/store/classroom.ts'
import { measureWidth } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { CliContext } from '../context.ts'
import { formatTable } from '../output/table.ts'

/** Lists the parts by their deadlines. `share` is in percent. @param briefing has the exceptions of a desk's learner */
export const buildCalendar = (course: Course, language: Language, briefing?: Briefing) => {
  const { possible: points } = sumTotal(course, () => 0, briefing?.excused)
  const extensions = extractAllowance(briefing)?.due
  const parts = sortByLab(listGradedParts(course), course)
    .filter(({ id }) => !briefing?.excused.includes(id))
    .map((part) => ({
      id: part.id,
      kind: part.kind,
      title: stripControl(getPartTitle(part, language)),
      opens: part.opens,
      due: findDeadline(part, extensions),
      points: part.points,
      share: points === 0 ? 0 : Math.round((1000 * part.points) / points) / 10
    }))
  const timeOf = ({ due = '' }: (typeof parts)[number]): number => Date.parse(due) || 0
  return { points, parts: parts.toSorted((first, second) => timeOf(first) - timeOf(second)) }
}

const alignRight = (cells: readonly string[]): readonly string[] => {
  const width = Math.max(...cells.map(measureWidth))
  return cells.map((cell) => ' '.repeat(width - measureWidth(cell)) + cell)
}

export const formatCalendar = (
  { messages, locale, paint, columns }: CliContext,
  course: Course,
  { points, parts }: ReturnType<typeof buildCalendar>
): readonly string[] => {
  const words = messages.course.calendar
  const { grading } = course.file
  const listDates = (key: 'opens' | 'due'): readonly (readonly string[])[] =>
    parts.some((part) => part[key])
      ? [[words[key], ...parts.map(({ [key]: date }) => (date ? formatCourseDate(date, grading, locale) : '-')), '']]
      : []
  const table = [
    [words.part, ...parts.map(({ id }) => id), words.total],
    ...listDates('opens'),
    ...listDates('due'),
    alignRight([words.points, ...parts.map((part) => String(part.points)), String(points)]),
    alignRight([words.share, ...parts.map(({ share }) => `${share.toFixed(1)}%`), points === 0 ? '' : '100.0%'])
  ]
  const rows = formatTable(
    Array.from({ length: parts.length + 2 }, (_, row) => table.map((column) => column[row] ?? ''))
  )
  const ungraded = course.parts.flatMap(({ id, kind, isGraded }) => (kind === 'lab' && !isGraded ? id : []))
  const notes = [
    ...(grading?.late ? [words.late(grading.late)] : []),
    ...(ungraded.length > 0 ? [words.ungraded(messages.check.list(ungraded))] : []),
    ...(course.assumedZone ? [words.assumedZone(course.assumedZone)] : [])
  ]
  return [
    ...rows.map((row, index) => (index === 0 || index === rows.length - 1 ? paint('strong', row) : row)),
    ...notes.flatMap((note) => wrapText(note, columns))
  ]
}
