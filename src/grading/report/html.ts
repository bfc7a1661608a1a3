// The page of a grade begins with what was handed in, groups lost points by task, and ends with what to do next.

import { describeFailure } from '../../checks/wording/failure.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import type { Language, Locale, Messages } from '../../i18n/messages.ts'
import { addSums } from '../../progress/score/grade.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'
import { formatTime, renderDocumentPage } from '../../render/html/page.ts'
import type { GradeDocument, GradedItem, GradedLab } from './document.ts'
import { renderFailureBlock } from './failure.ts'
import { isLost, isUntouched, type LostTask, listLostTasks, listNextSteps } from './tasks.ts'
import { describeDeductions, describeHelp, explainLostCredit, outcomeTones } from './words.ts'

export interface LabOnPage extends GradedLab {
  readonly notes?: readonly string[]
}

interface GradePage {
  readonly student: string | undefined
  readonly course: string
  readonly date: string
  readonly notes?: readonly string[]
  readonly labs: readonly LabOnPage[]
  /** These labs count, but have no result. */
  readonly missing?: readonly GradedLab[]
}

/** Renders a grade as a self-contained HTML page. */
export const toHtml = ({ student, course, at, labs }: GradeDocument, messages: Messages, locale: Locale): string =>
  renderGradePage({ student, course: course.title, date: formatTime(at, locale), labs }, { messages, locale })

export const renderGradePage = (
  { student, course, date, notes = [], labs, missing = [] }: GradePage,
  language: Language
): string => {
  const { messages } = language
  const [words, more] = [messages.grade, messages.homework.page]
  const title = [words.title, student].filter((part) => part !== undefined).join(' · ')
  const sum = addSums(labs)
  const results = html`<h2>${more.results}</h2><ul class="items">${labs.map(
    (lab) => html`<li class="row"><a class="what" href="#${lab.id}">${lab.title}</a>${renderCredit(lab)}</li>`
  )}</ul><p class="sum">${words.of(sum)}</p><progress value="${sum.credit}" max="${sum.possible || 1}"></progress>`
  const others = html`<details><summary>${more.withoutResult({ count: missing.length, total: words.of(addSums([...labs, ...missing])) })}</summary><ul>${missing.map((lab) => html`<li>${lab.title}</li>`)}</ul></details>`
  return renderDocumentPage(
    title,
    language.locale,
    html`<h1>${title}</h1>
<dl><dt>${words.course}</dt><dd>${course}</dd><dt>${words.gradedAt}</dt><dd>${date}</dd></dl>
${labs.length === 0 ? undefined : results}${missing.length === 0 ? undefined : others}
${notes.map((note) => html`<p>${note}</p>`)}
${labs.map((lab) => renderLab(lab, language))}${labs.length === 0 ? undefined : renderNextSteps(labs, messages)}`
  )
}

/** Exams get no next steps, because a learner cannot change an exam after its end. */
const renderNextSteps = (labs: readonly GradedLab[], messages: Messages): Markup => {
  const words = messages.homework.page.next
  const open = labs.filter((lab) => !lab.isExam && listNextSteps(lab, messages).length > 0)
  const hasLost = labs.some((lab) => listLostTasks(lab).length > 0)
  const steps = html`<ol class="steps">${open.map((lab) => listNextSteps(lab, messages))}<li>${words.handIn}<br><code>quorate submit ${open.map(({ id }) => id).join(' ')}</code></li></ol>`
  return html`<h2>${words.title}</h2>${open.length > 0 ? steps : html`<p>${hasLost ? words.review : words.nothing}</p>`}`
}

const renderCredit = ({ credit, possible }: Pick<GradedLab, 'credit' | 'possible'>): Markup =>
  html`<span class="credit">${credit}/${possible}</span>`

