// This module renders the logins of a class as one page to print and cut up.

import type { Language } from '../../../i18n/messages.ts'
import { html, Markup } from '../../../render/html/markup.ts'
import { renderDocumentPage } from '../../../render/html/page.ts'

export interface Slip {
  readonly student: string
  readonly name: string
  readonly ssh: string
  readonly password: string
  /** The host key and the link are empty if the learner has none. */
  readonly hostKey: string
  readonly link: string
}

const style = new Markup(`<style>
section { padding: 1.25rem 0; border-bottom: 1px dashed; break-inside: avoid; } section h2 { margin-top: 0; padding: 0; border: 0; }
section dl { margin-bottom: .5rem; } dd code { font-size: 1em; }
@media screen and (max-width: 36rem) { section dl { display: block; } }
@media print { body { font-size: 10.5pt; } }
</style>`)

export const renderSlips = (slips: readonly Slip[], { locale, messages }: Language): string => {
  const words = messages.site.slips
  const row = (label: string, value: string): Markup | undefined =>
    value === '' ? undefined : html`<dt>${label}</dt><dd><code>${value}</code></dd>`
  const sections = slips.map(
    ({
      student,
      name,
      ssh,
      password,
      hostKey,
      link
    }) => html`<section><h2>${name === '' ? student : `${name} (${student})`}</h2>
<dl>${row(words.browser, link)}${row(words.terminal, ssh)}${row(words.password, password)}${row(words.hostKey, hostKey)}</dl>
${hostKey === '' ? undefined : html`<p class="less">${words.note}</p>`}</section>`
  )
  return renderDocumentPage(words.title, locale, html`${style}<p class="screen">${words.about}</p>${sections}`)
}
