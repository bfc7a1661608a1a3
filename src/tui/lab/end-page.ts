import { type CourseLab, isBehaviour, isOfQuestions } from '../../course/course.ts'
import type { Language } from '../../i18n/messages.ts'
import type { LabProgress } from '../../lab/study/progress.ts'
import type { MarkdownPage } from '../../markdown/render.ts'
import { wrapText } from '../../terminal/wrap.ts'
import { outcomeIcons } from '../frame/theme.ts'
import type { Entry } from './checklist.ts'

/** Whether each question that carries points was answered. The others are optional. */
export const hasAllAnswers = ({ quiz }: CourseLab, progress: LabProgress | undefined): boolean =>
  quiz.every(({ id, points }) => points === 0 || progress?.answers[id] !== undefined)

/** Whether there is nothing left to do in a lab: each check and experiment has passed, and the questions were answered. */
export const isComplete = (lab: CourseLab, progress: LabProgress | undefined): boolean =>
  progress?.state === 'passed' &&
  lab.checks.every(({ id }) => progress.passing.includes(id)) &&
  hasAllAnswers(lab, progress)

/** The end of a lab: what was built, what it has survived, and what comes next. */
export const endRows = (
  lab: CourseLab,
  next: CourseLab | undefined,
  entries: readonly Entry[],
  progress: LabProgress | undefined,
  { locale, messages }: Language,
  { columns, paint }: MarkdownPage
): readonly string[] => {
  const words = messages.tui.end
  const points = messages.cli.labs.points(progress?.pointsNow ?? 0, lab.points)
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' })
  const wrapped = (text: string): readonly string[] => wrapText(text, columns)
  const listed = (entry: Entry): readonly string[] => {
    const { sign, tone } = outcomeIcons.pass
    const at =
      isBehaviour(entry.definition) && entry.passedAt !== undefined ? time.format(new Date(entry.passedAt)) : ''
    const text = at === '' ? entry.title : words.at({ title: entry.title, time: at })
    if (paint.spoken) return wrapped(text)
    return wrapText(text, columns - 2).map((row, index) => `${index === 0 ? paint(tone, sign) : ' '} ${row}`)
  }
  const passed = entries.filter(
    ({ definition, outcome }) => outcome === 'pass' || progress?.passing.includes(definition.id)
  )
  const section = (title: string, some: readonly Entry[]): readonly string[] =>
    some.length === 0 ? [] : ['', paint('strong', title), ...some.flatMap(listed)]
  return [
    ...wrapped(isComplete(lab, progress) ? words.done(lab.title[locale]) : words.soFar(lab.title[locale])).map((row) =>
      paint('good', paint('strong', row))
    ),
    ...wrapped(points).map((row) => paint('quiet', row)),
    ...(next === undefined
      ? wrapped(words.last)
      : wrapped(words.next({ lab: next.title[locale], minutes: next.minutes })).map((row) => paint('accent', row))),
    ...(isOfQuestions(lab) ? ['', ...wrapped(lab.summary[locale])] : []),
    ...section(
      words.survived,
      passed.filter(({ definition }) => isBehaviour(definition))
    ),
    ...section(
      words.built,
      passed.filter(({ definition }) => !isBehaviour(definition))
    )
  ]
}
