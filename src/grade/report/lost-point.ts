import { describeFailure } from '../../failure/failure.ts'
import { html, type Markup } from '../../html/markup.ts'
import type { Language } from '../../i18n/messages.ts'
import type { GradedItem } from './document.ts'
import { renderPart } from './failure.ts'

/** Shows why an item did not reach its points, on the page of a grade and on a student's feedback. */
export const renderCause = (item: GradedItem, language: Language): Markup => {
  const { messages } = language
  const { expected, observed } = item
  if (item.outcome === 'wrong') return html`<p class="less">${messages.homework.page.wrong}</p>`
  if (expected === undefined && observed === undefined) return html``
  const { parts, details } = describeFailure(item, language)
  const more = details.map((part) => renderPart(part, messages))
  return html`${parts.map((part) => renderPart(part, messages))}
${more.length === 0 ? undefined : html`<details class="screen"><summary>${messages.homework.page.evidence}</summary>${more}</details>`}`
}
