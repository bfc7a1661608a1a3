// This module makes the pages of the site, without their frame. A lesson has a page for each part, as in the terminal.

import { readSheet } from '../../course/challenge/sheet.ts'
import type { Course, CourseLab, Lesson } from '../../course/course.ts'
import { listExams } from '../../course/grading/exam.ts'
import { readLesson } from '../../course/lesson/lesson.ts'
import { hasProductionPage, productionId, readProductionPage } from '../../course/production.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'
import { type Edition, nameLessonFile, shuffleQuiz } from './edition.ts'
import { formatQuestions, formatSolutions, joinSections, listLessonTexts } from './lab-texts.ts'
import { renderMarkdown } from './markdown.ts'
import { readMistakes, renderAllMistakes } from './mistakes.ts'
import { renderOverview } from './overview.ts'

export interface Page {
  readonly file: string
  /** The title stands within the chapter, and may have code between backticks. */
  readonly title: string
  /** Only a part of a lesson has a number. */
  readonly number?: number
  readonly body: Markup
}

/** A chapter is a lab, or the last page of the course. */
export interface Chapter {
  readonly lab?: CourseLab
  readonly title: string
  readonly pages: readonly Page[]
}

/** Lists the labs that exist only in an exam. Learners must not read them before the exam. */
export const listUntaught = (course: Course): readonly string[] =>
  listExams(course).flatMap(({ taught, labs }) => (taught ? [] : labs))

/** Explains the marks that a page has. The first page of a lesson also explains the keys and the command. */
const addNotes = (body: Markup, lab: CourseLab, isFirst: boolean, { messages }: Edition): Markup => {
  const words = messages.site.notes
  const notes = [
    /<mark>|\ue000/.test(body.text) && words.samples(lab.id),
    body.text.includes('class="gap"') && words.gaps,
    body.text.includes('<ins>') && words.answers,
    ...(isFirst ? [words.keys, messages.course.page.command] : [])
  ].filter((note) => note !== false)
  return notes.length === 0 ? body : html`<aside>${markCode(messages.cli.sentences(notes))}</aside>${body}`
}

const readLab = async (lab: CourseLab, edition: Edition): Promise<Chapter> => {
  const { locale, messages, values, samples, hasAnswers } = edition
  const words = messages.site.pages
  const lesson: Lesson = await readLesson(lab, locale)
  const mistakes = hasAnswers ? await readMistakes(lab, edition) : []
  const render = (markdown: string, isFirst = false): Markup =>
    addNotes(renderMarkdown(fillPlaceholders(markdown, samples), edition, lab.folder), lab, isFirst, edition)
  const offerPage = (kind: Exclude<keyof typeof words, 'introduction'>, body: Markup | false): Page | [] =>
    body ? { file: `${lab.id}.${kind}.html`, title: words[kind], body } : []
  const parts = listLessonTexts(lab, lesson, edition).map((markdown, index) => ({
    file: nameLessonFile(lab, lesson, index),
    title: markdown.startsWith('## ') ? fillPlaceholders(lesson[index]?.heading ?? '', values) : words.introduction,
    number: index + 1,
    body: render(markdown, index === 0)
  }))
  const questions = formatQuestions(lab, lesson, edition)
  const pages = [
    offerPage('overview', hasAnswers && renderOverview(lab, lesson, mistakes, edition)),
    parts,
    offerPage('questions', questions !== '' && render(questions)),
    offerPage('sheet', lab.hasSheet === true && render(joinSections(await readSheet(lab, edition)))),
    offerPage('solutions', hasAnswers && render(await formatSolutions(lab, edition))),
    offerPage('mistakes', mistakes.length > 0 && renderAllMistakes(lab, mistakes, edition))
  ]
  return { lab, title: fillPlaceholders(lab.title[locale], values), pages: pages.flat() }
}

const readLastChapter = async (edition: Edition): Promise<Chapter> => {
  const text = await readProductionPage(edition.course, edition.locale)
  const title = text[0]?.heading ?? ''
  return { title, pages: [{ file: `${productionId}.html`, title, body: renderMarkdown(joinSections(text), edition) }] }
}

export const readChapters = (edition: Edition): Promise<readonly Chapter[]> => {
  const { course, hasAnswers } = edition
  const labs = course.labs.filter(({ id }) => hasAnswers || !listUntaught(course).includes(id))
  return Promise.all([
    ...labs.map((lab) => readLab(shuffleQuiz(course, lab), edition)),
    ...(hasProductionPage(course) ? [readLastChapter(edition)] : [])
  ])
}
