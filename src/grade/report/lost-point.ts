import { describeFailure } from '../../failure/failure.ts'
import { html, type Markup, markCode } from '../../html/markup.ts'
import type { Language } from '../../i18n/messages.ts'
import type { GradedItem } from './document.ts'
import { renderFailureBlock } from './failure.ts'
import { isUntouched } from './tasks.ts'

/** Shows why an item did not reach its points, on the page of a grade and on a student's feedback. */
export const renderCause = (item: GradedItem, language: Language): Markup => {
  const { messages } = language
  const { expected, observed } = item
  const words = messages.homework.page
  if (item.outcome === 'wrong')
    return html`<p>${item.answer === undefined ? words.wrong : markCode(words.yourAnswer(item.answer))}</p>${item.explanations?.map((text) => html`<p class="less">${markCode(text)}</p>`)}`
  if (isUntouched(item)) return html`<p>${words.notDone}</p>`
  if (expected === undefined && observed === undefined) return html``
  const { parts, details } = describeFailure(item, language)
  const more = details.map((part) => renderFailureBlock(part, messages))
  return html`${parts.map((part) => renderFailureBlock(part, messages))}
${more.length === 0 ? undefined : html`<details class="screen"><summary>${words.evidence}</summary>${more}</details>`}`
}
