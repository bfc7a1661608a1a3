// The search page builds its index in the browser, from the texts in `search.js`.

import MiniSearch from 'minisearch'
import type { Language } from '../../../i18n/messages.ts'
import { html, type Markup } from '../../../render/html/markup.ts'
import type { SearchEntry } from '../search-entry.ts'

declare const searchEntries: readonly SearchEntry[]

const maxResults = 40

/** An excerpt has about this many characters before the first match, and this many in all. */
const [excerptLead, excerptLength] = [50, 170]

/** Chinese has no spaces between its words, so each pair of neighbouring characters counts as a word. */
const splitWords = (text: string): string[] =>
  (text.match(/\p{sc=Han}+|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu) ?? []).flatMap((run) =>
    /^\p{sc=Han}{2}/u.test(run) ? Array.from({ length: run.length - 1 }, (_, at) => run.slice(at, at + 2)) : run
  )

/** @param terms the words of the page that have matched. They consist of letters and digits. */
const renderResult = ({ file, chapter, title, text }: SearchEntry, query: string, terms: readonly string[]): Markup => {
  const anyTerm = new RegExp(`(${terms.map((term) => term.replace(/^\w.*/, '(?<![a-z])$&(?![a-z])')).join('|')})`, 'i')
  const whole = text.toLowerCase().indexOf(query.toLowerCase())
  const at = whole === -1 ? text.search(anyTerm) : whole
  const from = Math.max(0, at - excerptLead)
  const excerpt = text.slice(from, from + excerptLength).replace(from > 0 ? /^[!-~]{1,20} / : /^/, '')
  const marked = excerpt
    .split(anyTerm)
    .map((part, index) => (index % 2 === 1 ? html`<b class="gap">${part}</b>` : part))
  // The browser scrolls to a text that the address names, and marks that text.
  const sought = anyTerm.exec(text.slice(Math.max(0, at)))?.[0]
  const place = sought && !file.includes('#') ? `#:~:text=${encodeURIComponent(sought)}` : ''
  return html`<li><a href="${file}${place}">${title}</a><p class="less">${chapter}</p><p>${from > 0 ? '… ' : ''}${marked}${from + excerptLength < text.length ? ' …' : ''}</p></li>`
}

export const offerSearch = ({ messages }: Language): void => {
  const [input, found, results] = ['header input', '#found', '#results'].map((name) => document.querySelector(name))
  if (!(input instanceof HTMLInputElement) || !found || !results) return
  const index = new MiniSearch({ fields: ['title', 'text'], tokenize: splitWords })
  index.addAll(searchEntries.map((entry, id) => ({ ...entry, id })))
  const showResults = (): void => {
    const query = input.value.trim()
    const options = { combineWith: 'AND', prefix: true, boost: { title: 3 } } as const
    const exact = index.search(query, options)
    const hits = exact.length > 0 ? exact : index.search(query, { ...options, fuzzy: 0.3 })
    const shown = hits
      .slice(0, maxResults)
      .map(({ id, terms }) => searchEntries[id] && renderResult(searchEntries[id], query, terms))
    found.textContent = query === '' ? messages.site.search.ask : messages.site.search.found(hits.length, shown.length)
    results.innerHTML = html`${shown}`.text
  }
  input.value = new URLSearchParams(location.search).get('q') ?? ''
  input.oninput = () => {
    showResults()
    // The browser's Back button then returns to these results.
    history.replaceState(undefined, '', `?${new URLSearchParams({ q: input.value })}`)
  }
  input.focus()
  showResults()
}
