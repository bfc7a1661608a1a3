import { stripControl } from '../../base/text/control.ts'
import { version } from '../../base/version.ts'
import type { CheckReport, CheckResult } from '../../checks/judge/outcome.ts'
import type { FailedCheck } from '../../checks/wording/failure.ts'
import type { Course } from '../../course/course.ts'
import { findExam, narrowCourseToExam } from '../../course/grading/exam.ts'
import { removeExamFromId } from '../../course/grading/exam-ids.ts'
import { getOnlyItemId, getPartTitle } from '../../course/grading/parts.ts'
import type { Question } from '../../course/schema/question.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import type { Language, Locale, Messages } from '../../i18n/messages.ts'
import { type Credit, type Grade, joinGroups, type LabGrade } from '../../progress/score/grade.ts'
import { judgeRecordedAnswer, type RecordedAnswer } from '../../progress/score/recorded-answer.ts'
import { getLabId, listUnchecked } from '../finding.ts'

/** A graded item is one check or question, with its texts and evidence. */
export interface GradedItem extends Omit<Credit, 'wrongAnswer'>, FailedCheck, Pick<CheckResult, 'missingOn'> {
  readonly title: string
  readonly taskTitle?: string
  /** The student saw the wrong answer like this. The explanations say why the answer is wrong. */
  readonly answer?: string
  readonly explanations?: readonly string[]
  readonly durationMs?: number
  /** The id has the form `<lab>.<name>`. */
  readonly blockedBy?: string
  /** In an exam, this id names the blocking check as the learner has seen it. */
  readonly waitsFor?: string
}

export interface GradedLab extends LabGrade {
  readonly title: string
  readonly isExam?: true
  readonly items: readonly GradedItem[]
}

/** The document is a grade with texts in one language. `grade --json` prints it, and all other formats use it. */
export interface GradeDocument extends Grade {
  readonly version: 1
  /** This version of Quorate has made the grade. */
  readonly quorate: string
  readonly course: { readonly id: string; readonly title: string }
  readonly student?: string
  readonly at: string
  readonly durationMs: number
  /** These checks could not examine the controllers, so the grade is incomplete. */
  readonly unchecked?: readonly string[]
  readonly labs: readonly GradedLab[]
}

export interface DocumentInput extends Language {
  readonly grade: Grade
  readonly report: CheckReport
  readonly course: Course
  readonly values: Values
  readonly examValues?: Readonly<Record<string, Values>> | undefined
  readonly student?: string
  readonly at: string
}

/** Makes a document that has a lab for each part. */
export const buildDocument = (input: DocumentInput): GradeDocument => {
  const { grade, report, course, locale, student, at } = input
  return {
    version: 1,
    quorate: version,
    course: { id: course.file.id, title: course.file.title[locale] },
    ...(student === undefined ? {} : { student }),
    at,
    points: grade.points,
    possible: grade.possible,
    credit: grade.credit,
    durationMs: report.durationMs,
    ...(listUnchecked(report).length > 0 && { unchecked: listUnchecked(report) }),
    labs: grade.labs.map((graded) => describePart(graded, input))
  }
}

/** The formats of one grade list all drills as one lab, and all challenges as another. */
export const joinDocumentGroups = (document: GradeDocument, { drill, challenge }: Messages): GradeDocument => ({
  ...document,
  labs: joinGroups(document.labs).map(({ group, ...lab }) =>
    group ? { ...lab, title: group === 'drills' ? drill.title : challenge.title } : lab
  )
})

const describePart = (graded: LabGrade, input: DocumentInput): GradedLab => {
  const { course: whole, report, locale, messages } = input
  const exam = findExam(whole, graded.id)
  const course = exam ? narrowCourseToExam(whole, exam) : whole
  const values = input.examValues?.[graded.id] ?? input.values
  const results = report.labs.find(({ id }) => id === graded.id)?.checks ?? []
  const toOwnId = (id: string): string => (exam && removeExamFromId(exam.id, exam, id)) ?? id
  const items = graded.items.map(({ wrongAnswer, ...item }): GradedItem => {
    const id = toOwnId(item.id)
    if (item.kind === 'drill' || item.kind === 'challenge') {
      const part = course.parts.find((own) => getOnlyItemId(own) === id)
      return {
        ...item,
        title: part ? getPartTitle(part, input) : id,
        ...(item.kind === 'drill' && { observed: describeRun(item, messages) })
      }
    }
    const lab = course.labs.find((own) => own.id === getLabId(id))
    const question = item.kind === 'question' ? lab?.quiz.find((own) => own.id === nameOf(id)) : undefined
    const text = question?.question ?? lab?.checks.find((own) => own.id === nameOf(id))?.title
    const task = lab?.tasks.find((own) => item.task === (exam ? `${lab.id}-${own.id}` : own.id))
    const details = detailsOf(results.find((result) => result.id === item.id && item.kind === 'check'))
    return {
      ...item,
      title: text ? fillPlaceholders(text[locale], values) : item.id,
      ...(task && { taskTitle: fillPlaceholders(task.title[locale], values) }),
      ...(question && wrongAnswer && describeAnswer(question, wrongAnswer, values, locale, exam !== undefined)),
      ...details,
      ...(exam && details.blockedBy && { waitsFor: toOwnId(details.blockedBy) })
    }
  })
  const part = whole.parts.find(({ id }) => id === graded.id)
  const title = fillPlaceholders(part ? getPartTitle(part, input) : graded.id, input.values)
  return { ...graded, title, ...(exam && { isExam: true }), items }
}

/** The learner has already seen the explanation of a homework answer. An exam hides it, as it may tell the answer. */
const describeAnswer = (
  question: Question,
  recorded: RecordedAnswer,
  values: Values,
  locale: Locale,
  isExam: boolean
): Partial<GradedItem> => {
  const { chosen = [], explanations = [] } = judgeRecordedAnswer(question, recorded, values) ?? {}
  const answer =
    chosen.map((text) => fillPlaceholders(text[locale], values).trim()).join(' / ') ||
    stripControl(recorded.answer).slice(0, 200)
  return { answer, ...(!isExam && { explanations: explanations.map((text) => text[locale]) }) }
}

const nameOf = (id: string): string => id.slice(id.indexOf('.') + 1)

const describeRun = ({ drill }: Credit, { drill: words, cli }: Messages): string =>
  drill === undefined
    ? words.noRun
    : cli.sentences([
        words.review.verdicts[drill.verdict],
        words.outage(drill.outageMs),
        ...(drill.notes === undefined ? [] : [words.quoted(stripControl(drill.notes))])
      ])

const detailsOf = (result: CheckResult | undefined): Partial<GradedItem> => {
  if (result === undefined) return {}
  const {
    id: _id,
    task: _task,
    title: _title,
    outcome: _outcome,
    points: _points,
    possible: _possible,
    underWay: _underWay,
    ...details
  } = result
  return details
}
