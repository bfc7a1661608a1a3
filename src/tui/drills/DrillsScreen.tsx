import { type ReactElement, type RefObject, useCallback, useEffect, useState } from 'react'
import type { Job } from '../../base/job.ts'
import type { DrillRecording } from '../../checks/drills/recording.ts'
import type { Incident } from '../../checks/drills/shift.ts'
import { introduceIncident } from '../../checks/drills/text/shift.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { onCall } from '../../progress/store/drill.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { type DrillOverview, readOverview } from '../../testbed/drills/overview.ts'
import { isOfDrill, readRecordings } from '../../testbed/drills/recordings.ts'
import { drawNextIncident } from '../../testbed/drills/shift.ts'
import { Frame } from '../frame/Frame.tsx'
import { Rows } from '../frame/Rows.tsx'
import { type UiStart, useUi } from '../frame/ui.ts'
import { useEveryKey, useHeldKeys } from '../frame/useKeys.ts'
import type { ShellDeck } from '../shell/deck.ts'
import { useWork } from '../work/useWork.ts'
import { WorkScreen } from '../work/WorkScreen.tsx'
import { DrillList } from './DrillList.tsx'
import { DrillScreen } from './DrillScreen.tsx'
import { ReviewScreen } from './ReviewScreen.tsx'

export interface DrillsScreenProps {
  readonly shells: ShellDeck
  /** The command line has named this drill, which is offered once. */
  readonly asked: RefObject<UiStart['drills']>
  readonly notice: string | undefined
  readonly isVisible: boolean
  readonly isHandedOver: boolean
  /** Opens a lab whose checks have to pass first. */
  readonly onLab: (lab: CourseLab) => void
  readonly onClose: () => void
}

/** An act changes the controllers, and is confirmed first. */
type Act =
  | { readonly kind: 'begin'; readonly drill: Drill; readonly seed?: string | undefined; readonly incident?: Incident }
  | { readonly kind: DrillRecording['end']; readonly isFailing: boolean }

