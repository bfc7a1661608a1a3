import type { Course } from '../../course/course.ts'
import { getPartId } from '../../course/grading/parts.ts'
import { maskValues } from '../../course/variables.ts'
import type { Locale, Messages } from '../../i18n/messages.ts'
import type { Credit } from '../../progress/score/grade.ts'
import type { TitledPart } from '../../progress/score/parts.ts'
import { html, type Markup } from '../../render/html/markup.ts'
import { formatTime, renderDocumentPage } from '../../render/html/page.ts'
import { describeBriefly } from '../../testbed/challenge/text.ts'
import { findTopWeight, getWeight } from '../finding.ts'
import { listChallengeColumns } from '../gradebook/challenge-results.ts'
import { suggestDecisions } from '../gradebook/decisions.ts'
import { findLabGrade, type Gradebook, type GradebookRow, isSetByHand } from '../gradebook/gradebook.ts'
import { sumHelp } from '../scoring/help.ts'
import { formatCourseText, formatLine, renderName, renderNames, renderStuckList } from './class-lists.ts'
import { describeDeductions, groupNotes } from './words.ts'

export interface ClassPage {
  readonly gradebook: Gradebook
  readonly course: Course
  readonly parts: readonly TitledPart[]
  readonly messages: Messages
  readonly locale: Locale
  readonly at: string
  /** The links lead to each student's page. `archive` has to be unpacked before the links work. */
  readonly feedback?:
    | { readonly links: ReadonlyMap<GradebookRow, string>; readonly archive: string | undefined }
    | undefined
}

const maxLowestStudents = 20

/** Renders a class's results as a self-contained page. The page's policy forbids scripts, so lists come sorted. */
export const renderClassPage = (made: ClassPage): string => {
  const { gradebook, course, parts, messages, locale, at } = made
  const words = messages.grade.class
  const title = `${words.title} · ${course.file.title[locale]}`
  const present = gradebook.rows.filter(({ grade }) => grade !== undefined)
  // A grade that is held back is in no table of a platform, so it must not move a figure either.
  const graded = present.filter(({ standing }) => standing === 'graded')
  const refused = gradebook.refused.filter(({ findings }) => findTopWeight(findings) === 'refused').length
  return renderDocumentPage(
    title,
    locale,
    html`<h1>${title}</h1>
<p class="quiet">${formatTime(at, locale, course.file.grading?.timeZone)}</p>
<dl class="counts">${(['graded', 'withheld', 'missing', 'excused'] as const).map((standing) => standingOf(made, standing))}${
      refused === 0 ? undefined : html`<div><dt>${messages.homework.class.unread}</dt><dd>${refused}</dd></div>`
    }</dl>
${doubtsOf(made)}
${studentTable(made)}${challengeTable(made)}
${labTable(made, graded)}
${renderStuckList(words.stuck, parts, 'check', present, messages)}
${renderStuckList(words.wrong, parts, 'question', present, messages)}
${lowestList(made, graded)}
${distributionOf(made, graded)}
${matrixOf(made, present)}
${remarksOf(made)}`
  )
}

/** Renders the number of students with a standing, and the names of the students who need something. */
const standingOf = ({ gradebook, messages }: ClassPage, standing: GradebookRow['standing']): Markup => {
  const rows = gradebook.rows.filter((row) => row.standing === standing)
  const name = messages.grade.class.standings[standing]
  const hasNames = standing !== 'graded'
  if (rows.length === 0) return html``
  return html`<div><dt>${name}</dt><dd>${
    hasNames ? html`<details><summary>${rows.length}</summary>${renderNames(rows, messages)}</details>` : rows.length
  }</dd></div>
`
}

export const findMedian = (numbers: readonly number[]): number | undefined => {
  const sorted = numbers.toSorted((one, other) => one - other)
  const [low, high] = [sorted[Math.floor((sorted.length - 1) / 2)], sorted[Math.floor(sorted.length / 2)]]
  return low === undefined || high === undefined ? undefined : (low + high) / 2
}

const rounded = (value: number | undefined): string =>
  value === undefined ? '-' : String(Math.round(value * 100) / 100)

const gradeIn = (row: GradebookRow, lab: TitledPart) => findLabGrade(row, lab.id)

/** Early in a term, most labs have no result, and would fill the tables with dashes. */
const listUsedParts = ({ parts, gradebook }: ClassPage): readonly TitledPart[] =>
  parts.filter(({ id }) => gradebook.rows.some(({ graded }) => graded.includes(id)))

