import { useApp } from 'ink'
import { type ReactElement, useRef, useState } from 'react'
import type { Job } from '../../base/job.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { describeNotice } from '../../testbed/machines/notice-text.ts'
import type { TestbedNotice } from '../../testbed/machines/notices.ts'
import { chooseNextStep, type Survey } from '../../testbed/machines/setup-plan.ts'
import { Frame } from '../frame/Frame.tsx'
import type { Size } from '../frame/layout.ts'
import { formatError } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { type SetupMode, useUi } from '../frame/ui.ts'
import { useClock } from '../frame/useClock.ts'
import { useScreen } from '../frame/useScreen.tsx'
import { useWork } from '../work/useWork.ts'
import { WorkScreen } from '../work/WorkScreen.tsx'
import { drawSurvey } from './setup-rows.ts'
import { useSurvey } from './useSurvey.ts'

export interface SetupScreenProps {
  readonly mode: SetupMode
  readonly isVisible: boolean
  /** This callback is told whether the controllers may have changed, and whether they run now. */
  readonly onClose: (end: { readonly isChanged: boolean; readonly isReady: boolean }) => void
}

/** Examines this machine, says what has to be done until three controllers run, and does it. */
export const SetupScreen = ({ mode, isVisible, onClose }: SetupScreenProps): ReactElement | undefined => {
  const { paint, language, size, machines, setup, setUpAsRoot } = useUi()
  const { suspendTerminal } = useApp()
  const { messages } = language
  const words = messages.tui.setup
  const [scroll, setScroll] = useState(0)
  const isChanged = useRef(false)
  const hasBeenRoot = useRef(false)
  const [notices, setNotices] = useState<readonly TestbedNotice[]>([])
  const { work, begin, stop } = useWork()
  const close = (isReady: boolean): void => onClose({ isChanged: isChanged.current, isReady })

  const perform = (survey: Survey): void => {
    let found: readonly TestbedNotice[] = []
    const task = async (job: Job): Promise<void> => {
      isChanged.current = true
      // The setup may replace the machines that the UI is connected to.
      await machines.drop().catch(() => undefined)
      if (survey.plan.some(({ kind }) => kind === 'root') && !hasBeenRoot.current) {
        await setUpAsRoot(suspendTerminal, survey, language.locale)
        hasBeenRoot.current = true
      }
      found = await setup.perform(survey, job)
    }
    begin(task, () => (found.length === 0 ? close(true) : setNotices(found)))
  }
  const [state, examineAgain] = useSurvey((survey) => {
    if (mode === 'view') return
    const next = chooseNextStep(survey)
    if (next === 'ready') close(true)
    else if (next === 'start' || (next === 'install' && mode === 'agreed')) perform(survey)
  })
  const now = useClock(state.kind === 'examining')

  const next = state.kind === 'examined' ? chooseNextStep(state.survey) : undefined
  const goOn = (): void => {
    if (state.kind === 'examining') return
    if (notices.length > 0) close(true)
    else if (state.kind === 'failed' || next === 'blocked') examineAgain()
    else if (next === 'ready') close(true)
    else perform(state.survey)
  }
  const room: Size = { columns: size.columns, rows: size.rows - 3 }
  const rows = state.kind === 'examined' ? drawSurvey(state.survey, room.columns, language, paint) : []
  const limit = Math.max(0, rows.length - room.rows)
  const top = Math.min(scroll, limit)
  const scrollBy = (by: number): void => setScroll(Math.max(0, Math.min(top + by, limit)))
  const commands = {
    begin: goOn,
    back: () => close(false),
    move: scrollBy,
    page: (by: number) => scrollBy(by * Math.max(1, room.rows - 1)),
    edge: (by: number) => scrollBy(by * rows.length)
  }
  const overlay = useScreen('setup', isVisible && work === undefined ? commands : undefined)
  if (!isVisible || overlay !== undefined) return overlay

  if (work !== undefined) {
    return (
      <WorkScreen
        scope="setup"
        title={words.title}
        heading={words.working}
        work={work}
        failedKeys={words.keys.failed}
        onStop={stop}
        onRetry={() => state.kind === 'examined' && perform(state.survey)}
        onGiveUp={() => close(false)}
      />
    )
  }
  const page = (shown: readonly string[], keys: string, aside = ''): ReactElement => (
    <Frame scope="setup" title={words.title} aside={aside} keys={keys}>
      <Rows size={room} rows={shown} />
    </Frame>
  )
  if (notices.length > 0) {
    const said = notices.flatMap((notice) => ['', ...wrapText(describeNotice(notice, messages), room.columns)])
    return page(said, words.keys.ready)
  }
  if (state.kind === 'examining') {
    const seconds = Math.floor(Math.max(0, now - state.since) / 1000)
    return page([paint('quiet', fitText(words.looking(seconds), room.columns))], words.keys.looking)
  }
  if (state.kind === 'failed') {
    const why = wrapText(formatError(state.error, messages), room.columns).map((row) => paint('bad', row))
    return page(why, words.keys.failed)
  }
  const position = limit > 0 ? messages.tui.lab.position(top + 1, top + room.rows, rows.length) : ''
  return page(rows.slice(top, top + room.rows), words.keys[next ?? 'ready'], position)
}
