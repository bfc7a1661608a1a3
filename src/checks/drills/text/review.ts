import { stripControl } from '../../../base/text/control.ts'
import type { Course } from '../../../course/course.ts'
import { type Drill, getDrillFiles } from '../../../course/drills/drills.ts'
import type { DrillCause } from '../../../course/drills/schema.ts'
import { parseLesson, readInLanguage } from '../../../course/lesson/lesson.ts'
import { fillPlaceholders, type Values } from '../../../course/variables.ts'
import type { Language, Locale } from '../../../i18n/messages.ts'
import { type MarkdownPage, renderMarkdown } from '../../../render/markdown/render.ts'
import { cutText } from '../../../render/terminal/cells.ts'
import type { Tone } from '../../../render/terminal/paint.ts'
import { wrapText } from '../../../render/terminal/wrap.ts'
import type { DrillAnswer } from '../../outages/log.ts'
import type { ClientRecording, DrillRecording } from '../recording.ts'
import { findRightAnswer, type Score, scoreRun } from '../score.ts'
import { type IncidentResult, listShiftResults, shiftLength } from '../shift.ts'
import { describeDrillAnswer, describeRecording, listEventLines, listQuestionNames } from './sentences.ts'
import { describeShift } from './shift.ts'
import { layOutTimeline } from './timeline.ts'

/** A review has an ended drill, with its score and the author's words on its cause. */
export interface Review {
  readonly recording: DrillRecording
  readonly drill: Drill
  readonly cause: DrillCause
  readonly score: Score
  readonly markdown: string
  /** The checks with these titles did not pass at the end. */
  readonly unpassed: readonly string[]
  /** An incident has the results of its shift so far. */
  readonly shift: readonly IncidentResult[]
}

/** @returns undefined for a recording whose drill or cause the course does not have */
export const buildReview = async (
  recording: DrillRecording,
  drills: readonly Drill[],
  { course, values }: { readonly course: Course; readonly values: Values },
  locale: Locale,
  shift: readonly DrillRecording[] = []
): Promise<Review | undefined> => {
  const drill = drills.find(({ id }) => id === recording.drill)
  const cause = drill?.causes.find(({ id }) => id === recording.cause)
  if (drill === undefined || cause === undefined) return undefined
  const sections = parseLesson(await readInLanguage((one) => getDrillFiles(course).review(drill.id, one), locale))
  const markdown = fillPlaceholders(sections.find(({ task }) => task === cause.id)?.markdown ?? '', values)
  const titles = new Map<string, string>(
    course.labs.flatMap((lab) => lab.checks.map(({ id, title }) => [`${lab.id}.${id}`, title[locale]] as const))
  )
  const unpassed = recording.unpassed.map((id) => fillPlaceholders(titles.get(id) ?? id, values))
  const score = scoreRun(recording, drill, cause)
  return { recording, drill, cause, score, markdown, unpassed, shift: listShiftResults(shift, drills) }
}

/** Wraps a text into rows. The text may come from a student or a controller. */
export const wrapParagraph = (
  text: string,
  { columns, paint }: MarkdownPage,
  tone?: Tone,
  indent = ''
): readonly string[] =>
  wrapText(stripControl(text), columns - indent.length).map(
    (row) => indent + (tone === undefined ? row : paint(tone, row))
  )

const titled = (title: string, rows: readonly string[], { paint }: MarkdownPage): readonly string[] =>
  rows.length === 0 ? [] : ['', paint('strong', title), ...rows]

/** Lays out the questions with the learner's answers. A review adds the first and right answers if they differ. */
export const layOutAnswers = (
  drill: Drill,
  {
    given,
    first = {},
    right = {}
  }: { readonly given: DrillAnswer; readonly first?: DrillAnswer; readonly right?: DrillAnswer },
  language: Language,
  page: MarkdownPage
): readonly string[] => {
  const { answer: words, review } = language.messages.drill
  return listQuestionNames(right.isWrong === true ? right : given).flatMap((question) => {
    const [own, before, expected] = [given, first, right].map((answer) =>
      describeDrillAnswer(drill, answer, question, language)
    )
    return [
      ...wrapParagraph(
        `${words.questions[question]} ${own ?? words.none}`,
        page,
        own === undefined ? 'quiet' : undefined,
        '  '
      ),
      ...(before === undefined || before === own ? [] : wrapParagraph(review.first(before), page, 'quiet', '    ')),
      ...(expected === undefined || expected === own
        ? []
        : wrapParagraph(review.right(expected), page, 'accent', '    '))
    ]
  })
}

