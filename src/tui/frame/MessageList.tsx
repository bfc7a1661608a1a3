import { type ReactElement, useEffect, useState } from 'react'
import { type InstructorMessage, noteMessagesRead, readMessages } from '../../progress/store/classroom.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { layOutMessages } from '../../render/terminal/message-rows.ts'
import { Rows } from './Rows.tsx'
import { useUi } from './ui.ts'
import { useOverlayScroll } from './useOverlayScroll.ts'

/** Shows the messages of the instructor, newest first. */
export const MessageList = (): ReactElement => {
  const { home, paint, language, size, study, sayProblem } = useUi()
  const { locale, messages } = language
  const [all, setAll] = useState<readonly InstructorMessage[]>()
  useEffect(() => {
    readMessages(home)
      .then(setAll)
      .then(() => noteMessagesRead(home))
      .catch(sayProblem)
  }, [home, sayProblem])
  const list =
    all?.length === 0
      ? [messages.class.desk.noMessages]
      : layOutMessages(all?.toReversed() ?? [], { locale, paint, ...size }, study.course.file.grading?.timeZone)
  const room = size.rows - 1
  const { first, last } = useOverlayScroll(list.length, room)
  const { keys } = messages.tui
  const foot = paint('quiet', fitText(last > 0 ? keys.more(last - first) : keys.close, size.columns))
  return <Rows size={size} rows={[...list.slice(first, first + room), foot]} />
}
