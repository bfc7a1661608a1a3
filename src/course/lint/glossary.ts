import { dirname, join } from 'node:path'
import { readText } from '../../base/files/read-text.ts'
import type { WordAdvice } from '../../i18n/subjects/course-problem.ts'
import { avoidedWords } from '../../i18n/zh-CN/glossary.ts'
import { findCodeBlocks } from '../lesson/lesson.ts'
import { readSources } from '../load/sources.ts'
import type { SourceFile } from '../load/yaml.ts'

/** Gives advice on the Chinese words in the YAML files and the lessons of a course. */
export const adviseOnWords = async (folder: string): Promise<readonly WordAdvice[]> => {
  const { course, labs, diagnoses } = await readSources(folder)
  const lessons = await Promise.all(labs.map(({ file }) => lessonBeside(file)))
  const sources = [
    course,
    ...labs.flatMap((lab, index) => [lab, ...Object.values(lab.parts), lessons[index]]),
    ...diagnoses
  ]
  return sources.flatMap((source) => (source === undefined ? [] : adviseOnText(source)))
}

/** Reads the Chinese lesson of a lab, if the lab has one. */
const lessonBeside = async (labFile: string): Promise<SourceFile | undefined> => {
  const file = join(dirname(labFile), 'lesson.zh-CN.md')
  const text = await readText(file).catch(() => undefined)
  return text === undefined ? undefined : { file, text }
}

/** Gives advice on one text, sorted by line and column. */
export const adviseOnText = ({ file, text }: SourceFile): readonly WordAdvice[] => {
  const code = codeLinesOf(text)
  return text.split(/\r\n|\n|\r/).flatMap((row, index) => {
    const line = index + 1
    if (code.has(line)) return []
    const prose = blank(blank(row, /(`+).*?\1/g), recommended)
    return avoidedWords
      .flatMap((word) =>
        positionsOf(word.avoid, prose).map((at) => ({ ...word, place: { file, line, column: at + 1 } }))
      )
      .sort((a, b) => a.place.column - b.place.column)
  })
}

/** Recommended words are blanked first, because they may contain avoided words. */
const recommended = new RegExp(avoidedWords.map(({ write }) => write).join('|'), 'g')

/** Replaces matches with spaces of the same length, which keeps the columns. */
const blank = (text: string, found: RegExp): string => text.replace(found, (span) => ' '.repeat(span.length))

const positionsOf = (word: string, text: string): readonly number[] => {
  const positions: number[] = []
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + word.length)) positions.push(at)
  return positions
}

/** Finds the numbers, from 1, of the lines in code blocks. Diagrams are not code, because they contain words. */
const codeLinesOf = (text: string): ReadonlySet<number> =>
  new Set(
    findCodeBlocks(text)
      .filter(({ info }) => info !== 'diagram')
      .flatMap((block) => block.text.split('\n').map((_, index) => block.line + 1 + index))
  )
