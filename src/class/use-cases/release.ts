import { callError } from '../../base/errors.ts'
import { readClassAttempt } from '../exam/attempt.ts'
import { findOffer } from '../exam/clock.ts'
import { findExamProcess } from '../exam/heartbeat.ts'
import type { CallWork } from '../open.ts'
import { requireNamedLearners } from '../store.ts'

export interface Release {
  readonly exam: string
  readonly released: readonly string[]
  /** This flag is false if no `class exam` runs, which would move the learners. */
  readonly isHeld: boolean
}

/** Lets learners whose exam has ended go to their own desks, while others still take the exam. */
export const releaseLearners = async ({ open, home }: CallWork, names: readonly string[]): Promise<Release> => {
  const { exam } = open.register
  if (exam === undefined) throw callError('class-no-exam-held', {})
  const released: string[] = []
  for (const learner of requireNamedLearners(open.register, names).filter(({ seat }) => seat.exam === exam)) {
    const attempt = await readClassAttempt(home, learner, exam)
    if (attempt?.stoppedAt !== undefined && findOffer(attempt) === undefined) released.push(learner.student)
    else if (names.length > 0) throw callError('class-exam-not-ended', { exam, name: learner.student })
  }
  await open.change(({ learners }) => ({
    learners: learners.map((learner) =>
      released.includes(learner.student) ? { ...learner, isReleased: true } : learner
    )
  }))
  return { exam, released, isHeld: (await findExamProcess(home)) !== undefined }
}
