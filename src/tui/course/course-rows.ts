import type { CourseLab } from '../../course/course.ts'
import { examAsLab, examsOf, findExam } from '../../course/exam.ts'
import type { Language } from '../../i18n/messages.ts'
import { dateOfLab } from '../../lab/study/dates.ts'
import type { Study } from '../../lab/study/study.ts'
import { fitExactly, widthOf } from '../../terminal/cells.ts'
import type { Paint } from '../../terminal/paint.ts'
import { type ListRows, spokenList } from '../frame/spoken-list.ts'
import { cursorSign, labIcons } from '../frame/theme.ts'

/** State, time and points of a lab. The time is its deadline, where it has one. */
const factsOf = (lab: CourseLab, study: Study, language: Language): readonly string[] => {
  const { labs: texts } = language.messages.cli
  const at = study.progress.get(lab.id)
  return [
    findExam(study.course, lab.id) ? '' : texts.states[at?.state ?? 'locked'],
    dateOfLab(study, lab.id, language) ?? texts.minutes(lab.minutes),
    texts.points(at?.pointsNow ?? 0, lab.points)
  ]
}

/** The exams that count in the total, as labs. They follow the labs, and cannot be chosen. */
const examsIn = ({ course, exam }: Study, { messages }: Language): readonly CourseLab[] =>
  (exam === undefined ? examsOf(course) : []).map((one) => {
    const lab = examAsLab(course, one)
    return { ...lab, title: { en: messages.exam.row(lab.title.en), 'zh-CN': messages.exam.row(lab.title['zh-CN']) } }
  })

/** The width of a bar that shows the points of a lab, and the window from which on there is room for one. */
const barWidth = 10
const barsFrom = 78

const barOf = (lab: CourseLab, { progress }: Study, paint: Paint): string => {
  const done = lab.points === 0 ? 0 : (progress.get(lab.id)?.pointsNow ?? 0) / lab.points
  // Only a lab with all points has a full bar.
  const filled = done >= 1 ? barWidth : Math.min(barWidth - 1, Math.ceil(done * barWidth))
  return paint(done >= 1 ? 'good' : 'accent', '█'.repeat(filled)) + paint('quiet', '░'.repeat(barWidth - filled))
}

/** A row for each lab. */
export const labRows = (
  study: Study,
  { locale, messages }: Language,
  columns: number,
  chosen: number,
  paint: Paint
): readonly string[] => {
  const labs = [...study.course.labs, ...examsIn(study, { locale, messages })]
  const facts = labs.map((lab) => factsOf(lab, study, { locale, messages }))
  const widths = [0, 1, 2].map((column) => Math.max(...facts.map((cells) => widthOf(cells[column] ?? ''))))
  const asides = facts.map((cells) => cells.map((cell, column) => fitExactly(cell, widths[column] ?? 0)).join('  '))
  // Deadlines take the room that the titles would need beside a bar.
  const hasBars =
    columns >= barsFrom + (study.course.file.grading?.late || study.closed.size > 0 ? (widths[1] ?? 0) : 0)
  const room = columns - widthOf(asides[0] ?? '') - 6 - (hasBars ? barWidth + 2 : 0)
  return labs.map((lab, index) => {
    const { sign, tone } = labIcons[study.progress.get(lab.id)?.state ?? 'locked']
    const isChosen = index === chosen
    const title = fitExactly(lab.title[locale], room)
    return [
      paint('accent', isChosen ? cursorSign : ' '),
      paint(tone, sign),
      isChosen ? paint('strong', title) : title,
      paint('quiet', ` ${asides[index] ?? ''}`),
      ...(hasBars ? [` ${barOf(lab, study, paint)}`] : [])
    ].join(' ')
  })
}

/** The same for screen readers. */
export const spokenLabs = (study: Study, { locale, messages }: Language, columns: number, chosen: number): ListRows => {
  const items = [...study.course.labs, ...examsIn(study, { locale, messages })].map((lab, index) => ({
    text: messages.tui.spoken.list([lab.title[locale], ...factsOf(lab, study, { locale, messages })]),
    isChosen: index === chosen
  }))
  return spokenList(items, columns, messages)
}
