// This module tells where a learner stands in an exam. The desk of an exam is trusted, so its journal fills in what the
// instructor's machine does not know yet, for example while `class exam` hangs.

import type { Exam } from '../../course/schema/course.ts'
import type { Attempt } from '../../progress/journal/attempts.ts'
import { isSettled, type ListedAttempt } from '../exam/attempt.ts'
import { computeSittingEnd, countSittings, findOffer } from '../exam/clock.ts'

/** `ended` means that nothing is collected yet, and `lost` that the learner had no controllers at the end. */
export type HandInState = 'ended' | 'saving' | 'saved' | 'unsaved' | 'lost'

export interface ExamStatus {
  /** This key is set from the start of an exam until the homework is back. Times are by the instructor's clock. */
  readonly exam?: { readonly id: string; readonly endsAt: string; readonly isSaved: boolean } | undefined
  /** This key has the last ended exam, until the learner is graded after it. `why` says what keeps the exam from being saved. */
  readonly handedIn?:
    | { readonly exam: string; readonly state: HandInState; readonly why?: string | undefined }
    | undefined
}

interface Sources {
  /** The instructor's machine has these attempts of the learner, the latest first. */
  readonly attempts: readonly ListedAttempt[]
  /** The desk of an exam reports this attempt. */
  readonly ofDesk: Attempt | undefined
  readonly findExam: (id: string) => Exam | undefined
  readonly extraMinutes: number
  /** The learner was graded last at this time. */
  readonly gradedAt: string | undefined
}

/** Adds a sitting that only the desk knows to the instructor's attempt. */
const joinAttempts = ({ attempts, ofDesk }: Sources): ListedAttempt | undefined => {
  if (ofDesk === undefined) return attempts[0]
  const { exam, begunAt, sitting, sittingBegunAt } = ofDesk
  const known = attempts.find((attempt) => attempt.exam === exam)
  if (known === undefined) return { exam, begunAt }
  const offer = findOffer(known)
  if (offer === undefined || sitting <= countSittings(known)) return known
  const reopenings = known.reopenings?.map((one) => (one === offer ? { ...offer, begunAt: sittingBegunAt } : one))
  return { exam, begunAt: known.begunAt, reopenings }
}

const findHandInState = (attempt: ListedAttempt, ofDesk: Attempt | undefined): HandInState | undefined => {
  if (isSettled(attempt)) return attempt.isLost ? 'lost' : 'saved'
  if (attempt.trouble !== undefined) return 'unsaved'
  if (attempt.stoppedAt !== undefined) return 'saving'
  return ofDesk?.stoppedAt === undefined ? undefined : 'ended'
}

export const findExamStatus = (sources: Sources): ExamStatus => {
  const attempt = joinAttempts(sources)
  if (attempt === undefined) return {}
  const isGraded = isSettled(attempt) && (sources.gradedAt ?? '') > (attempt.stoppedAt ?? attempt.begunAt)
  const state = isGraded ? undefined : findHandInState(attempt, sources.ofDesk)
  const exam = sources.ofDesk !== undefined || !isSettled(attempt) ? sources.findExam(attempt.exam) : undefined
  const extraMinutes = Math.max(attempt.extraMinutes ?? 0, sources.extraMinutes)
  return {
    exam: exam && {
      id: exam.id,
      endsAt: attempt.endsAt ?? new Date(computeSittingEnd(exam, { ...attempt, extraMinutes })).toISOString(),
      isSaved: attempt.savedAt !== undefined
    },
    handedIn: state && { exam: attempt.exam, state, why: state === 'unsaved' ? attempt.trouble : undefined }
  }
}