const possibleIn = (made: ClassPage): number => made.parts.reduce((sum, { points }) => sum + points, 0)

/** Renders the first check of the course that a student fails. */
const stuckAt = ({ course, parts }: ClassPage, { grade, sources }: GradebookRow): Markup | undefined => {
  const failed = grade?.labs.flatMap(({ items }) => items).find(({ outcome }) => outcome === 'fail')?.id
  const lab = failed && getPartId(failed)
  const item = parts.find(({ id }) => id === lab)?.items.find(({ id }) => id === failed)
  const regraded = sources?.get(lab ?? '')?.regraded
  const values = regraded?.examValues?.[lab ?? ''] ?? regraded?.values ?? {}
  return failed === undefined
    ? undefined
    : html`${lab}: ${formatCourseText(item?.title ?? failed, maskValues(values, course.file.variables, 'secrets'))}`
}

/** Says beside a grade why the grade is not simply the last result. Without a lab, the marks are for the sum. */
const marksOf = (
  { messages: { grade: words } }: ClassPage,
  { findings }: GradebookRow,
  lab?: string
): readonly Markup[] =>
  findings.flatMap((finding) => {
    const mark = (of: string, text: string): readonly Markup[] =>
      lab === undefined || lab === of
        ? [html`<br><small class="warning" title="${words.finding(finding)}">${lab ? '' : `${of}: `}${text}</small>`]
        : []
    if (finding.code === 'fell') return mark(finding.lab, words.class.fell(finding))
    if (finding.code === 'after-deadline')
      return finding.labs.flatMap((id) => (id === lab ? mark(id, words.class.afterDeadline(finding)) : []))
    const adjustment = finding.code === 'adjusted' ? finding.adjustment : undefined
    if (adjustment?.kind === 'credit') return mark(adjustment.lab, words.class.byHand)
    return adjustment?.kind === 'excused' ? mark(adjustment.lab, words.class.standings.excused) : []
  })

const hasNotBegun = ({ standing, grade }: GradebookRow): boolean =>
  standing === 'graded' &&
  grade?.credit === 0 &&
  grade.labs.every(({ openedAt, points }) => openedAt === undefined && points === 0)

const lowestList = (made: ClassPage, present: readonly GradebookRow[]): Markup => {
  const words = made.messages.grade
  const lowest = present
    .toSorted((one, other) => (one.grade?.credit ?? 0) - (other.grade?.credit ?? 0))
    .slice(0, maxLowestStudents)
  // In a small class, the list would repeat most of the table of students.
  if (present.length <= 2 * maxLowestStudents) return html``
  return html`<h2>${words.class.lowest}</h2>
<div class="scroll"><table><thead><tr><th>${words.student}<th class="number">${words.class.creditOf(possibleIn(made))}<th>${words.class.stuckAt}</thead><tbody>${lowest.map(
    (
      row
    ) => html`<tr><td>${renderName(row)}<td class="number">${rounded(row.grade?.credit)}${marksOf(made, row)}<td>${stuckAt(made, row)}
`
  )}</tbody></table></div>`
}

/** Renders how many students have which share of the credit. */
const distributionOf = (made: ClassPage, present: readonly GradebookRow[]): Markup => {
  const { messages } = made
  const words = messages.grade.class
  if (present.length === 0) return html``
  const possible = Math.max(possibleIn(made), 1)
  const stepOf = ({ grade }: GradebookRow): number =>
    Math.min(9, Math.floor(((grade?.credit ?? 0) * 10) / Math.max(grade?.possible ?? possible, 1)))
  const steps = Map.groupBy(present, stepOf)
  const most = Math.max(...[...steps.values()].map((rows) => rows.length))
  return html`<h2>${words.distribution}</h2>
<ul class="items tight">${Array.from({ length: 10 }, (_, step) => {
    const rows = steps.get(step) ?? []
    const share = words.share({ from: step * 10, to: step * 10 + 10 })
    return formatLine(html`${share}`, rows, { of: most, text: String(rows.length), tone: 'good' }, messages)
  })}</ul>`
}

/** Returns the minutes from the opening of a lab to the last point that the student reached there. */
const minutesFor = (row: GradebookRow, lab: TitledPart): readonly number[] => {
  const { openedAt, reachedAt } = gradeIn(row, lab) ?? {}
  const minutes = (Date.parse(reachedAt ?? '') - Date.parse(openedAt ?? '')) / 60_000
  return minutes >= 0 ? [minutes] : []
}

