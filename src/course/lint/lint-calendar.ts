// This module finds the plans that a course can hold, but that learners cannot follow.

import { findBuildMinutes } from '../challenge/challenge.ts'
import type { Course } from '../course.ts'
import { findExamChallenge, listExams } from '../grading/exam.ts'
import { findGroup, listGradedParts, listPartNames, type Part } from '../grading/parts.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import type { Places } from '../load/yaml.ts'

const isBefore = (first = '', second = ''): boolean => Date.parse(first) < Date.parse(second)

const lintDates = (course: Course, places: Places, report: ReportProblem): void => {
  const ownDates = Object.keys(course.file.grading?.late?.labs ?? {})
  const findPlace = (part: Part) => {
    const key = [part.id, findGroup(part)].find((name) => name && ownDates.includes(name))
    return places.of(['grading', 'late', ...(key ? ['labs', key] : ['due'])])
  }
  for (const part of listGradedParts(course).filter(({ kind }) => kind !== 'exam')) {
    const later = course.parts.findLast(({ id, due }) => part.needs.includes(id) && isBefore(part.due, due))
    if (isBefore(part.due, part.opens)) report(findPlace(part), { code: 'due-before-opening', part: part.id })
    else if (later) report(findPlace(part), { code: 'due-before-need', part: part.id, need: later.id })
  }
}

const lintExams = (course: Course, places: Places, report: ReportProblem): void => {
  const { opens = {}, late } = course.file.grading ?? {}
  for (const [index, exam] of listExams(course).entries()) {
    const needed = course.labs
      .filter(({ id }) => findExamChallenge(exam, id) === 'build')
      .reduce((sum, lab) => sum + (findBuildMinutes(lab, undefined) ?? 0), 0)
    const minutes = Math.min(exam.minutes, Math.round((Date.parse(exam.closes) - Date.parse(exam.opens)) / 60_000))
    if (minutes < needed)
      report(places.of(['grading', 'exams', index, 'minutes']), { code: 'exam-short', exam: exam.id, minutes, needed })
    for (const [key, dates] of [
      ['opens', opens],
      ['closes', late?.labs ?? {}]
    ] as const)
      if (isBefore(dates[exam.id], exam[key]) || isBefore(exam[key], dates[exam.id]))
        report(places.of(['grading', 'exams', index, key]), { code: 'two-dates', exam: exam.id, key })
  }
}

export const lintCalendar = (course: Course, places: Places, report: ReportProblem): void => {
  const { ungraded = [], grading } = course.file
  const names = listPartNames(course.parts)
  for (const [index, id] of ungraded.entries())
    if (!names.includes(id)) report(places.of(['ungraded', index]), describeUnknown('part', id, names))
  for (const id of Object.keys(grading?.late?.labs ?? {}))
    if (!names.includes(id)) report(places.ofKey(['grading', 'late', 'labs', id]), describeUnknown('part', id, names))
  if (course.assumedZone) report(places.ofKey(['grading']), { code: 'no-time-zone', zone: course.assumedZone })
  lintDates(course, places, report)
  lintExams(course, places, report)
}
