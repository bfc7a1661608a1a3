import { type ReactElement, useEffect, useRef, useState } from 'react'
import { Interrupted, type QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import type { StartedAgain } from '../../i18n/subjects/controllers.ts'
import { requireTask } from '../../progress/study/study.ts'
import type { ChangeHooks } from '../../testbed/rollback/change.ts'
import type { ChangePlan, ChangeRequest } from '../../testbed/rollback/plan.ts'
import { describeChange, describeResult } from '../../testbed/rollback/question.ts'
import { Dialog } from '../frame/Dialog.tsx'
import { type ChangeAccess, useUi } from '../frame/ui.ts'
import type { ShellDeck } from '../shell/deck.ts'
import type { BackgroundNotice } from '../work/background-work.ts'
import { useWork } from '../work/useWork.ts'
import { WorkScreen } from '../work/WorkScreen.tsx'

export interface ChangeScreenProps {
  readonly request: ChangeRequest
  readonly shells: Pick<ShellDeck, 'running' | 'end'> | undefined
  readonly isVisible: boolean
  /** `failed` also means that the controllers may have changed. */
  readonly onClose: (end: 'done' | 'failed' | 'cancelled') => void
}

/** The present state cannot be saved, and the work waits for the learner's answer. */
interface Unsaved {
  readonly reason: QuorateError
  readonly answer: PromiseWithResolvers<void>
}

const performWithNotice = async (
  changes: ChangeAccess,
  plan: ChangePlan,
  job: Job,
  hooks: ChangeHooks
): Promise<BackgroundNotice> => {
  let startedAgain: StartedAgain | undefined
  const onStartedAgain = (started: StartedAgain): void => {
    startedAgain = started
  }
  const { saved, broken } = await changes.perform(plan, { ...job, onStartedAgain }, hooks)
  return (messages) =>
    [
      describeResult(plan, messages),
      ...(startedAgain ? [messages.grade.startedAgain(startedAgain)] : []),
      ...(broken.length > 0 ? [messages.rollback.broken(broken)] : []),
      ...(saved === undefined ? [] : [messages.rollback.ui.undoKey])
    ]
      .map((sentence) => sentence.replace(/[.。]$/, ''))
      .join(' · ')
}

/** Says what a restore, an undo or the way to the start of a lab loses, asks, and does it. */
export const ChangeScreen = ({ request, shells, isVisible, onClose }: ChangeScreenProps): ReactElement | undefined => {
  const ui = useUi()
  const { locale, messages } = ui.language
  const words = messages.rollback
  const [plan, setPlan] = useState<ChangePlan>()
  const [unsaved, setUnsaved] = useState<Unsaved>()
  const [solving, setSolving] = useState<string>()
  const hasBegun = useRef(false)
  const { work, begin, stop } = useWork()

  const preview = (): void => {
    setPlan(undefined)
    setSolving(undefined)
    begin(async (job) => setPlan(await ui.changes.preview(request, job)), ui.refreshProgress)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once, when the screen opens
  useEffect(preview, [])
  const leave = (): void => onClose(hasBegun.current ? 'failed' : 'cancelled')
  const perform = (agreed: ChangePlan): void => {
    hasBegun.current = true
    const task = async (job: Job): Promise<void> => {
      // The connections to the controllers are closed before the controllers are switched off.
      shells?.end()
      await ui.machines.drop().catch(() => undefined)
      const hooks: ChangeHooks = {
        onSolve: (lab, id) =>
          setSolving(
            messages.cli.goto.solving(lab.id, fillPlaceholders(requireTask(lab, id).title[locale], ui.study.values))
          ),
        onUnsaved: (reason) => {
          const answer = Promise.withResolvers<void>()
          // Leaving the screen aborts the job, which is the answer no.
          job.signal.addEventListener('abort', () => answer.reject(new Interrupted()))
          setUnsaved({ reason, answer })
          return answer.promise.finally(() => setUnsaved(undefined))
        }
      }
      await ui.backgroundWork.runUntilShells(job, (behind) => performWithNotice(ui.changes, agreed, behind, hooks))
    }
    begin(task, () => onClose('done'))
  }
  /** The yes key is not Enter, which has opened the question, so that a double Enter does not answer it. */
  const onYes = (act: () => void) => (key: string) => {
    if (key === 'y') act()
    else if (['escape', 'q', 'n', 'ctrl+c'].includes(key)) leave()
  }

  if (!isVisible) return undefined
  const dialog = { title: words.ui.title, keys: words.ui.keys }
  if (unsaved !== undefined) {
    const lines = [words.unsaved(stripControl(unsaved.reason.render(messages).message))]
    return <Dialog {...dialog} lines={lines} prompt={words.questions.unsaved} onKey={onYes(unsaved.answer.resolve)} />
  }
  if (work !== undefined) {
    const doing =
      request.kind === 'start'
        ? words.ui.going(request.lab)
        : messages.tui.snapshots.working.restore(plan?.base?.name ?? '')
    return (
      <WorkScreen
        scope="snapshots"
        title={words.ui.title}
        heading={plan === undefined ? words.ui.checking : (solving ?? doing)}
        work={work}
        failedKeys={messages.tui.work.again}
        onStop={stop}
        onRetry={preview}
        onGiveUp={leave}
      />
    )
  }
  if (plan === undefined) return undefined
  const { lines, question } = describeChange(plan, ui.language)
  const running = shells?.running ?? []
  const programs =
    running.length === 0 ? [] : [messages.tui.snapshots.running(new Intl.ListFormat(locale).format(running))]
  return <Dialog {...dialog} lines={[...lines, ...programs]} prompt={question} onKey={onYes(() => perform(plan))} />
}
