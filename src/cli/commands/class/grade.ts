import { mkdir } from 'node:fs/promises'
import { gradeSeat, type SeatGrade } from '../../../class/grade.ts'
import { learnersNamed } from '../../../class/store.ts'
import { findExam } from '../../../course/exam.ts'
import { loadCourse } from '../../../course/loader.ts'
import { callError, messageOf } from '../../../errors.ts'
import { allowanceOf } from '../../../grade/adjustments.ts'
import { drillsPart } from '../../../grade/drills.ts'
import { gradeExamined, labsToGrade } from '../../../grade/examine.ts'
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
const describeResult = async (
  context: CliContext,
  { study, labs, drills, examined }: Awaited<ReturnType<typeof writeSubmission>>,
  own: readonly Adjustment[]
): Promise<SeatGrade> => {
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
    const { messages } = context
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
    const grading = { work, context: context.lab, folder: out, labs, exam, feedback, messages }
    const results = await eachLearner(context, work, learners, (seat, learner) =>
      gradeSeat(grading, seat, learner, async (lab, file) => {
        // Several learners are graded at once: their steps would be mixed up.
        const job = { ...context.job, report: () => undefined }
        const quiet: CliContext = { ...context, home: lab.home, lab, job, remark: () => undefined }
        return describeResult(
          quiet,
          await writeSubmission(quiet, labIds, learner.student, file),
          adjustmentsOf(learner)
        )
      })
    )
    return conclude(context, results, messages.class.nextGradebook(out))
  })
