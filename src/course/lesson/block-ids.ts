import { hash } from 'node:crypto'
import { parseCodeInfo } from '../../text/code-kind.ts'
import { findCodeBlocks, lessonLines } from './lesson.ts'

/**
 * Adds a word such as `#1a2b3c4d` to the fence of each block of commands. It comes from the block as its author wrote it, so
 * it is the same in all languages, whatever is hidden or filled in later, and it stays when other blocks are edited.
 */
export const withBlockIds = (markdown: string): string => {
  const lines = lessonLines(markdown).map(({ text }) => text)
  const blocks = findCodeBlocks(markdown).filter(({ info }) => /^(?:sh|host)$/.test(parseCodeInfo(info)?.kind ?? ''))
  for (const [index, { text, line }] of blocks.entries()) {
    const repeats = blocks.slice(0, index).filter((earlier) => earlier.text === text).length
    lines[line - 1] += ` #${hash('sha256', `${repeats} ${text}`).slice(0, 8)}`
  }
  return lines.join('\n')
}
