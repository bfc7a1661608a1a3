import type { Values } from '../../course/variables.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Credit } from '../../progress/score/grade.ts'
import type { PartItem, TitledPart } from '../../progress/score/parts.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'
import type { GradebookRow } from '../gradebook/gradebook.ts'

/** A list of checks or questions has at most this many entries. */
const maxLines = 15

/** A line lists at most this many names. Nobody reads more, and in a large class they would fill the page. */
const maxNames = 100

const maxNameLength = 80

/** Puts a name on one line, and cuts it if it is longer than any name of a person. */
const shortened = (text: string): string => {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length <= maxNameLength ? line : `${line.slice(0, maxNameLength - 1)}…`
}

/** Renders the name with the student id, because names are not unique. */
export const renderName = ({ enrolled: { name, student } }: GradebookRow): Markup =>
  name === undefined ? html`${shortened(student)}` : html`${shortened(name)} <i>${shortened(student)}</i>`

export const renderNames = (rows: readonly GradebookRow[], { grade: { class: words } }: Messages): Markup => {
  const more = rows.length - maxNames
  const names = rows.slice(0, maxNames).map((row) => html`<li>${renderName(row)}</li>`)
  return html`<ul class="names">${names}${more > 0 ? html`<li class="quiet">${words.andMore(more)}</li>` : undefined}</ul>`
}

/** Renders a line with a number of students as a bar. A click on the line shows their names. */
export const formatLine = (
  what: Markup,
  rows: readonly GradebookRow[],
  { of, text, tone }: { readonly of: number; readonly text: string; readonly tone: 'good' | 'bad' },
  messages: Messages
): Markup => html`<li><details><summary><span class="row"><span class="what">${what}</span><span class="credit">${text}</span></span><progress class="${tone}" value="${rows.length}" max="${Math.max(of, 1)}"></progress></summary>${renderNames(rows, messages)}</details></li>
`

/** Renders a text of the course. A value that is not given differs between students, and becomes an ellipsis. */
export const formatCourseText = (text: string, values: Values = {}): Markup =>
  markCode(
    text.replace(/\{\{\s*([^{}]*?)\s*\}\}/g, (_, name: string) => String(values[name] ?? '…').replace(/^‹.*›$/, '…'))
  )

/** A check and a question may have the same name. */
const itemIn = (row: GradebookRow, lab: string, id: string, kind: Credit['kind']): Credit | undefined =>
  row.grade?.labs.find((one) => one.id === lab)?.items.find((item) => item.id === id && item.kind === kind)

/**
 * Renders the checks or questions that most students fail. Only students who reached an item count, because blocked or
 * untouched checks would hide where students are stuck. Items that only a few have reached are left out.
 */
export const renderStuckList = (
  title: string,
  labs: readonly TitledPart[],
  kind: 'check' | 'question',
  present: readonly GradebookRow[],
  messages: Messages
): Markup => {
  const words = messages.grade.class
  // Predictions are meant to surprise, and would fill the list.
  const isListed = (item: PartItem): boolean => item.kind === kind && (kind === 'check' || item.points > 0)
  const stuck = labs
    .flatMap((lab) =>
      lab.items.filter(isListed).map((item) => {
        const { id } = item
        const reached = present.map((row) => ({ row, outcome: itemIn(row, lab.id, id, item.kind)?.outcome }))
        const rows = reached.flatMap(({ row, outcome }) => (outcome === 'fail' || outcome === 'wrong' ? [row] : []))
        const past = reached.filter(({ outcome }) => outcome === 'pass' || outcome === 'right')
        return { lab, id, title: item.title, points: item.points, rows, of: rows.length + past.length }
      })
    )
    .filter(({ rows, of }) => rows.length > 0 && of * 20 >= present.length)
    .sort(
      (one, other) => other.rows.length / other.of - one.rows.length / one.of || other.rows.length - one.rows.length
    )
    .slice(0, maxLines)
  if (stuck.length === 0) return html``
  return html`<h2>${title}</h2>
<p class="less">${messages.homework.class.order}</p>
<ul class="items">${stuck.map(({ lab, id, title, points, rows, of }) =>
    formatLine(
      html`${formatCourseText(title)} <span class="quiet">${lab.title} · ${id}</span>${points === 0 ? html` <small class="warning">${messages.homework.page.uncounted}</small>` : undefined}`,
      rows,
      { of, text: words.stuckShare({ count: rows.length, of }), tone: 'bad' },
      messages
    )
  )}</ul>`
}
