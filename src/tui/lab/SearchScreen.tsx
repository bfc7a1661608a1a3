import { usePaste } from 'ink'
import { type ReactElement, useMemo, useState } from 'react'
import { renderMarkdown } from '../../render/markdown/render.ts'
import { fitEnd, fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { Cursor } from '../frame/Cursor.tsx'
import { editLine, toLine } from '../frame/edit-line.ts'
import { Frame } from '../frame/Frame.tsx'
import { findFirstRow } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { cursorSign, horizontal } from '../frame/theme.ts'
import { useUi } from '../frame/ui.ts'
import { useEveryKey } from '../frame/useKeys.ts'
import { findOpenCheck } from './checklist.ts'
import type { LabAction } from './lab-state.ts'
import { type Hit, markMatches, searchPassages } from './search.ts'
import type { LabModel } from './useLabModel.ts'
import { type LessonPassage, usePassages } from './usePassages.ts'

export interface SearchScreenProps {
  readonly model: LabModel
  readonly dispatch: (action: LabAction) => void
  readonly onClose: () => void
}

const maxTermLength = 50

/** The place before each hit, and the text before the term, have these widths. */
const placeColumns = 12
const contextColumns = 20

/** Searches all pages of a lesson. The chosen passage shows whole, so a learner need not leave the page for a term. */
export const SearchScreen = ({ model, dispatch, onClose }: SearchScreenProps): ReactElement => {
  const { paint, language, size } = useUi()
  const { lab, sections, groups, state } = model
  const { search: words, spoken } = language.messages.tui
  const [typed, setTyped] = useState<string>()
  const [chosen, setChosen] = useState(0)
  // The last term is offered again, and the first key replaces it.
  const term = typed ?? state.search?.term ?? ''
  const passages = usePassages(lab, sections)
  const hits = useMemo(
    () => searchPassages(passages, term).filter(({ passage, isDefinition }) => passage.lab === lab || isDefinition),
    [passages, term, lab]
  )
  const hit = hits[chosen]
  const { columns } = size
  const listRows = Math.max(1, Math.floor((size.rows - 4) / 2))

  const type = (text: string): void => {
    if (text === (typed ?? '') && typed !== undefined) return
    setTyped(text.slice(0, maxTermLength))
    setChosen(0)
  }
  const goTo = ({ passage: { section, line }, pattern }: Hit<LessonPassage>): void => {
    const { markdown = '', task } = sections[section] ?? {}
    const above = renderMarkdown(markdown.split('\n').slice(0, line).join('\n'), model.page).length
    const check = findOpenCheck(groups, task)
    dispatch({ type: 'go-to-found', section, row: Math.max(0, above - 2), check, term, pattern })
    onClose()
  }
  useEveryKey((key) => {
    const step = { up: -1, down: 1, pageUp: -listRows, pageDown: listRows }[key]
    if (key === 'escape' || key === 'ctrl+c') onClose()
    else if (step !== undefined) setChosen(Math.max(0, Math.min(chosen + step, hits.length - 1)))
    else if (key !== 'return') type(editLine(typed ?? '', key))
    else if (hit?.passage.lab === lab) goTo(hit)
    else if (hit !== undefined) onClose()
  })
  usePaste((text) => type((typed ?? '') + toLine(text)))

  const rowOf = (one: Hit<LessonPassage>): string => {
    const { passage, pattern } = one
    const place = passage.lab === lab ? words.page(passage.section + 1) : passage.lab.id
    const at = Math.max(0, passage.text.search(pattern))
    const text = fitEnd(passage.text.slice(0, at), contextColumns) + passage.text.slice(at)
    if (paint.spoken) return fitText(spoken.row(one === hit ? spoken.chosen(place) : place, text), columns)
    const sign = one === hit ? paint('accent', cursorSign) : ' '
    const excerpt = markMatches(fitText(text, columns - placeColumns - 3), pattern, paint)
    return `${sign} ${paint(one === hit ? 'accent' : 'quiet', fitExactly(place, placeColumns))} ${excerpt}`
  }
  const passageRows = ({ passage, pattern, isDefinition }: Hit<LessonPassage>): readonly string[] => {
    const where = words.where({
      lab: passage.lab.id,
      page: passage.section + 1,
      heading: passage.heading,
      isDefinition
    })
    const title = fitText(where, columns - 4)
    const line = (length: number): string => paint('quiet', horizontal.repeat(length))
    return [
      paint.spoken ? title : `${line(2)} ${paint('strong', title)} ${line(columns - measureWidth(title) - 4)}`,
      ...wrapText(passage.text, Math.min(columns, model.page.columns)).map((row) => markMatches(row, pattern, paint))
    ]
  }
  const from = findFirstRow(hits.length, listRows, chosen)
  const prompt = fitEnd(`/${term}`, columns - 1)
  const nothing = wrapText(term.trim() === '' ? words.about : words.none, columns).map((row) => paint('quiet', row))
  const rows = [
    typed === undefined ? paint('quiet', prompt) : prompt,
    ...(hit === undefined ? nothing : [...hits.slice(from, from + listRows).map(rowOf), ...passageRows(hit)])
  ]
  return (
    <Frame
      scope="lab"
      title={words.title}
      aside={hit === undefined ? '' : `${chosen + 1}/${hits.length}`}
      isHeaded
      keys={hit?.passage.lab === lab ? words.keys : words.keysToRead}
    >
      <Rows size={{ columns, rows: size.rows - 2 }} rows={rows} />
      <Cursor x={measureWidth(prompt)} y={1} />
    </Frame>
  )
}