/** A text lists at most this many events. */
const shownEvents = 60

/** Lays out the timeline, the events and the errors of a recording. A screen reader gets only the words. */
export const layOutRecording = (
  { timeline }: ClientRecording,
  language: Language,
  page: MarkdownPage
): readonly string[] => {
  const { messages } = language
  const { drill: words } = messages
  const events = listEventLines(timeline, language)
  const legend = [words.legend, words.markLegend].flatMap((text) => wrapParagraph(text, page, 'quiet'))
  const errors = timeline.tracks.flatMap(({ name, errors }) =>
    errors
      .slice(0, 2)
      .flatMap(({ text, count }) =>
        wrapParagraph(`${words.operations[name]} (${count}): ${text}`, page, undefined, '  ')
      )
  )
  const listed = [
    ...events.slice(0, shownEvents).flatMap(({ line }) => cutText(line, page.columns)),
    ...(events.length > shownEvents
      ? wrapParagraph(words.review.moreEvents(events.length - shownEvents), page, 'quiet')
      : [])
  ]
  return [
    ...(page.paint.spoken
      ? []
      : titled(words.review.timeline, [...layOutTimeline(timeline, { ...page, messages }), ...legend], page)),
    ...titled(words.review.errors, errors, page),
    ...titled(words.review.events, listed, page)
  ]
}

const rightAnswer = ({ cause, recording }: Review): DrillAnswer => {
  if (cause.kind !== 'fault') return { isWrong: false }
  const { near: _, ...right } = findRightAnswer(recording, cause)
  return { isWrong: true, ...right }
}

/** Lays out the review of a drill: verdict and points, answers, the true story, and what was measured. */
export const layOutDrillReview = (review: Review, language: Language, page: MarkdownPage): readonly string[] => {
  const { recording, drill, cause, score } = review
  const { messages } = language
  const words = messages.drill.review
  const { paint } = page
  const budget = cause.kind === 'fault' ? cause.again?.budget : undefined
  const isUnnoticed = cause.kind === 'fault' && cause.unnoticed === true
  // Without a fault, the budget plays no part.
  const allowed = [
    ...(cause.kind === 'none' ? [] : [messages.drill.begin.budget(score.budgetMs)]),
    ...(cause.kind === 'none' || score.budgetMs === drill.budget ? [] : [words.slower(drill.budget)])
  ]
  const remarks = [
    ...(score.cap === undefined ? [] : [words.caps[score.cap]]),
    ...(review.unpassed.length === 0 ? [] : [words.unpassed(review.unpassed.join('; '))]),
    ...(score.againMs === undefined || budget === undefined
      ? []
      : [words.again({ ms: score.againMs, budget: budget * recording.slowness })])
  ]
  const answers = { given: recording.answer, first: recording.firstAnswer, right: rightAnswer(review) }
  return [
    ...wrapParagraph(words.verdicts[score.verdict], page, score.isAccepted ? 'good' : 'warning'),
    ...wrapParagraph(messages.cli.sentences([describeRecording(recording, messages, isUnnoticed), ...allowed]), page),
    ...remarks.flatMap((text) => wrapParagraph(text, page)),
    ...titled(
      messages.drill.shift.heading(shiftLength - (recording.incident?.number ?? 0)),
      describeShift(review.shift, language).flatMap((text) => wrapParagraph(text, page, undefined, '  ')),
      page
    ),
    ...titled(
      words.score(score.total),
      score.parts.map(
        ({ name, points, possible }) =>
          `${paint(points === possible ? 'good' : 'bad', `${points}/${possible}`.padStart(7))}  ${words.parts[name]}`
      ),
      page
    ),
    ...(cause.kind === 'work'
      ? []
      : titled(messages.drill.answer.title, layOutAnswers(drill, answers, language, page), page)),
    '',
    ...renderMarkdown(review.markdown, page),
    ...layOutRecording(recording, language, page),
    ...titled(
      words.notes,
      wrapParagraph(recording.notes ?? words.askNotes, page, recording.notes === undefined ? 'quiet' : undefined),
      page
    )
  ]
}