const renderNotes = (notes: readonly string[]): readonly Markup[] =>
  notes.map((note) => html`<p class="less">${markCode(note)}</p>`)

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
  const tasks = listLostTasks(lab).map((task) => renderTask(task, lab, language))
  const rest = lab.items.filter((item) => !isLost(item, lab))
  const groups = Map.groupBy(rest, ({ possible }) => (possible === 0 ? 'uncounted' : 'earned'))
  const lists = (['earned', 'uncounted'] as const).map((group) => {
    const items = groups.get(group)?.map((item) => renderItem(item, language))
    return items && html`<h3>${words[group]}</h3><ul class="items">${items}</ul>`
  })
  return html`<section>
<h2 class="row" id="${lab.id}"><span class="what">${lab.title}</span>${renderCredit(lab)}</h2>
${renderNotes([...new Set(notes)])}${tasks.length === 0 ? undefined : html`<h3>${words.lost}</h3>${tasks}`}${lists}
</section>
`
}

/** Items with a cause of their own come first. The other items stand together below the reason that they share. */
const renderTask = ({ title, lost, all, isNotBegun }: LostTask, lab: GradedLab, language: Language): Markup => {
  const words = language.messages.homework.page
  const findSharedReason = ({ kind, outcome, blockedBy }: GradedItem): string | undefined => {
    if (outcome === 'unanswered') return words.unanswered
    if (isNotBegun && kind === 'check') return words.notBegun(title ?? '')
    const needed = lab.items.find((other) => other.kind === 'check' && other.id === blockedBy)
    return needed && words.waitFor(needed.title)
  }
  const groups = Map.groupBy(lost, findSharedReason)
  const own = groups.get(undefined)?.map((item) => renderItem(item, language))
  const shared = [...groups].map(([reason, items]) =>
    reason === undefined
      ? undefined
      : html`<p>${markCode(reason)}</p><ul class="shared">${items.map((item) => html`<li class="row" id="${item.id}"><span class="what">${markCode(item.title)}</span>${renderCredit(item)}</li>`)}</ul>`
  )
  const { points, possible } = addSums(all)
  const name = title ?? (all.every(({ kind }) => kind === 'question') ? words.otherQuestions : lab.title)
  return html`<div class="task"><h4 class="row"><span class="what">${markCode(name)}</span><span class="credit bad">−${roundToHundredths(possible - points)}</span></h4>
${own && html`<ul class="items">${own}</ul>`}${shared}</div>`
}

const renderItem = (item: GradedItem, language: Language): Markup => {
  const { messages } = language
  const words = messages.homework.page
  const notes = [...explainLostCredit(messages, item), ...(item.revealed ? [words.revealed] : [])]
  // A question may have been dropped because its verdict is wrong.
  const isDropped = item.kind === 'question' && item.possible === 0
  // On a page, the grade is final, so nothing waits.
  const outcomes = { ...messages.grade.outcomes, blocked: words.blocked }
  const mark = isDropped ? messages.grade.question : outcomes[item.outcome]
  return html`<li id="${item.id}">
<div class="row"><span class="mark ${isDropped ? 'quiet' : outcomeTones[item.outcome]}">${mark}</span><span class="what">${markCode(item.title)}</span>${renderCredit(item)}</div>
<div class="why">${renderNotes(notes)}${isDropped ? undefined : renderCause(item, language)}</div></li>
`
}

/** Shows why an item did not reach its points, on the page of a grade and on a student's feedback. */
const renderCause = (item: GradedItem, language: Language): Markup => {
  const { messages } = language
  const { expected, observed } = item
  const words = messages.homework.page
  if (item.outcome === 'wrong')
    return html`<p>${item.answer === undefined ? words.wrong : markCode(words.yourAnswer(item.answer))}</p>${item.explanations?.map((text) => html`<p class="less">${markCode(text)}</p>`)}`
  if (isUntouched(item)) return html`<p>${words.notDone}</p>`
  if (expected === undefined && observed === undefined) return html``
  const { parts, details } = describeFailure(item, language)
  const more = details.map((part) => renderFailureBlock(part, messages))
  return html`${parts.map((part) => renderFailureBlock(part, messages))}
${more.length === 0 ? undefined : html`<details class="screen"><summary>${words.evidence}</summary>${more}</details>`}`
}
