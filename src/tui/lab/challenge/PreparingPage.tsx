import { type ReactElement, useEffect, useMemo, useState } from 'react'
import { formatElapsed } from '../../../base/text/elapsed.ts'
import { renderMarkdown } from '../../../render/markdown/render.ts'
import { fitText } from '../../../render/terminal/cells.ts'
import { type ChallengePlan, readPlannedSheet } from '../../../testbed/challenge/plan.ts'
import { useUi } from '../../frame/ui.ts'
import { useClock } from '../../frame/useClock.ts'
import type { StartedWork } from '../../work/useWork.ts'
import { makeUiPage } from '../details.ts'
import { makeLabState, toLabToOpen } from '../lab-state.ts'
import { layOutLab, layOutPanes } from '../pane-layout.ts'
import { ScrollPage, type ScrollPageProps } from './ScrollPage.tsx'

export interface PreparingPageProps extends Pick<ScrollPageProps, 'scroll' | 'onScroll'> {
  readonly plan: ChallengePlan
  readonly work: Extract<StartedWork, { readonly kind: 'running' }>
  /** This text says which task the reference solution is doing. */
  readonly solving: string | undefined
  readonly onStop: () => void
}

/** Shows the sheet of a challenge, with one line of progress, while its controllers are prepared. */
export const PreparingPage = ({ plan, work, solving, onStop, ...scrolling }: PreparingPageProps): ReactElement => {
  const { language, paint, size, sayProblem } = useUi()
  const { messages } = language
  const words = messages.challenge.inUi
  const [sheet, setSheet] = useState('')
  useEffect(() => void readPlannedSheet(plan, language).then(setSheet, sayProblem), [plan, language, sayProblem])
  // With the width of the lab's pane, the same rows show when the lab opens.
  const { panes } = makeLabState(toLabToOpen(plan.shownLab, paint))
  const [{ columns } = size] = layOutPanes(layOutLab(size, 1, panes, { isLinear: paint.spoken, hasShell: false }))
  const rows = useMemo(
    () => renderMarkdown(sheet, makeUiPage(columns, paint, messages)),
    [sheet, columns, paint, messages]
  )
  // A screen reader would read the time out each second.
  const now = useClock(!paint.spoken)
  const step = work.steps.at(-1)?.step
  const doing = solving ?? (step ? messages.engine.steps[step] : messages.challenge.preparing)
  const elapsed = paint.spoken ? '' : formatElapsed(Math.max(0, now - work.began))
  const progress = words.progress({ doing, elapsed })
  return (
    <ScrollPage
      {...scrolling}
      title={messages.challenge.name(plan.challenge)}
      rows={rows}
      notice={[paint('accent', fitText(progress, size.columns))]}
      keys={words.preparingKeys}
      onCommand={(command) => command === 'quit' && onStop()}
    />
  )
}
