import { Box } from 'ink'
import { type ReactElement, useMemo, useState, useSyncExternalStore } from 'react'
import { callError } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { DrillRecording } from '../../checks/drills/recording.ts'
import { scaleBudget } from '../../checks/drills/score.ts'
import { layOutAnswers, wrapParagraph } from '../../checks/drills/text/recording-rows.ts'
import { describeLiveDrill, listFailingTracks } from '../../checks/drills/text/sentences.ts'
import { getLiveTitle } from '../../checks/drills/text/shift.ts'
import { layOutLatest } from '../../checks/drills/text/timeline.ts'
import type { DrillAnswer } from '../../checks/outages/log.ts'
import { findLastEnd } from '../../checks/outages/outage.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { renderMarkdown } from '../../render/markdown/render.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { type LiveDrill, noteAnswer } from '../../testbed/drills/live.ts'
import { Frame } from '../frame/Frame.tsx'
import { drawNotice } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useScreen } from '../frame/useScreen.tsx'
import { ConfirmPaste } from '../shell/ConfirmPaste.tsx'
import type { ShellDeck } from '../shell/deck.ts'
import type { HeldPaste } from '../shell/input.ts'
import { ShellPane } from '../shell/ShellPane.tsx'
import { useShellKeys } from '../shell/useShellKeys.ts'
import { AnswerScreen } from './AnswerScreen.tsx'
import { useProgress } from './useProgress.ts'

interface DrillScreenProps {
  readonly live: LiveDrill
  readonly shells: ShellDeck
  readonly notice: string | undefined
  readonly isHandedOver: boolean
  readonly onEnd: (how: DrillRecording['end'], isFailing: boolean) => void
  readonly onOver: () => void
  readonly onClose: () => void
}

/** This many rows stand above the content of a screen. */
const headRows = 2

/** From this height on, the users' report stays above the shell. */
const roomForBoth = 32

