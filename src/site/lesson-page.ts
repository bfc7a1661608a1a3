// A lesson as one web page that loads nothing: for a phone, for paper, or for a learning platform.

import { Marked } from 'marked'
import { fillGaps, gap } from '../course/lesson/gaps.ts'
import { html, Markup, page, withCode } from '../html/markup.ts'
import type { Language, Locale } from '../i18n/messages.ts'
import { splitCells, widthOf } from '../terminal/cells.ts'
import { linkTo } from '../terminal/link.ts'
import { parseCodeInfo } from '../text/code-kind.ts'

const style = `<style>
body { max-width: 48rem; } h1 { margin-top: 1.5rem; } ol, ul { padding-inline-start: 1.75rem; }
figure { margin: 1rem 0; container-type: inline-size; } figcaption { font-size: .8rem; color: var(--quiet); }
pre { white-space: pre-wrap; text-indent: 4ch hanging each-line; --size: .8rem; font-size: var(--size); } pre.output { border-style: dashed; }
pre.diagram { white-space: pre; text-indent: 0; font-size: min(var(--size), (100cqw - 1.25rem) / (var(--columns) * .61)); }
pre.diagram i { display: inline-block; width: 2ch; font-style: normal; text-align: center; }
ins { text-decoration: none; font-weight: bold; background: #2da44e33; }
blockquote { margin: 1rem 0; padding-inline-start: 1rem; border-inline-start: 3px solid var(--line); }
code.short { white-space: nowrap; } mark { font: inherit; border-radius: .2rem; }
table { display: block; overflow-x: auto; } td:first-child, th:first-child { position: static; min-width: 0; }
@page { margin: 18mm 16mm; @bottom-center { content: counter(page); font: 9pt sans-serif; } }
@media print {
  body { font-size: 10.5pt; padding: 0; } pre { --size: 8.5pt; } table { display: table; } a { color: inherit; text-decoration: none; }
  mark { background: none; font-weight: bold; text-decoration: underline dotted; }
  ins { print-color-adjust: exact; }
  figure, tr { break-inside: avoid; } h2, h3, p:has(+ figure) { break-after: avoid; }
}
</style>`

/** Inline code up to this width fits into a line of a phone. */
const maxUnbrokenWidth = 28

/** A diagram is not wrapped, but made small enough. Fonts do not draw a Chinese character two letters wide, as a terminal does. */
const diagram = (text: string): Markup => {
  const lines = text.split('\n')
  const cells = lines.map((line, index) => [
    index === 0 ? '' : '\n',
    splitCells(line).map((cell) => (cell.width === 2 ? html`<i>${cell.text}</i>` : cell.text))
  ])
  return html`<pre class="diagram" style="--columns: ${Math.max(1, ...lines.map(widthOf))}">${cells}</pre>`
}

/** Only the instructor's edition still has the answers of gaps in its code. */
const withAnswers = (code: string): Markup =>
  html`${code.split(gap).map((part, index) => (index % 2 === 1 ? html`<ins>${part}</ins>` : part))}`

/** Markdown as HTML, with its contents below the title. HTML in it stays text, as it does in the terminal. */
export const renderLesson = (markdown: string, { messages }: Language): Markup => {
  const words = messages.course.page
  const headings: string[] = []
  const marked = new Marked({
    tokenizer: { html: () => undefined, tag: () => undefined },
    renderer: {
      code: ({ text, lang = '' }) => {
        const { kind = 'file', machines = [], isHint } = parseCodeInfo(lang) ?? {}
        const place = [kind === 'host' ? words.onHost : machines.join(', '), isHint && words.hiddenBlock]
          .filter(Boolean)
          .join(' · ')
        const content = isHint ? html`<ins>${fillGaps(text)}</ins>` : withAnswers(text)
        const code = kind === 'diagram' ? diagram(fillGaps(text)) : html`<pre class="${kind}">${content}</pre>`
        return html`<figure>${place && html`<figcaption>${place}</figcaption>`}${code}</figure>`.text
      },
      heading({ depth, tokens, text }) {
        if (depth !== 2) return false
        headings.push(text.replaceAll('`', ''))
        return html`<h2 id="part-${headings.length}">${new Markup(this.parser.parseInline(tokens))}</h2>`.text
      },
      // A break behind a hyphen would split an option.
      codespan: ({ text }) => widthOf(text) <= maxUnbrokenWidth && html`<code class="short">${text}</code>`.text,
      image: ({ text }) => html`${text}`.text,
      link({ href, tokens }) {
        const text = new Markup(this.parser.parseInline(tokens))
        return linkTo(href) === undefined ? text.text : html`<a href="${href}">${text}</a>`.text
      }
    }
  })
  // After bold text that ends with Chinese punctuation, Markdown needs a space that should not be shown.
  const lesson = marked.parse(markdown, { async: false }).replace(/(?<=[，。；：！？]<\/strong>) /g, '')
  const links = headings.map((heading, index) => html`<li><a href="#part-${index + 1}">${heading}</a></li>`)
  const contents = links.length > 1 ? html`<nav><ul>${links}</ul></nav>`.text : ''
  return new Markup(lesson.replace('</h1>', (end) => end + contents))
}

/** A whole page in the style of a lesson, in which placeholders are marked. */
export const pageOfCourse = (title: string, locale: Locale, content: Markup): string => {
  const body = content.text.replace(/<[^>]*>|‹[\p{L}\d]+›/gu, (found) =>
    found.startsWith('<') ? found : `<mark>${found}</mark>`
  )
  return page(title, locale, new Markup(style + body))
}

/** Explains the placeholders, the gaps and the commands of a lab's page. */
export const noteOnPage = (lab: string, { messages }: Language): Markup => {
  const words = messages.course.page
  return html`<p class="less">${withCode(messages.cli.sentences([words.placeholders(lab), words.command]))}</p>`
}

export const lessonPage = (
  { id, title }: { readonly id: string | undefined; readonly title: string },
  markdown: string,
  language: Language
): string =>
  pageOfCourse(title, language.locale, html`${id && noteOnPage(id, language)}\n${renderLesson(markdown, language)}`)
