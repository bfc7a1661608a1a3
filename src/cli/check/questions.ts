import type { CheckReport, LabResult } from '../../checks/judge/outcome.ts'
import { reportLabs } from '../../checks/judge/report.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import type { Study } from '../../progress/study/study.ts'
import type { CliContext } from '../context.ts'

const buildQuestionResult = ({ progress }: Study, { id, points: possible }: CourseLab): LabResult => {
  const at = progress.get(id)
  return { id, outcome: at?.state === 'passed' ? 'pass' : 'not-yet', points: at?.points ?? 0, possible, checks: [] }
}

/** Adds the labs of questions to a report, in the order of `labs`. Their results come from the journal. */
export const addQuestionLabs = (labs: readonly CourseLab[], study: Study, report?: CheckReport): CheckReport =>
  reportLabs(
    labs.flatMap((lab) => {
      const checked = report?.labs.find(({ id }) => id === lab.id)
      return isOfQuestions(lab) ? [buildQuestionResult(study, lab)] : checked === undefined ? [] : [checked]
    }),
    report?.durationMs ?? 0
  )

/** Formats the learner's progress in a lab of questions, task by task. */
export const formatStanding = (
  context: CliContext,
  { progress, values, exam }: Study,
  lab: CourseLab,
  isOwn = true
): string => {
  const { messages, paint } = context
  const localization = new Localization({ ...context, values })
  const texts = messages.cli.questions
  const at = progress.get(lab.id)
  const countOf = (questions: CourseLab['quiz']): readonly [right: number, of: number] => [
    questions.filter(({ id }) => at?.understood.includes(id)).length,
    questions.length
  ]
  const tasks = lab.tasks.map(({ id, title }) => {
    const [right, of] = countOf(lab.quiz.filter(({ task }) => task === id))
    return `  ${paint(right === of ? 'good' : 'quiet', `${right}/${of}`)}  ${localization.text(title)}`
  })
  const [right, of] = countOf(lab.quiz)
  const sum = exam
    ? messages.exam.answered(right, of)
    : texts.standing({ right, of, points: at?.pointsNow ?? 0, possible: lab.points })
  return [
    `${paint('strong', lab.id)}  ${localization.text(lab.title)}`,
    '',
    ...tasks,
    '',
    right === of ? paint('good', sum) : messages.cli.sentences([sum, ...(isOwn ? [texts.left(lab.id)] : [])])
  ].join('\n')
}
