import type { Remark } from '../../checks/judge/outcome.ts'
import { layOutRemarks } from '../../checks/wording/remark-rows.ts'
import { type CourseLab, isExperiment, isOfQuestions } from '../../course/course.ts'
import type { Language } from '../../i18n/messages.ts'
import type { LabProgress } from '../../progress/score/progress.ts'
import type { NextLab } from '../../progress/study/next-lab.ts'
import type { MarkdownPage } from '../../render/markdown/render.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { type Icon, outcomeIcons } from '../frame/theme.ts'
import { type Entry, type Group, listEntries } from './checklist.ts'

/** Tells whether each question that carries points was answered. The other questions are optional. */
export const hasAllAnswers = ({ quiz }: CourseLab, progress: LabProgress | undefined): boolean =>
  quiz.every(({ id, points }) => points === 0 || progress?.answers[id] !== undefined)

/** Tells whether each check and experiment of a lab has passed, and the questions were answered. */
export const isComplete = (lab: CourseLab, progress: LabProgress | undefined): boolean =>
  progress?.state === 'passed' &&
  lab.checks.every(({ id }) => progress.passing.includes(id)) &&
  hasAllAnswers(lab, progress)

/** Draws the end of a lab: what is left, what was built, what the cluster has survived, and what comes next. */
export const drawEnd = (
  lab: CourseLab,
  next: NextLab | undefined,
  groups: readonly Group[],
  progress: LabProgress | undefined,
  { locale, messages }: Language,
  { columns, paint }: MarkdownPage,
  remarks: readonly Remark[] = [],
  offersChallenge = false
): readonly string[] => {
  const words = messages.tui.end
  const points = messages.cli.labs.points(progress?.pointsNow ?? 0, lab.points)
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' })
  const wrapped = (text: string): readonly string[] => wrapText(text, columns)
  const item = (text: string, { sign, tone }: Icon): readonly string[] =>
    paint.spoken
      ? wrapped(text)
      : wrapText(text, columns - 2).map((row, index) => `${index === 0 ? paint(tone, sign) : ' '} ${row}`)
  const listed = (entry: Entry): readonly string[] => {
    const at =
      isExperiment(entry.definition) && entry.passedAt !== undefined ? time.format(new Date(entry.passedAt)) : ''
    const text = at === '' ? entry.title : words.at({ title: entry.title, time: at })
    return item(text, outcomeIcons.pass)
  }
  const hasPassed = ({ definition, outcome }: Entry): boolean =>
    outcome === 'pass' || progress?.passing.includes(definition.id) === true
  const passed = listEntries(groups).filter(hasPassed)
  const openTasks = groups.flatMap((group) => {
    const open = group.entries.filter((entry) => !hasPassed(entry))
    const experiments = open.filter(({ definition }) => isExperiment(definition)).length
    const parts = [
      ...(open.length > experiments ? [words.checks(open.length - experiments)] : []),
      ...(experiments > 0 ? [words.experiments(experiments)] : [])
    ]
    return parts.length === 0 ? [] : [messages.tui.spoken.row(group.title, messages.tui.spoken.list(parts))]
  })
  const questions = lab.quiz.filter(({ id, points }) => points > 0 && progress?.answers[id] === undefined).length
  const left = isComplete(lab, progress) ? [] : [...openTasks, ...(questions > 0 ? [words.questions(questions)] : [])]
  const section = (title: string, some: readonly Entry[]): readonly string[] =>
    some.length === 0 ? [] : ['', paint('strong', title), ...some.flatMap(listed)]
  const offer = next && words.next({ lab: next.lab.title[locale], minutes: next.lab.minutes })
  const optional = next?.optional.map(({ title }) => title[locale]) ?? []
  const onward = [
    ...(offer === undefined ? wrapped(words.last) : wrapped(offer).map((row) => paint('accent', row))),
    ...(optional.length === 0 ? [] : wrapped(words.optional)),
    ...optional.flatMap((title) => item(title, outcomeIcons['not-yet']))
  ]
  return [
    ...wrapped(isComplete(lab, progress) ? words.done(lab.title[locale]) : words.soFar(lab.title[locale])).map((row) =>
      paint('good', paint('strong', row))
    ),
    ...wrapped(points).map((row) => paint('quiet', row)),
    ...(left.length === 0 ? onward : []),
    ...(isOfQuestions(lab) ? ['', ...wrapped(lab.summary[locale])] : []),
    ...(left.length === 0 ? [] : ['', paint('strong', words.left)]),
    ...left.flatMap((text) => item(text, outcomeIcons['not-yet'])),
    ...(left.length === 0 ? [] : ['', ...onward]),
    ...(offersChallenge && progress?.state === 'passed'
      ? ['', ...wrapped(messages.challenge.inUi.offer).map((row) => paint('accent', row))]
      : []),
    ...(remarks.length === 0 ? [] : ['', ...layOutRemarks(remarks, { messages, columns, paint })]),
    ...section(
      words.survived,
      passed.filter(({ definition }) => isExperiment(definition))
    ),
    ...section(
      words.built,
      passed.filter(({ definition }) => !isExperiment(definition))
    )
  ]
}
