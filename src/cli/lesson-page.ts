// A lesson as one web page that loads nothing: for a phone, for paper, or for a learning platform.

import { Marked } from 'marked'
import { html, Markup, page } from '../grade/report/markup.ts'
import type { Language } from '../i18n/messages.ts'
import { linkTo } from '../terminal/link.ts'
import { parseCodeInfo } from '../text/code-kind.ts'

const style = `<style>
body { max-width: 48rem; } h1 { margin-top: 1.5rem; }
figure { margin: 1rem 0; } figcaption { font-size: .8rem; color: var(--quiet); }
pre.output { border-style: dashed; } mark { font: inherit; border-radius: .2rem; }
table { display: block; overflow-x: auto; } td:first-child, th:first-child { position: static; min-width: 0; }
@media print { body { font-size: 11pt; } pre { white-space: pre-wrap; font-size: 8.5pt; } figure, tr { break-inside: avoid; } h2, h3 { break-after: avoid; } }
</style>`

/** HTML in a lesson stays text, as it does in the terminal. */
export const lessonPage = (
  lab: { readonly id: string; readonly title: string },
  markdown: string,
  { locale, messages }: Language
): string => {
  const words = messages.course.page
  const marked = new Marked({
    tokenizer: { html: () => undefined, tag: () => undefined },
    renderer: {
      code: ({ text, lang = '' }) => {
        const { kind = 'file', machines = [] } = parseCodeInfo(lang) ?? {}
        const place = kind === 'host' ? words.onHost : machines.join(', ')
        return html`<figure>${place && html`<figcaption>${place}</figcaption>`}<pre class="${kind}">${text}</pre></figure>`
          .text
      },
      image: ({ text }) => html`${text}`.text,
      link({ href, tokens }) {
        const text = new Markup(this.parser.parseInline(tokens))
        return linkTo(href) === undefined ? text.text : html`<a href="${href}">${text}</a>`.text
      }
    }
  })
  const content = `${html`<p class="less">${words.placeholders(lab.id)}</p>`.text}\n${marked.parse(markdown, { async: false })}`
  const body = content.replace(/<[^>]*>|‹[\p{L}\d]+›/gu, (found) =>
    found.startsWith('<') ? found : `<mark>${found}</mark>`
  )
  return page(lab.title, locale, new Markup(style + body))
}