const labTable = (made: ClassPage, present: readonly GradebookRow[]): Markup => {
  const { parts, gradebook, messages } = made
  const [words, more] = [messages.grade.class, messages.homework.class]
  const labs = listUsedParts(made)
  const unused = parts.filter((part) => !labs.includes(part)).map(({ id }) => id)
  const notes = [
    ...(gradebook.rows.some(({ standing }) => standing === 'withheld') ? [more.onlyGraded] : []),
    ...(unused.length > 0 ? [more.withoutResults(unused.join(', '))] : [])
  ]
  const rows = labs.map((lab) => {
    const credits = present.flatMap((row) => gradeIn(row, lab)?.credit ?? [])
    const minutes = findMedian(present.flatMap((row) => minutesFor(row, lab)))
    return html`<tr><td>${lab.title}<td class="number">${rounded(findMedian(credits))}/${lab.points}<td class="number">${
      minutes === undefined ? '-' : words.minutes(Math.round(minutes))
    }`
  })
  return html`<h2>${words.labs}</h2>${notes.map((note) => html`<p class="less">${note}</p>`)}
<div class="scroll"><table><thead><tr><th>${messages.grade.lab}<th class="number">${words.median}<th class="number">${
    words.medianTime
  }</thead><tbody>${rows}</tbody></table></div>`
}

const studentRow = (made: ClassPage, row: GradebookRow, used: readonly TitledPart[]): Markup => {
  const { parts, messages, feedback } = made
  const words = messages.grade.class
  const tones = { graded: 'good', withheld: 'warning', missing: 'quiet', excused: 'quiet' } as const
  const [tone, standing] = hasNotBegun(row)
    ? ['quiet', words.notBegun]
    : [tones[row.standing], words.standings[row.standing]]
  const address = row.standing === 'graded' ? feedback?.links.get(row) : undefined
  const link = (text: Markup | string, place = '') =>
    address === undefined ? text : html`<a href="${address}${place}">${text}</a>`
  const cells = used.map((part) => {
    const lab = gradeIn(row, part)
    const deductions = lab && !isSetByHand(row, part.id) ? describeDeductions(messages, [lab]) : []
    return html`<td>${lab ? link(rounded(lab.credit), `#${part.id}`) : '-'}${deductions.map((text) => html`<br><small class="warning">${text}</small>`)}${marksOf(made, row, part.id)}`
  })
  const help = row.grade && sumHelp(row.grade.labs)
  // With one part, its column is the sum.
  const [sum, ...others] = parts.length > 1 ? [html`<td>${rounded(row.grade?.credit)}`, ...cells] : cells
  return html`<tr><td>${link(renderName(row))}${sum}<td class="${tone}">${standing}<td>${stuckAt(made, row)}${others}<td>${rounded(help?.hints)}<td title="${help?.revealedTasks.join(', ')}">${rounded(help?.revealedPoints)}
`
}

const studentTable = (made: ClassPage): Markup => {
  const { gradebook, parts, messages, feedback } = made
  const [words, more] = [messages.grade.class, messages.homework.class]
  const used = parts.length > 1 ? listUsedParts(made) : parts
  const [sum, ...numbers] = [
    ...(parts.length > 1 ? [words.creditOf(possibleIn(made))] : []),
    ...used.map(({ id, points }) => `${id} /${points}`),
    more.hints,
    more.revealed
  ]
  return html`<h2>${words.students}</h2>
<p class="less">${more.aboutRevealed} <span class="screen">${feedback?.archive && more.unpack(feedback.archive)}</span></p>
<div class="scroll ${gradebook.rows.length > 2 * maxLowestStudents ? 'long' : ''}"><table class="credits"><thead><tr><th>${messages.grade.student}<th class="number">${sum}<th>${more.standing}<th>${words.stuckAt}${numbers.map((name) => html`<th class="number">${name}`)}</thead><tbody>${gradebook.rows.map((row) => studentRow(made, row, used))}</tbody></table></div>`
}

