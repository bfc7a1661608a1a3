import { hash } from 'node:crypto'
import { parseCodeInfo } from '../../base/text/code-kind.ts'
import { findCodeBlocks, splitLessonLines } from './lesson.ts'

/**
 * Adds an id such as `#1a2b3c4d` to the fence of each block of commands. The id is a hash of the block as its author
 * wrote it. So the id is the same in all languages, and does not depend on filled-in values or on other blocks.
 */
export const addBlockIds = (markdown: string): string => {
  const lines = splitLessonLines(markdown).map(({ text }) => text)
  const blocks = findCodeBlocks(markdown).filter(({ info }) => /^(?:sh|host)$/.test(parseCodeInfo(info)?.kind ?? ''))
  for (const [index, { text, line }] of blocks.entries()) {
    const repeats = blocks.slice(0, index).filter((earlier) => earlier.text === text).length
    lines[line - 1] += ` #${hash('sha256', `${repeats} ${text}`).slice(0, 8)}`
  }
  return lines.join('\n')
}
