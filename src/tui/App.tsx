import { unwatchFile, watchFile } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { useApp } from 'ink'
import { type ReactElement, useCallback, useEffect, useMemo, useReducer, useRef, useState } from 'react'
import { isInDesk } from '../base/desk.ts'
import { callError } from '../base/errors.ts'
import { countMinutes, watchSleep } from '../base/own-process/sleep.ts'
import { type NodeName, nodeNames } from '../base/topology.ts'
import type { Challenge } from '../course/challenge/kinds.ts'
import { type CourseLab, isOfQuestions } from '../course/course.ts'
import { loadMessages } from '../i18n/locale.ts'
import { findInterruptedHandIn } from '../progress/store/hand-in.ts'
import type { Home } from '../progress/store/home.ts'
import { findHolder } from '../progress/store/lock.ts'
import { listWholeCourse } from '../progress/study/overview.ts'
import { findClosureError, isLabAtHand, openStudy, requireDrills, requireOpenableLab } from '../progress/study/study.ts'
import { requireChallengeLab } from '../testbed/challenge/refusal.ts'
import type { ChangeRequest } from '../testbed/rollback/plan.ts'
import { collectPlaces, createAppState, reduceApp, restoreLeftLabs } from './app-state.ts'
import { CourseScreen } from './course/CourseScreen.tsx'
import { DrillsGate } from './drills/DrillsGate.tsx'
import { ClosedLab } from './frame/ClosedLab.tsx'
import type { HostCall } from './frame/host-block.ts'
import type { CommandHandlers } from './frame/keys.ts'
import { Loading } from './frame/Loading.tsx'
import { isTooSmall, type Size } from './frame/layout.ts'
import { formatError } from './frame/notice.ts'
import type { SwitchRequest, SwitchTarget } from './frame/switch-request.ts'
import { TooSmall } from './frame/TooSmall.tsx'
import { type Overlay, type SetupMode, type Ui, UiContext, type UiServices, type UiStart } from './frame/ui.ts'
import { useCourseChanges } from './frame/useCourseChanges.ts'
import { useExam } from './frame/useExam.ts'
import { useKeys } from './frame/useKeys.ts'
import { HandInScreen } from './hand-in/HandInScreen.tsx'
import { toLabToOpen } from './lab/lab-state.ts'
import { useLabModule } from './lab/useLabModule.ts'
import { SetupScreen } from './setup/SetupScreen.tsx'
import { interruptedCode, useHandOver } from './shell/useHandOver.ts'
import { ChangeScreen } from './snapshots/ChangeScreen.tsx'
import { SnapshotsScreen } from './snapshots/SnapshotsScreen.tsx'

/** The warning that leaving ends a program counts for this many milliseconds. */
const warningTime = 10_000

export interface AppProps {
  readonly services: UiServices
  readonly start: UiStart
  readonly size: Size
}

