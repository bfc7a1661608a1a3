// A lesson asks before it tells. `<!-- predict ID -->` stands for a question of the lab, and the text between
// `<!-- outcome -->` and `<!-- end -->` tells what happens.

import { parseCodeInfo } from '../../base/text/code-kind.ts'
import type { Question } from '../schema/question.ts'
import { sectionHeading, splitLessonLines } from './lesson.ts'

export interface Outcome {
  readonly kind: 'outcome'
  readonly id: string
  readonly line: number
  /** This id from `addBlockIds` names the last block of commands between the question and this outcome. */
  readonly after: string | undefined
  text: string
}

/** `id` names the question, and `line` counts from 1. */
export type LessonPart =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'question'; readonly id: string; readonly line: number }
  | Outcome

export interface SplitLesson {
  readonly parts: readonly LessonPart[]
  /** The markers on these lines are malformed, out of order, or never ended. */
  readonly broken: readonly number[]
}

export const markerForms: readonly string[] = ['<!-- predict QUESTION -->', '<!-- outcome -->', '<!-- end -->']

const marker = /^<!-- (?:predict (?<id>\S+)|(?<word>outcome|end)) -->\s*$/
const nearMarker = /<!--\s*(?:predict|outcome|end\s*-->)/

/** An outcome belongs to the last question before it on its page. */
export const splitAtPredictions = (markdown: string): SplitLesson => {
  const parts: LessonPart[] = []
  const broken: number[] = []
  let asked: string | undefined
  let after: string | undefined
  let outcome: Outcome | undefined
  for (const [index, { text, inCode, opens }] of splitLessonLines(markdown).entries()) {
    const line = index + 1
    const prose = inCode ? '' : text
    if (opens !== undefined) after = parseCodeInfo(opens)?.id ?? after
    if (sectionHeading.test(prose)) {
      if (outcome !== undefined) broken.push(outcome.line)
      asked = outcome = undefined
    }
    const { id, word } = marker.exec(prose)?.groups ?? {}
    if (id !== undefined && outcome === undefined) {
      asked = id
      after = undefined
      parts.push({ kind: 'question', id, line })
    } else if (word === 'outcome' && asked !== undefined && outcome === undefined) {
      outcome = { kind: 'outcome', id: asked, line, after, text: '' }
      parts.push(outcome)
    } else if (word === 'end' && outcome !== undefined) outcome = undefined
    else if (nearMarker.test(prose)) broken.push(line)
    else if (outcome !== undefined) outcome.text += `${text}\n`
    else parts.push({ kind: 'text', text })
  }
  return { parts, broken: outcome === undefined ? broken : [...broken, outcome.line] }
}

/** Lists the questions that a text asks as predictions, in the order of the text. */
export const listPredictions = (markdown: string, quiz: readonly Question[]): readonly Question[] =>
  splitAtPredictions(markdown).parts.flatMap((part) =>
    part.kind === 'question' ? quiz.filter(({ id }) => id === part.id) : []
  )

export const listOutcomes = (markdown: string): readonly Outcome[] =>
  splitAtPredictions(markdown).parts.filter((part) => part.kind === 'outcome')

/** A view makes the Markdown that replaces a question, and each of its outcomes. */
export interface PredictionView {
  readonly question: (question: Question) => string
  readonly outcome: (question: Question, text: string, outcome: Outcome) => string
}

/** Replaces the markers. An outcome is shown if its question does not exist, because nobody could answer it. */
export const showPredictions = (markdown: string, quiz: readonly Question[], view: PredictionView): string =>
  splitAtPredictions(markdown)
    .parts.map((part) => {
      if (part.kind === 'text') return part.text
      const question = quiz.find(({ id }) => id === part.id)
      if (part.kind === 'question') return question === undefined ? '' : view.question(question)
      return question === undefined ? part.text : view.outcome(question, part.text.trimEnd(), part)
    })
    .join('\n')

/** Formats paragraphs as a quotation, which separates them from the lesson's own text. */
export const formatQuotation = (...paragraphs: readonly string[]): string =>
  paragraphs
    .map((paragraph) => paragraph.trim())
    .filter((paragraph) => paragraph !== '')
    .join('\n\n')
    .replace(/^(.?)/gm, (first) => `> ${first}`.trimEnd())
