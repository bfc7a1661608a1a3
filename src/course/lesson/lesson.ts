import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { callError, QuorateError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import { stripEscapes } from '../../base/text/control.ts'
import { type Locale, locales } from '../../i18n/messages.ts'
import type { CourseLab, Lesson, LessonSection } from '../course.ts'

export const getLessonFile = (lab: Pick<CourseLab, 'folder'>, locale: Locale): string =>
  join(lab.folder, `lesson.${locale}.md`)

/** Reads a file in this language, or else in the language that the course is written in. */
export const readInLanguage = async (fileOf: (locale: Locale) => string, locale: Locale): Promise<string> =>
  stripEscapes(await readText([locale, ...locales].map(fileOf).find(existsSync) ?? fileOf(locale)))

/** @throws call error `lesson-absent` */
export const readLessonText = async (lab: CourseLab, locale: Locale): Promise<string> => {
  try {
    return await readInLanguage((one) => getLessonFile(lab, one), locale)
  } catch (error) {
    throw error instanceof QuorateError
      ? error
      : callError('lesson-absent', { file: getLessonFile(lab, locale) }, error)
  }
}

/** Reads the lesson as its author wrote it, with the answers. `prepareShownSection` makes what a learner sees. */
export const readLesson = async (lab: CourseLab, locale: Locale): Promise<Lesson> =>
  parseLesson(await readLessonText(lab, locale))

export interface LessonLine {
  readonly text: string
  readonly inCode: boolean
  /** A fence that opens a code block has its info text here. */
  readonly opens?: string
  /** This flag marks the fence that ends a code block. */
  readonly closes?: true
  /** This key marks the lines of an instruction for `verify --lesson`, which learners do not see. */
  readonly instruction?: 'begins' | 'continues'
}

const instructionStart = /^<!-- verify\b/

const fence = /^ {0,3}(?<marks>`{3,}|~{3,})(?<info>.*)$/

export const splitLessonLines = (markdown: string): readonly LessonLine[] => {
  let open: string | undefined
  let isInInstruction = false
  return markdown.split(/\r\n|\n|\r/).map((text) => {
    if (isInInstruction || (open === undefined && instructionStart.test(text))) {
      const instruction = isInInstruction ? 'continues' : 'begins'
      isInInstruction = !text.trimEnd().endsWith('-->')
      return { text, inCode: false, instruction }
    }
    const { marks, info } = fence.exec(text)?.groups ?? {}
    if (open === undefined) {
      // With another backtick in the info text this is inline code, not a fence.
      if (marks === undefined || (marks.startsWith('`') && info?.includes('`'))) return { text, inCode: false }
      open = marks
      return { text, inCode: true, opens: info?.trim() ?? '' }
    }
    if (!marks?.startsWith(open) || info?.trim() !== '') return { text, inCode: true }
    open = undefined
    return { text, inCode: true, closes: true }
  })
}

export interface FencedCode {
  /** The info is the text after the opening fence, such as `sh`. */
  readonly info: string
  readonly text: string
  /** The opening fence is on this line, counted from 1. */
  readonly line: number
}

export const findCodeBlocks = (markdown: string): readonly FencedCode[] => {
  const blocks: { info: string; lines: string[]; line: number }[] = []
  for (const [index, { text, inCode, opens, closes }] of splitLessonLines(markdown).entries()) {
    if (opens !== undefined) blocks.push({ info: opens, lines: [], line: index + 1 })
    else if (inCode && !closes) blocks.at(-1)?.lines.push(text)
  }
  return blocks.map(({ lines, ...block }) => ({ ...block, text: lines.join('\n') }))
}

const title = /^#[ \t]+(?<heading>.*?)[ \t]*$/
export const sectionHeading = /^##[ \t]+(?<heading>.*?)(?:[ \t]*\{#(?<task>[^{}]*)\})?[ \t]*$/

/**
 * Splits a lesson at headings of the second level. A heading that ends in `{#<task id>}` begins the section of that
 * task; this ending is removed, and so are the instructions.
 */
export const parseLesson = (markdown: string): Lesson => {
  const sections: { task?: string; heading: string; lines: string[] }[] = [{ heading: '', lines: [] }]
  for (const { text, inCode, instruction } of splitLessonLines(markdown)) {
    if (instruction !== undefined) continue
    const start = inCode ? undefined : sectionHeading.exec(text)?.groups
    if (start !== undefined) {
      const heading = start['heading'] ?? ''
      const task = start['task']
      sections.push({ ...(task === undefined ? {} : { task }), heading, lines: [`## ${heading}`] })
      continue
    }
    const section = sections.at(-1)
    if (section === undefined) continue
    if (sections.length === 1 && section.heading === '' && !inCode) {
      section.heading = title.exec(text)?.groups?.['heading'] ?? ''
    }
    section.lines.push(text)
  }
  return sections
    .map(({ lines, ...section }): LessonSection => ({ ...section, markdown: `${lines.join('\n').trim()}\n` }))
    .filter((section) => section.markdown !== '\n')
}
