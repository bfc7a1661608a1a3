// Each term in the glossary of the site links to the part of a lesson that explains the term.

import { readGlossary } from '../../course/glossary.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'
import type { Chapter, Page } from './chapters.ts'
import type { Edition } from './edition.ts'
import { renderMarkdown } from './markdown.ts'

const glossaryFile = 'glossary.html'

/** Links to the lab with the term's name, or its first bold use, or else the part that mentions the term most. */
const linkExplanation = (term: string, chapters: readonly Chapter[]): Markup | undefined => {
  const names = term.split(/[(),（），]/).flatMap((name) => (name.trim() === '' ? [] : html`${name.trim()}`.text))
  const anyName = `(?<![a-z])(?:${names.map(RegExp.escape).join('|')})s?(?![a-z])`.replaceAll('\\x20', '\\s+')
  const [inBold, anywhere] = [new RegExp(`<strong>${anyName}(?:</strong>|\\s*[(（])`, 'i'), new RegExp(anyName, 'gi')]
  const parts = chapters.flatMap((chapter) => chapter.pages.flatMap((part) => (part.number ? { chapter, part } : [])))
  const found =
    parts.find(({ chapter }) => chapter.lab?.id === term.toLowerCase()) ??
    parts.find(({ part }) => inBold.test(part.body.text)) ??
    parts
      .map((place) => ({ ...place, mentions: place.part.body.text.match(anywhere)?.length ?? 0 }))
      .filter(({ mentions }) => mentions > 0)
      .toSorted((first, second) => second.mentions - first.mentions)[0]
  return (
    found &&
    html`<p class="less">→ <a href="${found.part.file}"><code>${found.chapter.lab?.id}</code> · ${markCode(found.part.title)}</a></p>`
  )
}

/** Reads each term like a small page, because the search finds single terms. A term has one anchor in all languages. */
export const readTerms = async (edition: Edition, chapters: readonly Chapter[]): Promise<readonly Page[]> => {
  const { compare } = new Intl.Collator(edition.locale)
  const terms = (await readGlossary(edition.course, edition.locale)).map(({ heading, markdown }, index) => ({
    file: `${glossaryFile}#term-${index + 1}`,
    title: heading,
    body: html`${renderMarkdown(fillPlaceholders(markdown.replace(/.*/, ''), edition.samples), edition)}${linkExplanation(heading, chapters)}`
  }))
  return terms.toSorted((first, second) => compare(first.title, second.title))
}

export const buildGlossary = (terms: readonly Page[], { messages: { site: words } }: Edition): Page => {
  const entries = terms.map(
    ({ file, title, body }) => html`<dt id="${file.split('#')[1]}">${markCode(title)}</dt><dd>${body}</dd>`
  )
  const body = html`<h1>${words.glossary}</h1><dl class="terms">${entries}</dl>`
  return { file: glossaryFile, title: words.glossary, body }
}
