// Each page of the site has this frame: the bar at the top, the contents, and the links to the pages before and after.

import { fillPlaceholders } from '../../course/variables.ts'
import { html, Markup, markCode } from '../../render/html/markup.ts'
import { renderDocumentPage } from '../../render/html/page.ts'
import type { Chapter, Page } from './chapters.ts'
import type { Edition } from './edition.ts'
import { linkHeadings } from './markdown.ts'
import { markSamples } from './samples.ts'

export const indexFile = 'index.html'
export const searchFile = 'search.html'

/** Every file has this mark, so that a later call knows which files it may replace. */
export const formatEditionMark = (hasAnswers: boolean): string =>
  `data-quorate-edition="${hasAnswers ? 'instructor' : 'learner'}"`

export interface Book {
  readonly edition: Edition
  /** These editions are in the other languages. */
  readonly others: readonly Edition[]
  readonly chapters: readonly Chapter[]
  readonly glossary: Page | undefined
}

/** The contents list all chapters, the pages of the open chapter, and the headings of the open page. */
const renderContents = ({ chapters, glossary }: Book, open: Page, base: string): Markup => {
  const renderEntry = (one: Page, title = one.title): Markup => {
    const headings = one === open && one.number !== undefined ? linkHeadings(one.body) : []
    return html`<li${one.number && html` value="${one.number}"`}><a href="${base}${one.file}"${one === open ? html` aria-current="page"` : undefined}>${markCode(title)}</a>${headings.length > 0 ? html`<ul>${headings}</ul>` : undefined}</li>`
  }
  const entries = chapters.map(({ title, pages }) => {
    const [first] = pages
    if (pages.length > 1 && pages.includes(open))
      return html`<li><b>${title}</b><ol>${pages.map((one) => renderEntry(one))}</ol></li>`
    return first && renderEntry(first, title)
  })
  return html`<ul>${glossary && renderEntry(glossary)}${entries}</ul>`
}

/** The links lead through every page of a lab, and then to the next lab. */
const renderNeighbours = ({ edition, chapters }: Book, open: Page): Markup | undefined => {
  const all = chapters.flatMap((chapter) => chapter.pages.map((one) => ({ chapter, one })))
  const at = all.findIndex(({ one }) => one === open)
  const renderLink = (rel: 'prev' | 'next', to: (typeof all)[number] | undefined): Markup | undefined =>
    to &&
    html`<a rel="${rel}" href="${to.one.file}"><small>${edition.messages.site[rel]}</small>${markCode(to.chapter.pages.includes(open) ? to.one.title : to.chapter.title)}</a>`
  return at === -1
    ? undefined
    : html`<footer>${renderLink('prev', all[at - 1])}${renderLink('next', all[at + 1])}</footer>`
}

/** @param base the path from the page to the folder of its language */
export const framePage = (book: Book, open: Page, base = ''): string => {
  const { course, locale, messages, values, hasAnswers } = book.edition
  const words = messages.site
  const courseTitle = fillPlaceholders(course.file.title[locale], values)
  const chapter = book.chapters.find(({ lab, pages }) => lab && pages.includes(open))
  const parts = chapter?.pages.filter(({ number }) => number !== undefined).length ?? 0
  const place = open.number && words.pageOfLab({ lab: chapter?.title ?? '', page: words.part(open.number, parts) })
  const languages = book.others.map(
    (other) =>
      html`<a lang="${other.locale}" hreflang="${other.locale}" href="${base}../${other.locale}/${open.file}">${other.messages.site.language}</a>`
  )
  const body = html`<header ${new Markup(formatEditionMark(hasAnswers))}><a class="skip" href="#text">${words.skip}</a>
<button popovertarget="contents">☰ ${words.contents}</button><a class="course" href="${base}${indexFile}">${courseTitle}</a>
${hasAnswers ? html`<b class="bad">${words.forInstructor}</b>` : undefined}
<form role="search" action="${base}${searchFile}"><input type="search" name="q" placeholder="${words.search.title}" aria-label="${words.search.title}"></form>${languages}</header>
<nav id="contents" popover aria-label="${words.contents}"><a class="course" href="${base}${indexFile}">${courseTitle}</a>${renderContents(book, open, base)}</nav>
<main id="text">${place && html`<p class="less">${place}</p>`}${markSamples(open.body)}${renderNeighbours(book, open)}</main>`
  return renderDocumentPage(
    words.pageOfLab({ lab: open.title.replaceAll('`', ''), page: chapter?.title ?? courseTitle }),
    locale,
    body,
    html`<link rel="stylesheet" href="${base}site.css"><script defer src="${base}site.js"></script>`
  )
}
