// This module finds the exams in a journal, and sorts its lines into the homework and each exam.

import { parseWorkspaceId } from '../store/workspace-id.ts'
import type { JournalLine } from './journal-line.ts'

/** A learner has at most one attempt at each exam. */
export interface Attempt {
  readonly exam: string
  readonly begunAt: string
  /** The learner has stated this extra time, or the desk of the exam knew it when the time was over. */
  readonly extraMinutes: number | undefined
  /** The controllers were saved for the grade at this time. */
  readonly stoppedAt?: string | undefined
  /** Only the instructor's copy of a journal has this end of the exam, which includes all extra time. */
  readonly endsAt?: string | undefined
  readonly isPartial?: true | undefined
  /** Sittings count from 1. A new sitting begins each time that the learner continues a reopened exam. */
  readonly sitting: number
  readonly sittingBegunAt: string
  /** An attempt has ended when the learner is back at the homework. */
  readonly isEnded: boolean
}

/** Finds the attempts in a journal, by the id of the exam. */
export const findAttempts = (journal: readonly JournalLine[]): ReadonlyMap<string, Attempt> => {
  const attempts = new Map<string, Attempt>()
  for (const line of journal) {
    if (!('exam' in line)) continue
    const extraMinutes = line.event === 'exam-begun' ? line.extraMinutes : undefined
    const known = attempts.get(line.exam)
    const before = known ?? {
      exam: line.exam,
      begunAt: line.at,
      extraMinutes,
      sitting: 1,
      sittingBegunAt: line.at,
      isEnded: false
    }
    const again = line.event === 'exam-begun' &&
      known?.isEnded && { sitting: known.sitting + 1, sittingBegunAt: line.at, stoppedAt: undefined }
    const stop = line.event === 'exam-stopped' && {
      stoppedAt: line.stoppedAt ?? line.at,
      extraMinutes: line.extraMinutes ?? before.extraMinutes,
      isPartial: line.isPartial,
      begunAt: line.begunAt ?? before.begunAt,
      endsAt: line.endsAt
    }
    attempts.set(line.exam, {
      ...before,
      ...again,
      ...stop,
      isEnded: line.event === 'exam-ended' || (before.isEnded && !!stop)
    })
  }
  return attempts
}

export const findRunningAttempt = (journal: readonly JournalLine[]): Attempt | undefined =>
  [...findAttempts(journal).values()].findLast(({ isEnded }) => !isEnded)

/** Tells whether the learner got new controllers between the start of an exam and its last save. */
export const hasOtherControllers = (journal: readonly JournalLine[], exam: string): boolean => {
  const isEvent = (event: JournalLine['event']) => (line: JournalLine) =>
    line.event === event && 'exam' in line && line.exam === exam
  const [from, to] = [journal.findIndex(isEvent('exam-begun')), journal.findLastIndex(isEvent('exam-stopped'))]
  return from >= 0 && journal.slice(from, Math.max(to, from)).some(({ event }) => event === 'lab-created')
}

/** The controllers come and go with all their workspaces. */
const concernsControllers = ({ event }: JournalLine): boolean => event === 'lab-created' || event === 'lab-destroyed'

/** Finds the exam that a line belongs to. The result is undefined for a line of other work. */
export const findExamOfLine = (line: JournalLine): string | undefined => {
  if ('exam' in line) return line.exam
  return line.workspace?.startsWith('exam/') && !concernsControllers(line)
    ? parseWorkspaceId(line.workspace).name
    : undefined
}

/** Lists the lines of an exam. The learner is not told whether an answer is right, so only the last answer stays. */
export const listExamLines = (journal: readonly JournalLine[], exam: string): readonly JournalLine[] => {
  const lines = journal.filter((line) => findExamOfLine(line) === exam)
  const answers = new Map(
    lines.flatMap((line) => (line.event === 'answered' ? [[`${line.lab}.${line.question}`, line]] : []))
  )
  return lines.filter((line) => line.event !== 'answered' || answers.get(`${line.lab}.${line.question}`) === line)
}

/** Only the result of a challenge counts. The checks in a challenge are no work on the lab itself. */
const isWorkInChallenge = (line: JournalLine): boolean =>
  parseWorkspaceId(line.workspace).kind === 'challenge' &&
  !concernsControllers(line) &&
  !line.event.startsWith('challenge-')

/** Lists the lines that count for the homework. Of an exam, only its start and its end stay. */
export const listHomeworkLines = (journal: readonly JournalLine[]): readonly JournalLine[] =>
  journal.filter((line) => 'exam' in line || (findExamOfLine(line) === undefined && !isWorkInChallenge(line)))

/**
 * Lists the lines that a learner's own journal needs about an exam that was taken on another desk. Sittings that the
 * own journal already has are left out.
 */
export const listNewExamLines = (
  own: readonly JournalLine[],
  ofExam: readonly JournalLine[]
): readonly JournalLine[] => {
  const starts = ofExam.filter((line) => line.event === 'exam-begun')
  const { exam = '' } = starts.at(-1) ?? {}
  const first = starts.filter((line) => line.exam === exam)[findAttempts(own).get(exam)?.sitting ?? 0]
  // The last line of a journal names the open workspace, which the end of the exam must not change.
  const workspace = own.at(-1)?.workspace
  return ofExam
    .slice(first === undefined ? ofExam.length : ofExam.indexOf(first))
    .filter((line) => findExamOfLine(line) === exam)
    .map((line) => (line.event === 'exam-ended' ? { ...line, workspace } : line))
}

/** Returns the lines of the running exam, where earlier work does not count, or else the lines of the homework. */
export const selectCurrentLines = (journal: readonly JournalLine[]): readonly JournalLine[] => {
  const running = findRunningAttempt(journal)
  return running === undefined ? listHomeworkLines(journal) : listExamLines(journal, running.exam)
}

/** Lists the lines that tell what has happened on the controllers of one workspace. */
export const listLinesOfWorkspace = (workspace: string, journal: readonly JournalLine[]): readonly JournalLine[] => {
  const { kind, name } = parseWorkspaceId(workspace)
  if (kind === 'exam') return listExamLines(journal, name)
  if (kind === 'challenge') return journal.filter((line) => line.workspace === workspace)
  return journal.filter((line) => (line.workspace ?? workspace) === workspace || concernsControllers(line))
}
