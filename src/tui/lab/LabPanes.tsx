import { type ReactElement, useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { NodeName } from '../../base/topology.ts'
import type { Play } from '../../course/quorum-model/play.ts'
import type { MouseAct } from '../../render/terminal/mouse.ts'
import { Cursor } from '../frame/Cursor.tsx'
import { Frame } from '../frame/Frame.tsx'
import type { CommandHandlers } from '../frame/keys.ts'
import { useUi } from '../frame/ui.ts'
import { useConfirmation } from '../frame/useConfirmation.ts'
import { useScreen } from '../frame/useScreen.tsx'
import type { ShellDeck } from '../shell/deck.ts'
import { bindBlockKeys } from './block-commands.ts'
import { drawQuestion } from './block-question.ts'
import { bindChallengeKeys, chooseSheetFoot } from './challenge/challenge-commands.ts'
import { chooseFoot, describeNextNode, findRedCheck, offerScroll } from './foot.ts'
import { bindLabKeys, type Dispatch } from './lab-commands.ts'
import type { LabAction } from './lab-state.ts'
import { makeBlockKey } from './lesson-code.ts'
import { PaneLayout } from './PaneLayout.tsx'
import { findPaneAt } from './pane-layout.ts'
import { SceneScreen } from './SceneScreen.tsx'
import { SearchScreen } from './SearchScreen.tsx'
import { useCheckFirst } from './useCheckFirst.ts'
import { type LabData, type LabModel, useLabModel } from './useLabModel.ts'
import { useTyping } from './useTyping.ts'
import { useUnread } from './useUnread.ts'

export interface LabPanesProps {
  readonly data: LabData
  readonly shells: ShellDeck
  readonly notice: readonly string[]
  readonly isVisible: boolean
  /** These handlers take the place of the commands with the same name. */
  readonly overrides: CommandHandlers
  readonly dispatch: Dispatch
}

/** One notch of the wheel scrolls this many rows. */
const wheelRows = 3

/** Shows the lesson, the checks, the live view and a shell of one lab. */
export const LabPanes = (props: LabPanesProps): ReactElement | undefined => {
  const { data, shells, isVisible, overrides, dispatch } = props
  const ui = useUi()
  const { locale, messages } = ui.language
  const typing = useTyping(shells, dispatch)
  const question = typing.question && drawQuestion(typing.question, ui.size.columns, ui.paint, messages.tui.code)
  const notice = question === undefined ? props.notice : [question.row]
  const model = useLabModel(data, notice.length)
  const { lab, state, areas, sections, entries, limit } = model
  const confirmation = useConfirmation()
  const progress = ui.study.progress.get(lab.id)
  useRecording(model, shells, isVisible, dispatch)
  const [isSearching, setIsSearching] = useState(false)
  const [isPlaying, setIsPlaying] = useState(false)
  const [plays, setPlays] = useState<Readonly<Record<number, Play>>>({})
  const { scene } = model
  const isReading = state.page === 'lesson' && state.panes.focus === 'lesson'
  // While a check is red, Enter explains that check.
  const offersScene = scene !== undefined && isReading && findRedCheck(model) === undefined
  const playedScene = isPlaying && isReading ? scene : undefined
  const unread = useUnread(model)
  const ofChallenge = bindChallengeKeys(model, ui, dispatch, confirmation)
  const help = useCheckFirst(data.checks, ofChallenge, ui.study.challenge ? ['hint'] : [])
  const commands: CommandHandlers = {
    ...bindLabKeys(model, ui, dispatch, confirmation, unread),
    ...bindBlockKeys(model, ui, dispatch, typing, confirmation),
    ...ofChallenge,
    ...help.commands,
    ...(offersScene && { open: () => setIsPlaying(true) }),
    search: () => setIsSearching(true),
    ...overrides
  }
  const hasKeys = isVisible && !isSearching && playedScene === undefined
  const overlay = useScreen('lab', hasKeys ? commands : undefined, (key) => {
    help.cancel()
    return typing.takeKey(key) || confirmation.takeKey(key)
  })

  const onMouse = (act: MouseAct): void => {
    const pane = findPaneAt(areas, act)
    if (act.kind === 'click') {
      if (pane !== undefined && question === undefined) dispatch({ type: 'focus', pane })
    } else if (pane === 'lesson') dispatch({ type: 'scroll', by: act.by * wheelRows, limit })
    else if (pane === 'tasks') dispatch({ type: 'choose-check', by: act.by, count: entries.length })
    else if (pane === 'shell') model.opened[model.node]?.turn(act.by * wheelRows)
  }
  useMouse(hasKeys && overlay === undefined ? onMouse : undefined)
  if (!isVisible || overlay !== undefined) return overlay
  if (playedScene) {
    const keep = (play: Play): void => setPlays({ ...plays, [state.section]: play })
    return (
      <SceneScreen scene={playedScene} play={plays[state.section]} onPlay={keep} onClose={() => setIsPlaying(false)} />
    )
  }
  if (isSearching) return <SearchScreen model={model} dispatch={dispatch} onClose={() => setIsSearching(false)} />

  const isSheet = data.challenge?.showsLesson === false
  const section = sections.length > 0 && !isSheet ? messages.tui.pageOf(state.section + 1, sections.length) : ''
  const { challenge: run } = ui.study
  const points = run
    ? messages.challenge.inUi.aside(run)
    : messages.cli.labs.points(progress?.pointsNow ?? 0, lab.points)
  return (
    <Frame
      scope={state.panes.focus === 'shell' ? 'shell' : 'lab'}
      title={lab.title[locale]}
      aside={[section, points].filter((words) => words !== '').join(' · ')}
      notice={notice}
      isHeaded
      foot={[
        ...offerScroll(model, messages),
        ...(offersScene ? [{ command: 'open', words: messages.quorumModel.play } as const] : []),
        ...(chooseSheetFoot(model, ui) ?? chooseFoot(model, messages))
      ]}
      keys={question?.keys ?? describeNextNode(model, messages)}
    >
      <PaneLayout model={model} />
      {question?.cursor !== undefined && <Cursor x={question.cursor} y={ui.size.rows - 2} />}
    </Frame>
  )
}

/** Reports clicks and the wheel while the component shows. */
const useMouse = (listener: ((act: MouseAct) => void) | undefined): void => {
  const { onMouse } = useUi().keyboard
  const latest = useRef(listener)
  latest.current = listener
  useLayoutEffect(() => onMouse((act) => latest.current?.(act)), [onMouse])
}

/** Tells the shells which task is in hand, and leaves it to the command log to remember the blocks that have run. */
const useRecording = (
  { lab, task, state: { section, typedOn }, code, blockStates, opened }: LabModel,
  shells: ShellDeck,
  isVisible: boolean,
  dispatch: (action: LabAction) => void
): void => {
  useEffect(() => {
    shells.inHand = isVisible ? { lab: lab.id, task: task?.id } : undefined
    return () => {
      shells.inHand = undefined
    }
  }, [shells, isVisible, lab, task])
  // Once a block has left the prompt, only the command log knows whether it has run, also after a restore elsewhere.
  useEffect(() => {
    for (const [index, { runOn }] of blockStates.entries()) {
      const block = code[index] && makeBlockKey(section, index, code[index])
      const isOver = (node: NodeName): boolean => runOn.includes(node) || opened[node]?.isPastBlock === true
      for (const on of typedOn[block ?? '']?.filter(isOver) ?? []) if (block) dispatch({ type: 'recorded', block, on })
    }
  })
}
