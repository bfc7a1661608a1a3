import { stripControl } from '../../base/text/control.ts'
import { nodeNames } from '../../base/topology.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { describeLiveEvent } from '../../testbed/live/event-words.ts'
import type { LiveState } from '../../testbed/live/live-state.ts'
import type { Size } from '../frame/layout.ts'
import { buildTable, type TableRow } from './cluster-table.ts'

/** Words a row of the table as a sentence, which mentions a common state of all controllers only once. */
const rowText = ({ title, cells }: TableRow, { spoken }: Messages['tui']): string => {
  const said = nodeNames.flatMap((name) => {
    const { text, tone } = cells[name]
    if (text === '') return []
    return { name, text: tone === 'bad' ? spoken.bad(text) : tone === 'warning' ? spoken.warning(text) : text }
  })
  const [first] = said
  const isSame = said.length === nodeNames.length && said.every(({ text }) => text === first?.text)
  if (first !== undefined && isSame) return spoken.row(title, spoken.all(first.text))
  return spoken.row(title, spoken.list(said.map(({ name, text }) => `${name} ${text}`)))
}

/** Words the live view as sentences, followed by the events, newest first. */
export const speakCluster = (liveState: LiveState, { columns, rows }: Size, language: Language): readonly string[] => {
  const { live, tui } = language.messages
  const table = buildTable(liveState, liveState.at, language)
    .filter(({ cells }) => nodeNames.some((name) => cells[name].text !== ''))
    .map((row) => rowText(row, tui))
  const events = liveState.events
    .toReversed()
    .map((event) => stripControl(describeLiveEvent(event, language, (name) => name)).replace(/\s+/g, ' '))
  return [...table, ...(events.length === 0 ? [live.noEvents] : events)]
    .flatMap((text) => wrapText(text, columns))
    .slice(0, rows)
}
