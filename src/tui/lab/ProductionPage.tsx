import { type ReactElement, useEffect, useMemo, useState } from 'react'
import { readProductionPage } from '../../course/production.ts'
import { renderMarkdown } from '../../render/markdown/render.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useOverlayScroll } from '../frame/useOverlayScroll.ts'
import { makeUiPage } from './details.ts'

/** Longer lines are hard to read. */
const maxColumns = 100

/** Shows the last page of the course. The page scrolls, and any other key closes it. */
export const ProductionPage = (): ReactElement => {
  const { paint, language, size, study, sayProblem } = useUi()
  const { locale, messages } = language
  const { course } = study
  const [text, setText] = useState('')
  useEffect(() => {
    readProductionPage(course, locale).then(
      (page) => setText(page.map(({ markdown }) => markdown).join('\n')),
      sayProblem
    )
  }, [course, locale, sayProblem])
  const rows = useMemo(
    () => renderMarkdown(text, makeUiPage(Math.min(size.columns, maxColumns), paint, messages)),
    [text, size.columns, paint, messages]
  )
  const room = size.rows - 1
  const { first, last } = useOverlayScroll(rows.length, room)
  const keys = last > 0 ? messages.tui.keys.more(last - first) : messages.tui.keys.close
  return <Rows size={size} rows={[...rows.slice(first, first + room), paint('accent', fitText(keys, size.columns))]} />
}
