import { type ReactElement, useEffect, useLayoutEffect, useState, useSyncExternalStore } from 'react'
import type { NodeName } from '../../base/topology.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { listFailures, placeRuns } from '../../course/lesson/failures.ts'
import type { CommandLog } from '../../course/lesson/shell-runs.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { noteFailedCommand } from '../../progress/store/classroom.ts'
import { noteLabOpened, openStudy } from '../../progress/study/study.ts'
import { useLive } from '../cluster/useLive.ts'
import type { CommandHandlers } from '../frame/keys.ts'
import { drawNotice, type Notice } from '../frame/notice.ts'
import { type Ui, useUi } from '../frame/ui.ts'
import { useClock } from '../frame/useClock.ts'
import { useHeldKeys } from '../frame/useKeys.ts'
import { QuizScreen } from '../quiz/QuizScreen.tsx'
import { ConfirmPaste } from '../shell/ConfirmPaste.tsx'
import type { ShellDeck } from '../shell/deck.ts'
import type { HeldPaste } from '../shell/input.ts'
import { useShellKeys } from '../shell/useShellKeys.ts'
import { useChallenge } from './challenge/useChallenge.ts'
import { LabPanes } from './LabPanes.tsx'
import type { Dispatch } from './lab-commands.ts'
import { chooseNotice } from './lab-notice.ts'
import type { LabState } from './lab-state.ts'
import { useChecks } from './useChecks.ts'
import { useExperiments } from './useExperiments.ts'
import type { LabData } from './useLabModel.ts'
import { type LoadedLesson, useLesson } from './useLesson.ts'
import { useReading } from './useReading.ts'
import { useRemarks } from './useRemarks.ts'

export interface LabScreenProps {
  readonly lab: CourseLab
  readonly state: LabState
  /** The shell of this controller shows. */
  readonly node: NodeName
  readonly shells: ShellDeck
  readonly notice: string | undefined
  /** The value is false while another screen shows. The lab's state is kept meanwhile. */
  readonly isVisible: boolean
  /** The value is true while another program has the terminal. */
  readonly isHandedOver: boolean
  readonly dispatch: Dispatch
}

/** Shows the panes or the questions of one lab. */
export const LabScreen = (props: LabScreenProps): ReactElement | undefined => {
  const { lab, state, node, shells, isVisible, dispatch } = props
  const ui = useUi()
  const { say } = ui
  const isActive = isVisible && !props.isHandedOver && ui.overlay === undefined
  // A lab of questions needs no machines.
  const needsMachines = isActive && !isOfQuestions(lab)

  useOpening(lab)
  const allExperiments = useExperiments(lab)
  const { running, dropOutdated } = allExperiments
  // While an experiment disturbs the cluster, checks say nothing of the learner's work.
  const allChecks = useChecks(lab, needsMachines && running === undefined)
  const { outdatedRunAt } = allChecks
  const sureResult = outdatedRunAt === undefined && allChecks.doubtful === undefined ? allChecks.result : undefined
  useEffect(() => {
    if (sureResult !== undefined) dropOutdated(sureResult)
  }, [sureResult, dropOutdated])
  // The clock only draws the screen again. A screen reader would read the age out each second.
  useClock(outdatedRunAt !== undefined && needsMachines && !ui.paint.spoken)
  const age = outdatedRunAt === undefined ? undefined : Math.max(1, Math.round((Date.now() - outdatedRunAt) / 1000))
  const challenge = useChallenge(lab, allChecks, allExperiments.results)
  const checks = challenge?.checks ?? allChecks
  const experiments = { ...allExperiments, results: challenge?.experimentResults ?? allExperiments.results }
  const lesson = useLesson(lab, challenge?.showsLesson === false)
  // A key that scrolls or turns the page would be lost while there is no lesson.
  useHeldKeys(lesson.kind === 'loading')
  const remarks = useRemarks(checks)
  const live = useLive(ui)
  const commandLog = useCommandLog()
  const reading = useReading()
  useFailedCommand(lab, lesson, commandLog)
  useLabRows(ui, lab)
  const step = useSyncExternalStore(ui.machines.subscribe, ui.machines.getStep)

  const opened = useSyncExternalStore(shells.subscribe, shells.getState)
  const isInShell = state.panes.focus === 'shell'
  // The shell is opened before its pane is drawn, because a key that is pressed in between would be lost.
  useLayoutEffect(() => {
    if (isInShell && opened[node] === undefined) shells.get(node)
  }, [isInShell, shells, opened, node])
  const [paste, setPaste] = useState<HeldPaste>()
  useShellKeys(isInShell && isActive && paste === undefined ? opened[node] : undefined, {
    onAny: () => {
      if (props.notice !== undefined) say(undefined)
    },
    onLeave: () => dispatch({ type: 'focus', pane: 'lesson' }),
    onPaste: setPaste
  })

  if (paste !== undefined && isVisible) {
    const onAnswer = (isWanted: boolean): void => {
      setPaste(undefined)
      if (isWanted) shells.get(node).paste(paste.text)
    }
    return <ConfirmPaste node={node} paste={paste} onAnswer={onAnswer} />
  }
  const said: Notice | undefined = props.notice === undefined ? undefined : { text: props.notice, tone: 'accent' }
  const rowsOf = (notice: Notice): readonly string[] => drawNotice(notice, ui.size.columns, ui.paint)
  if (state.page === 'quiz' && state.quiz !== undefined) {
    return (
      <QuizScreen
        lab={lab}
        quiz={state.quiz}
        notice={rowsOf(said ?? { text: '', tone: 'accent' })}
        isVisible={isVisible}
        dispatch={dispatch}
      />
    )
  }
  const data: LabData = {
    lab,
    state,
    lesson,
    checks,
    age,
    remarks,
    experiments,
    live,
    commandLog,
    reading,
    opened,
    node,
    challenge
  }
  // Leaving ends the experiment first, so that the experiment restores the cluster.
  const stay = (): void => say(ui.language.messages.tui.experiment.first)
  const whileRunning: CommandHandlers = {
    leave: stay,
    faults: stay,
    snapshots: stay,
    undo: stay,
    toStart: stay,
    handIn: stay,
    build: stay,
    repair: stay,
    exam: stay,
    checkNow: stay,
    ...(challenge && { hint: stay }),
    setup: stay,
    suspend: stay,
    quit: experiments.stop,
    ...(state.page === 'lesson' ? { back: stay } : {})
  }
  return (
    <LabPanes
      data={data}
      shells={shells}
      notice={rowsOf(said ?? chooseNotice(data, step, ui))}
      isVisible={isVisible}
      overrides={running === undefined ? {} : whileRunning}
      dispatch={dispatch}
    />
  )
}

