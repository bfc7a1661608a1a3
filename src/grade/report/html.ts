import { formatTime, html, type Markup, page, withCode } from '../../html/markup.ts'
import type { Language, Locale, Messages } from '../../i18n/messages.ts'
import { addSums } from '../../score/grade.ts'
import type { GradeDocument, GradedItem, GradedLab } from './document.ts'
import { renderCause } from './lost-point.ts'
import { describeDeductions, describeHelp, outcomeTones, whyLess, whyReduced } from './words.ts'

export interface LabOnPage extends GradedLab {
  readonly notes?: readonly string[]
}

interface GradePage {
  readonly student: string | undefined
  readonly course: string
  readonly date: string
  readonly notes?: readonly string[]
  readonly labs: readonly LabOnPage[]
}

/** A grade as a self-contained HTML page. */
export const toHtml = ({ student, course, at, labs }: GradeDocument, messages: Messages, locale: Locale): string =>
  gradePage({ student, course: course.title, date: formatTime(at, locale), labs }, { messages, locale })

export const gradePage = ({ student, course, date, notes = [], labs }: GradePage, language: Language): string => {
  const words = language.messages.grade
  const title = [words.title, student].filter((part) => part !== undefined).join(' · ')
  const sum = addSums(labs)
  return page(
    title,
    language.locale,
    html`<h1>${title}</h1>
<dl><dt>${words.course}</dt><dd>${course}</dd><dt>${words.gradedAt}</dt><dd>${date}</dd></dl>
${labs.length === 0 ? undefined : html`<p class="sum">${words.of(sum)}</p><progress value="${sum.credit}" max="${sum.possible || 1}"></progress>`}
${notes.map((note) => html`<p>${note}</p>`)}
${labs.map((lab) => renderLab(lab, language))}`
  )
}

const renderNotes = (notes: readonly string[]): readonly Markup[] =>
  notes.map((note) => html`<p class="less">${withCode(note)}</p>`)

/** A check without points still loses some if other checks wait for it. */
const groupOf = ({ id, kind, points, possible }: GradedItem, lab: GradedLab) => {
  if (points < possible || (kind === 'check' && lab.items.some(({ blockedBy }) => blockedBy === id))) return 'lost'
  return possible === 0 ? 'uncounted' : 'earned'
}

const renderLab = (lab: LabOnPage, language: Language): Markup => {
  const { messages } = language
  const words = messages.homework.page
  const isByHand = lab.credit !== addSums(lab.items).credit
  const deductions = describeDeductions(messages, [lab])
  const notes = [
    ...(lab.notes ?? []),
    ...(isByHand ? [words.byHand] : deductions.length > 0 ? [words.deducted({ points: lab.points, deductions })] : []),
    ...describeHelp(messages, [lab])
  ]
  const groups = Map.groupBy(lab.items, (item) => groupOf(item, lab))
  const lists = (['lost', 'earned', 'uncounted'] as const).map((group) => {
    const items = groups.get(group)?.map((item) => renderItem(item, lab, language))
    return items && html`<h3>${words[group]}</h3><ul class="items">${items}</ul>`
  })
  return html`<section>
<h2 class="row" id="${lab.id}"><span class="what">${lab.title}</span><span class="credit">${lab.credit}/${lab.possible}</span></h2>
${renderNotes([...new Set(notes)])}${lists}
</section>
`
}

const renderItem = (item: GradedItem, lab: GradedLab, language: Language): Markup => {
  const { messages } = language
  const words = messages.homework.page
  const needed = lab.items.find(({ id, kind }) => kind === 'check' && id === item.blockedBy)
  const notes = [
    ...(needed ? [words.blockedBy(needed.title), ...whyReduced(messages, item)] : whyLess(messages, item)),
    ...(item.revealed ? [words.revealed] : [])
  ]
  // A question may have been dropped because its verdict is wrong.
  const isDropped = item.kind === 'question' && item.possible === 0
  // On a page, the grade is final, so nothing waits.
  const outcomes = { ...messages.grade.outcomes, blocked: words.blocked }
  const mark = isDropped ? messages.grade.question : outcomes[item.outcome]
  return html`<li id="${item.id}">
<div class="row"><span class="mark ${isDropped ? 'quiet' : outcomeTones[item.outcome]}">${mark}</span><span class="what">${withCode(item.title)}</span><span class="credit">${item.credit}/${item.possible}</span></div>
<div class="why">${renderNotes(notes)}${isDropped ? undefined : renderCause(item, language)}</div></li>
`
}
