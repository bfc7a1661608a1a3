// This module writes the lines that `class exam` prints while it runs.

import { Interrupted, toQuorateError } from '../../../base/errors.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import { listExamRemarks } from '../../../class/results.ts'
import type { ClassMember } from '../../../class/store.ts'
import type { ExamListener } from '../../../class/use-cases/hold-exam.ts'
import type { Course } from '../../../course/course.ts'
import { formatCourseDate } from '../../../course/grading/due.ts'
import type { Exam } from '../../../course/schema/course.ts'
import type { CliContext } from '../../context.ts'
import { explainError, remarkOnEachLearner, remarkOnFailure } from './common.ts'
import { createGradeListener } from './grade.ts'

/** A problem comes up every second. The problem is printed again only after it was gone for this time, in ms. */
const quietTime = 60_000

export const createExamLog = (context: CliContext, course: Course, { id: exam, opens, closes }: Exam): ExamListener => {
  const { messages, paint, remark } = context
  const texts = messages.class.exam
  const formatDate = (date: string | number): string => formatCourseDate(date, course.file.grading, context.locale)
  const lastSeen = new Map<string, number>()

  const say = (learner: ClassMember | undefined, text: string): void => {
    const [line, now] = [`${learner?.student ?? exam}: ${text}`, Date.now()]
    if (now > (lastSeen.get(line) ?? 0) + quietTime) remark(`${formatDate(now)} ${line}`)
    lastSeen.set(line, now)
  }

  const onError = (learner: ClassMember | undefined, error: unknown): void => {
    if (!(error instanceof Interrupted))
      say(learner, paint('bad', explainError(context, toQuorateError(error, context.home.folder), learner)))
  }

  return {
    onWatching: () => {
      const times = { opens: formatDate(opens), closes: formatDate(closes) }
      remark(Date.now() < Date.parse(closes) ? texts.watching(times) : texts.closed(times.closes))
    },
    onMoved: remarkOnEachLearner(context, (move) => {
      if (move.to === 'later') return texts.noticeGiven(move.minutes)
      return move.to === 'own' ? texts.restored : texts.ready
    }),
    onGivenUp: (learners) =>
      remark(paint('bad', texts.notReady({ names: learners.map(({ student }) => student).join(', '), exam }))),
    onClock: (learner, event) => {
      if (event.kind === 'failed') onError(learner, event.error)
      else if (event.kind === 'running') say(learner, texts.begun(formatDate(event.endsAt)))
      else say(learner, paint('warning', texts.tooLate({ ...event, exam, learner: quoteShellWord(learner.student) })))
    },
    onSaved: (learner, attempt, doubts) => {
      const remarks = [
        ...doubts.map((doubt) => messages.grade.finding(doubt)),
        ...listExamRemarks(attempt, 0, messages)
      ]
      const { saved } = texts
      say(learner, remarks.length === 0 ? saved : `${saved}. ${paint('warning', messages.cli.sentences(remarks))}`)
    },
    onError,
    onInterrupted: () => remark(texts.interrupted(exam)),
    onUnsaved: (learner, error) => remarkOnFailure(context, learner, error),
    onGrading: (count) => remark(texts.grading(count)),
    grading: createGradeListener(context)
  }
}
