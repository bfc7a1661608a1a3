// The overview is the first page of a lab in the instructor's edition, and has to fit on one sheet of paper.

import { marked } from 'marked'
import { type CourseLab, isOptional, type Lesson } from '../../course/course.ts'
import { listPredictions } from '../../course/lesson/predictions.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'
import { type Edition, nameLessonFile } from './edition.ts'
import { describeRightAnswer } from './lab-texts.ts'
import { renderMarkdown } from './markdown.ts'
import { chooseUsualMistakes, type Mistake, renderMistakeList } from './mistakes.ts'

/** A lab of at most this many minutes needs no break. */
const oneSitting = 60

/** `maxItems` predictions and mistakes fit on the page together. At least `minMistakes` mistakes are shown. */
const [maxItems, minMistakes] = [10, 4]

/** Describes the time, the points and the needed labs in one line. */
export const describeLab = (lab: CourseLab, { course, messages }: Edition): string =>
  [
    messages.cli.labs.minutes(lab.minutes),
    messages.site.points(lab.points),
    isOptional(course, lab.id) && messages.cli.labs.optional,
    lab.needs.length > 0 && messages.site.needs(messages.check.list(lab.needs))
  ]
    .filter(Boolean)
    .join(' · ')

/** A lesson begins with a list of its goals. */
const findGoals = (lesson: Lesson): string | undefined =>
  marked.lexer(lesson[0]?.markdown ?? '').find(({ type }) => type === 'list')?.raw

/** Links to a part of a lesson, by its heading. */
const linkPart = (lab: CourseLab, lesson: Lesson, index: number, { values }: Edition): Markup =>
  html`<a href="${nameLessonFile(lab, lesson, index)}">${markCode(fillPlaceholders(lesson[index]?.heading ?? '', values))}</a>`

/** Renders the parts after which a sitting can end: the parts that the author has marked, or else the middle part. */
const renderStops = (lab: CourseLab, lesson: Lesson, edition: Edition): readonly Markup[] => {
  const words = edition.messages.site.stops
  const pages = lesson.map(({ task }, index) => ({
    task,
    link: linkPart(lab, lesson, index, edition),
    end: lesson.slice(0, index + 1).reduce((sum, { markdown }) => sum + markdown.length, 0)
  }))
  const chosen = pages.filter(({ task }) => lab.tasks.some(({ id, endsSitting }) => id === task && endsSitting))
  if (chosen.length > 0) return chosen.map(({ link }) => html`<p>${words.marked} ${link}</p>`)
  const half = (pages.at(-1)?.end ?? 0) / 2
  const [middle] = pages
    .filter(({ task }) => task !== undefined && task !== lab.tasks.at(-1)?.id)
    .sort((first, second) => Math.abs(first.end - half) - Math.abs(second.end - half))
  return [html`<p>${middle && lab.minutes > oneSitting ? html`${words.middle} ${middle.link}` : words.none}</p>`]
}

export const renderOverview = (
  lab: CourseLab,
  lesson: Lesson,
  mistakes: readonly Mistake[],
  edition: Edition
): Markup => {
  const { locale, messages, values, samples } = edition
  const words = messages.site
  const render = (markdown: string): Markup => renderMarkdown(fillPlaceholders(markdown, samples), edition)
  const predictions = lesson.flatMap(({ markdown }, index) =>
    listPredictions(markdown, lab.quiz).map(
      (question) =>
        html`<li>${linkPart(lab, lesson, index, edition)}${render(`${question.question[locale].trim()} **→ ${describeRightAnswer(question, edition)}**`)}</li>`
    )
  )
  const usual = chooseUsualMistakes(mistakes, Math.max(minMistakes, maxItems - predictions.length))
  return html`<div class="overview"><h1>${fillPlaceholders(lab.title[locale], values)}</h1>
<p class="less">${describeLab(lab, edition)} · ${words.size({ pages: lesson.length, tasks: lab.tasks.length })}</p>
<h2>${words.goals}</h2>${render(findGoals(lesson) ?? lab.summary[locale])}
<h2>${words.stops.title}</h2>${renderStops(lab, lesson, edition)}
<h2>${words.predictions}</h2>${predictions.length === 0 ? html`<p>${words.noPredictions}</p>` : html`<ol>${predictions}</ol>`}
${usual.length === 0 ? undefined : html`<h2>${words.usualMistakes}</h2><p class="less">${words.aboutMistakes}</p>${renderMistakeList(usual)}`}
</div>`
}
