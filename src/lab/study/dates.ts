import { isOptional } from '../../course/course.ts'
import { findDeadline, formatCourseDate } from '../../course/grading/due.ts'
import { findExam, isInExam } from '../../course/grading/exam.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Study } from './study.ts'

/** Finds the deadline of a lab for this learner. In a class, the briefing may extend the deadline. */
export const findOwnDeadline = ({ course, briefing }: Study, lab: string): string | undefined => {
  const usual = findDeadline(course.file.grading, lab)
  return usual && briefing && Object.hasOwn(briefing.due, lab) ? briefing.due[lab] : usual
}

/** Returns the note beside a lab in a list: why the lab is closed, that it does not count, or its dates. */
export const describeLabDate = (study: Study, lab: string, { messages, locale }: Language): string | undefined => {
  const [closure, due] = [study.closed.get(lab), findOwnDeadline(study, lab)]
  const shown = (date: string): string => formatCourseDate(date, study.course.file.grading, locale)
  if (study.briefing?.excused.includes(lab)) return messages.cli.labs.excused
  const exam = findExam(study.course, lab)
  if (exam) return messages.exam.period({ from: shown(exam.opens), to: shown(exam.closes) })
  if (closure?.why === 'not-yet') return messages.cli.labs.opens(shown(closure.until))
  if (closure) return closure.why === 'exam' ? messages.cli.labs.inExam : messages.workspace.afterExam
  if (study.exam?.labs.includes(lab)) return undefined
  if (isOptional(study.course, lab) && !isInExam(study.course, lab)) return messages.cli.labs.optional
  return due && messages.cli.labs.due(shown(due))
}