/** Shows the running drill: the timeline, and below it the users' report and a shell. */
export const DrillScreen = (props: DrillScreenProps): ReactElement => {
  const { live, shells, notice } = props
  const { drill } = live
  const ui = useUi()
  const { paint, language, size, study } = ui
  const { locale, messages } = language
  const words = messages.drill
  const { columns } = size
  const progress = useProgress(live, props.onOver)
  /** The answer is kept here until the log has it. */
  const [given, setGiven] = useState<{ readonly answer: DrillAnswer; readonly over: string }>()
  const [isAnswering, setAnswering] = useState(false)
  const [shell, setShell] = useState<{ readonly node: NodeName; readonly isFocused: boolean }>({
    node: 'controller1',
    isFocused: false
  })
  const [paste, setPaste] = useState<HeldPaste>()
  const [scroll, setScroll] = useState(0)
  const opened = useSyncExternalStore(shells.subscribe, shells.getState)
  const logged = progress?.answer ?? {}
  const answer = given?.over === JSON.stringify(logged) ? given.answer : logged
  const isWork = drill.causes.every(({ kind }) => kind === 'work')
  const isFailing = progress !== undefined && listFailingTracks(progress.timeline).length > 0

  const page = useMemo(
    () => ({ columns, paint, ...(paint.spoken ? { spoken: messages.tui.spoken } : {}) }),
    [columns, paint, messages]
  )
  const symptom = useMemo(
    () => renderMarkdown(fillPlaceholders(drill.symptom[locale], study.values), page),
    [drill, locale, study.values, page]
  )
  const text = [...symptom, ...(isWork ? [] : ['', ...layOutAnswers(drill, { given: answer }, language, page)])]
  const said = drawNotice({ text: notice ?? '', tone: 'accent' }, columns, paint)
  const room = size.rows - headRows - 1 - said.length
  // The timeline's height is fixed, so that the shell does not jump when a system notices something.
  const lineRows = paint.spoken
    ? 0
    : Math.min(drill.operations.length + 7, Math.max(drill.operations.length + 2, Math.floor(room * 0.35)))
  const sentence = progress === undefined ? words.ui.loading : describeLiveDrill(progress.timeline, messages)
  const top = paint.spoken
    ? [...wrapParagraph(sentence, page), '']
    : [
        paint(isFailing ? 'bad' : 'good', fitText(sentence, columns)),
        ...(shell.isFocused && size.rows < roomForBoth
          ? []
          : [paint('quiet', fitText(`${words.legend}  ${words.markLegend}`, columns))])
      ]
  const below = room - lineRows - top.length
  const textRows = paint.spoken
    ? below
    : size.rows >= roomForBoth
      ? Math.min(text.length + 1, Math.floor(below * (shell.isFocused ? 0.25 : 0.6)))
      : shell.isFocused
        ? 0
        : below
  const limit = Math.max(0, text.length + 1 - textRows)
  const scrollBy = (by: number): void => setScroll(Math.max(0, Math.min(Math.min(scroll, limit) + by, limit)))

  const isTyping = shell.isFocused && paste === undefined && !props.isHandedOver && ui.overlay === undefined
  useShellKeys(isTyping ? opened[shell.node] : undefined, {
    onAny: () => notice !== undefined && ui.say(undefined),
    onLeave: () => setShell({ ...shell, isFocused: false }),
    onPaste: setPaste
  })
  const focusShell = (index: number): void => {
    const node = nodeNames[index] ?? shell.node
    shells.get(node)
    setShell({ node, isFocused: true })
  }
  const overlay = useScreen(
    'drill',
    isAnswering || paste !== undefined
      ? undefined
      : {
          back: props.onClose,
          move: scrollBy,
          page: (by) => scrollBy(by * Math.max(1, textRows - 1)),
          edge: (by) => scrollBy(by * limit),
          diagnose: () => setAnswering(!isWork),
          finishDrill: () =>
            isWork || answer.isWrong !== undefined
              ? props.onEnd('finished', isFailing)
              : ui.sayProblem(callError('drill-unanswered', {})),
          abortDrill: () => props.onEnd('given-up', isFailing),
          // With a screen reader, shells have the whole terminal.
          ...(paint.spoken ? {} : { shell: focusShell })
        }
  )
  if (overlay !== undefined) return overlay
  if (paste !== undefined) {
    const decide = (isWanted: boolean): void => {
      if (isWanted) shells.get(shell.node).paste(paste.text)
      setPaste(undefined)
    }
    return <ConfirmPaste node={shell.node} paste={paste} onAnswer={decide} />
  }
  if (isAnswering && progress !== undefined) {
    const note = (changed: DrillAnswer): void => {
      setGiven({ answer: changed, over: JSON.stringify(logged) })
      noteAnswer(ui.home, changed).catch(ui.sayProblem)
    }
    return (
      <AnswerScreen
        drill={drill}
        answer={answer}
        timeline={progress.timeline}
        onAnswer={note}
        onClose={() => setAnswering(false)}
      />
    )
  }
  const line =
    progress === undefined || lineRows === 0
      ? []
      : layOutLatest(progress.timeline, findLastEnd(progress.timeline), { columns, paint, messages }, lineRows)
  const area = { x: 0, y: headRows + lineRows + top.length + textRows, columns, rows: below - textRows }
  return (
    <Frame
      scope={shell.isFocused ? 'shell' : 'drill'}
      title={getLiveTitle(drill, live.current.incident, language)}
      aside={words.begin.budget(scaleBudget(drill, progress?.slowness ?? 1))}
      notice={said}
      foot={
        shell.isFocused
          ? ['leaveShell', 'shellPage']
          : [
              'shell',
              ...(isWork ? [] : (['diagnose'] as const)),
              'finishDrill',
              ...(limit > 0 ? (['move'] as const) : [])
            ]
      }
    >
      <Box flexDirection="column" flexShrink={0}>
        <Rows size={{ columns, rows: lineRows }} rows={line} />
        <Rows
          size={{ columns, rows: top.length + textRows }}
          rows={[...top, ...['', ...text].slice(Math.min(scroll, limit))]}
        />
        {area.rows > 0 && <ShellPane area={area} shells={opened} shown={shell.node} isFocused={shell.isFocused} />}
      </Box>
    </Frame>
  )
}
