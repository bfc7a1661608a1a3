// This module lays a failed check out for a web page.

import type { FailureBlock } from '../../checks/wording/failure.ts'
import { type ListingRow, listLines } from '../../checks/wording/listing.ts'
import type { Messages } from '../../i18n/messages.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'

const renderRow = ({ label, text, mark, isAside }: ListingRow): Markup => {
  const line = mark
    ? html`${text.slice(0, mark[0])}<mark>${text.slice(...mark) || ' '}</mark>${text.slice(mark[1])}`
    : text
  return html`<span class="aside">${label}</span><samp class="${isAside ? 'aside' : 'own'}">${line}</samp>`
}

export const renderFailureBlock = (part: FailureBlock, messages: Messages): Markup => {
  if (part.kind === 'cause') return html`<p>${markCode(part.text)}</p>`
  if (part.kind === 'statements') {
    const rows = part.statements.map(
      ({ label, text }) =>
        html`<dt>${messages.check.report[label]}</dt><dd>${label === 'look' ? html`<code>${text}</code>` : markCode(text)}</dd>`
    )
    return html`<dl>${rows}</dl>`
  }
  const rows = listLines(part, messages).map(renderRow)
  return html`<p>${part.title}</p>${rows.length > 0 ? html`<div class="listing">${rows}</div>` : undefined}`
}
