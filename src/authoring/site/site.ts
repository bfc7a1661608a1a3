// This module builds a course as web pages that need no server, with one folder for each language of the course.

import { type Course, listCourseLanguages } from '../../course/course.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { Locale } from '../../i18n/messages.ts'
import { html, markCode, unescapeText } from '../../render/html/markup.ts'
import { commonStyle } from '../../render/html/page.ts'
import { type Chapter, type Page, readChapters } from './chapters.ts'
import type { Edition } from './edition.ts'
import { type Book, formatEditionMark, framePage, indexFile, searchFile } from './frame.ts'
import { buildGlossary, readTerms } from './glossary.ts'
import { removeTags } from './markdown.ts'
import { describeLab } from './overview.ts'
import { drawSamples, removeSampleSigns } from './samples.ts'
import type { SearchEntry } from './search-entry.ts'
import { lessonStyle, siteStyle } from './style.ts'

const buildIndex = ({ edition, chapters }: Book, base: string): Page => {
  const { course, locale, messages, values, hasAnswers } = edition
  const words = messages.site
  const items = chapters.map(({ lab, title, pages }) => {
    const others = pages.slice(1).filter(({ number = 1 }) => number === 1)
    const about =
      lab &&
      html`<p>${markCode(fillPlaceholders(lab.summary[locale], values))}</p><p class="less"><code>${lab.id}</code> · ${describeLab(lab, edition)}${others.map((one) => html` · <a href="${base}${one.file}">${one.number ? words.lesson : one.title}</a>`)}</p>`
    return html`<li><a href="${base}${pages[0]?.file}">${title}</a>${about}</li>`
  })
  const body = html`<h1>${fillPlaceholders(course.file.title[locale], values)}</h1><p>${hasAnswers ? words.aboutInstructor : words.about}</p><ol class="labs">${items}</ol>`
  return { file: indexFile, title: words.contents, body }
}

/** The texts of all pages are large, so only this page loads them. */
const buildSearchPage = ({ messages: { site: words } }: Edition): Page => ({
  file: searchFile,
  title: words.search.title,
  body: html`<h1>${words.search.title}</h1><noscript><p>${words.search.needsScripts}</p></noscript><p id="found" role="status"></p><ol id="results"></ol><script src="search.js"></script>`
})

/** The search leaves out the title of a page, and the notes and captions that many pages repeat. */
const listSearchEntries = ({ title: chapter, pages }: Chapter): readonly SearchEntry[] =>
  pages.map(({ file, title, body }) => {
    const own = body.text
      .replace(/<(aside|figcaption|h1)>.*?<\/\1>/gs, ' ')
      .replace(/<\/(?:h\d|p|pre|li|div|summary)>|<br>/g, ' ')
    const text = removeSampleSigns(unescapeText(removeTags(own))).replace(/\s+/g, ' ')
    return { file, chapter, title: title.replaceAll('`', ''), text }
  })

/** Builds the files of one language, by path. The first language's index also stands at the top of the site. */
const buildLanguage = async (
  edition: Edition,
  others: readonly Edition[],
  isFirst: boolean,
  script: string
): Promise<readonly [string, string][]> => {
  const { locale, messages, hasAnswers } = edition
  const chapters = await readChapters(edition)
  const terms = await readTerms(edition, chapters)
  const glossary = terms.length > 0 ? buildGlossary(terms, edition) : undefined
  const book = { edition, others, chapters, glossary }
  const pages = [
    buildIndex(book, ''),
    buildSearchPage(edition),
    glossary ?? [],
    ...chapters.map((one) => one.pages)
  ].flat()
  const entries = [...chapters, { title: messages.site.glossary, pages: terms }].flatMap(listSearchEntries)
  const assets = {
    'site.css': commonStyle + lessonStyle + siteStyle,
    'site.js': script,
    // A browser reads no JSON from a folder, but it runs a script.
    'search.js': `globalThis.searchEntries = ${JSON.stringify(entries).replaceAll('<', '\\u003c')}\n`
  }
  const files = [
    ...pages.map((one): [string, string] => [`${locale}/${one.file}`, framePage(book, one)]),
    ...Object.entries(assets).map(([name, text]): [string, string] => [
      `${locale}/${name}`,
      `/* ${formatEditionMark(hasAnswers)} */\n${text}`
    ])
  ]
  return isFirst ? [[indexFile, framePage(book, buildIndex(book, `${locale}/`), `${locale}/`)], ...files] : files
}

/** Builds all files of the site, by path. The first page is in the wanted language, if the course has it. */
export const buildSite = async (
  course: Course,
  wanted: Locale,
  hasAnswers: boolean,
  readScript: (locale: Locale) => Promise<string>
): Promise<ReadonlyMap<string, string>> => {
  const editions = await Promise.all(
    listCourseLanguages(course.file).map(
      async (locale): Promise<Edition> => ({
        course,
        ...drawSamples(course),
        hasAnswers,
        locale,
        messages: await loadMessages(locale)
      })
    )
  )
  const first = editions.find(({ locale }) => locale === wanted) ?? editions[0]
  const files = editions.map(async (edition) =>
    buildLanguage(
      edition,
      editions.filter((other) => other !== edition),
      edition === first,
      await readScript(edition.locale)
    )
  )
  return new Map((await Promise.all(files)).flat())
}