/** Renders the best result of each student in each challenge that somebody has tried. */
const challengeTable = ({ gradebook: { rows }, messages }: ClassPage): Markup => {
  const columns = listChallengeColumns(rows)
  if (columns.length === 0) return html``
  const cellsOf = (index: number): readonly Markup[] =>
    columns.map(({ cells: { [index]: result } }) => {
      const tone = result?.passedAt === undefined ? 'quiet' : result.isCauseNamed ? 'warning' : 'good'
      return html`<td class="${tone}">${result ? describeBriefly(result, messages) : '-'}`
    })
  return html`<h2>${messages.challenge.title}</h2>
<p class="less">${messages.challenge.aboutResults}</p>
<div class="scroll"><table><thead><tr><th>${messages.grade.student}${columns.map(({ name }) => html`<th>${name}`)}</thead><tbody>${rows.map(
    (row, index) => html`<tr><td>${renderName(row)}${cellsOf(index)}
`
  )}</tbody></table></div>`
}

/** Renders a sign for each item of each student. A run of failures gets one mark, which keeps the page small. */
const matrixOf = (made: ClassPage, present: readonly GradebookRow[]): Markup => {
  const [labs, words] = [listUsedParts(made), made.messages.grade]
  if (present.length === 0) return html``
  const failures = new RegExp(`(${signs.bad}+)`)
  const marked = (text: string): readonly (string | Markup)[] =>
    text.split(failures).map((part, index) => (index % 2 === 1 ? html`<em>${part}</em>` : part))
  const legend = (Object.keys(signs) as (keyof typeof signs)[]).map(
    (sign) => html`<dt><code>${signs[sign]}</code></dt><dd>${words.class.signs[sign]}</dd>`
  )
  return html`<section class="screen"><h2>${words.class.matrix}</h2>
<details><summary>${words.class.count(present.length)}</summary>
<dl>${legend}</dl>
<div class="scroll long"><table class="signs"><thead><tr><th>${words.student}${labs.map(
    (lab) => html`<th>${lab.id}<br>${lab.items.map(({ id }) => html`<i>${id.slice(id.indexOf('.') + 1)}</i>`)}`
  )}</thead><tbody>${present.map(
    (
      row
    ) => html`<tr><td>${renderName(row)}${labs.map((lab) => html`<td>${marked(formatSigns(gradeIn(row, lab)?.items ?? []))}`)}
`
  )}</tbody></table></div></details></section>`
}

/** Renders the files that wait for a decision. The rest of each entry is folded, so that the students stay in sight. */
const doubtsOf = ({ gradebook, messages }: ClassPage): Markup => {
  const items = gradebook.judged.flatMap((submission) => {
    const doubts = submission.findings.filter((finding) => getWeight(finding) !== 'note')
    const lines = suggestDecisions(submission).join('\n')
    const [first, ...others] = doubts.map((doubt) => messages.grade.finding(doubt))
    return first === undefined
      ? []
      : html`<li><details><summary><strong>${submission.file}</strong> ${first}${others.length > 0 ? html` <span class="quiet">(+${others.length})</span>` : undefined}</summary>${others.map((text) => html`<p class="less">${text}</p>`)}${lines && html`<pre>${lines}</pre>`}</details></li>`
  })
  if (items.length === 0) return html``
  return html`<h2>${messages.homework.class.doubts}</h2>
<p class="less">${messages.homework.decide}</p><ul class="items">${items}</ul>`
}

const remarksOf = ({ gradebook, messages }: ClassPage): Markup => {
  const words = messages.grade
  const adjusted = gradebook.rows.flatMap(({ findings }) =>
    findings.filter(({ code }) => ['adjusted', 'fell', 'exam-remark'].includes(code))
  )
  const items = [
    ...adjusted.map((finding) => html`<li>${words.finding(finding)}</li>`),
    ...groupNotes(gradebook.judged, messages).map(
      ({ about, text }) => html`<li>${text}<p class="less">${about}</p></li>`
    )
  ]
  const list = html`<h2>${words.class.remarks}</h2>
<ul class="items">${items}</ul>`
  return html`${items.length > 0 ? list : undefined}
<p class="quiet"><small>${words.proof}</small></p>`
}

/** Each check and question gets a sign. Only ASCII signs have the same width in every font for code. */
const signs = { good: 'v', bad: 'x', open: '.', unknown: '?' } as const

const signOf: Readonly<Record<Credit['outcome'], keyof typeof signs>> = {
  pass: 'good',
  right: 'good',
  fail: 'bad',
  wrong: 'bad',
  'not-yet': 'open',
  blocked: 'open',
  unanswered: 'open',
  error: 'unknown',
  'not-checked': 'unknown'
}

const formatSigns = (items: readonly Credit[]): string => items.map(({ outcome }) => signs[signOf[outcome]]).join('')
