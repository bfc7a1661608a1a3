import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { closeSeat, fetchWork, openSeat } from '../../../class/acts.ts'
import { putSavedAttempt, readClassAttempt } from '../../../class/exam/attempt.ts'
import { sendMessage } from '../../../class/seats/briefing.ts'
import { learnersNamed } from '../../../class/store.ts'
import { handOverUnfinished, holdingLab, visit } from '../../../class/visit.ts'
import { findExam } from '../../../course/exam.ts'
import { loadCourse } from '../../../course/loader.ts'
import { callError, messageOf } from '../../../errors.ts'
import { allowanceOf } from '../../../grade/adjustments.ts'
import { drillsPart } from '../../../grade/drills.ts'
import { gradeExamined, labsToGrade } from '../../../grade/examine.ts'
import { fileFor } from '../../../grade/file-for.ts'
import type { Adjustment } from '../../../grade/finding.ts'
import { gradedParts } from '../../../grade/parts.ts'
import { buildDocument } from '../../../grade/report/document.ts'
import { findStudentIn } from '../../../grade/roster.ts'
import { paintFor } from '../../../terminal/paint.ts'
import { withClassCourse } from '../../class-course.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { gradeText } from '../../grade-text.ts'
import { writeSubmission } from '../submit.ts'
import { changingClass, conclude, eachLearner, loadRules } from './common.ts'

interface Options {
  readonly out: string
  readonly lab?: readonly string[]
  readonly feedback?: boolean
}

/** The grade of a new submission with the learner's own deadlines and time, in short and with its reasons. */
const resultOf = async (
  context: CliContext,
  { study, labs, drills, examined }: Awaited<ReturnType<typeof writeSubmission>>,
  own: readonly Adjustment[]
): Promise<{ readonly line: string; readonly feedback: string }> => {
  const { messages, locale } = context
  const grade = await gradeExamined(context, study, labs, examined, drills, allowanceOf(own))
  const document = buildDocument({ ...study, ...examined, grade, locale, drills: { all: drills, messages } })
  const exceptions = own
    .filter((one) => 'lab' in one && grade.labs.some(({ id }) => id === one.lab))
    .map((adjustment) => messages.grade.finding({ code: 'adjusted', adjustment }))
  const text = gradeText({ messages, paint: paintFor(false, true), columns: 76 }, document)
  return { line: [messages.grade.of(grade), ...exceptions].join('. '), feedback: [text, ...exceptions].join('\n') }
}

/** `quorate class grade [LEARNER…] --out DIR`: runs all checks from this machine, and writes a submission for each learner. */
export const run: CommandHandler<[string[], Options]> = (called, names, { out, lab: afterLab = [], feedback }) =>
  changingClass(called, async (work) => {
    const context = withClassCourse(called)
    const { home, messages } = context
    const course = await loadCourse(context.courseFolder)
    const parts = gradedParts(course, context).map(({ id }) => id)
    // `--lab` takes all words after it, also the names of learners.
    const find = findStudentIn(work.open.record.learners)
    const labIds = afterLab.filter((word) => parts.includes(word) || find(word) === undefined)
    const learners = learnersNamed(work.open.record, [...names, ...afterLab.filter((word) => !labIds.includes(word))])
    // A mistyped lab shows before any seat is started.
    const graded = labsToGrade({ course }, labIds).map(({ id }) => id)
    const exam = labIds.find((id) => findExam(course, id))
    if (exam !== undefined && labIds.length > 1) throw callError('exam-alone', { exam })
    // Feedback would tell the right answers, and the controllers of learners are those of the exam.
    const { exam: held } = work.open.record
    if (held !== undefined) throw callError('exam-other-held', { exam: held })
    const { adjustmentsOf } = await loadRules(context, work)
    const labs = labIds.length > 0 ? labIds : parts.filter((id) => graded.includes(id) || id === drillsPart)
    await mkdir(out, { recursive: true }).catch((error: unknown) => {
      throw callError('file-unwritable', { path: out, detail: messageOf(error) }, error)
    })
    const results = await eachLearner(context, work, learners, async (seat, learner) => {
      if (exam !== undefined && !(await readClassAttempt(home, learner, exam))?.savedAt)
        return messages.class.exam.notTaken
      const wasClosed = (await seat.deskState()) !== 'running'
      const file = await fileFor(
        join(out, `${learner.student.replace(/[^\p{L}\p{N}@_-]/gu, '_').slice(0, 50)}-${learner.id}`),
        labs
      )
      const visiting = { seat, learner, context: context.lab, announcement: messages.class.desk.graded }
      try {
        await openSeat(seat)
        const gradedAt = new Date().toISOString()
        const result = await holdingLab(seat, () =>
          visit(visiting, async (lab) => {
            // Several learners are graded at once: their steps would be mixed up.
            const job = { ...context.job, report: () => undefined }
            const quiet: CliContext = { ...context, home: lab.home, lab, job, remark: () => undefined }
            if (exam !== undefined) await putSavedAttempt(home, learner, exam, lab.home)
            try {
              return await resultOf(
                quiet,
                await writeSubmission(quiet, labIds, learner.student, file),
                adjustmentsOf(learner)
              )
            } finally {
              await handOverUnfinished(seat, lab.home)
            }
          })
        )
        if (feedback) await sendMessage(work.open, seat, learner, result.feedback, messages.class.desk.unread)
        await work.open.changeLearner(learner, () => ({ gradedAt }))
        await fetchWork(work, seat, learner)
        return result.line
      } finally {
        if (wasClosed && !context.job.signal.aborted) await closeSeat(work, seat, learner)
      }
    })
    return conclude(context, results, messages.class.nextGradebook(out))
  })
