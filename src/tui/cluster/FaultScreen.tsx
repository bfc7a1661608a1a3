import { type ReactElement, useEffect, useMemo, useRef, useState } from 'react'
import { nodeNames } from '../../common/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import type { FaultRun } from '../../lab/faults/fault-run.ts'
import { type FaultOrder, findVictim, listFaults, type MenuFault, parseFaultOrder } from '../../lab/faults/menu.ts'
import { describeMoment } from '../../lab/faults/moments.ts'
import type { FaultReport } from '../../lab/faults/observer.ts'
import { type ClusterState, listHolders, readClusterState } from '../../lab/live/cluster-state.ts'
import { describeState } from '../../lab/live/cluster-words.ts'
import type { MenuEntry } from '../../quorum-model/play.ts'
import { wrapText } from '../../terminal/wrap.ts'
import { formatError } from '../frame/notice.ts'
import { useUi } from '../frame/ui.ts'
import { useWork } from '../work/useWork.ts'
import { ClusterPane } from './ClusterPane.tsx'
import { type MenuCursor, PictureScreen } from './PictureScreen.tsx'
import { useLive, useWatching } from './useLive.ts'

export interface FaultScreenProps {
  /** The arguments of `quorate fault` in a lesson's block. The menu opens at that fault. */
  readonly asked: readonly string[]
  readonly notice: string | undefined
  /** False while the window is too small. The faults stay meanwhile. */
  readonly isVisible: boolean
  readonly onClose: () => void
}

type Choice = FaultOrder | 'repair'

const buildMenu = (
  faults: readonly MenuFault[],
  state: ClusterState,
  { messages }: Language
): readonly MenuEntry<Choice>[] =>
  faults.map((fault) => {
    if (!fault.hasVictim) return { label: fault.title, play: () => ({ fault, victim: undefined }) }
    const entries = nodeNames.map((node) => ({
      label: messages.faults.victim({
        node,
        holdsVip: listHolders(state).includes(node),
        isWriter: state.writers.includes(node)
      }),
      play: () => ({ fault, victim: node })
    }))
    return { label: fault.title, entries }
  })

/** A lesson may name a fault or a role that this cluster lacks. The menu then opens at its beginning. */
const findCursor = (
  faults: readonly MenuFault[],
  state: ClusterState,
  [id, victim]: readonly string[]
): MenuCursor | undefined => {
  try {
    const order = parseFaultOrder(faults, id ?? '', victim)
    const [opened, node] = [faults.indexOf(order.fault), order.victim && findVictim(order.victim, state)]
    return node === undefined ? { index: opened } : { opened, index: nodeNames.indexOf(node) }
  } catch {
    return undefined
  }
}

/** Lets the learner cause faults on the real controllers, watch what follows, and step through it afterwards. */
export const FaultScreen = ({ asked, notice, isVisible, onClose }: FaultScreenProps): ReactElement | undefined => {
  const ui = useUi()
  const { language, paint, size, study, machines } = ui
  const { messages } = language
  const words = messages.faults
  const snapshot = useLive(ui)
  useWatching(ui)
  const { work, begin, stop } = useWork()
  const run = useRef<FaultRun>(undefined)
  const [report, setReport] = useState<FaultReport>()
  /** The index of the moment that shows. Without it, the screen follows the cluster. */
  const [shown, setShown] = useState<number>()
  const [showsEvents, setShowsEvents] = useState(false)
  const [problem, setProblem] = useState<unknown>()
  useEffect(() => void machines.get().catch(setProblem), [machines])
  // The screen also ends when another command opens a workspace, and no fault may stay behind then.
  useEffect(
    () => () => void run.current?.end({ report: () => undefined, signal: AbortSignal.abort() }).catch(() => undefined),
    []
  )

  const isWorking = work?.kind === 'running'
  const repair = (onDone = (): void => undefined): void =>
    begin(async (job) => {
      const ending = run.current?.end(job)
      run.current = undefined
      setReport(await ending)
    }, onDone)
  const cause = (order: FaultOrder): void =>
    begin(
      async (job) => {
        if (run.current === undefined) setReport(undefined)
        run.current ??= await (await machines.get()).beginFaults(order, job, setReport)
        await run.current.cause(order, job)
      },
      () => undefined
    )
  const leave = (): void => (isWorking ? ui.say(words.busy) : run.current ? repair(onClose) : onClose())

  const present = useMemo(() => readClusterState(snapshot), [snapshot])
  if (!isVisible) return undefined

  const moments = report?.moments ?? []
  const last = moments.length - 1
  const index = shown ?? last
  const isReview = moments.length > 0 && run.current === undefined && !isWorking
  const moment = shown !== undefined || run.current !== undefined || isWorking ? moments[index] : undefined
  const latest = run.current ? (report?.present ?? present) : present
  const state = shown === undefined && moment ? report?.present : (moment?.state ?? present)
  const faults = listFaults(study.course, language, snapshot)
  const repairEntry = { label: messages.quorumModel.menu.repair, play: (): Choice => 'repair' }
  const menu =
    isWorking || !latest ? [] : [...(run.current ? [repairEntry] : []), ...buildMenu(faults, latest, language)]

  const describeProgress = (): readonly string[] => {
    const error = work?.kind === 'failed' ? work.error : problem
    if (error !== undefined) return wrapText(formatError(error, messages), size.columns).map((row) => paint('bad', row))
    if (notice !== undefined) return wrapText(notice, size.columns).map((row) => paint('accent', row))
    const step = isWorking ? work.steps.at(-1) : undefined
    const { prompts } = words
    const advice = isReview
      ? prompts.review
      : run.current
        ? shown === undefined
          ? prompts.more
          : prompts.past
        : prompts.first
    return [
      paint(
        'strong',
        isWorking ? `${step ? messages.engine.steps[step.step] : messages.tui.loading}…` : latest ? advice : ''
      )
    ]
  }
  const result = [
    report?.outage ? words.outage(report.outage) : [],
    report?.hasRecovered === undefined ? [] : report.hasRecovered ? words.recovered : words.notRecovered.inUi
  ].flat()
  const waitingText = snapshot.at === 0 ? messages.tui.loading : messages.errors['fault-no-cluster']({}).message
  return (
    <PictureScreen
      key={String(present === undefined && moments.length === 0)}
      scope="faults"
      title={words.title}
      aside={
        moment
          ? words.moment({ at: index + 1, count: moments.length, time: messages.drill.time(moment.at) })
          : words.now
      }
      picture={state?.picture}
      sentence={
        moment ? describeMoment(moments, index, language) : state ? describeState(state, language) : waitingText
      }
      prompt={[...wrapText(messages.cli.sentences(result), size.columns), ...describeProgress()]}
      menu={menu}
      firstCursor={present && findCursor(faults, present, asked)}
      onChoose={(choice) => {
        setShown(undefined)
        if (choice === 'repair') repair(() => setShown(0))
        else cause(choice)
      }}
      onStep={(by) => {
        const next = Math.max(0, (shown ?? (isReview ? last + 1 : last)) + by)
        setShown(next > last || (next === last && !isReview) ? undefined : next)
      }}
      onClose={leave}
      commands={{ events: () => setShowsEvents(!showsEvents), ...(isWorking && { quit: stop }) }}
      foot={['events']}
      cover={
        showsEvents ? (
          <ClusterPane snapshot={snapshot} size={{ columns: size.columns, rows: size.rows - 3 }} />
        ) : undefined
      }
    />
  )
}
