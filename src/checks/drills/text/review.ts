import type { Course } from '../../../course/course.ts'
import { type Drill, getDrillFiles } from '../../../course/drills/drills.ts'
import type { DrillCause } from '../../../course/drills/schema.ts'
import { parseLesson, readInLanguage } from '../../../course/lesson/lesson.ts'
import { fillPlaceholders, type Values } from '../../../course/variables.ts'
import type { Language, Locale } from '../../../i18n/messages.ts'
import { type MarkdownPage, renderMarkdown } from '../../../render/markdown/render.ts'
import type { DrillAnswer } from '../../outages/log.ts'
import type { DrillRecording } from '../recording.ts'
import { findRightAnswer, type Score, scoreRun } from '../score.ts'
import { type IncidentResult, listShiftResults, shiftLength } from '../shift.ts'
import { addTitle, layOutAnswers, layOutRecording, wrapParagraph } from './recording-rows.ts'
import { describeRecording } from './sentences.ts'
import { describeShift } from './shift.ts'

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
    ...addTitle(
      messages.drill.shift.heading(shiftLength - (recording.incident?.number ?? 0)),
      describeShift(review.shift, language).flatMap((text) => wrapParagraph(text, page, undefined, '  ')),
      page
    ),
    ...addTitle(
      words.score(score.total),
      score.parts.map(
        ({ name, points, possible }) =>
          `${paint(points === possible ? 'good' : 'bad', `${points}/${possible}`.padStart(7))}  ${words.parts[name]}`
      ),
      page
    ),
    ...(cause.kind === 'work'
      ? []
      : addTitle(messages.drill.answer.title, layOutAnswers(drill, answers, language, page), page)),
    '',
    ...renderMarkdown(review.markdown, page),
    ...layOutRecording(recording, language, page),
    ...addTitle(
      words.notes,
      wrapParagraph(recording.notes ?? words.askNotes, page, recording.notes === undefined ? 'quiet' : undefined),
      page
    )
  ]
}
