import { Box } from 'ink'
import type { ReactElement } from 'react'
import { fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { Rows } from '../frame/Rows.tsx'
import { cursorSign, heavyHorizontal, heavyVertical, horizontal, vertical } from '../frame/theme.ts'
import { useUi } from '../frame/ui.ts'
import { type Pane, type PaneArea, titleRows } from './pane-layout.ts'
import { paneDefinitions } from './panes.tsx'
import type { LabModel } from './useLabModel.ts'

/** A head is the row above a pane. */
interface Head {
  readonly title: string
  readonly aside: string
}

/** Shows the panes of a lab's screen, each in its area and below its head. */
export const PaneLayout = ({ model }: { readonly model: LabModel }): ReactElement => {
  const { paint, language, study } = useUi()
  const { layout } = model
  const { page } = model.state
  const { tui, challenge } = language.messages
  const panes = model.challenge?.showsLesson === false ? { ...tui.panes, lesson: challenge.inUi.sheet } : tui.panes
  const pages = study.challenge ? { ...tui.pages, end: challenge.inUi.result } : tui.pages
  const isPage = (shown: typeof page): shown is keyof typeof pages => shown in pages
  const { focus } = model.state.panes
  const headOf = (pane: Pane): Head => ({
    title: pane === 'lesson' && isPage(page) ? pages[page] : panes[pane],
    aside: paneDefinitions[pane].aside?.(model, language.messages) ?? ''
  })
  const contentOf = (area: PaneArea): ReactElement => {
    const { Component } = paneDefinitions[area.pane]
    return <Component area={area} model={model} />
  }
  const row = (columns: number, text: string): ReactElement => <Rows size={{ columns, rows: 1 }} rows={[text]} />

  if (layout.kind === 'tabs') {
    const { tabs, area } = layout
    const heads = tabs.map((pane) => ({ ...headOf(pane), isFocused: pane === focus }))
    return (
      <Box flexDirection="column" flexShrink={0}>
        {row(area.columns, tabRow(heads, area.columns, paint))}
        {contentOf(area)}
      </Box>
    )
  }
  const focused = layout.columns.flat().find(({ pane }) => pane === focus)
  return (
    <Box flexShrink={0}>
      {layout.columns.map((column, index) => (
        <Box key={column.map(({ pane }) => pane).join()} flexShrink={0}>
          {index > 0 && <VerticalLine rows={column.reduce((sum, { rows }) => sum + rows + 1, 0)} beside={focused} />}
          <Box flexDirection="column" flexShrink={0}>
            {column.map((area) =>
              paneDefinitions[area.pane].hasOwnHead === true ? (
                <Box key={area.pane} flexShrink={0}>
                  {contentOf({ ...area, y: area.y - 1, rows: area.rows + 1 })}
                </Box>
              ) : (
                <Box key={area.pane} flexDirection="column" flexShrink={0}>
                  {row(area.columns, headRow(headOf(area.pane), area.pane === focus, area.columns, paint))}
                  {contentOf(area)}
                </Box>
              )
            )}
          </Box>
        </Box>
      ))}
    </Box>
  )
}

/** Draws the line between two columns. The line is heavy beside the pane that has the keyboard. */
const VerticalLine = ({
  rows,
  beside
}: {
  readonly rows: number
  readonly beside: PaneArea | undefined
}): ReactElement => {
  const { paint } = useUi()
  const isBeside = (row: number): boolean =>
    beside !== undefined && row + titleRows >= beside.y - 1 && row + titleRows < beside.y + beside.rows
  const line = Array.from({ length: rows }, (_, row) =>
    isBeside(row) ? ` ${paint('accent', heavyVertical)} ` : ` ${paint('quiet', vertical)} `
  )
  return <Rows size={{ columns: 3, rows }} rows={line} />
}

/** Draws a line with a title in it. The focused pane has a sign as well, for terminals without colour. */
const headRow = ({ title, aside }: Head, isFocused: boolean, columns: number, paint: Paint): string => {
  const end = aside === '' ? '' : ` ${aside}`
  const shown = fitText(title, Math.max(0, columns - measureWidth(end) - 4))
  const line = (isFocused ? heavyHorizontal : horizontal).repeat(
    Math.max(0, columns - measureWidth(shown) - measureWidth(end) - 3)
  )
  return isFocused
    ? `${paint('accent', cursorSign)} ${paint('accent', paint('strong', shown))} ${paint('accent', line)}${paint('quiet', end)}`
    : `${paint('quiet', horizontal)} ${shown} ${paint('quiet', `${line}${end}`)}`
}

/** Draws the titles of the panes side by side, as far as they fit. A screen reader gets only the focused title. */
const tabRow = (heads: readonly (Head & { readonly isFocused: boolean })[], columns: number, paint: Paint): string => {
  if (paint.spoken) {
    const focused = heads.find(({ isFocused }) => isFocused)
    return fitText([focused?.title ?? '', focused?.aside ?? ''].filter((words) => words !== '').join(', '), columns)
  }
  const shown: string[] = []
  let used = 0
  for (const { title, aside, isFocused } of heads) {
    const text = aside === '' ? title : `${title} ${aside}`
    const room = columns - used - (used === 0 ? 2 : 5)
    if (room < 4) break
    const fitted = fitText(text, room)
    if (used > 0) shown.push(paint('quiet', ` ${vertical} `))
    shown.push(
      isFocused
        ? `${paint('accent', cursorSign)} ${paint('accent', paint('strong', fitted))}`
        : paint('quiet', `  ${fitted}`)
    )
    used += measureWidth(fitted) + (used === 0 ? 2 : 5)
  }
  return shown.join('')
}
