// This module sends the instructor's messages to learners, and reads what learners have typed.

import { requireRunningDesk } from '../acts.ts'
import { deskHome } from '../names.ts'
import { sendMessage } from '../seats/briefing.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import type { ClassMember } from '../store.ts'
import { atSeat, type ClassWork, type Done, forLearners, type OnDone } from '../work.ts'

export interface Message {
  readonly text: string
  /** The learner's terminals show this form of the text. */
  readonly shown: string
  /** A reply lowers the learner's hand. */
  readonly isReply: boolean
}

/** Each result says whether the desk has got the message. A stopped desk gets it when it is opened. */
export const tellLearners = (
  work: ClassWork,
  learners: readonly ClassMember[],
  { text, shown, isReply }: Message,
  onDone?: OnDone<boolean>
): Promise<readonly Done<boolean>[]> => {
  const tell = async (seat: SeatOnMachine, learner: ClassMember): Promise<boolean> => {
    const isThere = await sendMessage(work.open, seat, learner, text, shown)
    if (isThere && isReply) await seat.run(`rm -f ${deskHome.hand}`, { seconds: 10 })
    return isThere
  }
  return forLearners(work, learners, tell, onDone)
}

/** Reads the last commands of all shells. @param announcement tells the learner so */
export const readHistories = (
  work: ClassWork,
  learner: ClassMember,
  announcement: string
): ReturnType<SeatOnMachine['histories']> =>
  atSeat(work, learner.seat, async (seat) => {
    await requireRunningDesk(seat, learner)
    await sendMessage(work.open, seat, learner, announcement)
    return seat.histories()
  })
