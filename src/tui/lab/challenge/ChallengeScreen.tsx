import { type ReactElement, useEffect, useRef, useState } from 'react'
import type { Job } from '../../../base/job.ts'
import { layOutReview, type Review } from '../../../checks/wording/review-rows.ts'
import type { Challenge } from '../../../course/challenge/kinds.ts'
import type { ChallengeRun } from '../../../progress/journal/challenges.ts'
import { type ChallengePlan, planChallenge } from '../../../testbed/challenge/plan.ts'
import { findChallengeWorkspace } from '../../../testbed/challenge/refusal.ts'
import { keepOnlyMistakes, readReview } from '../../../testbed/challenge/review.ts'
import { describeEnd } from '../../../testbed/challenge/text.ts'
import { Dialog } from '../../frame/Dialog.tsx'
import { useUi } from '../../frame/ui.ts'
import type { ShellDeck } from '../../shell/deck.ts'
import { useWork } from '../../work/useWork.ts'
import { WorkScreen } from '../../work/WorkScreen.tsx'
import { ChallengeMenu } from './ChallengeMenu.tsx'
import { PreparingPage } from './PreparingPage.tsx'
import { ScrollPage } from './ScrollPage.tsx'

export interface ChallengeScreenProps {
  /** The menu selects this challenge. `end` leaves the open challenge. */
  readonly request: Challenge | 'end'
  readonly shells: Pick<ShellDeck, 'running' | 'end'>
  readonly isVisible: boolean
  readonly onCancel: () => void
  /** The controllers may hold another workspace now, so the UI has to open again. */
  readonly onSwitched: (sheetRow: number) => void
}

type Target = ChallengePlan | 'end'

/** Lets the learner choose a challenge, opens it or leaves it, and shows the review of a run that has ended. */
export const ChallengeScreen = ({
  request,
  shells,
  isVisible,
  onCancel,
  onSwitched
}: ChallengeScreenProps): ReactElement | undefined => {
  const ui = useUi()
  const { study, language, paint, size } = ui
  const { messages } = language
  const words = messages.challenge
  const [selected, setSelected] = useState(request)
  const [target, setTarget] = useState<Target>()
  const [shown, setShown] = useState<{
    readonly run: ChallengeRun
    readonly review: Review
    readonly onRead: () => void
  }>()
  const [solving, setSolving] = useState<string>()
  const [sheetRow, setSheetRow] = useState(0)
  const [reviewRow, setReviewRow] = useState(0)
  const latestSheetRow = useRef(0)
  // The complaint at the top of a repair's sheet changes if the first draw of mistakes has not worked.
  latestSheetRow.current = target !== 'end' && target?.challenge.kind === 'repair' ? 0 : sheetRow
  const { work, begin, stop } = useWork()
  const reopen = (): void => onSwitched(latestSheetRow.current)

  const perform = (wanted: Target): void => {
    const ended = (wanted !== 'end' && wanted.givenUp) || (study.challenge?.passedAt ? study.challenge : undefined)
    let review: Review | undefined
    const task = async (job: Job): Promise<void> => {
      // The connections to the controllers are closed before the controllers are switched off.
      shells.end()
      await ui.machines.drop().catch(() => undefined)
      const report: Job['report'] = (event) => {
        setSolving(undefined)
        job.report(event)
      }
      await ui.backgroundWork.runUntilShells({ ...job, report }, async (behind) => {
        if (wanted === 'end') await ui.challenges.leave(behind)
        else await ui.challenges.open(wanted, behind, (lab, id) => setSolving(messages.cli.goto.solving(lab.id, id)))
      })
      // The review comes last. Otherwise, after a failure, the learner could go on with a repair whose mistake was
      // shown.
      const whole = ended && (await readReview(ui, ended, language))
      review = wanted === 'end' ? whole : whole?.mistakes.length ? keepOnlyMistakes(whole) : undefined
    }
    begin(task, () => (ended && review ? setShown({ run: ended, review, onRead: reopen }) : reopen()))
  }
  const listWarnings = (wanted: Target): readonly string[] => [
    ...(shells.running.length > 0
      ? [messages.tui.snapshots.running(new Intl.ListFormat(language.locale).format(shells.running))]
      : []),
    ...(wanted !== 'end' && wanted.givenUp ? [words.givingUp(wanted.givenUp)] : []),
    // `E` is one slip away from `e`, and the way back would cost a second switch.
    ...(wanted === 'end' && !study.challenge?.passedAt ? [words.inUi.pausing] : [])
  ]
  const [warnings, setWarnings] = useState<readonly string[]>([])
  const ask = (wanted: Target): void => {
    setTarget(wanted)
    setWarnings(listWarnings(wanted))
    if (listWarnings(wanted).length === 0) perform(wanted)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once, when the screen opens
  useEffect(() => (request === 'end' ? ask('end') : undefined), [])
  const choose = (challenge: Challenge): void => {
    try {
      // The learner is in the open challenge already, so choosing it asks for a new run.
      ask(planChallenge(study, challenge, findChallengeWorkspace(study, challenge)?.id === study.workspace.id))
    } catch (error) {
      onCancel()
      ui.sayProblem(error)
    }
  }

  if (!isVisible) return undefined
  if (shown !== undefined) {
    const { run, review, onRead } = shown
    const rows = layOutReview(review, { messages, columns: Math.min(size.columns, 100), paint, isPane: true })
    return (
      <ScrollPage
        title={describeEnd(run, language)}
        rows={rows.length > 0 ? rows.slice(1) : [words.review.empty]}
        scroll={reviewRow}
        keys={words.inUi.reviewKeys}
        onScroll={setReviewRow}
        onCommand={(command) => ['open', 'back', 'quit'].includes(command) && onRead()}
      />
    )
  }
  if (target === undefined) {
    const showReview = (run: ChallengeRun): void => {
      setSelected(run)
      setReviewRow(0)
      readReview(ui, run, language).then(
        (review) => setShown({ run, review, onRead: () => setShown(undefined) }),
        ui.sayProblem
      )
    }
    return selected === 'end' ? undefined : (
      <ChallengeMenu first={selected} onChoose={choose} onReview={showReview} onCancel={onCancel} />
    )
  }
  if (work?.kind === 'running' && target !== 'end' && !work.isStopping)
    return (
      <PreparingPage
        plan={target}
        work={work}
        solving={solving}
        scroll={sheetRow}
        onScroll={setSheetRow}
        onStop={stop}
      />
    )
  const title = target === 'end' ? words.title : words.name(target.challenge)
  if (work !== undefined)
    return (
      <WorkScreen
        scope="snapshots"
        title={title}
        heading={target === 'end' ? words.returning : words.preparing}
        work={work}
        failedKeys={messages.tui.work.again}
        onStop={stop}
        onRetry={() => perform(target)}
        onGiveUp={reopen}
      />
    )
  // The yes key is not Enter, which has opened the question, so that a double Enter does not answer it.
  const onKey = (key: string): void => {
    if (key === 'y') {
      setWarnings([])
      perform(target)
    } else if (['escape', 'q', 'n', 'ctrl+c'].includes(key)) onCancel()
  }
  return warnings.length === 0 ? undefined : (
    <Dialog title={title} lines={warnings} prompt={words.inUi.goOn} keys={messages.rollback.ui.keys} onKey={onKey} />
  )
}
