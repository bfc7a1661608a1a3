// Grades a seat from the instructor's machine, so that nothing in the desk has a say.

import { join } from 'node:path'
import { fileFor } from '../grade/file-for.ts'
import type { Messages } from '../i18n/messages.ts'
import type { LabContext } from '../lab/machines/session.ts'
import { closeSeat, fetchWork, openSeat } from './acts.ts'
import { putSavedAttempt, readClassAttempt } from './exam/attempt.ts'
import { sendMessage } from './seats/briefing.ts'
import type { SeatOnSite } from './seats/seat.ts'
import type { Learner } from './store.ts'
import { handOverUnfinished, holdingLab, visit } from './visit.ts'
import type { ClassWork } from './work.ts'

interface Grading {
  readonly work: ClassWork
  /** The instructor's own. */
  readonly context: LabContext
  /** For the submissions. */
  readonly folder: string
  readonly labs: readonly string[]
  readonly exam: string | undefined
  /** The learner gets the feedback as a message. */
  readonly feedback: boolean | undefined
  readonly messages: Messages
}

export interface SeatGrade {
  /** For the instructor. */
  readonly line: string
  readonly feedback: string
}

/**
 * Opens the seat if it is closed, holds its lab while `examine` writes a submission, and leaves the seat as it was.
 * @returns the line for the instructor
 */
export const gradeSeat = async (
  { work, context, folder, labs, exam, feedback, messages }: Grading,
  seat: SeatOnSite,
  learner: Learner,
  examine: (lab: LabContext, file: string) => Promise<SeatGrade>
): Promise<string> => {
  const { home } = context
  const { desk: texts } = messages.class
  if (exam !== undefined && !(await readClassAttempt(home, learner, exam))?.savedAt) return messages.class.exam.notTaken
  const wasClosed = (await seat.deskState()) !== 'running'
  const name = learner.student.replace(/[^\p{L}\p{N}@_-]/gu, '_').slice(0, 50)
  const file = await fileFor(join(folder, `${name}-${learner.id}`), labs)
  try {
    await openSeat(seat)
    const gradedAt = new Date().toISOString()
    const grade = await holdingLab(seat, () =>
      visit({ seat, learner, context, announcement: texts.graded }, async (lab) => {
        if (exam !== undefined) await putSavedAttempt(home, learner, exam, lab.home)
        try {
          return await examine(lab, file)
        } finally {
          await handOverUnfinished(seat, lab.home)
        }
      })
    )
    if (feedback) await sendMessage(work.open, seat, learner, grade.feedback, texts.unread)
    await work.open.changeLearner(learner, () => ({ gradedAt }))
    await fetchWork(work, seat, learner)
    return grade.line
  } finally {
    if (wasClosed && !work.job.signal.aborted) await closeSeat(work, seat, learner)
  }
}
