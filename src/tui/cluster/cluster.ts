import { stripControl } from '../../base/text/control.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { LiveEvent } from '../../testbed/live/change.ts'
import { describeLiveEvent, type Spell } from '../../testbed/live/event-words.ts'
import type { LiveState } from '../../testbed/live/live-state.ts'
import type { Size } from '../frame/layout.ts'
import { horizontal } from '../frame/theme.ts'
import { buildTable, findEventRows, type TableRow } from './cluster-table.ts'

/** A change stays marked for this many milliseconds. */
const freshFor = 5000

/** The full names of controllers need this width. */
const namesFrom = 64

/** The names of all systems fit into this width. A longer title is cut only if the values need its room. */
const narrowestTitle = 10

const maxCellWidth = 22

const signs = { good: '✔', bad: '✖', warning: '!', quiet: ' ' } as const

type Fresh = (row: string, name: NodeName) => boolean

/** Tells which cells have just changed. */
const freshIn = (events: readonly LiveEvent[], now: number): Fresh => {
  const places = events
    .filter(({ at }) => now - at < freshFor)
    .flatMap((event) => findEventRows(event).map((row) => ({ row, nodes: event.nodes })))
  return (row, name) => places.some((place) => place.row === row && place.nodes.includes(name))
}

/** Chooses the rows that fit, and prefers rows with faults or changes. The rows keep their order. */
const chooseRows = (
  table: readonly TableRow[],
  room: number,
  isFresh: Fresh,
  heightOf: (row: TableRow) => number
): readonly TableRow[] => {
  const urgency = ({ id, cells }: TableRow): number => {
    const tones = nodeNames.map((name) => cells[name].tone)
    if (nodeNames.some((name) => isFresh(id, name)) || tones.includes('bad')) return 0
    return tones.includes('warning') ? 1 : 2
  }
  const byTelling = table.toSorted((a, b) => urgency(a) - urgency(b) || a.rank - b.rank)
  const heightUpTo = (at: number): number => byTelling.slice(0, at + 1).reduce((sum, row) => sum + heightOf(row), 0)
  const kept = new Set(byTelling.filter((_, at) => at === 0 || heightUpTo(at) <= room))
  return table.filter((row) => kept.has(row))
}

/** Keeps a number at the end of a cut title, because fence-controller1 and fence-controller2 differ only there. */
const fitTitle = (title: string, width: number): string =>
  measureWidth(title) > width && /\d$/.test(title)
    ? fitExactly(title, width - 1) + title.slice(-1)
    : fitExactly(title, width)

/** The controllers' columns are equally wide, unless one column needs room that the others can spare. */
const widthsOf = (table: readonly TableRow[], columns: number) => {
  const needed = (name: NodeName): number =>
    // The width includes the sign and the space behind it.
    Math.min(maxCellWidth, Math.max(...table.map(({ cells }) => measureWidth(cells[name].text) + 2)))
  const besideValues = nodeNames.reduce((left, name) => left - needed(name) - 1, columns)
  const maxTitleWidth = Math.max(...table.map(({ title }) => measureWidth(title)))
  const titleWidth = Math.min(maxTitleWidth, Math.max(narrowestTitle, besideValues))
  const equal = Math.min(maxCellWidth, Math.max(1, Math.floor((columns - titleWidth) / nodeNames.length) - 1))
  const spare = Math.floor((besideValues - titleWidth) / nodeNames.length)
  const isEqual = spare < 0 || nodeNames.every((name) => needed(name) <= equal)
  return { titleWidth, widthFor: (name: NodeName): number => (isEqual ? equal : needed(name) + spare) }
}

const clock = (at: number): string => new Date(at).toTimeString().slice(0, 8)

/** Draws a table with a column for each controller, and the last events. */
export const drawCluster = (
  liveState: LiveState,
  now: number,
  { columns, rows }: Size,
  language: Language,
  paint: Paint,
  hasEvents = true
): readonly string[] => {
  const words = language.messages.live
  const { events } = liveState
  const isFresh = freshIn(events, now)
  const spell: Spell = (name) => (columns >= namesFrom ? name : name.replace('controller', 'c'))

  const table = buildTable(liveState, now, language).map((row) => ({
    ...row,
    title: nodeNames.reduce((title, name) => title.replace(name, spell(name)), row.title)
  }))
  const body = Math.max(0, rows - 1)
  const hasRule = hasEvents && rows >= 12
  const strip = hasEvents ? Math.min(Math.max(1, events.length), Math.max(2, Math.floor(rows / 4))) : 0
  const { titleWidth, widthFor } = widthsOf(table, columns)
  const line = (title: string, cell: (name: NodeName) => string): string =>
    title + nodeNames.map((name) => ` ${cell(name)}`).join('')

  /** No word is cut. Equal cells that are too long share the row. Any other long cell gets a row below. */
  const drawRow = ({ id, title, cells }: TableRow): readonly string[] => {
    const draw = (name: NodeName, text: string, width: number): string => {
      const painted = paint(cells[name].tone, fitExactly(`${signs[cells[name].tone]} ${text}`, width))
      return isFresh(id, name) ? paint('strong', painted) : painted
    }
    const long = nodeNames.filter((name) => measureWidth(cells[name].text) + 2 > widthFor(name))
    const { text, tone } = cells.controller1
    if (long.length > 0 && nodeNames.every((name) => cells[name].text === text && cells[name].tone === tone)) {
      const room = columns - titleWidth - 1
      const shared = measureWidth(words.onAll(text)) + 2 <= room ? words.onAll(text) : text
      return [`${fitTitle(title, titleWidth)} ${draw('controller1', shared, room)}`]
    }
    const below = [...Map.groupBy(long, (name) => cells[name].text)].map(([what, names]) =>
      words.about({ who: names.map(spell).join(', '), what })
    )
    return [
      line(fitTitle(title, titleWidth), (name) =>
        draw(name, long.includes(name) ? '' : cells[name].text, widthFor(name))
      ),
      ...below.map((row) => fitText(`  ${row}`, columns))
    ]
  }
  const shown = chooseRows(table, body - strip - (hasRule ? 1 : 0), isFresh, (row) => drawRow(row).length)
  const tableRows = shown.flatMap(drawRow)
  const left = Math.max(0, body - tableRows.length - (hasRule ? 1 : 0))

  const hidden = table.length - shown.length
  const head = line(paint('quiet', fitExactly(hidden > 0 ? words.moreRows(hidden) : '', titleWidth)), (name) =>
    paint('strong', fitExactly(spell(name), widthFor(name)))
  )
  const rule = hasRule ? [paint('quiet', horizontal.repeat(columns))] : []
  const happened = events
    .slice(-left)
    .toReversed()
    .map((event) => {
      const time = `${clock(event.at)} `
      const text = stripControl(describeLiveEvent(event, language, spell)).replace(/\s+/g, ' ')
      return wrapText(text, Math.max(2, columns - time.length)).map((row, at) =>
        paint(
          now - event.at < freshFor ? 'strong' : 'quiet',
          fitText((at === 0 ? time : ' '.repeat(time.length)) + row, columns)
        )
      )
    })
    .filter((_, at, all) => at === 0 || all.slice(0, at + 1).flat().length <= left)
    .flat()
  const strips = events.length === 0 ? [paint('quiet', fitText(words.noEvents, columns))] : happened
  return [head, ...tableRows, ...rule, ...(hasEvents ? strips : [])].slice(0, rows)
}
