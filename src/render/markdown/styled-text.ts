// marked-terminal styles the text of paragraphs, headings and code. Its styles write marks instead of colours, and this
// module turns the marks into spans, because the rows are wrapped and painted afterwards.

import { Marked, type MarkedExtension, type Token, type Tokens } from 'marked'
import { markedTerminal, type StyleFn } from 'marked-terminal'
import { remember } from '../../base/remember.ts'
import { type Highlighter, scopeTones, splitScopes } from '../code-colors.ts'
import { createLink } from '../terminal/link.ts'
import { isTone, type Paint } from '../terminal/paint.ts'
import { hardBreak, type Span } from '../terminal/wrap.ts'

/** marked-terminal removes control characters from the text, so an author cannot write a mark. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the marks consist of control characters
const marks = /\u0002([^\u0003]+)\u0003|\u0004/

/** Makes a style that encloses a text in scopes. A scope is a tone, the address of a link, or a scope of code. */
const markAs =
  (...scopes: readonly string[]): StyleFn =>
  (text) =>
    scopes.reduceRight((inner, scope) => `\u0002${scope}\u0003${inner}\u0004`, text)

/** If a link's text looks like an address but differs from the real target, the target has to be shown. */
const isMisleading = ({ text, href }: Tokens.Link): boolean =>
  text !== href && /^(?:https?:\/\/|www\.|mailto:)/i.test(text.trim())

/** marked-terminal would link to any scheme, and does not tell a forced line break from a line feed. */
const makeOverrides = (showsLinks: boolean): MarkedExtension => ({
  renderer: {
    br: () => hardBreak,
    link(token) {
      const text = markAs('accent')(this.parser.parseInline(token.tokens))
      const link = createLink(token.href)
      if (link === undefined) return text
      // With `false`, marked-terminal writes the address after the text.
      return showsLinks && !isMisleading(token) && markAs(link.address)(text)
    }
  }
})

const getRenderer = remember(
  ({ color, links, spoken }: Pick<Paint, 'color' | 'links' | 'spoken'>): Marked =>
    new Marked(
      markedTerminal(
        {
          strong: markAs('strong'),
          em: markAs('emphasis'),
          del: markAs('quiet'),
          codespan: markAs('accent'),
          link: markAs('accent'),
          href: markAs(),
          paragraph: markAs(),
          firstHeading: markAs('strong', 'accent'),
          heading: markAs('strong'),
          // Comments are for authors.
          html: (text) => (text.trim().startsWith('<!--') ? '' : markAs('quiet')(text.trim())),
          image: (_address, _title, text) => text,
          text: (text) => text.replaceAll('&nbsp;', '\u00a0').replaceAll('&apos;', "'"),
          // Without colours, only the `#` distinguishes a heading from a paragraph.
          showSectionPrefix: !color && !spoken,
          // The library counts UTF-16 units, which would make a Chinese row twice as wide as the window.
          reflowText: false,
          hyperlinks: false,
          emoji: false,
          tab: 0
        },
        { sheet: Object.fromEntries(scopeTones.keys().map((scope) => [scope, markAs(scope)])) }
      ),
      makeOverrides(links)
    ),
  ({ color, links, spoken }) => String([color, links, spoken])
)

/** The library ends a block with an empty line. */
const renderBlock = (token: Token, paint: Pick<Paint, 'color' | 'links' | 'spoken'>): string =>
  getRenderer(paint).parser([token]).replace(/\n\n$/, '')

/** Styles a heading, a paragraph or a block of HTML. */
export const styleBlock = (
  token: Tokens.Heading | Tokens.Paragraph | Tokens.HTML | Tokens.Tag,
  paint: Paint
): Span[] => {
  // A page of a lesson begins with a heading of the second level, which looks like the title.
  const shown = token.type === 'heading' && token.depth === 2 && paint.color ? { ...token, depth: 1 } : token
  return splitScopes(renderBlock(shown, paint), marks).map(({ text, scopes }, index, all): Span => {
    const before = all[index - 1]
    // After bold text that ends with Chinese punctuation, Markdown needs a space that should not be shown.
    const hasNeededSpace =
      before?.scopes.at(-1) === 'strong' && before.scopes.length > scopes.length && /[，。；：！？]$/.test(before.text)
    const address = scopes.find((scope) => !isTone(scope))
    return {
      text: hasNeededSpace ? text.replace(/^ /, '') : text,
      tones: scopes.filter(isTone),
      ...(address !== undefined && { link: { address } })
    }
  })
}

/** Styles inline Markdown, such as the cell of a table. */
export const styleInline = (tokens: Token[], paint: Paint): Span[] =>
  styleBlock({ type: 'paragraph', raw: '', text: '', tokens }, paint)

/** marked-terminal finds scopes only if the terminal shows colours. */
export const highlightForTerminal: Highlighter = (lang, text) =>
  splitScopes(renderBlock({ type: 'code', raw: text, lang, text }, { color: true, links: false, spoken: false }), marks)
