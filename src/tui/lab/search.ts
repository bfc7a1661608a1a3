// This module finds a term in lessons. A lesson defines a term where it writes the term in bold or in italics.

import { splitLessonLines } from '../../course/lesson/lesson.ts'
import type { Paint } from '../../render/terminal/paint.ts'

/** A passage is a paragraph, an item of a list, a heading, or one row of a table or of code. */
export interface Passage {
  /** The text has no markup, and is one line. */
  readonly text: string
  /** The passage begins at the line of the Markdown with this index. */
  readonly line: number
  readonly isHeading: boolean
  readonly bold: readonly string[]
  readonly italic: readonly string[]
}

export interface Hit<Found extends Passage> {
  readonly passage: Found
  readonly isDefinition: boolean
  /** This pattern matches the term as it stands in this passage. */
  readonly pattern: RegExp
}

const beginsPassage = /^\s*(?:[-*+] |\d+\. |#|\|)/
const lineMarkup = /^\s*(?:>\s*)*(?:[-*+] |\d+\. |#+ )?/gm
/** The Chinese lessons give the English term in brackets behind their own term. */
const boldText = /\*\*([^*]+)\*\*(?:\s*（([^，）]+))?/g
const italicText = /(?<![*\w])\*([^*\s][^*]*)\*(?![*\w])/g

const passageOf = (markdown: string, line: number): Passage => {
  const joined = markdown
    .replace(lineMarkup, '')
    .replace(/(?<=\P{ASCII})\n(?=\P{ASCII})/gu, '')
    .replace(/\s+/g, ' ')
    .replace(/\[([^\]]+)\]\([^)]*\)/g, '$1')
  const termsOf = (pattern: RegExp): readonly string[] =>
    [...joined.replaceAll('`', '').matchAll(pattern)]
      .flatMap(([, ...terms]) => terms.flatMap((term) => term?.split(/[（）()]/) ?? []))
      .map((term) => term.trim())
      // "**Do.**" and the like only begin a paragraph.
      .filter((term) => /[^.:。：]$/.test(term))
  const text = joined
    .split('`')
    .map((part, index) => (index % 2 === 0 ? part.replaceAll('*', '') : part))
    .join('')
  return { text, line, isHeading: markdown.startsWith('#'), bold: termsOf(boldText), italic: termsOf(italicText) }
}

export const splitPassages = (markdown: string): readonly Passage[] => {
  const parts: { readonly line: number; readonly inCode: boolean; text: string }[] = []
  let isOpen = false
  for (const [line, { text, inCode, opens, closes }] of splitLessonLines(
    markdown.replace(/<!--[\s\S]*?-->/g, blank)
  ).entries()) {
    const last = parts.at(-1)
    const isText: boolean = text.trim() !== '' && opens === undefined && !closes
    if (isText && isOpen && last && !beginsPassage.test(text)) last.text += `\n${text}`
    else if (isText) parts.push({ line, inCode, text })
    isOpen = isText && !inCode && !text.startsWith('#')
  }
  return parts.map(({ line, inCode, text }) =>
    inCode
      ? { text: text.trim().replace(/\s+/g, ' '), line, isHeading: false, bold: [], italic: [] }
      : passageOf(text, line)
  )
}

/** Comments are for authors. Their lines stay, because passages are found by their line. */
const blank = (comment: string): string => comment.replace(/.+/g, '')

/** Finds a term in any case. Its definitions come first, then headings, whole words, and parts of words. */
export const searchPassages = <Found extends Passage>(
  passages: readonly Found[],
  typed: string
): readonly Hit<Found>[] => {
  const words = typed.trim().replace(/\s+/g, ' ')
  if (words === '') return []
  const term = RegExp.escape(words)
  const anywhere = new RegExp(term, 'i')
  const word = new RegExp(
    `${/^[a-z\d]/i.test(words) ? '(?<![a-z\\d])' : ''}${term}${/[a-z\d]$/i.test(words) ? 's?(?![a-z\\d])' : ''}`,
    'i'
  )
  const exactly = new RegExp(`^${term}s?$`, 'i')
  const hits = passages
    .filter(({ text }) => anywhere.test(text))
    .map((passage) => {
      const { text, bold, italic, isHeading } = passage
      const definitions = [bold, italic].map((terms) => terms.some((one) => exactly.test(one)))
      const isWord = word.test(text)
      const rank = [...definitions, bold.some((one) => word.test(one)), isHeading && isWord, isWord, true].indexOf(true)
      return { passage, isDefinition: definitions.includes(true), pattern: isWord ? word : anywhere, rank }
    })
  return hits.sort((one, other) => one.rank - other.rank)
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: the sequences of colours and links must stay as they are
const sequences = /(\u001b\[[0-9:;]*m|\u001b\][^\u0007\u001b]*(?:\u0007|\u001b\\))/

/** Marks each match in a row, which may be painted. */
export const markMatches = (row: string, pattern: RegExp, paint: Paint): string =>
  row
    .split(sequences)
    .map((part, index) =>
      index % 2 === 0 ? part.replace(new RegExp(pattern, 'gi'), (found) => paint('found', found)) : part
    )
    .join('')
