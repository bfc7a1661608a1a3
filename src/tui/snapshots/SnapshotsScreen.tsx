import { type ReactElement, useRef, useState } from 'react'
import type { Job } from '../../base/job.ts'
import { checkAct, findFreeName, type SnapshotAct } from '../../progress/snapshots/snapshot-names.ts'
import type { Milestone } from '../../progress/snapshots/timeline.ts'
import { useUi } from '../frame/ui.ts'
import type { ShellDeck } from '../shell/deck.ts'
import { useWork } from '../work/useWork.ts'
import { WorkScreen } from '../work/WorkScreen.tsx'
import { ChangeScreen, type ChangeScreenProps } from './ChangeScreen.tsx'
import { ConfirmDelete } from './ConfirmDelete.tsx'
import { NameSnapshot } from './NameSnapshot.tsx'
import { SnapshotList } from './SnapshotList.tsx'
import { useTimeline } from './useTimeline.ts'

export interface SnapshotsScreenProps {
  /** New snapshots are named after this lab. */
  readonly lab: string
  readonly shells: Pick<ShellDeck, 'running' | 'end'> | undefined
  readonly notice: string | undefined
  readonly isVisible: boolean
  readonly onClose: (isReplaced: boolean) => void
}

/** A dialog asks the person before something is done. */
type Dialog =
  /** The first letter that is typed replaces a suggested name. */
  | { readonly kind: 'name'; readonly typed: string; readonly isSuggested: boolean }
  | { readonly kind: 'restore' | 'delete'; readonly milestone: Milestone }

/** Shows the snapshots as a timeline, and saves, restores and deletes them. */
export const SnapshotsScreen = (props: SnapshotsScreenProps): ReactElement | undefined => {
  const { lab, shells, notice, isVisible } = props
  const ui = useUi()
  const { messages } = ui.language
  const words = messages.tui.snapshots
  const [loaded, reload] = useTimeline()
  const [moved, setMoved] = useState<number>()
  const [dialog, setDialog] = useState<Dialog>()
  const [act, setAct] = useState<SnapshotAct<'save' | 'delete'>>()
  const isReplaced = useRef(false)
  const { work, begin, stop, clear } = useWork()

  const { milestones, now } = loaded.kind === 'timeline' ? loaded.timeline : { milestones: [], now: undefined }
  // The first choice is the snapshot that the controllers came from.
  const origin = milestones.findIndex(({ name }) => name === now?.from)
  const last = milestones.length - 1
  const chosen = Math.max(0, Math.min(moved ?? (origin === -1 ? last : origin), last))

  const problemOf = (wanted: SnapshotAct): unknown => {
    if (loaded.kind !== 'timeline') return loaded.kind === 'problem' ? loaded.error : undefined
    try {
      checkAct(loaded.manifest, wanted)
      return undefined
    } catch (error) {
      return error
    }
  }
  const close = (): void => props.onClose(isReplaced.current)
  const perform = (wanted: SnapshotAct<'save' | 'delete'>): void => {
    const { kind, name } = wanted
    setDialog(undefined)
    setAct(wanted)
    const task = (job: Job): Promise<void> => ui.actOnSnapshot(wanted, job)
    begin(task, () => {
      ui.say(kind === 'save' ? messages.cli.snapshot.saved(name) : messages.cli.snapshot.deleted(name))
      // The controllers come from the snapshot that was just saved, so that snapshot becomes the choice.
      setMoved(kind === 'save' ? undefined : chosen)
      reload()
    })
  }
  const confirm = (kind: 'restore' | 'delete'): void => {
    const milestone = milestones[chosen]
    if (milestone === undefined) return
    const problem = problemOf({ kind, name: milestone.name })
    if (problem === undefined) setDialog({ kind, milestone })
    else ui.sayProblem(problem)
  }
  const suggestName = (): void => {
    const taken = milestones.map(({ name }) => name)
    if (loaded.kind === 'timeline') setDialog({ kind: 'name', typed: findFreeName(lab, taken), isSuggested: true })
  }

  if (dialog?.kind === 'restore') {
    const onEnd: ChangeScreenProps['onClose'] = (end) => {
      isReplaced.current ||= end !== 'cancelled'
      setDialog(undefined)
      if (end === 'done') close()
      else reload()
    }
    return (
      <ChangeScreen
        request={{ kind: 'restore', name: dialog.milestone.name }}
        shells={shells}
        isVisible={isVisible}
        onClose={onEnd}
      />
    )
  }
  if (!isVisible) return undefined
  if (work !== undefined && act !== undefined) {
    return (
      <WorkScreen
        scope="snapshots"
        title={words.title}
        heading={words.working[act.kind](act.name)}
        work={work}
        failedKeys={messages.tui.work.again}
        onStop={stop}
        onRetry={() => perform(act)}
        onGiveUp={() => {
          clear()
          reload()
        }}
      />
    )
  }
  if (dialog?.kind === 'name') {
    return (
      <NameSnapshot
        typed={dialog.typed}
        isSuggested={dialog.isSuggested}
        problem={problemOf({ kind: 'save', name: dialog.typed })}
        onType={(typed) => setDialog({ kind: 'name', typed, isSuggested: false })}
        onSave={() => perform({ kind: 'save', name: dialog.typed })}
        onCancel={() => setDialog(undefined)}
      />
    )
  }
  if (dialog !== undefined) {
    return (
      <ConfirmDelete
        milestone={dialog.milestone}
        onConfirm={() => perform({ kind: 'delete', name: dialog.milestone.name })}
        onCancel={() => setDialog(undefined)}
      />
    )
  }
  return (
    <SnapshotList
      loaded={loaded}
      chosen={chosen}
      notice={notice}
      commands={{
        back: close,
        move: (by) => setMoved(Math.max(0, Math.min(chosen + by, last))),
        edge: (by) => setMoved(by < 0 ? 0 : last),
        restoreSnapshot: () => confirm('restore'),
        deleteSnapshot: () => confirm('delete'),
        saveSnapshot: suggestName
      }}
    />
  )
}
