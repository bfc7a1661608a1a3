import { useCursor } from 'ink'
import { type ReactElement, useEffect, useMemo, useState } from 'react'
import { stripControl } from '../../base/text/control.ts'
import { type DrillRecording, maxNotesLength } from '../../checks/drills/recording.ts'
import { wrapParagraph } from '../../checks/drills/text/recording-rows.ts'
import { buildReview, layOutDrillReview, type Review } from '../../checks/drills/text/review.ts'
import type { FailureStep } from '../../checks/outages/steps.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { cutText, measureWidth } from '../../render/terminal/cells.ts'
import { readSteps, saveNotes } from '../../testbed/drills/recordings.ts'
import { readShift } from '../../testbed/drills/shift.ts'
import { Frame } from '../frame/Frame.tsx'
import { drawNotice } from '../frame/notice.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useEveryKey } from '../frame/useKeys.ts'
import { useScreen } from '../frame/useScreen.tsx'
import { ReplayScreen } from './ReplayScreen.tsx'

interface NotesProps {
  readonly before: string
  readonly onSave: (notes: string) => void
  readonly onCancel: () => void
}

/** Takes the learner's three sentences. */
const Notes = ({ before, onSave, onCancel }: NotesProps): ReactElement => {
  const { paint, language, size } = useUi()
  const words = language.messages.drill
  const [typed, setTyped] = useState(stripControl(before).replace(/\s/g, ' '))
  useEveryKey((key) => {
    if (key === 'return') onSave(typed)
    else if (key === 'backspace') setTyped(Array.from(typed).slice(0, -1).join(''))
    else if (key === 'escape' || key === 'ctrl+c') onCancel()
    else if (Array.from(key).length === 1 && typed.length < maxNotesLength) setTyped(typed + stripControl(key))
  })
  const { columns } = size
  const question = [...wrapParagraph(words.review.askNotes, { columns, paint }, 'strong'), '']
  const room = size.rows - 3
  const rows = [...question, ...cutText(`> ${typed}`, columns - 1).slice(question.length - room)]
  // Input methods open at the cursor, and screen readers follow it.
  useCursor().setCursorPosition({ x: measureWidth(rows.at(-1) ?? ''), y: rows.length + (paint.spoken ? 0 : 1) })
  return (
    <Frame scope="drills" title={words.review.notes} keys={words.ui.notesKeys}>
      <Rows size={{ columns, rows: room }} rows={rows} />
    </Frame>
  )
}

interface ReviewScreenProps {
  readonly recording: DrillRecording
  readonly drills: readonly Drill[]
  readonly notice: string | undefined
  readonly onChange: (recording: DrillRecording) => void
  readonly onClose: () => void
}

export const ReviewScreen = ({ recording, drills, notice, onChange, onClose }: ReviewScreenProps): ReactElement => {
  const { home, paint, language, size, study, sayProblem } = useUi()
  const { locale, messages } = language
  const { columns } = size
  const [review, setReview] = useState<Review>()
  const [scroll, setScroll] = useState(0)
  const [isWriting, setWriting] = useState(false)
  const [replayed, setReplayed] = useState<readonly FailureStep[]>()
  useEffect(() => {
    readShift(home, recording)
      .then((shift) => buildReview(recording, drills, study, locale, shift))
      .then(setReview, sayProblem)
  }, [home, recording, drills, study, locale, sayProblem])
  const rows = useMemo(() => {
    const page = paint.spoken ? { columns, paint, spoken: language.messages.tui.spoken } : { columns, paint }
    return review === undefined ? [] : layOutDrillReview(review, language, page)
  }, [review, language, columns, paint])
  const said = drawNotice({ text: notice ?? '', tone: 'accent' }, columns, paint)
  const room = size.rows - 3 - said.length
  const limit = Math.max(0, rows.length - room)
  const first = Math.min(scroll, limit)
  const move = (by: number): void => setScroll(Math.max(0, Math.min(first + by, limit)))
  const commands = {
    back: onClose,
    move,
    page: (by: number) => move(by * (room - 1)),
    edge: (by: number) => move(by * limit),
    notes: () => setWriting(true),
    replay: () => void readSteps(home, recording).then(setReplayed, sayProblem)
  }
  const overlay = useScreen('drills', isWriting || replayed ? undefined : commands)
  const title = review?.drill.title[locale] ?? messages.drill.title
  if (replayed)
    return (
      <ReplayScreen
        title={title}
        timeline={recording.timeline}
        steps={replayed}
        onClose={() => setReplayed(undefined)}
      />
    )
  if (isWriting) {
    const save = (notes: string): void => {
      setWriting(false)
      setScroll(Number.POSITIVE_INFINITY)
      saveNotes(home, recording, notes).then(onChange, sayProblem)
    }
    return <Notes before={recording.notes ?? ''} onSave={save} onCancel={() => setWriting(false)} />
  }
  const position = limit === 0 ? '' : messages.tui.lab.position(first + 1, first + room, rows.length)
  return (
    overlay ?? (
      <Frame scope="drills" title={title} aside={position} notice={said} foot={['page', 'replay', 'notes', 'back']}>
        <Rows size={{ columns, rows: room }} rows={rows.slice(first, first + room)} />
      </Frame>
    )
  )
}
