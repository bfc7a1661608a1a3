// A course as web pages that need no server: an index, and some pages for each lab, in each language of the course.

import { type Course, type CourseLab, languagesOf } from '../course/course.ts'
import { examsOf } from '../course/grading/exam.ts'
import { readLesson } from '../course/lesson/lesson.ts'
import { hasProductionPage, productionId, readProductionPage } from '../course/production.ts'
import { fill, type Values } from '../course/variables.ts'
import { html, Markup, withCode } from '../html/markup.ts'
import { loadMessages } from '../i18n/locale.ts'
import type { Locale, Messages } from '../i18n/messages.ts'
import { type Edition, withShuffledChoices } from './edition.ts'
import { joinSections, lessonText, questionsText, sheetText, solutionsText } from './lab-texts.ts'
import { noteOnPage, pageOfCourse, renderLesson } from './lesson-page.ts'
import { mistakeList, readMistakes } from './mistakes.ts'
import { describeLab, overviewOf } from './overview.ts'

const style = new Markup(`<style>
a { color: light-dark(#0b57d0, #8ab4f8); }
header, footer, .pages { display: flex; flex-wrap: wrap; gap: .25rem 1.25rem; }
header { padding-bottom: .5rem; border-bottom: 1px solid var(--line); font-size: .9rem; } header > :first-child { flex: 1 1 12rem; }
header a, footer a, .pages a { padding: .25rem 0; } header b { align-self: center; }
header + .pages { margin: .5rem 0 1rem; } [aria-current] { color: inherit; font-weight: 600; text-decoration: none; }
footer { justify-content: space-between; margin-top: 2rem; padding-top: .5rem; border-top: 1px solid var(--line); } footer [rel=next] { margin-inline-start: auto; }
.labs > li { padding: .6rem 0; border-bottom: 1px solid var(--line); break-inside: avoid; } .labs p { margin: .15rem 0; } .labs > li > a { font-weight: 600; }
.labs { padding-inline-start: 2.25rem; } .labs .pages { font-size: .9rem; }
li > blockquote { margin: .25rem 0 .75rem; font-size: .9em; } li > p { margin: .25rem 0; }
ul.mistakes { list-style: none; padding: 0; } .mistakes > li { margin: .5rem 0; padding-inline-start: 1.2em; break-inside: avoid; } .mistakes b { margin-inline-start: -1.2em; font-weight: 600; }
.overview h2 { margin: 1rem 0 .25rem; } .overview :is(p, ul, ol) { margin-block: .25rem; }
@media print {
  header a, .pages, footer { display: none; } header { border: 0; padding: 0; } h1 { margin-top: .5rem; }
  .overview { font-size: 9pt; line-height: 1.3; } .overview h1 { font-size: 14pt; } .overview h2 { font-size: 10.5pt; margin-top: .5rem; padding-top: .25rem; }
  .overview .less { font-size: inherit; } .overview .mistakes > li { margin: .25rem 0; }
  figure:has(pre.file) { break-inside: auto; }
}
</style>`)

type PageKind = keyof Messages['site']['pages']

/** A lab, or the last page of the course. */
interface Chapter {
  readonly lab?: CourseLab
  readonly title: string
  readonly pages: readonly { readonly kind: PageKind; readonly file: string; readonly body: Markup }[]
}

export const indexFile = 'index.html'

/** Every page has it, so that a later call knows which files it may replace. */
export const markOfEdition = (hasAnswers: boolean): string =>
  `data-quorate-edition="${hasAnswers ? 'instructor' : 'learner'}"`

/** The labs that exist only in an exam. Learners must not read them before it. */
export const listUntaught = (course: Course): readonly string[] =>
  examsOf(course).flatMap(({ taught, labs }) => (taught ? [] : labs))

const chapterOfLab = async (lab: CourseLab, edition: Edition): Promise<Chapter> => {
  const { locale, messages, values, hasAnswers } = edition
  const words = messages.site
  const title = fill(lab.title[locale], values)
  const lesson = await readLesson(lab, locale)
  const mistakes = hasAnswers ? await readMistakes(lab, edition) : []
  const note = hasAnswers ? html`<p class="less">${words.aboutAnswers}</p>` : noteOnPage(lab.id, edition)
  const render = (markdown: string): Markup | false =>
    markdown !== '' && html`${note}${renderLesson(fill(markdown, values), edition)}`
  const byTask = lab.tasks.flatMap((task) => {
    const own = mistakes.filter((mistake) => mistake.task === task.id)
    return own.length === 0 ? [] : html`<h2>${withCode(fill(task.title[locale], values))}</h2>${mistakeList(own)}`
  })
  const bodies: readonly (readonly [PageKind, Markup | false])[] = [
    ['overview', hasAnswers && overviewOf(lab, lesson, mistakes, edition)],
    ['lesson', render(lessonText(lab, lesson, edition))],
    ['questions', render(questionsText(lab, lesson, edition))],
    ['sheet', lab.hasSheet === true && render(await sheetText(lab, edition))],
    ['solutions', hasAnswers && render(await solutionsText(lab, edition))],
    [
      'mistakes',
      byTask.length > 0 &&
        html`<h1>${words.pageOfLab({ lab: title, page: words.pages.mistakes })}</h1><p class="less">${words.aboutMistakes}</p>${byTask}`
    ]
  ]
  return {
    lab,
    title,
    pages: bodies.flatMap(([kind, body]) => (body ? { kind, file: `${lab.id}.${kind}.html`, body } : []))
  }
}

