// This module lays out the parts of a drill that have no Markdown, so that their commands need not load its renderer.

import { stripControl } from '../../../base/text/control.ts'
import type { Drill } from '../../../course/drills/drills.ts'
import type { Language } from '../../../i18n/messages.ts'
import type { MarkdownPage } from '../../../render/markdown/render.ts'
import { cutText } from '../../../render/terminal/cells.ts'
import type { Tone } from '../../../render/terminal/paint.ts'
import { wrapText } from '../../../render/terminal/wrap.ts'
import type { DrillAnswer } from '../../outages/log.ts'
import type { ClientRecording } from '../recording.ts'
import { describeDrillAnswer, listEventLines, listQuestionNames } from './sentences.ts'
import { layOutTimeline } from './timeline.ts'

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

export const addTitle = (title: string, rows: readonly string[], { paint }: MarkdownPage): readonly string[] =>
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
      : addTitle(words.review.timeline, [...layOutTimeline(timeline, { ...page, messages }), ...legend], page)),
    ...addTitle(words.review.errors, errors, page),
    ...addTitle(words.review.events, listed, page)
  ]
}
