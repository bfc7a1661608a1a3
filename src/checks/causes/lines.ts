import { unseen, escapeUnseen as visible } from '../../base/text/unseen.ts'
import type { ConfigurationFile } from '../../probes/setup/setup.ts'
import type { FoundLine } from '../judge/finding.ts'

/** Besides comments, this matches the lines in which Pacemaker's database counts changes and clean-ups. */
const isComment = (line: string): boolean =>
  /^[ \t]*(?:[#;]|\/\/|<!--|<cib |<nvpair [^>]*"last-lrm-refresh")/.test(line)
const hasMeaning = (line: string): boolean => !/^(?:[ \t\r]*|\(…\))$/.test(line) && !isComment(line)
const indentOf = (line: string): number => /^[ \t]*/.exec(line)?.[0].length ?? 0

/** A line of a configuration file stands under a section (`[mysqld]`) and a heading (`listen galera:`). */
export interface Line {
  readonly section: string
  readonly heading: string
  readonly text: string
}

/** Reads the lines of a configuration file, without comments and empty lines. */
export const readLines = (text: string): readonly Line[] => {
  const lines = text.split('\n').filter(hasMeaning)
  const blocks: string[] = []
  let section = ''
  let heading = ''
  return lines.map((line, index) => {
    // `trim` is not used, because it also removes a byte order mark.
    const content = line.replace(/^[ \t]+|[ \t]+$/g, '')
    const indent = indentOf(line)
    const isXml = content.startsWith('<')
    // An unseen character spoils a heading for the program. Here the heading stays, so only its own line differs.
    const named = /^\[[^\]]+\]/.exec(content.replace(unseen, ''))?.[0]
    if (named !== undefined) {
      section = named
      return { section: '', heading: '', text: visible(content) }
    }
    if (/^\}\r?$/.test(content)) blocks.pop()
    if (indent === 0) heading = ''
    const under = isXml ? '' : [...blocks.map((block) => `${block}:`), heading].filter(Boolean).join(' ')
    if (/\{\r?$/.test(content)) blocks.push(content.replace(/\s*\{\r?$/, ''))
    else if (indent === 0 && section === '' && blocks.length === 0 && indentOf(lines[index + 1] ?? '') > 0) {
      // A value in quotes may go on over several lines.
      heading = `${visible(content.replace(/="[^"]*$/, ''))}:`
    }
    return { section: isXml ? '' : visible(section), heading: visible(under), text: visible(content) }
  })
}

export const readNumberedLines = (text: string): readonly (Line & { readonly number: number })[] => {
  const numbers = text.split('\n').flatMap((line, at) => (hasMeaning(line) ? at + 1 : []))
  return readLines(text).map((line, at) => ({ ...line, number: numbers[at] ?? 0 }))
}

/** Returns a text such as `[mysqld] port = 3306`, `listen galera: balance source` or `totem: version: 2`. */
export const formatConfigLine = ({ section, heading, text }: Line): string =>
  [section, heading, text].filter(Boolean).join(' ')

export const normalizeLines = (text: string): readonly string[] => readLines(text).map(formatConfigLine)

/** A heading of YAML has its own colon, and the colon that `readLines` adds. */
const withOneColon = (line: string): string => line.replaceAll(':: ', ': ')

/** Makes a function that finds a line in the learner's file again. Differences have no comments and no order. */
export const createLineLocator = (
  place: string,
  files: readonly ConfigurationFile[]
): ((line: FoundLine) => FoundLine) => {
  // Learners do not edit Pacemaker's XML by hand.
  const file = place.endsWith('.xml') ? undefined : files.find(({ path }) => path === place)
  const written = readNumberedLines(file?.text ?? '')
  return (line) => {
    const found = written.findLast((candidate) => withOneColon(formatConfigLine(candidate)) === withOneColon(line.text))
    if (found === undefined || line.isMissing || line.number !== undefined) return line
    const { number, text } = found
    return { ...line, number, text, context: line.text.slice(0, -text.length).trim() || undefined }
  }
}
