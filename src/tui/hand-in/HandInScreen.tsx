import { type ReactElement, useEffect, useRef, useState } from 'react'
import { QuorateError } from '../../base/errors.ts'
import type { Report } from '../../base/job.ts'
import { formatStep } from '../../engines/amounts.ts'
import { Dialog } from '../frame/Dialog.tsx'
import { type HandInPreview, useUi } from '../frame/ui.ts'
import { useWork } from '../work/useWork.ts'
import { WorkScreen } from '../work/WorkScreen.tsx'
import { drawHandIn, type HandInProgress } from './progress-rows.ts'

export interface HandInScreenProps {
  /** The labs are given by their ids. An empty list means all labs that count. */
  readonly labs: readonly string[]
  readonly isVisible: boolean
  /** This callback runs before the grade, which restarts the controllers. */
  readonly onBegin: () => void
  readonly onClose: (hasBegun: boolean) => void
}

const maxIdLength = 100

/** Lists the open points, asks for the learner's id, and writes the submission. */
export const HandInScreen = ({ labs, isVisible, onBegin, onClose }: HandInScreenProps): ReactElement | undefined => {
  const ui = useUi()
  const { language } = ui
  const words = language.messages.handIn
  // The access keeps the plan that the learner has seen.
  const [access] = useState(ui.handIn)
  const [preview, setPreview] = useState<HandInPreview>()
  const [student, setStudent] = useState('')
  const [progress, setProgress] = useState<HandInProgress>()
  const [result, setResult] = useState<readonly string[]>()
  const hasBegun = useRef(false)
  const { work, begin, stop } = useWork()

  const look = (): void => {
    setProgress(undefined)
    begin(async (job) => {
      const found = await (await access).preview(labs, language, job)
      setPreview(found)
      setStudent((typed) => typed || (found.student ?? ''))
    }, ui.refreshProgress)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once, when the screen opens
  useEffect(look, [])
  const close = (): void => onClose(hasBegun.current)
  const perform = (resume: boolean): void => {
    hasBegun.current = true
    onBegin()
    setProgress({ lines: [], step: '', estimate: resume ? undefined : preview?.estimate })
    const onLine = (line: string): void =>
      setProgress((before) => before && { ...before, lines: [...before.lines, line] })
    const report: Report = (event) =>
      setProgress((before) => before && { ...before, step: formatStep(event, language.messages) })
    begin(async (job) => {
      await ui.machines.drop().catch(() => undefined)
      setResult(await (await access).perform({ labs, student, resume, onLine }, language, { ...job, report }))
    }, ui.refreshProgress)
  }
  const onKey = (key: string): void => {
    if (key === 'escape' || key === 'ctrl+c' || (result !== undefined && ['return', 'q'].includes(key))) close()
    else if (key === 'return' && student.trim() !== '') perform(false)
    else if (key === 'ctrl+u') setStudent('')
    else if (key === 'backspace') setStudent(Array.from(student).slice(0, -1).join(''))
    else if (/^\P{C}$/u.test(key)) setStudent((student + key).slice(0, maxIdLength))
  }

  if (!isVisible) return undefined
  if (work !== undefined) {
    const { rollback, tui } = language.messages
    // A refusal, as for a lab that does not count, would be the same at each try.
    const isRefused =
      progress === undefined &&
      work.kind === 'failed' &&
      work.error instanceof QuorateError &&
      work.error.kind === 'call'
    return (
      <WorkScreen
        scope="snapshots"
        title={words.title}
        heading={progress === undefined ? rollback.ui.checking : work.kind === 'failed' ? words.noFile : words.working}
        rowsOf={progress && ((elapsed, room) => drawHandIn(progress, elapsed, room, language.messages, ui.paint))}
        work={work}
        failedKeys={isRefused ? words.doneKeys : tui.work.again}
        onStop={stop}
        onRetry={isRefused ? close : look}
        onGiveUp={close}
      />
    )
  }
  if (result !== undefined)
    return (
      <Dialog
        title={words.title}
        lines={result.slice(0, -1)}
        prompt={result.at(-1) ?? ''}
        keys={words.doneKeys}
        onKey={onKey}
      />
    )
  if (preview?.resumable !== undefined && student !== '') {
    const onChoice = (key: string): void => {
      if (key === 'return') perform(true)
      else if (key === 'n') setPreview({ ...preview, resumable: undefined })
      else if (key === 'escape' || key === 'ctrl+c') close()
    }
    return (
      <Dialog
        title={words.title}
        lines={[preview.resumable]}
        prompt={words.resumeQuestion}
        keys={words.resumeKeys}
        onKey={onChoice}
      />
    )
  }
  // The open points of many labs fill more than the screen.
  const lines = preview && [
    ...preview.warnings,
    ...(preview.aboutHost ?? []),
    ...(preview.estimate ? [preview.estimate] : []),
    ...preview.lines
  ]
  return (
    lines && (
      <Dialog
        title={words.title}
        lines={lines}
        prompt={`${words.askStudent} ${student}`}
        hasCursor
        keys={preview.estimate ? words.longKeys : words.keys}
        onKey={onKey}
      />
    )
  )
}
