// The exams in a journal. During an exam the journal gets the same lines as for homework; they are told apart here.

import type { JournalLine } from './journal-line.ts'

/** A learner's attempt at an exam. There is one for each exam. */
export interface Attempt {
  readonly exam: string
  readonly begunAt: string
  readonly extraMinutes: number | undefined
  /** When the controllers were saved for the grade. */
  readonly stoppedAt?: string
  /** Whether the learner is back at the homework. */
  readonly isEnded: boolean
}

/** By the id of the exam. */
export const attemptsOf = (journal: readonly JournalLine[]): ReadonlyMap<string, Attempt> => {
  const attempts = new Map<string, Attempt>()
  for (const line of journal) {
    if (!('exam' in line)) continue
    const extraMinutes = line.event === 'exam-begun' ? line.extraMinutes : undefined
    const known = attempts.get(line.exam) ?? { exam: line.exam, begunAt: line.at, extraMinutes, isEnded: false }
    const stop = line.event === 'exam-stopped' && { stoppedAt: line.at, begunAt: line.begunAt ?? known.begunAt }
    attempts.set(line.exam, { ...known, ...stop, isEnded: line.event === 'exam-ended' || (known.isEnded && !!stop) })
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

/** The lines of one exam, rewritten for the lab that stands for it in grades (`examAsLab`). */
const asOneLab = (exam: string, lines: readonly JournalLine[]): readonly JournalLine[] => {
  const named = (lab: string, name: string): string => `${lab}-${name}`
  // The learner is not told whether an answer is right, and may change it.
  const lastAnswers = new Map(
    lines.flatMap((line) => (line.event === 'answered' ? [[named(line.lab, line.question), line] as const] : []))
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
        return 'exam' in line || line.event === 'lab-created' || line.event === 'lab-destroyed' ? [line] : []
    }
  })
}

/** The journal for grades: the work in an exam belongs to that exam, not to the homework in the same labs. */
export const withExamsAsLabs = (journal: readonly JournalLine[]): readonly JournalLine[] => {
  const parts: { readonly exam?: string; readonly lines: JournalLine[] }[] = [{ lines: [] }]
  for (const line of journal) {
    if (line.event === 'exam-begun') parts.push({ exam: line.exam, lines: [] })
    parts.at(-1)?.lines.push(line)
    if (line.event === 'exam-ended') parts.push({ lines: [] })
  }
  return parts.flatMap(({ exam, lines }) => (exam === undefined ? lines : asOneLab(exam, lines)))
}

/** During an exam, the lines from its start on: earlier work does not count. Otherwise the journal for grades. */
export const currentView = (journal: readonly JournalLine[]): readonly JournalLine[] => {
  const running = runningAttempt(journal)
  return running === undefined
    ? withExamsAsLabs(journal)
    : journal.slice(journal.findIndex((line) => 'exam' in line && line.exam === running.exam))
}
