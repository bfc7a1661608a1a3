// A lesson becomes one web page that loads nothing, for a phone, for paper, or for a learning platform.

import type { Language } from '../../i18n/messages.ts'
import { html, Markup, markCode } from '../../render/html/markup.ts'
import { renderDocumentPage } from '../../render/html/page.ts'
import { linkHeadings, renderMarkdown } from './markdown.ts'
import { markSamples } from './samples.ts'
import { lessonStyle } from './style.ts'

interface Subject {
  /** The last page of a course belongs to no lab, and has no id. */
  readonly id: string | undefined
  readonly folder?: string | undefined
  readonly title: string
}

export const renderLessonPage = ({ id, folder, title }: Subject, markdown: string, language: Language): string => {
  const { locale, messages } = language
  const words = messages.course.page
  const note =
    id && html`<p class="less">${markCode(messages.cli.sentences([words.placeholders(id), words.command]))}</p>`
  // The text has only the answers that its reader may see.
  const lesson = renderMarkdown(markdown, { locale, messages, hasAnswers: true }, folder)
  const links = linkHeadings(lesson)
  const contents = links.length > 1 ? html`<nav><ul>${links}</ul></nav>`.text : ''
  const body = markSamples(html`${note}\n${new Markup(lesson.text.replace('</h1>', (end) => end + contents))}`)
  return renderDocumentPage(title, locale, html`<style>${new Markup(lessonStyle)}</style>${body}`)
}
