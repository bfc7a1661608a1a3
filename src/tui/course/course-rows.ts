import type { CourseLab } from '../../course/course.ts'
import { findExam, listExams, mergeExamIntoLab } from '../../course/grading/exam.ts'
import type { Language } from '../../i18n/messages.ts'
import { describeLabWork } from '../../lab/challenge/text.ts'
import { describeLabDate } from '../../lab/study/dates.ts'
import { offersProductionPage, type Study } from '../../lab/study/study.ts'
import { findShownState } from '../../score/progress.ts'
import { fitExactly, fitText, measureWidth } from '../../terminal/cells.ts'
import type { Paint } from '../../terminal/paint.ts'
import { wrapText } from '../../terminal/wrap.ts'
import { type ListRows, speakList } from '../frame/spoken-list.ts'
import { cursorSign, labIcons } from '../frame/theme.ts'

/** Returns the state, time and points of a lab. The time is the deadline, if the lab has a deadline. */
const factsOf = (lab: CourseLab, study: Study, language: Language): readonly string[] => {
  const { labs: texts } = language.messages.cli
  const at = study.progress.get(lab.id)
  return [
    findExam(study.course, lab.id) ? '' : texts.states[findShownState(lab, at)],
    describeLabDate(study, lab.id, language) ?? texts.minutes(lab.minutes),
    texts.points(at?.pointsNow ?? 0, lab.points)
  ]
}

/** Lists the exams that count in the total, as labs. They follow the labs, and cannot be chosen. */
const examsIn = ({ whole: { course } }: Study, { messages }: Language): readonly CourseLab[] =>
  listExams(course).map((one) => {
    const lab = mergeExamIntoLab(course, one)
    return { ...lab, title: { en: messages.exam.row(lab.title.en), 'zh-CN': messages.exam.row(lab.title['zh-CN']) } }
  })

/** The bar that shows the points of a lab has this width. */
const barWidth = 10

const barOf = (lab: CourseLab, { progress }: Study, paint: Paint): string => {
  const done = lab.points === 0 ? 0 : (progress.get(lab.id)?.pointsNow ?? 0) / lab.points
  if (done === 0) return ''
  // Only a lab with all points has a full bar.
  const filled = done >= 1 ? barWidth : Math.min(barWidth - 1, Math.ceil(done * barWidth))
  return paint(done >= 1 ? 'good' : 'accent', '█'.repeat(filled)) + paint('quiet', '░'.repeat(barWidth - filled))
}

/** The margin has the cursor and the sign before a title. The gap lies between two columns. */
const [margin, gap] = [4, 2]

/**
 * Chooses the columns beside the titles. Titles get room first: the bars are dropped, then the word "points", then the
 * states, which the signs show too, and then the minutes. A date and the mark of an optional lab always stay.
 */
const chooseColumns = (study: Study, language: Language, room: number, paint: Paint): readonly string[] => {
  const { labs: words } = language.messages.cli
  const all = study.course.labs.map((lab) => {
    const [state = '', time = '', points = ''] = factsOf(lab, study, language)
    const minutes = words.minutes(lab.minutes)
    const date = time === minutes ? '' : time
    const isOptional = time === words.optional
    const count = `${study.progress.get(lab.id)?.pointsNow ?? 0}/${lab.points}`
    // If there is room, an optional lab shows its minutes, too.
    const [mark, length] = isOptional ? [date, minutes] : ['', date || minutes]
    return { state, mark, length, time: date || minutes, date, points, count, bar: barOf(lab, study, paint) }
  })
  const layOut = (names: readonly (keyof (typeof all)[number])[]): readonly string[] => {
    const columns = names
      .map((name) => ({ name, width: Math.max(...all.map((cells) => measureWidth(cells[name]))) }))
      .filter(({ width }) => width > 0)
    return all.map((cells) =>
      columns
        .map(({ name, width }) => {
          const padding = ' '.repeat(width - measureWidth(cells[name]))
          if (name === 'bar') return cells.bar + padding
          return paint('quiet', name === 'state' || name === 'mark' ? cells[name] + padding : padding + cells[name])
        })
        .join(' '.repeat(gap))
    )
  }
  const choices = [
    ['mark', 'state', 'length', 'points', 'bar'],
    ['mark', 'state', 'length', 'points'],
    ['mark', 'state', 'length', 'count'],
    ['mark', 'length', 'count'],
    ['time', 'count']
  ] as const
  const fits = ([first = '']: readonly string[]): boolean => measureWidth(first) <= room
  return choices.values().map(layOut).find(fits) ?? layOut(['date', 'count'])
}

/** Draws a row for each lab. The exams and the last page of the course follow. */
export const drawLabList = (
  study: Study,
  language: Language,
  columns: number,
  chosen: number,
  paint: Paint
): ListRows => {
  const { locale, messages } = language
  const { labs } = study.course
  const longest = Math.max(...labs.map(({ title }) => measureWidth(title[locale])))
  const asides = chooseColumns(study, language, columns - margin - longest - gap, paint)
  const room = columns - margin - gap - measureWidth(asides[0] ?? '')
  const rows = labs.map((lab, index) => {
    const { sign, tone } = labIcons[findShownState(lab, study.progress.get(lab.id))]
    const title = fitExactly(lab.title[locale], room)
    const [cursor, shown] = index === chosen ? [cursorSign, paint('strong', title)] : [' ', title]
    const results = describeLabWork(study, lab.id, language)
    return [
      `${paint('accent', cursor)} ${paint(tone, sign)} ${shown}${' '.repeat(gap)}${asides[index] ?? ''}`,
      ...(results === ''
        ? []
        : wrapText(results, columns - margin - gap).map((row) => ' '.repeat(margin + gap) + paint('quiet', row)))
    ]
  })
  const exams = examsIn(study, language).flatMap((exam) =>
    wrapText([exam.title[locale], ...factsOf(exam, study, language)].filter(Boolean).join(' · '), columns - margin)
  )
  const last = offersProductionPage(study)
    ? [paint('quiet', fitText(messages.tui.course.production, columns - margin))]
    : []
  return {
    rows: [...rows.flat(), ...[...exams, ...last].map((row) => ' '.repeat(margin) + row)],
    chosenRow: rows.slice(0, chosen).flat().length
  }
}

/** Words the same list for screen readers. */
export const speakLabs = (study: Study, { locale, messages }: Language, columns: number, chosen: number): ListRows => {
  const items = [...study.course.labs, ...examsIn(study, { locale, messages })].map((lab, index) => ({
    text: messages.tui.spoken.list([
      lab.title[locale],
      ...factsOf(lab, study, { locale, messages }),
      ...[describeLabWork(study, lab.id, { locale, messages })].filter(Boolean)
    ]),
    isChosen: index === chosen
  }))
  const last = offersProductionPage(study) ? [{ text: messages.tui.course.production, isChosen: false }] : []
  return speakList([...items, ...last], columns, messages)
}
