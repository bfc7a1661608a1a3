import type { ReactElement } from 'react'
import type { Messages } from '../../i18n/messages.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { readClusterState } from '../../testbed/live/cluster-state.ts'
import { ClusterPane } from '../cluster/ClusterPane.tsx'
import { findFirstRow } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { ShellPane } from '../shell/ShellPane.tsx'
import { drawHiddenMistake } from './challenge/challenge-rows.ts'
import { drawChecklist, getGroupState, speakChecks } from './checklist.ts'
import type { Pane, PaneArea } from './pane-layout.ts'
import type { LabModel } from './useLabModel.ts'

export interface PaneProps {
  /** The component fills exactly this area. */
  readonly area: PaneArea
  readonly model: LabModel
}

interface PaneDefinition {
  readonly Component: (props: PaneProps) => ReactElement
  /** This text stands at the right end of the pane's head, or behind the title in a tab. */
  readonly aside?: (model: LabModel, messages: Messages) => string
  /** The component draws the head itself, as the first row of its area. */
  readonly hasOwnHead?: boolean
}

const LessonPane = ({ area, model: { rows, scroll } }: PaneProps): ReactElement => (
  <Rows size={area} rows={rows.slice(scroll, scroll + area.rows)} />
)

const lessonPosition = ({ rows, scroll, limit, height }: LabModel, { tui }: Messages): string =>
  limit > 0 ? tui.lab.position(scroll + 1, scroll + Math.min(height, rows.length - scroll), rows.length) : ''

const TasksPane = ({ area, model: { groups, state, challenge, checks } }: PaneProps): ReactElement => {
  const { paint, language } = useUi()
  if (challenge?.isMistakeHidden)
    return <Rows size={area} rows={drawHiddenMistake(checks, language, { ...area, paint })} />
  const list = paint.spoken
    ? speakChecks(groups, state.check, area.columns, language.messages)
    : drawChecklist(groups, state.check, {
        ...area,
        isFocused: state.panes.focus === 'tasks',
        isReading: state.page === 'check',
        paint,
        messages: language.messages
      })
  const from = findFirstRow(list.rows.length, area.rows, list.chosenRow)
  return <Rows size={area} rows={list.rows.slice(from, from + area.rows)} />
}

const mayShowPicture = ({ challenge }: LabModel): boolean => challenge?.hasPicture !== false

const LivePane = ({ area, model }: PaneProps): ReactElement => {
  const { paint, language } = useUi()
  const { live, challenge, state } = model
  const hasPicture = mayShowPicture(model) && !state.panes.showsEvents
  if (!challenge?.isMistakeHidden) return <ClusterPane liveState={live} size={area} hasPicture={hasPicture} />
  const note = wrapText(language.messages.challenge.inUi.liveHidden, area.columns)
  return <Rows size={area} rows={note.map((row) => paint('quiet', row))} />
}

/** The columns of these panes are in `pane-layout.ts`, and their titles in the catalogues (`tui.panes`). */
export const paneDefinitions: Readonly<Record<Pane, PaneDefinition>> = {
  lesson: { Component: LessonPane, aside: lessonPosition },
  tasks: {
    Component: TasksPane,
    aside: ({ groups }) =>
      groups.length === 0
        ? ''
        : `${groups.filter((group) => getGroupState(group) === 'passed').length}/${groups.length}`
  },
  cluster: {
    Component: LivePane,
    aside: (model, { faults }) =>
      mayShowPicture(model) && readClusterState(model.live)
        ? faults.paneKeys(model.state.panes.showsEvents === true)
        : ''
  },
  shell: {
    Component: ({ area, model: { opened, node, state } }) => (
      <ShellPane area={area} shells={opened} shown={node} isFocused={state.panes.focus === 'shell'} />
    ),
    // If the panes are tabs, the Tab key does not lead to the shell.
    aside: () => '1 2 3',
    hasOwnHead: true
  }
}
