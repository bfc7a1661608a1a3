import { useApp, useStdout } from 'ink'
import { useEffect, useRef, useState } from 'react'
import { listExams } from '../../course/grading/exam.ts'
import type { Language } from '../../i18n/messages.ts'
import { readBriefing } from '../../progress/store/classroom.ts'
import type { Home } from '../../progress/store/home.ts'
import { type ExamState, findExamNotice, findPresentExam } from '../../progress/study/schedule.ts'
import type { Study } from '../../progress/study/study.ts'
import type { SwitchRequest } from './switch-request.ts'

/** The period is in milliseconds. */
const period = 2000

interface Surroundings {
  readonly language: Language
  readonly say: (notice: string) => void
  /** Another program has the terminal, and the UI waits for that program. */
  readonly isHandedOver: boolean
}

/** Returns the exam's state. The UI warns before the time is over, and then ends, so the controllers can be saved. */
export const useExam = (
  home: Home,
  study: Study,
  { language: { messages, locale }, say, isHandedOver }: Surroundings
): ExamState | undefined => {
  const { exit } = useApp()
  const { stdout } = useStdout()
  const [state, setState] = useState(() => findPresentExam(study, Date.now()))
  const { course, attempts } = study
  const isInDesk = study.briefing !== undefined
  useEffect(() => {
    if (!isInDesk && listExams(course).length === 0) return undefined
    const update = async (): Promise<void> => {
      const briefing = isInDesk ? await readBriefing(home) : undefined
      const now = findPresentExam({ course, attempts, briefing }, Date.now())
      setState((before) => (JSON.stringify(before) === JSON.stringify(now) ? before : now))
    }
    const timer = setInterval(update, period)
    return () => clearInterval(timer)
  }, [home, course, attempts, isInDesk])
  const notice = findExamNotice(state, messages)
  const lastNotice = useRef<string>(undefined)
  useEffect(() => {
    if (notice !== undefined && notice.key !== lastNotice.current) {
      if (isHandedOver) stdout.write(`\r\n${notice.text}\r\n`)
      else say(notice.text)
    }
    lastNotice.current = notice?.key
  })
  const isOver = state?.kind === 'over'
  useEffect(() => {
    if (isOver && !isHandedOver) exit({ target: 'exam', locale } satisfies SwitchRequest)
  }, [isOver, isHandedOver, exit, locale])
  return state
}
