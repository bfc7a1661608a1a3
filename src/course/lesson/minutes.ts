// This module estimates the time that a lesson takes. docs/reference/lab-format.md states the method.

import { parseCodeInfo } from '../../base/text/code-kind.ts'
import { sceneLine } from '../quorum-model/scene.ts'
import type { Question } from '../schema/question.ts'
import { gap, hideAnswers } from './gaps.ts'
import { findCodeBlocks, parseLesson } from './lesson.ts'
import { dropOptionalTopics } from './optional.ts'
import { listPredictions } from './predictions.ts'
import { findVariantChoice, selectVariant } from './variants.ts'

const wordsPerMinute = 120
const minutesPerBlock = 1
/** A gap, a block that the learner writes, a question and a scene each need some thought. */
const minutesPerProblem = 2

/** @param runMs is the duration of the lesson's recorded run, which is the time that a learner waits for machines */
export const estimateMinutes = (markdown: string, quiz: readonly Question[], runMs: number): number => {
  const lesson = parseLesson(markdown)
  const pages = selectVariant(lesson, findVariantChoice(lesson).shown)
  const needed = pages.map((page) => dropOptionalTopics(page.markdown)).join('\n')
  const words =
    hideAnswers(needed)
      .replace(/<!--.*?-->/g, '')
      .match(/\w\S*/g) ?? []
  const blocks = findCodeBlocks(needed).flatMap(({ info }) => parseCodeInfo(info) ?? [])
  const commands = blocks.filter(({ kind }) => kind === 'sh' || kind === 'host')
  const optionalPredictions = listPredictions(markdown, quiz).length - listPredictions(needed, quiz).length
  const problems =
    [...needed.matchAll(gap), ...needed.matchAll(sceneLine), ...blocks.filter(({ isHint }) => isHint)].length +
    (quiz.length - optionalPredictions)
  return (
    words.length / wordsPerMinute + commands.length * minutesPerBlock + problems * minutesPerProblem + runMs / 60_000
  )
}
