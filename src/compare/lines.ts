import { unseen, withUnseen as visible } from '../text/unseen.ts'

/** Comments, and the lines in which Pacemaker's database counts changes and clean-ups. */
const isComment = (line: string): boolean =>
  /^[ \t]*(?:[#;]|\/\/|<!--|<cib |<nvpair [^>]*"last-lrm-refresh")/.test(line)
const indentOf = (line: string): number => /^[ \t]*/.exec(line)?.[0].length ?? 0

/**
 * The lines of a configuration file that mean something, each with the heading that it stands under: `[mysqld] port = 3306`,
 * `listen galera: balance source`, `totem: version: 2`.
 */
export const normalizeLines = (text: string): readonly string[] => {
  const lines = text.split('\n').filter((line) => !/^[ \t\r]*$/.test(line) && !isComment(line))
  const blocks: string[] = []
  let section = ''
  let heading = ''
  return lines.map((line, index) => {
    // Not `trim`, which also removes a mark of byte order.
    const content = line.replace(/^[ \t]+|[ \t]+$/g, '')
    const indent = indentOf(line)
    const isXml = content.startsWith('<')
    // A heading with an unseen character is none to the program. Here it stays one, so that only its own line differs.
    const named = /^\[[^\]]+\]/.exec(content.replace(unseen, ''))?.[0]
    if (named !== undefined) {
      section = named
      return visible(content)
    }
    if (/^\}\r?$/.test(content)) blocks.pop()
    if (indent === 0) heading = ''
    const under = isXml ? '' : [section, ...blocks.map((block) => `${block}:`), heading].filter(Boolean).join(' ')
    if (/\{\r?$/.test(content)) blocks.push(content.replace(/\s*\{\r?$/, ''))
    else if (indent === 0 && section === '' && blocks.length === 0 && indentOf(lines[index + 1] ?? '') > 0) {
      heading = `${visible(content)}:`
    }
    return visible(under === '' ? content : `${under} ${content}`)
  })
}