/** Shows the list of drills, the running drill, or a review. */
export const DrillsScreen = (props: DrillsScreenProps): ReactElement | undefined => {
  const { shells, asked, notice, isVisible } = props
  const ui = useUi()
  const { home, study, language, say, sayProblem } = ui
  const { locale, messages } = language
  const words = messages.drill
  const [overview, setOverview] = useState<DrillOverview>()
  const [chosen, setChosen] = useState(0)
  const [act, setAct] = useState<Act>()
  const [reviewed, setReviewed] = useState<DrillRecording>()
  const { work, begin, stop, clear } = useWork()

  const reload = useCallback(
    (): Promise<void> => readOverview(home, study).then(setOverview, sayProblem),
    [home, study, sayProblem]
  )
  const [isLoading, setIsLoading] = useState(true)
  useHeldKeys(isLoading)
  useEffect(() => void reload().then(() => setIsLoading(false)), [reload])
  const offerIncident = useCallback((): void => {
    if (overview === undefined) return
    drawNextIncident(home, study, overview).then(
      (incident) => setAct({ kind: 'begin', drill: incident.drill, incident }),
      sayProblem
    )
  }, [home, study, overview, sayProblem])
  useEffect(() => {
    if (overview === undefined) return
    const { begin: id, seed } = asked.current ?? {}
    asked.current = undefined
    const drill = overview.drills.all.find((one) => one.id === id)
    if (drill === undefined) return id === onCall ? offerIncident() : undefined
    setChosen(overview.drills.all.indexOf(drill))
    setAct({ kind: 'begin', drill, seed })
  }, [overview, asked, offerIncident])

  const perform = async (wanted: Act, { drills }: DrillOverview, job: Job): Promise<void> => {
    // Only new shells note their commands, and the rollback at the end closes every connection.
    shells.end()
    await ui.machines.drop().catch(() => undefined)
    if (wanted.kind === 'begin') {
      const { drill, seed, incident } = wanted
      const unpassed = await ui.drills.begin({ study, drill, seed, incident, locale }, job)
      const lab = study.course.labs.find(({ id }) => unpassed?.id.startsWith(`${id}.`))
      if (lab !== undefined) props.onLab(lab)
      if (unpassed !== undefined)
        say(words.begin.notReady({ check: unpassed.title, lab: unpassed.id.slice(0, unpassed.id.indexOf('.')) }))
    } else await ui.drills.end({ study, drills, end: wanted.kind, onJudged: setReviewed }, job)
    await reload()
    setAct(undefined)
  }
  const review = async ({ id }: Drill): Promise<void> => {
    const latest = (await readRecordings(home)).filter(isOfDrill).findLast(({ drill }) => drill === id)
    if (latest === undefined) say(words.ui.noReview)
    else setReviewed(latest)
  }
  const questionOf = (wanted: Act, { standings }: DrillOverview): readonly string[] => {
    if (wanted.kind !== 'begin') {
      return wanted.kind === 'given-up'
        ? [words.finish.abortQuestion]
        : [...(wanted.isFailing ? [words.finish.whileFailing] : []), words.finish.question]
    }
    if (wanted.incident !== undefined) return [...introduceIncident(wanted.incident, language), words.begin.question]
    const { countsNext = false, missingLabs = [] } = standings.find(({ id }) => id === wanted.drill.id) ?? {}
    return [
      wanted.drill.title[locale],
      ...(missingLabs.length > 0 ? [words.begin.unpassed(missingLabs.join(', '))] : []),
      wanted.seed === undefined && countsNext ? words.begin.counts : words.begin.practice,
      words.begin.question
    ]
  }

  if (!isVisible) return undefined
  const isRollingBack = reviewed !== undefined && work?.kind === 'running'
  if (act !== undefined && overview !== undefined && !isRollingBack) {
    const start = (): void =>
      begin(
        (job) => perform(act, overview, job),
        () => undefined
      )
    const cancel = (): void => {
      clear()
      setAct(undefined)
      void reload()
    }
    if (work === undefined)
      return <Confirm paragraphs={questionOf(act, overview)} onConfirm={start} onCancel={cancel} />
    const heading = act.kind === 'begin' ? words.ui.beginning : words.ui.ending
    return (
      <WorkScreen
        scope="drills"
        title={words.title}
        heading={heading}
        work={work}
        failedKeys={messages.tui.work.again}
        onStop={stop}
        onRetry={start}
        onGiveUp={cancel}
      />
    )
  }
  if (reviewed !== undefined && overview !== undefined) {
    return (
      <ReviewScreen
        recording={reviewed}
        drills={overview.drills.all}
        notice={notice ?? (isRollingBack ? words.finish.rollingBack : undefined)}
        onChange={setReviewed}
        onClose={() => setReviewed(undefined)}
      />
    )
  }
  if (overview?.live !== undefined) {
    return (
      <DrillScreen
        live={overview.live}
        shells={shells}
        notice={notice}
        isHandedOver={props.isHandedOver}
        onEnd={(kind, isFailing) => setAct({ kind, isFailing })}
        onOver={() => reload().then(() => say(words.ui.over))}
        onClose={props.onClose}
      />
    )
  }
  return (
    <DrillList
      overview={overview}
      chosen={chosen}
      notice={notice}
      onChoose={setChosen}
      onBegin={(drill) => setAct({ kind: 'begin', drill })}
      onShift={offerIncident}
      onReview={(drill) => void review(drill).catch(sayProblem)}
      onClose={props.onClose}
    />
  )
}

interface ConfirmProps {
  /** The last paragraph is the question. */
  readonly paragraphs: readonly string[]
  readonly onConfirm: () => void
  readonly onCancel: () => void
}

/** Asks before a drill begins or ends. */
const Confirm = ({ paragraphs, onConfirm, onCancel }: ConfirmProps): ReactElement => {
  const { paint, language, size } = useUi()
  const words = language.messages.drill
  useEveryKey((key) => (key === 'return' ? onConfirm() : ['escape', 'q', 'ctrl+c'].includes(key) && onCancel()))
  const rows = paragraphs.flatMap((text, index) => [
    ...wrapText(text, size.columns).map((row) => (index === paragraphs.length - 1 ? paint('strong', row) : row)),
    ''
  ])
  return (
    <Frame scope="drills" title={words.title} keys={words.ui.confirmKeys}>
      <Rows size={{ columns: size.columns, rows: size.rows - 3 }} rows={rows} />
    </Frame>
  )
}
