import { useEffect, useState } from 'react'
import { isInDesk } from '../../common/desk.ts'
import { readClassroom } from '../../lab/store/classroom.ts'
import { useUi } from './ui.ts'

/** The period is in milliseconds. */
const period = 2000

/** Says in a desk that the instructor is looking or has written, or that the learner's hand is up. */
export const useClassroom = (): string | undefined => {
  const { home, language } = useUi()
  const [state, setState] = useState<'newMessage' | 'watched' | 'handUp'>()
  useEffect(() => {
    if (!isInDesk()) return undefined
    const update = async (): Promise<void> => {
      const { isWatched, isHandUp, hasNewMessage } = await readClassroom(home)
      setState(isWatched ? 'watched' : hasNewMessage ? 'newMessage' : isHandUp ? 'handUp' : undefined)
    }
    void update()
    const timer = setInterval(update, period)
    return () => clearInterval(timer)
  }, [home])
  return state && language.messages.class.desk[state]
}
