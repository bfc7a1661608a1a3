// This module writes the lines that `class exam` prints while it runs.

import { Interrupted, toQuorateError } from '../../../base/errors.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import { type ClassAttempt, findAttemptError, locateExamHome } from '../../../class/exam/attempt.ts'
import type { ClockEvent } from '../../../class/exam/proctor.ts'
import { listExamRemarks } from '../../../class/results.ts'
import type { ClassMember } from '../../../class/store.ts'
import type { Course } from '../../../course/course.ts'
import { formatCourseDate } from '../../../course/grading/due.ts'
import { reportExamDoubts } from '../../../grading/scoring/exams.ts'
import { readJournal } from '../../../progress/journal/journal.ts'
import type { CliContext } from '../../context.ts'
import { explainError } from './common.ts'

/** A problem comes up every second. The problem is printed again only after it was gone for this time, in ms. */
const quietTime = 60_000

export class ExamLog {
  readonly #context: CliContext
  readonly #course: Course
  readonly #exam: string
  readonly #lastSeen = new Map<string, number>()

  constructor(context: CliContext, course: Course, exam: string) {
    this.#context = context
    this.#course = course
    this.#exam = exam
  }

  date(date: string | number): string {
    return formatCourseDate(date, this.#course.file.grading, this.#context.locale)
  }

  #say(learner: ClassMember | undefined, text: string): void {
    const [line, now] = [`${learner?.student ?? this.#exam}: ${text}`, Date.now()]
    if (now > (this.#lastSeen.get(line) ?? 0) + quietTime) this.#context.remark(`${this.date(now)} ${line}`)
    this.#lastSeen.set(line, now)
  }

  error = (learner: ClassMember | undefined, error: unknown): void => {
    const context = this.#context
    if (!(error instanceof Interrupted))
      this.#say(
        learner,
        context.paint('bad', explainError(context, toQuorateError(error, context.home.folder), learner))
      )
  }

  event = (learner: ClassMember, event: ClockEvent): void => {
    const { messages, paint } = this.#context
    const texts = messages.class.exam
    if (event.kind === 'failed') this.error(learner, event.error)
    else if (event.kind === 'running') this.#say(learner, texts.begun(this.date(event.endsAt)))
    else
      this.#say(
        learner,
        paint('warning', texts.tooLate({ ...event, exam: this.#exam, learner: quoteShellWord(learner.student) }))
      )
  }

  saved = async (learner: ClassMember, attempt: ClassAttempt): Promise<void> => {
    const [{ home, messages, paint }, exam] = [this.#context, this.#exam]
    const error = findAttemptError(exam, attempt)
    if (error !== undefined) return this.error(learner, error)
    const findings = reportExamDoubts(await readJournal(locateExamHome(home, learner, exam)), exam)
    const remarks = [
      ...findings.map((finding) => messages.grade.finding(finding)),
      ...listExamRemarks(attempt, 0, messages)
    ]
    const { saved } = messages.class.exam
    this.#say(learner, remarks.length === 0 ? saved : `${saved}. ${paint('warning', messages.cli.sentences(remarks))}`)
  }
}
