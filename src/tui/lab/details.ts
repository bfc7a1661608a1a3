import { formatElapsed } from '../../base/text/elapsed.ts'
import { selectStepsOfResult } from '../../checks/judge/experiment.ts'
import { getShownOutcome } from '../../checks/judge/task-state.ts'
import { describeFailure } from '../../checks/wording/failure.ts'
import { layOutFailure } from '../../checks/wording/rows.ts'
import type { Lesson } from '../../course/course.ts'
import { isExperiment } from '../../course/course.ts'
import { findNextHint } from '../../course/lesson/hints.ts'
import type { ExperimentCheck } from '../../course/schema/check.ts'
import type { TaskDefinition } from '../../course/schema/lab.ts'
import { fillPlaceholders as fillIn, type Values } from '../../course/variables.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { type MarkdownPage, renderMarkdown } from '../../render/markdown/render.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { paintRow, wrapSpans, wrapText } from '../../render/terminal/wrap.ts'
import { outcomeIcons, stepIcons } from '../frame/theme.ts'
import type { Entry } from './checklist.ts'
import type { RunningExperiment } from './experiment.ts'

/** Sets up how Markdown is rendered. A screen reader gets words in place of colours and indents. */
export const makeUiPage = (columns: number, paint: Paint, { tui }: Messages): MarkdownPage =>
  paint.spoken ? { columns, paint, spoken: tui.spoken } : { columns, paint, longCode: 'marked' }

/** Puts a title above some rows. Without rows, the title is left out. */
const titled = (title: string, rows: readonly string[], { paint }: MarkdownPage): readonly string[] =>
  rows.length === 0 ? [] : ['', paint('strong', title), ...rows]

/** The list of a running experiment begins this many steps before the present step, which thus stays in view. */
const stepsBehind = 2

/** Draws the steps of an experiment. While it runs, finished steps are ticked, and afterwards the passed steps. */
const stepRows = (
  { experiment }: ExperimentCheck,
  running: RunningExperiment | undefined,
  passed: number,
  values: Values,
  { locale, messages }: Language,
  { columns, paint }: MarkdownPage
): readonly string[] => {
  const steps = experiment.flatMap(({ says, internal }, stepIndex) => {
    const at = stepIndex + 1
    const begun = running?.begun ?? 0
    if (internal || at < begun - stepsBehind) return []
    const how = at < begun || (running === undefined && at <= passed) ? 'done' : at === begun ? 'now' : 'later'
    const text =
      running?.sentences[stepIndex] ?? messages.check.experiment.withVictim({ text: fillIn(says[locale], values) })
    return { how, text } as const
  })
  // Until a step runs, its controller has no name, so the steps for the three controllers would read the same.
  return [...Map.groupBy(steps, ({ how, text }) => `${how} ${text}`).values()].flatMap(([first, ...repeats]) => {
    if (first === undefined) return []
    const { how, text } = first
    const step = repeats.length === 0 ? text : messages.tui.check.repeated({ text, count: repeats.length + 1 })
    if (paint.spoken)
      return wrapText(
        running === undefined && passed === 0 ? step : messages.tui.spoken.list([step, messages.tui.spoken.steps[how]]),
        columns
      )
    const { sign, tone } = stepIcons[how]
    return wrapText(step, columns - 2).map((row, index) => `${index === 0 ? paint(tone, sign) : ' '} ${row}`)
  })
}

