// A lesson leaves gaps in its code to the learner, written `[?answer?]`, and whole blocks with the word `hint`.

import { gapMark, parseCodeInfo } from '../../base/text/code-kind.ts'
import type { LessonSection } from '../course.ts'
import type { TaskDefinition } from '../schema/lab.ts'
import { findCodeBlocks, splitLessonLines } from './lesson.ts'

export const gap = /\[\?(.+?)\?\]/g

const fence = '```'

export const fillGaps = (code: string): string => code.replace(gap, '$1')

const isHint = (info: string): boolean => parseCodeInfo(info)?.isHint === true

/** Empties the gaps, and removes the instructions and the blocks that belong to a hint. */
export const hideAnswers = (markdown: string): string => {
  let isHidden = false
  const lines = splitLessonLines(markdown).flatMap(({ text, inCode, opens, instruction }) => {
    if (instruction !== undefined) return []
    if (opens !== undefined) isHidden = isHint(opens)
    // The empty line after a hidden block is hidden, too.
    if (isHidden) {
      isHidden = inCode
      if (inCode || text === '') return []
    }
    return inCode ? text.replace(gap, gapMark) : text
  })
  return lines.join('\n')
}

const showAnswers = (markdown: string): string =>
  splitLessonLines(markdown)
    .map(({ text, inCode }) => (inCode ? fillGaps(text) : text))
    .join('\n')

/** Returns a section as the learner sees it. The answers appear only after the last hint of its task. */
export const prepareShownSection = (
  section: LessonSection,
  tasks: readonly TaskDefinition[],
  hintsGiven: Readonly<Record<string, number>> = {}
): LessonSection => {
  const isComplete = tasks.some(
    ({ id, hints }) => id === section.task && (hintsGiven[id] ?? 0) >= Math.max(1, hints.length)
  )
  return { ...section, markdown: (isComplete ? showAnswers : hideAnswers)(section.markdown) }
}

/** Returns the Markdown that the last hint adds: the lines that have a gap, and the hidden blocks. */
export const listAnswers = (markdown: string): string =>
  findCodeBlocks(markdown)
    .flatMap(({ info, text }) => {
      const lines = text.split('\n').filter((line) => isHint(info) || fillGaps(line) !== line)
      return lines.length === 0
        ? []
        : [`${fence}${info.replace(/ +(?:hint|keep-going|#\w+)\b/g, '')}`, ...lines.map(fillGaps), `${fence}\n`]
    })
    .join('\n')