const nothing: CommandLog = {}
const unconnected = { subscribe: () => () => undefined, getState: () => nothing }

/** Returns the command log of the controllers, which also has commands from before the UI was opened. */
const useCommandLog = (): CommandLog => {
  const { machines } = useUi()
  const { subscribe, getState } = useSyncExternalStore(machines.subscribe, machines.getState)?.commandLog ?? unconnected
  return useSyncExternalStore(subscribe, getState)
}

/** Adds the rows of a lab to the live view while that lab is open. */
const useLabRows = ({ machines, study: { values }, language: { locale } }: Ui, lab: CourseLab): void => {
  const live = useSyncExternalStore(machines.subscribe, machines.getState)?.live
  useEffect(() => {
    const filled = (text: string): string => fillPlaceholders(text, values)
    const rows = (lab.live ?? []).map(({ title, run, args }) => ({
      title: filled(title[locale]),
      run: filled(run),
      args: args.map(filled)
    }))
    live?.setLabRows(rows)
    return () => live?.setLabRows([])
  }, [live, lab, values, locale])
}

/** Marks a lab of questions as the current lab. For other labs, the first run of their checks does that. */
const useOpening = (lab: CourseLab): void => {
  const { home, courseFolder } = useUi()
  useEffect(() => {
    if (!isOfQuestions(lab)) return
    openStudy(home, courseFolder)
      .then((study) => noteLabOpened(home, study, lab))
      // The note only decides which lab is chosen at the next start.
      .catch(() => undefined)
  }, [home, courseFolder, lab])
}

/** Tells the room of a class about the last command that has failed, until a later command has replaced it. */
const useFailedCommand = (lab: CourseLab, lesson: LoadedLesson, log: CommandLog): void => {
  const { home } = useUi()
  useEffect(() => {
    // An empty command log has not been read yet.
    if (lesson.kind !== 'lesson' || Object.keys(log).length === 0) return
    const run = listFailures(placeRuns(log, lab.id, lesson.blocks)).at(-1)
    void noteFailedCommand(
      home,
      run?.failure && {
        at: new Date(run.at).toISOString(),
        lab: lab.id,
        node: run.node,
        command: run.failure.command,
        // The room has one row for the error, and a program names its error last.
        error: run.failure.errorOutput.slice(-2).join(' ').slice(0, 400)
      }
    )
  }, [home, lab, lesson, log])
}
