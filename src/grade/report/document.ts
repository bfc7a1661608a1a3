import type { CheckReport, CheckResult } from '../../check/outcome.ts'
import { version } from '../../common/version.ts'
import { listLabChallenges } from '../../course/challenge/challenge.ts'
import { getChallengeName } from '../../course/challenge/kinds.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { findExam, findOpenBookExam, listGradedLabs } from '../../course/grading/exam.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import type { Question } from '../../course/schema/question.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import type { FailedCheck } from '../../failure/failure.ts'
import type { Locale, Messages } from '../../i18n/messages.ts'
import { drillsPart } from '../../score/drills.ts'
import { type Credit, challengesPart, type Grade, type LabGrade } from '../../score/grade.ts'
import { judgeRecordedAnswer, type RecordedAnswer } from '../../score/recorded-answer.ts'
import { stripControl } from '../../text/control.ts'
import { listUnchecked } from '../finding.ts'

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

interface DrillTexts {
  readonly all: readonly Drill[]
  readonly messages: Messages
}

export interface DocumentInput {
  readonly grade: Grade
  readonly report: CheckReport
  readonly course: Course
  readonly values: Values
  readonly examValues?: Readonly<Record<string, Values>> | undefined
  readonly locale: Locale
  /** Graded drills and challenges take their texts from here. */
  readonly drills?: DrillTexts
  readonly student?: string
  readonly at: string
}

export const buildDocument = ({
  grade,
  report,
  course,
  values,
  examValues,
  locale,
  drills,
  student,
  at
}: DocumentInput): GradeDocument => ({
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
  labs: grade.labs.flatMap((graded): readonly GradedLab[] => {
    const lab = [...course.labs, ...listGradedLabs(course)].find(({ id }) => id === graded.id)
    if (lab === undefined && graded.id === challengesPart && drills)
      return [withChallengeTitles(graded, course, drills.messages)]
    if (lab === undefined)
      return graded.id === drillsPart && drills !== undefined ? [drillsOf(graded, drills, locale)] : []
    const results = report.labs.find(({ id }) => id === lab.id)?.checks ?? []
    const exam = findExam(course, lab.id)
    const ofDrills =
      drills && drillsOf({ ...graded, items: graded.items.filter(({ kind }) => kind === 'drill') }, drills, locale)
    const isExam = exam !== undefined || findOpenBookExam(course.file.grading) !== undefined
    const ownValues = examValues?.[lab.id] ?? values
    const items = graded.items.map(({ wrongAnswer, ...item }): GradedItem => {
      const task = lab.tasks.find(({ id }) => id === item.task)
      const question = lab.quiz.find(({ id }) => id === nameOf(item.id))
      const details = detailsOf(results.find(({ id }) => id === item.id && item.kind === 'check'))
      const waitsFor = exam && details.blockedBy && idBeforeExam(course, exam, details.blockedBy)
      const own = {
        ...item,
        title: titleOf(lab, item, ownValues, locale),
        ...(task && { taskTitle: fillPlaceholders(task.title[locale], ownValues) }),
        ...(question && wrongAnswer && describeAnswer(question, wrongAnswer, ownValues, locale, isExam)),
        ...details,
        ...(waitsFor && { waitsFor })
      }
      return ofDrills?.items.find(({ id }) => id === item.id) ?? own
    })
    return [{ ...graded, title: fillPlaceholders(lab.title[locale], values), ...(isExam && { isExam }), items }]
  })
})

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

/** Returns `galera.running` for `midterm.galera-running`. */
const idBeforeExam = ({ labs }: Course, exam: ScheduledExam, id: string): string | undefined =>
  labs
    .flatMap((lab) => lab.checks.map((check) => [lab.id, check.id]))
    .find((parts) => id === `${exam.id}.${parts.join('-')}`)
    ?.join('.')

const drillsOf = (graded: LabGrade, { all, messages }: DrillTexts, locale: Locale): GradedLab => {
  const words = messages.drill
  const observedOf = ({ drill }: Credit): string =>
    drill === undefined
      ? words.noRun
      : messages.cli.sentences([
          words.review.verdicts[drill.verdict],
          words.outage(drill.outageMs),
          ...(drill.notes === undefined ? [] : [words.quoted(stripControl(drill.notes))])
        ])
  const items = graded.items.map((item) => ({
    ...item,
    title: all.find(({ id }) => id === nameOf(item.id))?.title[locale] ?? item.id,
    observed: observedOf(item)
  }))
  return { ...graded, title: words.title, items }
}

const withChallengeTitles = (graded: LabGrade, { labs }: Course, { challenge: words }: Messages): GradedLab => {
  const titles = new Map(
    labs.flatMap(listLabChallenges).map((challenge) => [getChallengeName(challenge), words.name(challenge)])
  )
  const items = graded.items.map((item) => ({ ...item, title: titles.get(nameOf(item.id)) ?? item.id }))
  return { ...graded, title: words.title, items }
}

const titleOf = (lab: CourseLab, { id, kind }: Credit, values: Values, locale: Locale): string => {
  const text =
    kind === 'check'
      ? lab.checks.find((check) => check.id === nameOf(id))?.title
      : lab.quiz.find((question) => question.id === nameOf(id))?.question
  return text === undefined ? id : fillPlaceholders(text[locale], values)
}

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
