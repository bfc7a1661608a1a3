// This module finds the exams in a journal, which gets the same kinds of lines in an exam as for homework.

import type { JournalLine } from './journal-line.ts'
import { oldReturnPoint } from './upgrade-journal.ts'
import { isHomeworkId, parseWorkspaceId } from './workspace-id.ts'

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

/** Names a drill of an exam in the journal for grades, so that its runs do not count as homework. */
export const nameExamDrill = (exam: string, drill: string): string => `${exam}.${drill}`

/** The controllers come and go with all their workspaces. */
const concernsControllers = ({ event }: JournalLine): boolean => event === 'lab-created' || event === 'lab-destroyed'

/** After a kill, the rollback to the homework can come before the line that ends the sitting. */
const concernsHomework = (line: JournalLine): boolean =>
  'exam' in line ||
  concernsControllers(line) ||
  ('name' in line && (line.workspace === undefined ? line.name === oldReturnPoint : isHomeworkId(line.workspace)))

/**
 * Rewrites the lines of one sitting for the lab that stands for its exam in grades.
 * @param all has the lines of all sittings of that exam
 */
const rewriteAsOneLab = (
  exam: string,
  lines: readonly JournalLine[],
  all: readonly JournalLine[]
): readonly JournalLine[] => {
  const named = (lab: string, name: string): string => `${lab}-${name}`
  // The learner is not told whether an answer is right, and may change it.
  const lastAnswers = new Map(
    all.flatMap((line) => (line.event === 'answered' ? [[named(line.lab, line.question), line] as const] : []))
  )
  let checks: Extract<JournalLine, { event: 'checked' }>['checks'] = {}
  return lines.flatMap((line): readonly JournalLine[] => {
    switch (line.event) {
      case 'checked': {
        const own = Object.entries(line.checks).map(([name, outcome]) => [named(line.lab, name), outcome] as const)
        checks = { ...checks, ...Object.fromEntries(own) }
        return [{ ...line, lab: exam, points: 0, checks }]
      }
      case 'answered': {
        const question = named(line.lab, line.question)
        return lastAnswers.get(question) === line ? [{ ...line, lab: exam, question }] : []
      }
      case 'drill-begun':
      case 'drill-ended':
        return [{ ...line, drill: nameExamDrill(exam, line.drill) }]
      case 'opened':
        return [{ ...line, lab: exam }]
      default:
        return concernsHomework(line) ? [line] : []
    }
  })
}

/** A part is a sitting of an exam, or the homework between two sittings. */
interface JournalPart {
  readonly exam?: string
  readonly lines: JournalLine[]
}

export const splitAtExams = (journal: readonly JournalLine[]): readonly JournalPart[] => {
  const parts: JournalPart[] = [{ lines: [] }]
  for (const line of journal) {
    if (line.event === 'exam-begun') parts.push({ exam: line.exam, lines: [] })
    parts.at(-1)?.lines.push(line)
    if (line.event === 'exam-ended') parts.push({ lines: [] })
  }
  return parts
}

const linesOfExam = (parts: readonly JournalPart[], id: string): readonly JournalLine[] =>
  parts.flatMap(({ exam, lines }) => (exam === id ? lines : []))

/** Only the result of a challenge counts. The checks in a challenge are no work on the lab itself. */
const isWorkInChallenge = (line: JournalLine): boolean =>
  parseWorkspaceId(line.workspace).kind === 'challenge' &&
  !concernsControllers(line) &&
  !line.event.startsWith('challenge-')

/** Makes the journal for grades, where the work in an exam belongs to the exam, and not to the labs' homework. */
export const rewriteExamsAsLabs = (journal: readonly JournalLine[]): readonly JournalLine[] =>
  splitAtExams(journal).flatMap(({ exam, lines }, _, parts) =>
    exam === undefined
      ? lines.filter((line) => !isWorkInChallenge(line))
      : rewriteAsOneLab(exam, lines, linesOfExam(parts, exam))
  )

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
    .filter((line) => 'exam' in line || !concernsHomework(line))
    .map((line) => (line.event === 'exam-ended' ? { ...line, workspace } : line))
}

/** Returns the lines of the running exam, where earlier work does not count, or else the journal for grades. */
export const selectCurrentLines = (journal: readonly JournalLine[]): readonly JournalLine[] => {
  const running = findRunningAttempt(journal)
  return running === undefined ? rewriteExamsAsLabs(journal) : linesOfExam(splitAtExams(journal), running.exam)
}

/**
 * Lists the lines that tell what has happened on the controllers of one workspace.
 * @param forGrades is the result of `rewriteExamsAsLabs(journal)`, if the caller already has it
 */
export const listLinesOfWorkspace = (
  workspace: string,
  journal: readonly JournalLine[],
  forGrades?: readonly JournalLine[]
): readonly JournalLine[] => {
  const { kind, name } = parseWorkspaceId(workspace)
  if (kind === 'exam') return linesOfExam(splitAtExams(journal), name)
  if (kind === 'challenge') return journal.filter((line) => line.workspace === workspace)
  return (forGrades ?? rewriteExamsAsLabs(journal)).filter(
    (line) => (line.workspace ?? workspace) === workspace || concernsControllers(line)
  )
}