/** Shows the course, one of its labs, or its drills. */
export const App = ({ services, start, size }: AppProps): ReactElement => {
  const { home, courseFolder, paint, machines } = services
  const { exit } = useApp()
  const [language, setLanguage] = useState(start.language)
  const [study, setStudy] = useState(start.study)
  /** The UI is outdated if another command has opened another workspace, whose values and labs this UI lacks. */
  const [isOutdated, setIsOutdated] = useState(false)
  const [overlay, setOverlay] = useState<Overlay>()
  const [state, dispatch] = useReducer(reduceApp, undefined, () => {
    const { course, current, workspace } = start.study
    const { labs } = course
    const lab = labs.find(({ id }) => id === start.lab)
    const last = start.lab ?? workspace.labs.find((id) => id === start.places.lab) ?? current.id
    const sheetPlaces = labs.flatMap(({ id, challenge }) =>
      challenge ? [[id, { section: 0, row: start.sheetRow ?? 0 }]] : []
    )
    return createAppState({
      chosen: start.study.whole.course.labs.findIndex(({ id }) => id === last),
      lab: lab && toLabToOpen(lab, paint),
      left: restoreLeftLabs(
        // The place in a lesson says nothing about the sheet.
        { ...start.places, lessons: { ...start.places.lessons, ...Object.fromEntries(sheetPlaces) } },
        labs.map((one) => toLabToOpen(one, paint))
      ),
      machineScreen: start.setup && 'setup',
      isInDrills: start.drills !== undefined
    })
  })
  const places = useRef(start.places)
  useEffect(() => {
    const now = collectPlaces({ lab: state.lab, left: state.left }, places.current)
    // The place in a sheet must not replace the place in the lesson.
    if (isDeepStrictEqual(now, places.current) || start.study.course.labs.some(({ challenge }) => challenge)) return
    places.current = now
    services.places.keep(now)
  }, [services, start, state.lab, state.left])
  const [setupMode, setSetupMode] = useState<SetupMode>(start.setup ?? 'view')
  /** The version grows when the controllers are replaced, as earlier results say nothing of the new controllers. */
  const [machinesVersion, setMachinesVersion] = useState(0)
  const askedDrill = useRef(start.drills)
  const warnedAt = useRef(Number.NEGATIVE_INFINITY)
  const loaded = useLabModule(services, language.messages)
  const { messages } = language
  const lab = study.course.labs.find(({ id }) => id === state.lab?.id)
  const listed = useMemo(() => listWholeCourse(study), [study])
  const chosenLab = lab ?? listed.course.labs[state.chosen] ?? study.current

  const say = useCallback((notice: string | undefined): void => dispatch({ type: 'say', notice }), [])
  const sayProblem = useCallback((error: unknown): void => say(formatError(error, messages)), [say, messages])
  const refreshProgress = useCallback((): void => {
    // Only progress changes. Progress that cannot be read stays as it is.
    openStudy(home, courseFolder).then(
      ({ progress, challenge, whole: { progress: ofAll, journal, exams }, workspace, workspaces }) => {
        if (workspace.id !== start.study.workspace.id) setIsOutdated(true)
        else
          setStudy((before) =>
            journal.length === before.whole.journal.length &&
            isDeepStrictEqual([before.progress, before.challenge], [progress, challenge])
              ? before
              : {
                  ...before,
                  progress,
                  challenge,
                  workspaces,
                  whole: { ...before.whole, progress: ofAll, journal, exams }
                }
          )
      },
      () => undefined
    )
  }, [home, courseFolder, start])
  useJournalChanges(home, refreshProgress)
  useEffect(() => services.backgroundWork.subscribe((notice) => say(notice(messages))), [services, say, messages])
  useEffect(() => watchSleep((sleep) => say(messages.lab.slept(countMinutes(sleep)))), [say, messages])
  useEffect(() => {
    findInterruptedHandIn(home).then((found) => found && say(messages.handIn.interruptedInUi), sayProblem)
  }, [home, say, sayProblem, messages])
  const { isHandedOver, handOver } = useHandOver(services.signal, sayProblem)
  const showText = useCallback(
    (text: string): void => void handOver((suspend) => services.showPlain(suspend, text)),
    [handOver, services]
  )
  const hasFaultMenu = study.workspace.rules.help === 'free'
  const openFaults = useCallback(
    (faults: readonly string[]): void =>
      hasFaultMenu
        ? dispatch({ type: 'machine-screen', screen: { faults } })
        : sayProblem(callError('fault-refused', {})),
    [hasFaultMenu, sayProblem]
  )
  const runHostCalls = useCallback(
    (calls: readonly HostCall[]): void => {
      const [command, ...asked] = calls[0]?.args ?? []
      if (calls.length === 1 && command === 'fault') openFaults(asked)
      else
        void handOver((suspend) => services.runOnHost(suspend, calls, language)).then(() => {
          services.recheck.outdate()
          refreshProgress()
        })
    },
    [handOver, services, language, refreshProgress, openFaults]
  )
  useCourseChanges(services, study, setStudy)
  const exam = useExam(home, study, { language, say, isHandedOver })
  const request = typeof state.machineScreen === 'object' ? state.machineScreen : undefined
  const challengeRequest = request && 'challenge' in request ? request.challenge : undefined
  // The screen of a challenge opens another workspace itself, and must not be closed in the middle of that work.
  const mustFollow = isOutdated && !isHandedOver && challengeRequest === undefined
  useEffect(() => {
    if (mustFollow) exit({ target: 'follow', locale: language.locale } satisfies SwitchRequest)
  }, [mustFollow, exit, language])

  const switchLanguage = (): void => {
    const locale = language.locale === 'en' ? 'zh-CN' : 'en'
    if (locale === 'zh-CN' && !paint.unicode) say(messages.tui.asciiOnly)
    else loadMessages(locale).then((catalogue) => setLanguage({ locale, messages: catalogue }), sayProblem)
  }
  const visitShell = (node: NodeName): Promise<void> =>
    handOver(async (suspend) => {
      say(messages.tui.shell.opening(node))
      try {
        await services.visitShell(suspend, node, messages.tui.shell.intro(node))
        say(undefined)
      } catch (error) {
        await machines.drop().catch(() => undefined)
        throw error
      } finally {
        services.recheck.outdate()
      }
    })
  /** A suspended UI would keep the testbed's lock, and would leave the controllers frozen during a snapshot. */
  const suspendUnlessBusy = async (): Promise<void> => {
    if ((await findHolder(home.lock))?.pid === process.pid) say(messages.tui.cannotSuspend)
    else await handOver(services.stop)
  }
  /** Leaves the UI. If that would end a program in a shell, the first call only warns. */
  const leaveWith = (code: number | SwitchRequest): void => {
    const running = loaded?.shells.running ?? []
    if (running.length === 0 || performance.now() - warnedAt.current < warningTime) exit(code)
    else {
      warnedAt.current = performance.now()
      say(messages.tui.stillRunning(new Intl.ListFormat(language.locale).format(running)))
    }
  }
  /** Runs an action, or says why the learner may not do it. */
  const attempt = (act: () => void): void => {
    try {
      act()
    } catch (error) {
      sayProblem(error)
    }
  }
  const switchTo = (target: SwitchTarget): void => leaveWith({ target, locale: language.locale })
  const offerChallenge = (challenge: Challenge): void =>
    attempt(() => {
      requireChallengeLab(study, challenge)
      dispatch({ type: 'machine-screen', screen: { challenge } })
    })
  /** Calls `act` with a lab of the open workspace. For another lab, the function switches the workspace. */
  const withLabAtHand = (id: string, act: (found: CourseLab) => void): void =>
    attempt(() => {
      const found = requireOpenableLab(study, id)
      if (isLabAtHand(study, found)) act(found)
      else switchTo({ homework: id })
    })
  const latestOpenLab = useRef((_: CourseLab): void => undefined)
  latestOpenLab.current = ({ id }) =>
    withLabAtHand(id, (found) => dispatch({ type: 'open-lab', lab: toLabToOpen(found, paint) }))
  const openLab = useCallback((asked: CourseLab): void => latestOpenLab.current(asked), [])
  const sharedCommands: CommandHandlers = {
    help: () => setOverlay('help'),
    palette: () => setOverlay('palette'),
    language: switchLanguage,
    suspend: () => void suspendUnlessBusy().catch(sayProblem),
    quit: () => leaveWith(interruptedCode),
    leave: () => leaveWith(0),
    back: () => dispatch({ type: 'back' }),
    shell: (index) => {
      const node = nodeNames[index]
      if (node === undefined) return
      const hasPane = lab !== undefined && !isOfQuestions(lab) && !paint.spoken
      if (hasPane) dispatch({ type: 'shell', node })
      else void visitShell(node)
    },
    fullShell: () => void visitShell(state.node),
    ask: () => void (isInDesk() && setOverlay('question')),
    messages: () => void (isInDesk() && setOverlay('messages')),
    exam: () => {
      if (exam?.kind === 'open' || exam?.kind === 'running') switchTo('exam')
      else if (study.challenge) dispatch({ type: 'machine-screen', screen: { challenge: 'end' } })
      else say(messages.challenge.inUi.nothingToEnd)
    },
    build: () => offerChallenge({ lab: chosenLab.id, kind: 'build', task: lab?.builtTask }),
    repair: () => offerChallenge({ lab: chosenLab.id, kind: 'repair' }),
    drills: () =>
      attempt(() => {
        requireDrills(study)
        dispatch({ type: 'drills', isOpen: true })
      }),
    faults: () => openFaults([]),
    snapshots: () => dispatch({ type: 'machine-screen', screen: 'snapshots' }),
    undo: () => dispatch({ type: 'machine-screen', screen: 'undo' }),
    toStart: () => {
      if (isOfQuestions(chosenLab)) say(messages.cli.questions.noControllers(chosenLab.id))
      else withLabAtHand(chosenLab.id, () => dispatch({ type: 'machine-screen', screen: 'start' }))
    },
    handIn: () => dispatch({ type: 'machine-screen', screen: 'hand-in' }),
    setup: () => dispatch({ type: 'machine-screen', screen: 'setup' })
  }
  const keyTarget = useKeys(services, sharedCommands, () => say(undefined))

  const ui = useMemo(
    (): Ui => ({
      ...services,
      language,
      size,
      study,
      exam,
      keyTarget,
      overlay,
      setOverlay,
      showText,
      runHostCalls,
      say,
      sayProblem,
      refreshProgress,
      openLab
    }),
    [
      services,
      language,
      size,
      study,
      exam,
      keyTarget,
      overlay,
      showText,
      runHostCalls,
      say,
      sayProblem,
      refreshProgress,
      openLab
    ]
  )

  const onMachinesReplaced = (): void => {
    setMachinesVersion((before) => before + 1)
    dispatch({ type: 'machines-replaced' })
  }
  const closeMachineScreen = (isReplaced: boolean): void => {
    dispatch({ type: 'machine-screen', screen: undefined })
    if (isReplaced) onMachinesReplaced()
    refreshProgress()
  }
  const closeSetup = (end: { readonly isChanged: boolean; readonly isReady: boolean }): void => {
    dispatch({ type: 'machine-screen', screen: undefined })
    setSetupMode('view')
    if (end.isReady) say(messages.tui.setup.done)
    if (!end.isChanged) {
      refreshProgress()
      return
    }
    onMachinesReplaced()
    // A new testbed has addresses of its own, which are among the learner's values.
    openStudy(home, courseFolder).then(setStudy, sayProblem)
  }

  const isSmall = isTooSmall(size)
  const changes: Readonly<Record<string, ChangeRequest>> = {
    undo: { kind: 'undo' },
    start: { kind: 'start', lab: chosenLab.id, how: lab ? 'reset' : 'needed' }
  }
  const change = typeof state.machineScreen === 'string' ? changes[state.machineScreen] : undefined
  const hasRoom = !isSmall && state.machineScreen === undefined
  const closure = lab && findClosureError(study, lab.id)
  const isBaseVisible = hasRoom && closure === undefined
  /** Shows the course or a lab. A lab stays mounted while another screen shows, to keep its state. */
  const baseScreen = (): ReactElement | false => {
    if (state.isInDrills) {
      return (
        <DrillsGate
          shells={loaded?.shells}
          asked={askedDrill}
          notice={state.notice}
          isVisible={isBaseVisible}
          isHandedOver={isHandedOver}
          onLab={openLab}
          onClose={() => dispatch({ type: 'drills', isOpen: false })}
        />
      )
    }
    if (lab === undefined || state.lab === undefined) {
      return (
        isBaseVisible && (
          <CourseScreen
            listed={listed}
            chosen={state.chosen}
            left={state.left}
            notice={state.notice}
            State={loaded?.HomeState}
            ProductionPage={loaded?.ProductionPage}
            RepeatScreen={loaded?.RepeatScreen}
            onChallenge={offerChallenge}
            dispatch={dispatch}
          />
        )
      )
    }
    if (loaded === undefined) {
      return isBaseVisible && <Loading scope="lab" title={lab.title[language.locale]} text={messages.tui.loading} />
    }
    const { LabScreen, shells } = loaded
    return (
      <LabScreen
        key={`${lab.id} ${machinesVersion}`}
        lab={lab}
        state={state.lab}
        node={state.node}
        shells={shells}
        notice={state.notice}
        isVisible={isBaseVisible}
        isHandedOver={isHandedOver}
        dispatch={dispatch}
      />
    )
  }
  return (
    <UiContext value={ui}>
      {baseScreen()}
      {hasRoom && lab && closure && (
        <ClosedLab
          title={lab.title[language.locale]}
          reason={closure}
          onLeave={() => dispatch({ type: 'close-lab' })}
        />
      )}
      {state.machineScreen === 'snapshots' && (
        <SnapshotsScreen
          lab={lab?.id ?? study.current.id}
          shells={loaded?.shells}
          notice={state.notice}
          isVisible={!isSmall}
          onClose={closeMachineScreen}
        />
      )}
      {change !== undefined && (
        <ChangeScreen
          request={change}
          shells={loaded?.shells}
          isVisible={!isSmall}
          onClose={(end) => closeMachineScreen(end !== 'cancelled')}
        />
      )}
      {challengeRequest && loaded && (
        <loaded.ChallengeScreen
          request={challengeRequest}
          shells={loaded.shells}
          isVisible={!isSmall}
          onCancel={() => closeMachineScreen(false)}
          onSwitched={(sheetRow) =>
            exit({ target: 'follow', locale: language.locale, sheetRow } satisfies SwitchRequest)
          }
        />
      )}
      {request && 'faults' in request && loaded && (
        <loaded.FaultScreen
          asked={request.faults}
          notice={state.notice}
          isVisible={!isSmall}
          onClose={() => closeMachineScreen(false)}
        />
      )}
      {state.machineScreen === 'hand-in' && (
        <HandInScreen
          labs={lab ? [study.challenge ? 'challenges' : lab.id] : []}
          isVisible={!isSmall}
          onBegin={() => loaded?.shells.end()}
          onClose={closeMachineScreen}
        />
      )}
      {state.machineScreen === 'setup' && <SetupScreen mode={setupMode} isVisible={!isSmall} onClose={closeSetup} />}
      {isSmall && <TooSmall />}
    </UiContext>
  )
}

/** Calls back when the journal has grown. A command in another terminal may have changed the points. */
const useJournalChanges = ({ journal }: Home, onChange: () => void): void =>
  useEffect(() => {
    watchFile(journal, { interval: 2000, persistent: false }, onChange)
    return () => unwatchFile(journal, onChange)
  }, [journal, onChange])
