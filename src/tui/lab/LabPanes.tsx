import type { ReactElement } from 'react'
import type { MouseAct } from '../../terminal/mouse.ts'
import { Frame } from '../frame/Frame.tsx'
import type { CommandHandlers } from '../frame/keys.ts'
import { useUi } from '../frame/ui.ts'
import { useConfirmation } from '../frame/useConfirmation.ts'
import { useMouse } from '../frame/useMouse.ts'
import { useScreen } from '../frame/useScreen.tsx'
import type { ShellDeck } from '../shell/deck.ts'
import { labFoot } from './foot.ts'
import { labCommands } from './lab-commands.ts'
import type { LabAction, LabToOpen } from './lab-state.ts'
import { PaneLayout } from './PaneLayout.tsx'
import { paneAt } from './pane-layout.ts'
import { type LabData, useLabModel } from './useLabModel.ts'

export interface LabPanesProps {
  readonly data: LabData
  readonly shells: ShellDeck
  readonly notice: readonly string[]
  readonly isVisible: boolean
  /** Take the place of commands with the same name. */
  readonly overrides: CommandHandlers
  readonly dispatch: (action: LabAction | { readonly type: 'open-lab'; readonly lab: LabToOpen }) => void
}

/** How far one notch of the wheel scrolls. */
const wheelRows = 3

/** The lesson, the checks, the live view and a shell of one lab. */
export const LabPanes = (props: LabPanesProps): ReactElement | undefined => {
  const { data, shells, notice, isVisible, overrides, dispatch } = props
  const ui = useUi()
  const model = useLabModel(data, notice.length)
  const { lab, state, areas, sections, entries, limit } = model
  const confirmation = useConfirmation()
  const commands = { ...labCommands(model, ui, shells, dispatch, confirmation), ...overrides }
  const overlay = useScreen('lab', isVisible ? commands : undefined, confirmation.takeKey)

  const onMouse = (act: MouseAct): void => {
    const pane = paneAt(areas, act)
    if (act.kind === 'click') {
      if (pane !== undefined) dispatch({ type: 'focus', pane })
    } else if (pane === 'lesson') dispatch({ type: 'scroll', by: act.by * wheelRows, limit })
    else if (pane === 'tasks') dispatch({ type: 'choose-check', by: act.by, count: entries.length })
    else if (pane === 'shell') model.opened[model.node]?.turn(act.by * wheelRows)
  }
  useMouse(isVisible && overlay === undefined ? onMouse : undefined)
  if (!isVisible || overlay !== undefined) return overlay

  const { locale, messages } = ui.language
  const section = sections.length > 0 ? messages.tui.pageOf(state.section + 1, sections.length) : ''
  const points = messages.cli.labs.points(ui.study.progress.get(lab.id)?.pointsNow ?? 0, lab.points)
  return (
    <Frame
      scope={state.panes.focus === 'shell' ? 'shell' : 'lab'}
      title={lab.title[locale]}
      aside={[section, points].filter((words) => words !== '').join(' · ')}
      notice={notice}
      isHeaded
      foot={labFoot(model, messages)}
    >
      <PaneLayout model={model} />
    </Frame>
  )
}
