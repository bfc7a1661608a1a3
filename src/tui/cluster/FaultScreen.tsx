import { type ReactElement, useMemo, useState } from 'react'
import { nodeNames } from '../../base/topology.ts'
import type { MenuEntry } from '../../course/quorum-model/play.ts'
import type { Language } from '../../i18n/messages.ts'
import type { FailureView } from '../../render/picture/failure.ts'
import type { Tone } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { type FaultOrder, findVictim, listFaults, type MenuFault, parseFaultOrder } from '../../testbed/faults/menu.ts'
import { describeResult, getTimeSinceFault, viewRequests, viewStep } from '../../testbed/faults/report.ts'
import { type ClusterState, listHolders, readClusterState } from '../../testbed/live/cluster-state.ts'
import { describeState } from '../../testbed/live/cluster-words.ts'
import { formatError } from '../frame/notice.ts'
import { useUi } from '../frame/ui.ts'
import { ClusterPane } from './ClusterPane.tsx'
import { type MenuCursor, PictureScreen } from './PictureScreen.tsx'
import { useFaultRun } from './useFaultRun.ts'
import { useLive, useWatching } from './useLive.ts'

export interface FaultScreenProps {
  /** A lesson's block has given these arguments of `quorate fault`. The menu opens at that fault. */
  readonly asked: readonly string[]
  readonly notice: string | undefined
  /** The value is false while the window is too small. The faults stay meanwhile. */
  readonly isVisible: boolean
  readonly onClose: () => void
}

type Choice = FaultOrder | 'repair'

const buildMenu = (
  faults: readonly MenuFault[],
  state: ClusterState,
  { locale, messages }: Language
): readonly MenuEntry<Choice>[] =>
  faults.map((fault) => {
    if (!fault.hasVictim) return { label: fault.title[locale], play: () => ({ fault, victim: undefined }) }
    const entries = nodeNames.map((node) => ({
      label: messages.faults.victim({
        node,
        holdsVip: listHolders(state).includes(node),
        isWriter: state.writers.includes(node)
      }),
      play: () => ({ fault, victim: node })
    }))
    return { label: fault.title[locale], entries }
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
  const { language, paint, size, study } = ui
  const { messages } = language
  const words = messages.faults
  const liveState = useLive(ui)
  useWatching(ui)
  const { phase, report, step: work, error, cause, repair, interrupt } = useFaultRun()
  /** The step with this index shows. Without an index, the screen follows the cluster. */
  const [shown, setShown] = useState<number>()
  const [showsEvents, setShowsEvents] = useState(false)
  const ofLiveView = useMemo(() => readClusterState(liveState), [liveState])
  if (!isVisible) return undefined

  const steps = report?.steps ?? []
  const isRecording = phase !== 'over' && report !== undefined
  const present = isRecording ? report.state : ofLiveView
  const index = shown ?? (isRecording ? steps.length - 1 : steps.length)
  const step = isRecording && shown === undefined ? report.present : steps[index]
  const faults = listFaults(study.course, liveState)
  const repairEntries =
    phase === 'faulty' ? [{ label: messages.quorumModel.menu.repair, play: (): Choice => 'repair' }] : []
  const menu = phase === 'working' || !present ? [] : [...repairEntries, ...buildMenu(faults, present, language)]

  const viewPresent = (): FailureView => {
    if (present === undefined)
      return { sentence: liveState.at === 0 ? messages.tui.loading : messages.errors['fault-no-cluster']({}).message }
    const { text, evidence } = describeState(present, language)
    const requests = report && viewRequests(report, report.present.at, language)
    return { picture: present.picture, sentence: text, evidence, requests }
  }
  const describePrompt = (): readonly [Tone, string] => {
    if (notice !== undefined) return ['accent', notice]
    if (error !== undefined) return ['bad', formatError(error, messages)]
    if (phase === 'working') return ['strong', `${work ? messages.engine.steps[work] : words.beginning}…`]
    return ['strong', present ? words.prompts[phase === 'faulty' && shown !== undefined ? 'past' : phase] : '']
  }
  const [tone, prompt] = describePrompt()
  const view = report && step ? viewStep(report, step, language) : viewPresent()
  return (
    <PictureScreen
      // The cursor finds the asked fault only once the cluster is known.
      key={String(present === undefined && report === undefined)}
      scope="faults"
      title={words.title}
      aside={
        report && step
          ? words.moment({
              at: index + 1,
              count: steps.length,
              time: messages.drill.time(getTimeSinceFault(report, steps[index] ?? step))
            })
          : words.now
      }
      // A screen reader would read a growing outage out again and again.
      view={paint.spoken && isRecording ? { ...view, requests: undefined } : view}
      prompt={[
        ...wrapText(report ? describeResult(report, 'inUi', language) : '', size.columns).filter(Boolean),
        ...wrapText(prompt, size.columns).map((row) => paint(tone, row))
      ]}
      menu={menu}
      firstCursor={present && findCursor(faults, present, asked)}
      onChoose={(choice) => {
        setShown(undefined)
        if (choice === 'repair') repair(() => setShown(0))
        else cause(choice)
      }}
      onStep={(by) => {
        const next = Math.max(0, index + by)
        setShown(next < steps.length - (isRecording ? 1 : 0) ? next : undefined)
      }}
      onClose={() => {
        if (phase === 'working') ui.say(words.busy)
        else if (phase === 'faulty') repair((last) => last?.hasRecovered && onClose())
        else onClose()
      }}
      commands={{ events: () => setShowsEvents(!showsEvents), ...(phase === 'working' && { quit: interrupt }) }}
      foot={['events']}
      cover={showsEvents ? <ClusterPane liveState={liveState} size={{ ...size, rows: size.rows - 3 }} /> : undefined}
    />
  )
}
