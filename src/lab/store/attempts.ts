// The exams in a journal. During an exam the journal gets the same lines as for homework; they are told apart here.

import type { JournalLine } from './journal-line.ts'
import { oldReturnPoint } from './upgrade-journal.ts'
import { isHomeworkId, parseWorkspaceId } from './workspace-id.ts'

/** A learner's attempt at an exam. There is one for each exam. */
export interface Attempt {
  readonly exam: string
  readonly begunAt: string
  /** As the learner has stated it, or as the desk of an exam knew it when the time was over. */
  readonly extraMinutes: number | undefined
  /** When the controllers were saved for the grade. */
  readonly stoppedAt?: string | undefined
  /** In the instructor's copy of a journal: when the time ended, with all that was granted. */
  readonly endsAt?: string | undefined
  readonly isPartial?: true | undefined
  /** 1, and one more each time that the learner has continued a reopened exam. */
  readonly sitting: number
  readonly sittingBegunAt: string
  /** Whether the learner is back at the homework. */
  readonly isEnded: boolean
}

/** By the id of the exam. */
export const attemptsOf = (journal: readonly JournalLine[]): ReadonlyMap<string, Attempt> => {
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

export const runningAttempt = (journal: readonly JournalLine[]): Attempt | undefined =>
  [...attemptsOf(journal).values()].findLast(({ isEnded }) => !isEnded)

/** Whether the learner got new controllers between the start of an exam and its last saving. */
export const hasOtherControllers = (journal: readonly JournalLine[], exam: string): boolean => {
  const isEvent = (event: JournalLine['event']) => (line: JournalLine) =>
    line.event === event && 'exam' in line && line.exam === exam
  const [from, to] = [journal.findIndex(isEvent('exam-begun')), journal.findLastIndex(isEvent('exam-stopped'))]
  return from >= 0 && journal.slice(from, Math.max(to, from)).some(({ event }) => event === 'lab-created')
}

/** The name of a drill of an exam in the journal for grades, where it is no run of the homework. */
export const drillInExam = (exam: string, drill: string): string => `${exam}.${drill}`

/** The controllers come and go with all their workspaces. */
const concernsControllers = ({ event }: JournalLine): boolean => event === 'lab-created' || event === 'lab-destroyed'

/** After a kill, the rollback to the homework can come before the line that ends the sitting. */
const concernsHomework = (line: JournalLine): boolean =>
  'exam' in line ||
  concernsControllers(line) ||
  ('name' in line && (line.workspace === undefined ? line.name === oldReturnPoint : isHomeworkId(line.workspace)))

/**
 * The lines of one sitting, rewritten for the lab that stands for its exam in grades (`examAsLab`).
 * @param all the lines of all sittings of that exam
 */
const asOneLab = (exam: string, lines: readonly JournalLine[], all: readonly JournalLine[]): readonly JournalLine[] => {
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
        return [{ ...line, drill: drillInExam(exam, line.drill) }]
      case 'opened':
        return [{ ...line, lab: exam }]
      default:
        return concernsHomework(line) ? [line] : []
    }
  })
}

/** A sitting of an exam, or the homework between two. */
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

/** Of a challenge, only the result counts. Its checks are no work on the lab itself. */
const isWorkInChallenge = (line: JournalLine): boolean =>
  parseWorkspaceId(line.workspace).kind === 'challenge' &&
  !concernsControllers(line) &&
  !line.event.startsWith('challenge-')

/** The journal for grades: the work in an exam belongs to that exam, not to the homework in the same labs. */
export const withExamsAsLabs = (journal: readonly JournalLine[]): readonly JournalLine[] =>
  splitAtExams(journal).flatMap(({ exam, lines }, _, parts) =>
    exam === undefined
      ? lines.filter((line) => !isWorkInChallenge(line))
      : asOneLab(exam, lines, linesOfExam(parts, exam))
  )

/**
 * The lines by which a learner's own journal learns of an exam that was taken on another desk. Sittings that the own journal has
 * already are left out.
 */
export const listNewExamLines = (
  own: readonly JournalLine[],
  ofExam: readonly JournalLine[]
): readonly JournalLine[] => {
  const starts = ofExam.filter((line) => line.event === 'exam-begun')
  const { exam = '' } = starts.at(-1) ?? {}
  const first = starts.filter((line) => line.exam === exam)[attemptsOf(own).get(exam)?.sitting ?? 0]
  // The last line of a journal names the open workspace, which the end of the exam must not change.
  const workspace = own.at(-1)?.workspace
  return ofExam
    .slice(first === undefined ? ofExam.length : ofExam.indexOf(first))
    .filter((line) => 'exam' in line || !concernsHomework(line))
    .map((line) => (line.event === 'exam-ended' ? { ...line, workspace } : line))
}

/** During an exam, only its own lines: earlier work does not count. Otherwise the journal for grades. */
export const currentView = (journal: readonly JournalLine[]): readonly JournalLine[] => {
  const running = runningAttempt(journal)
  return running === undefined ? withExamsAsLabs(journal) : linesOfExam(splitAtExams(journal), running.exam)
}

/**
 * The lines that tell what has happened on the controllers of one workspace.
 * @param forGrades the same journal after `withExamsAsLabs`, where the caller has that already
 */
export const listLinesOf = (
  workspace: string,
  journal: readonly JournalLine[],
  forGrades?: readonly JournalLine[]
): readonly JournalLine[] => {
  const { kind, name } = parseWorkspaceId(workspace)
  if (kind === 'exam') return linesOfExam(splitAtExams(journal), name)
  if (kind === 'challenge') return journal.filter((line) => line.workspace === workspace)
  return (forGrades ?? withExamsAsLabs(journal)).filter(
    (line) => (line.workspace ?? workspace) === workspace || concernsControllers(line)
  )
}
