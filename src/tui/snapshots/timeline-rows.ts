import { formatAge } from '../../base/text/elapsed.ts'
import type { Course } from '../../course/course.ts'
import { fillPlaceholders as fillIn, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Milestone, Timeline } from '../../progress/snapshots/timeline.ts'
import { findShownContents } from '../../progress/snapshots/timeline.ts'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { describeContents } from '../../testbed/rollback/question.ts'
import { type ListRows, speakList } from '../frame/spoken-list.ts'
import { cursorSign, milestoneIcons } from '../frame/theme.ts'
import type { Ui } from '../frame/ui.ts'

/** The rows of the timeline need these inputs, besides the snapshots. */
export interface TimelineSetting {
  readonly columns: number
  /** The time is in milliseconds since 1970. */
  readonly now: number
  readonly language: Language
  readonly course: Pick<Course, 'labs'>
  readonly values: Values
  readonly paint: Paint
}

export const makeSetting = ({ paint, language, size, study }: Ui, now: number): TimelineSetting => ({
  columns: size.columns,
  now,
  language,
  course: study.course,
  values: study.values,
  paint
})

const titleOf = (lab: string, { course, language, values }: TimelineSetting): string => {
  const title = course.labs.find(({ id }) => id === lab)?.title[language.locale]
  return title === undefined ? lab : fillIn(title, values)
}

const roleOf = ({ role, lab, before = '' }: Milestone, setting: TimelineSetting): string => {
  const words = setting.language.messages.tui.snapshots.roles
  const title = lab === undefined ? undefined : titleOf(lab, setting)
  switch (role) {
    case 'untouched':
      return words.untouched
    case 'best':
      return words.best(title ?? '')
    case 'undo':
      return setting.language.messages.rollback.before(before)
    case 'learner':
      return words.learner(title)
    case 'start':
    case 'done':
      return words[role](title ?? '')
  }
}

const timeOf = (at: string, locale: string): string =>
  new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }).format(new Date(at))

/** Says which snapshot the present state of the controllers comes from. */
const presentOf = ({ now }: Timeline, setting: TimelineSetting): string => {
  const { locale, messages } = setting.language
  const words = messages.tui.snapshots.now
  return now === undefined
    ? words.unknown
    : words[now.how]({ name: now.from, ago: formatAge(now.at, setting.now, locale) })
}

/** Words the timeline for screen readers. */
export const speakTimeline = (timeline: Timeline, chosen: number, setting: TimelineSetting): ListRows => {
  const { columns, language } = setting
  const { list, left } = language.messages.tui.spoken
  const items = timeline.milestones.map((milestone, index) => {
    const parts = [milestone.name, timeOf(milestone.createdAt, language.locale), roleOf(milestone, setting)]
    return { text: list(milestone.isPassed ? parts : [...parts, left]), isChosen: index === chosen }
  })
  return speakList([...items, { text: presentOf(timeline, setting), isChosen: false }], columns, language.messages)
}

/** Draws a row for each snapshot, at the snapshot's index, and a last row for the present state. */
export const drawTimeline = (timeline: Timeline, chosen: number, setting: TimelineSetting): readonly string[] => {
  const { milestones } = timeline
  const { columns, language, paint } = setting
  const { locale } = language
  const times = milestones.map(({ createdAt }) => timeOf(createdAt, locale))
  const timeWidth = Math.max(0, ...times.map(measureWidth))
  const names = milestones.map(({ name }) => measureWidth(name))
  // The name gets up to half of the room that the times leave. The role behind it may be cut off.
  const nameWidth = Math.min(Math.max(0, ...names), Math.floor((columns - timeWidth - 8) / 2))
  const room = Math.max(0, columns - 4 - nameWidth - 2 - timeWidth - 2)
  const rows = milestones.map((milestone, index) => {
    const isChosen = index === chosen
    const { sign, tone } = milestoneIcons[milestone.isPassed ? 'passed' : 'left']
    const name = fitExactly(milestone.name, nameWidth)
    return [
      `${paint('accent', isChosen ? cursorSign : ' ')} ${paint(tone, sign)} ${isChosen ? paint('strong', name) : name}`,
      paint('quiet', fitExactly(times[index] ?? '', timeWidth)),
      paint('quiet', fitText(roleOf(milestone, setting), room))
    ].join('  ')
  })
  const { sign, tone } = milestoneIcons.now
  return [...rows, `  ${paint(tone, sign)} ${paint(tone, fitText(presentOf(timeline, setting), columns - 4))}`]
}

/** Draws the details of a snapshot, in full length. */
export const drawMilestone = (milestone: Milestone, setting: TimelineSetting): readonly string[] => {
  const { columns, language, paint } = setting
  const words = language.messages.tui.snapshots
  const { name, createdAt, isPassed } = milestone
  const { cli, rollback } = language.messages
  const contents = [
    rollback.contents(describeContents(setting.course, findShownContents(milestone), language.messages)),
    ...(milestone.origin ? [rollback.origin(milestone.origin)] : [])
  ]
  const about = [
    roleOf(milestone, setting),
    timeOf(createdAt, language.locale),
    formatAge(createdAt, setting.now, language.locale)
  ].join(' · ')
  return [
    ...wrapText(name, columns).map((row) => paint('strong', row)),
    ...wrapText(about, columns).map((row) => paint('quiet', row)),
    ...wrapText(cli.sentences(contents), columns),
    ...(isPassed ? [] : wrapText(words.left, columns).map((row) => paint('quiet', row)))
  ]
}
