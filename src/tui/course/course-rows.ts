import type { Language } from '../../i18n/messages.ts'
import { findShownState, type ShownState } from '../../progress/score/progress.ts'
import { describePartDate, describePartTitle, type OwnPart } from '../../progress/study/own-parts.ts'
import { offersProductionPage, type Study } from '../../progress/study/study.ts'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { describeLabWork } from '../../testbed/challenge/text.ts'
import { type ListRows, speakList } from '../frame/spoken-list.ts'
import { cursorSign, labIcons } from '../frame/theme.ts'

export interface PartList {
  readonly study: Study
  readonly parts: readonly OwnPart[]
  /** This is the index of the chosen lab. The other parts cannot be chosen. */
  readonly chosen: number
}

/** A row has the texts of one part. Only a lab has a state and minutes. */
interface PartRow {
  readonly part: OwnPart
  readonly title: string
  readonly state: ShownState | undefined
  readonly date: string
  readonly minutes: string
  readonly points: string
  readonly work: string
  readonly isChosen: boolean
}

const listRows = ({ study, parts, chosen }: PartList, language: Language): readonly PartRow[] =>
  parts.map((part) => {
    const { labs: words } = language.messages.cli
    const lab = study.course.labs.find(({ id }) => id === part.id)
    return {
      part,
      title: describePartTitle(part, language),
      state: lab && findShownState(lab, study.progress.get(lab.id)),
      date: describePartDate(study, part, language) ?? '',
      minutes: lab ? words.minutes(lab.minutes) : '',
      points: part.isCounted ? words.points(part.credit, part.points) : '',
      work: lab ? describeLabWork(study, lab.id, language) : '',
      isChosen: part.id === study.course.labs[chosen]?.id
    }
  })

/** The bar that shows the points of a part has this width. */
const barWidth = 10

const barOf = ({ credit, points }: OwnPart, paint: Paint): string => {
  const done = points === 0 ? 0 : credit / points
  if (done === 0) return ''
  // Only a part with all points has a full bar.
  const filled = done >= 1 ? barWidth : Math.min(barWidth - 1, Math.ceil(done * barWidth))
  return paint(done >= 1 ? 'good' : 'accent', '█'.repeat(filled)) + paint('quiet', '░'.repeat(barWidth - filled))
}

/** The margin has the cursor and the sign before a title. The gap lies between two columns. */
const [margin, gap] = [4, 2]

/**
 * Chooses the columns beside the titles. Titles get room first: the bars are dropped, then the word "points", then the
 * states, which the signs show too, and then the minutes. A date and the mark of an optional lab always stay.
 */
const chooseColumns = (rows: readonly PartRow[], language: Language, room: number, paint: Paint): readonly string[] => {
  const { labs: words } = language.messages.cli
  const all = rows.map(({ part, state, date, minutes, points }) => {
    const count = points && `${part.credit}/${part.points}`
    // If there is room, an optional lab shows its minutes, too.
    const [mark, length] = date === words.optional ? [date, minutes] : ['', date || minutes]
    const time = date || minutes
    return { state: state ? words.states[state] : '', mark, length, time, date, points, count, bar: barOf(part, paint) }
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

/** Challenges and drills are indented below their lab. */
const indentTitle = ({ part: { kind }, title }: PartRow): string =>
  kind === 'lab' || kind === 'exam' ? title : `  ${title}`

/** Draws a row for each part. The last page of the course follows. */
export const drawLabList = (list: PartList, language: Language, columns: number, paint: Paint): ListRows => {
  const all = listRows(list, language)
  const longest = Math.max(...all.map((row) => (row.state ? measureWidth(row.title) : 0)))
  const asides = chooseColumns(all, language, columns - margin - longest - gap, paint)
  const room = columns - margin - gap - measureWidth(asides[0] ?? '')
  const rows = all.map((row, index) => {
    const { state, work, isChosen } = row
    const sign = state ? paint(labIcons[state].tone, labIcons[state].sign) : ' '
    const title = fitExactly(indentTitle(row), room)
    const [cursor, shown] = isChosen
      ? [cursorSign, paint('strong', title)]
      : [' ', state ? title : paint('quiet', title)]
    return [
      `${paint('accent', cursor)} ${sign} ${shown}${' '.repeat(gap)}${asides[index] ?? ''}`,
      ...(work === ''
        ? []
        : wrapText(work, columns - margin - gap).map((line) => ' '.repeat(margin + gap) + paint('quiet', line)))
    ]
  })
  const last = offersProductionPage(list.study)
    ? [' '.repeat(margin) + paint('quiet', fitText(language.messages.tui.course.production, columns - margin))]
    : []
  return {
    rows: [...rows.flat(), ...last],
    chosenRow: rows
      .slice(
        0,
        all.findIndex(({ isChosen }) => isChosen)
      )
      .flat().length
  }
}

/** Words the same list for screen readers. */
export const speakLabs = (list: PartList, language: Language, columns: number): ListRows => {
  const { messages } = language
  const items = listRows(list, language).map(({ title, state, date, minutes, points, work, isChosen }) => ({
    text: messages.tui.spoken.list(
      [title, state ? messages.cli.labs.states[state] : '', date || minutes, points, work].filter(Boolean)
    ),
    isChosen
  }))
  const last = offersProductionPage(list.study) ? [{ text: messages.tui.course.production, isChosen: false }] : []
  return speakList([...items, ...last], columns, messages)
}