const lastChapter = async (edition: Edition): Promise<Chapter> => {
  const text = await readProductionPage(edition.course, edition.locale)
  const body = renderLesson(joinSections(text), edition)
  return { title: text[0]?.heading ?? '', pages: [{ kind: 'lesson', file: `${productionId}.html`, body }] }
}

/** The files of one language, by their paths. All links lead through `root`, so the index can also stand one folder higher. */
const pagesOf = async (edition: Edition, others: readonly Edition[], isFirst: boolean): Promise<[string, string][]> => {
  const { course, locale, messages, values, hasAnswers } = edition
  const words = messages.site
  const courseTitle = fill(course.file.title[locale], values)
  const labs = course.labs.filter(({ id }) => hasAnswers || !listUntaught(course).includes(id))
  const chapters = await Promise.all([
    ...labs.map((lab) => chapterOfLab(withShuffledChoices(course, lab), edition)),
    ...(hasProductionPage(course) ? [lastChapter(edition)] : [])
  ])
  const whole = (title: string, file: string, body: Markup, root = '..'): string =>
    pageOfCourse(
      title,
      locale,
      html`${style}<header ${new Markup(markOfEdition(hasAnswers))}><a href="${root}/${locale}/${indexFile}">${courseTitle}</a>
${hasAnswers ? html`<b class="bad">${words.forInstructor}</b>` : undefined}
${others.map((other) => html`<a lang="${other.locale}" href="${root}/${other.locale}/${file}">${other.messages.site.language}</a>`)}</header>
${body}`
    )
  const links = ({ lab, pages }: Chapter, folder: string, present?: string): Markup | undefined =>
    lab &&
    html`<nav class="pages">${pages.map(
      ({ kind, file }) =>
        html`<a href="${folder}${file}"${file === present ? html` aria-current="page"` : undefined}>${words.pages[kind]}</a>`
    )}</nav>`
  const index = (root: string): string => {
    const folder = `${root}/${locale}/`
    const items = chapters.map((chapter) => {
      const { lab, title, pages } = chapter
      const about =
        lab &&
        html`<p>${withCode(fill(lab.summary[locale], values))}</p><p class="less"><code>${lab.id}</code> · ${describeLab(lab, edition)}</p>`
      return html`<li><a href="${folder}${pages[0]?.file}">${title}</a>${about}${links(chapter, folder)}</li>`
    })
    const body = html`<main><h1>${courseTitle}</h1><p>${hasAnswers ? words.aboutInstructor : words.about}</p><ol class="labs">${items}</ol></main>`
    return whole(courseTitle, indexFile, body, root)
  }
  const ofChapters = chapters.flatMap((chapter, at) => {
    const [before, next] = [chapters[at - 1], chapters[at + 1]]
    const footer = html`<footer>${before && html`<a rel="prev" href="${before.pages[0]?.file}">← ${before.title}</a>`}
${next && html`<a rel="next" href="${next.pages[0]?.file}">${next.title} →</a>`}</footer>`
    return chapter.pages.map(({ kind, file, body }): [string, string] => [
      `${locale}/${file}`,
      whole(
        kind === 'lesson' ? chapter.title : words.pageOfLab({ lab: chapter.title, page: words.pages[kind] }),
        file,
        html`${links(chapter, '', file)}<main>${body}</main>${footer}`
      )
    ])
  })
  const top: [string, string][] = isFirst ? [[indexFile, index('.')]] : []
  return [...top, [`${locale}/${indexFile}`, index('..')], ...ofChapters]
}

/** All files of the site by their paths. The first page is in the wanted language, if the course has it. */
export const buildSite = async (
  course: Course,
  values: Values,
  wanted: Locale,
  hasAnswers: boolean
): Promise<ReadonlyMap<string, string>> => {
  const editions = await Promise.all(
    languagesOf(course.file).map(
      async (locale): Promise<Edition> => ({ course, values, hasAnswers, locale, messages: await loadMessages(locale) })
    )
  )
  const first = editions.find(({ locale }) => locale === wanted) ?? editions[0]
  const pages = editions.map((edition) =>
    pagesOf(
      edition,
      editions.filter((other) => other !== edition),
      edition === first
    )
  )
  return new Map((await Promise.all(pages)).flat())
}
