// This module makes the rows of a learner's list, for `labs` and the terminal UI. The rows add up to the total.

import { findDeadline, formatCourseDate } from '../../course/grading/due.ts'
import { type Part, sortByLab } from '../../course/grading/parts.ts'
import type { Language } from '../../i18n/messages.ts'
import { extractAllowance } from '../score/reductions.ts'
import { createPresentCredits } from '../score/total.ts'
import type { Study } from './study.ts'

/** This part has the deadline of one learner. In a class, the briefing may extend a deadline. */
export interface OwnPart extends Part {
  /** A hand-in would get this credit now. */
  readonly credit: number
  /** The value is false for an optional lab and for an excused part, which are not in the total. */
  readonly isCounted: boolean
}

/** Lists all labs, each with the challenges and drills that follow it and have points, and then the exams. */
export const listOwnParts = (study: Study): readonly OwnPart[] => {
  const { course, briefing, exam, whole } = study
  const findCredit = createPresentCredits({ ...study, exams: whole.exams })
  const extensions = extractAllowance(briefing)?.due
  const listed = course.parts.filter(({ kind, isGraded }) => isGraded || kind === 'lab')
  return sortByLab(listed, course).map((part) => {
    // A lab of the running exam shows the points that it has in the exam.
    const examLab = exam?.labs.includes(part.id) ? course.labs.find(({ id }) => id === part.id) : undefined
    return {
      ...part,
      points: examLab?.points ?? part.points,
      due: findDeadline(part, extensions),
      credit: findCredit(part),
      isCounted: examLab !== undefined || (part.isGraded && !briefing?.excused.includes(part.id))
    }
  })
}

/** Returns the note beside a part in a list: why the part is closed, that it does not count, or its dates. */
export const describePartDate = (study: Study, part: OwnPart, { messages, locale }: Language): string | undefined => {
  const { id, kind, opens, due, isGraded } = part
  const closure = study.closed.get(id)
  const shown = (date: string): string => formatCourseDate(date, study.course.file.grading, locale)
  if (study.briefing?.excused.includes(id)) return messages.cli.labs.excused
  if (closure?.why === 'not-yet') return messages.cli.labs.opens(shown(closure.until))
  if (closure) return closure.why === 'exam' ? messages.cli.labs.inExam : messages.workspace.afterExam
  if (kind === 'exam' && opens && Date.now() < Date.parse(opens)) return messages.cli.labs.opens(shown(opens))
  if (kind === 'exam') return due && messages.exam.closes(shown(due))
  if (study.exam?.labs.includes(id)) return undefined
  return isGraded ? due && messages.cli.labs.due(shown(due)) : messages.cli.labs.optional
}

/** Returns the title of a row. A challenge stands below its lab, so its title does not repeat the lab. */
export const describePartTitle = ({ kind, title }: Part, { messages, locale }: Language): string =>
  kind === 'lab' ? title[locale] : messages.cli.labs.parts[kind](title[locale])
