// This module turns the Markdown of a course into HTML. HTML in the Markdown stays text, as it does in the terminal.

import { realpathSync } from 'node:fs'
import { extname, join, sep } from 'node:path'
import { Marked, type TokenizerAndRendererExtension } from 'marked'
import { readCourseFileBytes } from '../../course/load/files.ts'
import { findScene } from '../../course/quorum-model/scene.ts'
import type { Language } from '../../i18n/messages.ts'
import { html, Markup } from '../../render/html/markup.ts'
import { measureWidth } from '../../render/terminal/cells.ts'
import { createLink } from '../../render/terminal/link.ts'
import { renderCode } from './code.ts'
import { removeSampleSigns } from './samples.ts'
import { renderStillScene } from './scene.ts'

export interface Reader extends Language {
  readonly hasAnswers: boolean
}

/** Inline code up to this width fits into a line of a phone. */
const maxUnbrokenWidth = 28

/** Wraps Markdown so that the reader unfolds it with a click on its label. */
export const foldMarkdown = (label: string, markdown: string): string =>
  `\n<!-- fold ${label} -->\n\n${markdown}\n\n<!-- unfold -->\n`

/** A comment is a scene, an edge of a fold or of a variant, or a note for authors. */
const renderComment = (comment: string, isInVariant: boolean, language: Language): Markup => {
  const scene = findScene(comment)
  if (scene !== undefined) return renderStillScene(scene, language)
  const [, word, rest] = /^<!-- (fold|unfold|variant|end variants) (.*?) ?-->/.exec(comment) ?? []
  if (word === 'fold') return html`<details class="fold"><summary>${rest}</summary>`
  if (word === 'unfold') return html`</details>`
  if (word === 'variant')
    return html`${isInVariant ? html`</div>` : html`<div class="variants">`}<div data-variant="${rest}">`
  return word === 'end variants' && isInVariant ? html`</div></div>` : html``
}

/**
 * The highest heading of the text becomes the title of its page.
 * @param folder has the images of the text
 */
export const renderMarkdown = (markdown: string, reader: Reader, folder?: string): Markup => {
  const counts = { part: 0, block: 0 }
  let isInVariant = false
  const comments: TokenizerAndRendererExtension = {
    name: 'comment',
    level: 'block',
    tokenizer: (text) => {
      const [raw] = /^<!--[\s\S]*?-->[ \t]*(?:\n|$)/.exec(text) ?? []
      return raw === undefined ? undefined : { type: 'comment', raw }
    },
    renderer: ({ raw }) => {
      const { text } = renderComment(raw, isInVariant, reader)
      if (/^<!-- (?:end )?variant/.test(raw)) isInVariant = raw.startsWith('<!-- variant ')
      return text
    }
  }
  const renderLink = (href: string, content: Markup): string => {
    const address = removeSampleSigns(href)
    return (createLink(address) === undefined ? content : html`<a href="${address}">${content}</a>`).text
  }
  const marked: Marked = new Marked({
    extensions: [comments],
    tokenizer: { html: () => undefined, tag: () => undefined },
    renderer: {
      code: ({ text, lang = '' }) =>
        renderCode(text, lang, `block-${++counts.block}`, reader.hasAnswers, reader.messages).text,
      heading({ depth, tokens }) {
        const level = 1 + [...depths].filter((other) => other < depth).length
        const id = level === 2 ? html` id="part-${++counts.part}"` : undefined
        return html`<h${level}${id}>${new Markup(this.parser.parseInline(tokens))}</h${level}>`.text
      },
      // The choices of a question have letters, and need no bullets.
      list({ items }) {
        if (!items.every(({ text }) => /^[a-z]\) /.test(text))) return false
        return `<ul class="choices">${items.map((item) => this.listitem(item)).join('')}</ul>`
      },
      // A break behind a hyphen would split an option.
      codespan: ({ text }) => measureWidth(text) <= maxUnbrokenWidth && html`<code class="short">${text}</code>`.text,
      // An image on another host becomes a link, because a page requests nothing from outside.
      image: ({ href, text }) => {
        const source = folder && embedImage(folder, href)
        return source ? html`<img src="${source}" alt="${text}">`.text : renderLink(href, html`${text || href}`)
      },
      link({ href, tokens }) {
        return renderLink(href, new Markup(this.parser.parseInline(tokens)))
      }
    }
  })
  const tokens = marked.lexer(markdown)
  const depths = new Set<number>(tokens.flatMap((token) => (token.type === 'heading' ? token.depth : [])))
  // After bold text that ends with Chinese punctuation, Markdown needs a space that should not be shown.
  return new Markup(marked.parser(tokens).replace(/(?<=[，。；：！？]<\/strong>) /g, ''))
}

/** Removes the elements of some HTML. The rest is still escaped. */
export const removeTags = (text: string): Markup => new Markup(text.replace(/<[^>]*>/g, ''))

/** Lists links to the headings below the title of a page. */
export const linkHeadings = ({ text }: Markup): readonly Markup[] =>
  [...text.matchAll(/<h2 id="(part-\d+)">(.*?)<\/h2>/g)].map(
    ([, id, heading = '']) => html`<li><a href="#${id}">${removeTags(heading)}</a></li>`
  )

const mediaTypes: Readonly<Record<string, string>> = {
  '.png': 'png',
  '.jpg': 'jpeg',
  '.jpeg': 'jpeg',
  '.gif': 'gif',
  '.webp': 'webp',
  '.svg': 'svg+xml'
}

/** Embeds an image, so that the page needs no other file. Pages get published, so only the lab's folder counts. */
const embedImage = (folder: string, href: string): string | undefined => {
  try {
    const file = realpathSync(join(folder, decodeURI(href)))
    const type = mediaTypes[extname(file).toLowerCase()]
    if (type === undefined || !file.startsWith(realpathSync(folder) + sep)) return undefined
    return `data:image/${type};base64,${readCourseFileBytes(file).toString('base64')}`
  } catch {
    return undefined
  }
}