/** Draws the page of a check. @param note replaces all explanations, in a challenge or for an outdated result */
export const drawCheck = (
  { definition, title, result, outcome, passedAt, isDoubtful }: Entry,
  titleOf: (id: string) => string,
  values: Values,
  language: Language,
  page: MarkdownPage,
  running?: RunningExperiment,
  note?: string
): readonly string[] => {
  const { columns, paint } = page
  const { locale, messages } = language
  const words = messages.tui.check
  const why = note ? [] : titled(words.why, renderMarkdown(fillIn(definition.why[locale], values), page), page)
  const heading = wrapText(title, columns).map((row) => paint('strong', row))
  const own = running?.check === definition ? running : undefined
  /** This experiment shows its steps. A needed experiment that runs first takes the place of the chosen check. */
  const shown = own?.now ?? (isExperiment(definition) ? selectStepsOfResult(definition, result) : definition)
  const steps = isExperiment(shown)
    ? titled(
        words.steps,
        stepRows(
          shown,
          own,
          outcome === 'pass' ? shown.experiment.length : (result?.stepsPassed ?? 0),
          values,
          language,
          page
        ),
        page
      )
    : []
  if (own !== undefined) {
    const first = shown.id === definition.id ? [] : wrapText(words.before(fillIn(shown.title[locale], values)), columns)
    const running = wrapText(words.underWay, columns).map((row) => paint('accent', row))
    const position = messages.tui.experiment.position({
      at: own.begun,
      of: own.now.experiment.length,
      elapsed: formatElapsed(own.elapsed)
    })
    return [
      ...heading,
      ...running,
      ...(paint.spoken || own.begun === 0 ? [] : wrapText(position, columns)),
      ...first,
      ...steps,
      ...why
    ]
  }
  const quietly = (said: string): readonly string[] => wrapText(said, columns).map((row) => paint('quiet', row))
  const how = isExperiment(definition) ? quietly(words.experiment) : []
  if (result === undefined || (outcome === 'pass' && result.outcome !== 'pass')) {
    const seen = isExperiment(definition)
      ? [...earlierRows(passedAt, language, page), ...how]
      : quietly(words.notLooked)
    return [...heading, ...seen, ...steps, ...why]
  }
  const { sign, tone } = outcomeIcons[getShownOutcome(result)]
  const verdict = `${paint.spoken ? '' : `${sign} `}${messages.check.outcomes[getShownOutcome(result)]}`
  const { parts, details } = note ? { parts: [], details: [] } : describeFailure(result, language)
  const pane = { messages, columns, paint, isPane: true }
  const spans = [
    { text: verdict, tones: [tone] },
    { text: `  ${title}`, tones: ['strong'] }
  ] as const
  return [
    ...wrapSpans(spans, columns).map((row) => paintRow(row, paint)),
    ...(isDoubtful ? quietly(messages.lab.doubtful) : []),
    ...(result.blockedBy === undefined ? [] : wrapText(words.waitsFor(titleOf(result.blockedBy)), columns)),
    ...(isExperiment(definition) && result.outcome === 'fail' ? quietly(words.lastRun) : []),
    ...layOutFailure(parts, pane),
    ...(note && result.outcome !== 'pass' ? ['', ...quietly(note)] : []),
    ...(!note && result.state === 'not-begun' && result.outcome === 'fail'
      ? quietly(messages.check.report.notYet)
      : []),
    // The page scrolls, so it has room for the rest at its end.
    ...why,
    ...titled(messages.check.report.details, layOutFailure(details, pane), page),
    ...steps,
    ...(how.length > 0 ? ['', ...how] : [])
  ]
}

/** Says when an experiment passed earlier. */
const earlierRows = (
  passedAt: string | undefined,
  { locale, messages }: Language,
  { columns, paint }: MarkdownPage
): readonly string[] => {
  if (passedAt === undefined) return []
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }).format(new Date(passedAt))
  const { sign, tone } = outcomeIcons.pass
  const text = messages.tui.check.passedAt(time)
  return wrapText(paint.spoken ? text : `${sign} ${text}`, columns).map((row) => paint(tone, row))
}

/** Draws the hints of a task so far. */
export const drawHints = (
  task: TaskDefinition,
  given: number,
  lesson: Lesson,
  values: Values,
  { locale, messages }: Language,
  page: MarkdownPage
): readonly string[] => {
  const words = messages.tui.hints
  const hints = Array.from({ length: given }, (_, rung) => findNextHint(task, rung, values, lesson, locale)).filter(
    (hint) => hint !== undefined
  )
  return [
    ...wrapText(words.title(fillIn(task.title[locale], values)), page.columns).map((row) => page.paint('strong', row)),
    ...hints.flatMap((hint) => titled(words.rung(hint.rung, hint.of), renderMarkdown(hint.text, page), page)),
    '',
    ...wrapText(given < task.hints.length ? words.next : words.last, page.columns).map((row) =>
      page.paint('quiet', row)
    )
  ]
}
