import type { Course, CourseLab } from '../../course/course.ts'
import { findExam, narrowCourseToExam } from '../../course/grading/exam.ts'
import { addExamToId } from '../../course/grading/exam-ids.ts'
import { getOnlyItemId, getPartTitle, listGradedParts, type Part } from '../../course/grading/parts.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Credit } from './grade.ts'

/** An item is a check, a question, a drill or a challenge. Its title still has the placeholders of values. */
export interface PartItem extends Pick<Credit, 'id' | 'kind'> {
  readonly title: string
  readonly points: number
}

/** A titled part is a column of a table of grades. */
export interface TitledPart extends Omit<Part, 'title'> {
  readonly title: string
  readonly items: readonly PartItem[]
}

const listLabItems = ({ id: lab, checks, quiz }: CourseLab, { locale }: Language): readonly PartItem[] => [
  ...checks.map(({ id, title, points }) => ({
    id: `${lab}.${id}`,
    kind: 'check' as const,
    title: title[locale],
    points
  })),
  ...quiz.map(({ id, question, points }) => ({
    id: `${lab}.${id}`,
    kind: 'question' as const,
    title: question[locale],
    points
  }))
]

const listItems = (course: Course, part: Part, language: Language): readonly PartItem[] => {
  if (part.kind === 'lab') return course.labs.flatMap((lab) => (lab.id === part.id ? listLabItems(lab, language) : []))
  if (part.kind !== 'exam') {
    const kind = part.kind === 'drill' ? 'drill' : 'challenge'
    return [{ id: getOnlyItemId(part), kind, title: getPartTitle(part, language), points: part.points }]
  }
  const exam = findExam(course, part.id)
  const during = exam && narrowCourseToExam(course, exam)
  const items = during?.parts.flatMap((own) => listItems(during, own, language)) ?? []
  return items.map((item) => ({ ...item, id: addExamToId(part.id, item.id) }))
}

/** Lists all parts of the grade of a course. Every maximum that Quorate shows is the sum of their points. */
export const listTitledParts = (course: Course, language: Language): readonly TitledPart[] =>
  listGradedParts(course).map((part) => ({
    ...part,
    title: getPartTitle(part, language),
    items: listItems(course, part, language)
  }))
