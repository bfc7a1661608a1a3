import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { changeClassAttempt, readClassAttempt } from '../../../class/exam/attempt.ts'
import { type Examine, Grader } from '../../../class/grade.ts'
import { noteGrade } from '../../../class/remove.ts'
import { remarksOnExam } from '../../../class/results.ts'
import { sendMessage } from '../../../class/seats/briefing.ts'
import type { SeatOnSite } from '../../../class/seats/seat.ts'
import { type Learner, learnersNamed } from '../../../class/store.ts'
import { callError, explained, messageOf, type QuorateError } from '../../../common/errors.ts'
import { writeOut } from '../../../common/out-file.ts'
import { findExam } from '../../../course/grading/exam.ts'
import { loadCourse } from '../../../course/load/loader.ts'
import type { Adjustment, Finding } from '../../../grade/finding.ts'
import { adjustGrade, allowanceOf, givenCredit, isExcused } from '../../../grade/gradebook/adjustments.ts'
import { withoutProblems } from '../../../grade/gradebook/adjustments-file.ts'
import { findCounted } from '../../../grade/gradebook/counted.ts'
import { gradeSubmission, readSubmission } from '../../../grade/gradebook/intake.ts'
import { findStudentIn } from '../../../grade/gradebook/roster.ts'
import {
  type Examined,
  gradeExamined,
  labsToGrade,
  needsControllers,
  unexamined
} from '../../../grade/hand-in/examine.ts'
import { runAllChecks } from '../../../grade/hand-in/run-all-checks.ts'
import { buildDocument } from '../../../grade/report/document.ts'
import { loadGradingContext } from '../../../grade/scoring/grading-context.ts'
import type { GradingContext } from '../../../grade/scoring/regrade.ts'
import { filesFor } from '../../../grade/submission/file-for.ts'
import { hasOtherControllers } from '../../../lab/store/attempts.ts'
import { challengesPart } from '../../../score/challenges.ts'
import { drillsPart } from '../../../score/drills.ts'
import { gradedParts } from '../../../score/parts.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { withGradingCourse } from '../../course/class-course.ts'
import { incompleteText } from '../../grading/grade-labs.ts'
import { tellGradeProgress } from '../../grading/grade-progress.ts'
import { type GradingPlan, planGrading, sealSubmission } from '../submit.ts'
import { conclude, eachLearner, errorText, gradingClass, loadRules, seatLockerOf, shellWord } from './common.ts'
import { feedbackText } from './feedback.ts'

interface Options {
  readonly out: string
  readonly lab?: readonly string[]
  readonly feedback?: boolean
}

interface SeatGrade {
  /** For the instructor. */
  readonly line: string
  readonly feedback: string
}

/** Remarks on the labs whose newest result, among these files of one learner, is not the best. */
const findFallen = async (
  files: readonly string[],
  labs: readonly string[],
  own: readonly Adjustment[],
  grading: GradingContext
): Promise<readonly Finding[]> => {
  const open = labs.filter((lab) => givenCredit(own, lab) === undefined && !isExcused(own, lab))
  const rivals = files.filter((file) => readSubmission(file)?.labs.some((lab) => open.includes(lab)))
  if (rivals.length < 2) return []
  const results = await Promise.all(
    rivals.map((file) => gradeSubmission(file, { ...grading, allowance: allowanceOf(own) }))
  )
  const graded = results.filter((result) => result.kind === 'graded')
  return open.flatMap((lab) => findCounted(graded, lab, grading.course.file.grading?.counts)?.findings ?? [])
}

/** The grade of a new submission with the learner's own deadlines and time, in short and with its reasons. */
const describeResult = async (
  context: CliContext,
  { study, labs, drills, hasChallenges }: GradingPlan,
  examined: Examined,
  own: readonly Adjustment[],
  fallen: readonly Finding[]
): Promise<SeatGrade> => {
  const { messages, locale } = context
  const reached = await gradeExamined(context, study, labs, examined, drills, {
    allowance: allowanceOf(own),
    hasChallenges
  })
  const grade = adjustGrade(reached.labs, own)
  const document = buildDocument({ ...study, ...examined, grade, locale, drills: { all: drills, messages } })
  const exceptions = own
    .filter((one) => 'lab' in one && reached.labs.some(({ id }) => id === one.lab))
    .map((adjustment) => messages.grade.finding({ code: 'adjusted', adjustment }))
  const text = feedbackText(context, document, study)
  const exam = labs.find(({ id }) => hasOtherControllers(study.journal, id))?.id
  const remarks = [
    ...fallen.map((finding) => messages.grade.finding(finding)),
    ...exceptions,
    ...incompleteText(context, examined.report),
    ...(exam === undefined ? [] : [messages.grade.finding({ code: 'other-controllers', exam })])
  ]
  const line = remarks.length === 0 ? messages.grade.of(grade) : `${messages.grade.of(grade)}. ${remarks.join(' ')}`
  return { line, feedback: [text, ...remarks].join('\n') }
}

/** `quorate class grade [LEARNER…] --out DIR`: grades a copy of each learner's lab from this machine, and writes a submission for each learner. */
export const run: CommandHandler<[string[], Options]> = (called, names, { out, lab: afterLab = [], feedback }) =>
  gradingClass(called, async (work, reserve) => {
    const context = await withGradingCourse(called)
    const { messages } = context
    const course = await loadCourse(context.courseFolder)
    const parts = gradedParts(course, context).map(({ id }) => id)
    // `--lab` takes all words after it, also the names of learners.
    const find = findStudentIn(work.open.record.learners)
    const labIds = afterLab.filter((word) => parts.includes(word) || find(word) === undefined)
    const learners = learnersNamed(work.open.record, [...names, ...afterLab.filter((word) => !labIds.includes(word))])
    // A mistyped lab shows before any seat is started.
    const toGrade = labsToGrade({ course }, labIds)
    const graded = toGrade.map(({ id }) => id)
    const exam = labIds.find((id) => findExam(course, id))
    if (exam !== undefined && labIds.length > 1) throw callError('exam-alone', { exam })
    // Feedback would tell the right answers, and the controllers of learners are those of the exam.
    const { exam: held } = work.open.record
    if (held !== undefined) throw callError('exam-other-held', { exam: held })
    const { adjustmentsOf } = withoutProblems(await loadRules(context, work))
    const release = await reserve(learners)
    const grading = await loadGradingContext(context.home, context.courseFolder, messages, context.locale)
    const labs = labIds.length > 0 ? labIds : parts.filter((id) => [...graded, drillsPart, challengesPart].includes(id))
    await mkdir(out, { recursive: true }).catch((error: unknown) => {
      throw callError('file-unwritable', { path: out, detail: messageOf(error) }, error)
    })
    const warn = (learner: Learner, error: QuorateError): void =>
      context.remark(context.paint('warning', `${learner.student}: ${errorText(context, error, learner)}`))
    const grader = new Grader(work, seatLockerOf(context), needsControllers(toGrade), (learner, error, isLeft) => {
      warn(learner, error)
      if (isLeft) context.remark(messages.class.copyLeft)
    })
    const examineFor =
      (learner: Learner): Examine<SeatGrade> =>
      async (home, boot) => {
        // The copy has just been made.
        const startedAt = new Date().toISOString()
        // Several learners are graded at once, so they cannot share one line of progress.
        const job = { signal: context.job.signal, report: () => undefined }
        const quiet: CliContext = { ...context, home, job }
        const plan = await planGrading(quiet, labIds)
        const options = {
          ...plan,
          locale: context.locale,
          job,
          startedAt,
          onEvent: tellGradeProgress({ ...quiet, remark: (text) => context.remark(`${learner.student}: ${text}`) }),
          isByInstructor: exam === undefined
        }
        const examined = needsControllers(plan.labs)
          ? await boot((lab, restore) => runAllChecks(lab, options, { restore }))
          : unexamined()
        const name = learner.student.replace(/[^\p{L}\p{N}@_-]/gu, '_').slice(0, 50)
        const { earlier, next } = await filesFor(join(out, `${name}-${learner.id}`))
        await writeOut(next, (await sealSubmission(quiet, plan, examined, learner.student)).sealed)
        const own = adjustmentsOf(learner)
        const result = await describeResult(
          quiet,
          plan,
          examined,
          own,
          await findFallen([...earlier, next], labs, own, grading)
        )
        return { ...result, line: `${result.line}\n  ${messages.grade.written({ file: next })}` }
      }
    const gradeSeat = async (seat: SeatOnSite, learner: Learner): Promise<string> => {
      const gradedAt = new Date().toISOString()
      const attempt = exam === undefined ? undefined : await readClassAttempt(context.home, learner, exam)
      if (exam !== undefined && attempt === undefined) return messages.class.exam.notTaken
      const grade = await (exam && attempt
        ? grader.exam(seat, learner, exam, attempt, examineFor(learner))
        : grader.homework(seat, learner, examineFor(learner)))
      if (exam !== undefined) await changeClassAttempt(context.home, learner, exam, { gradedAt })
      await work.open.changeLearner(learner, (now) => noteGrade(now, labIds, gradedAt))
      if (feedback)
        await sendMessage(work.open, seat, learner, grade.feedback, messages.class.feedback.arrived).catch(
          (error: unknown) => warn(learner, explained(error, context.home.folder))
        )
      const remarks = attempt ? remarksOnExam(attempt, allowanceOf(adjustmentsOf(learner))?.extraMinutes, messages) : []
      return [grade.line, ...remarks].join('\n  ')
    }
    const results = await eachLearner(context, work, learners, (seat, learner) =>
      gradeSeat(seat, learner).finally(() => release(learner))
    )
    // For the room and the gradebook.
    for (const done of results) {
      const failed = 'error' in done ? labs.map((lab) => [lab, errorText(context, done.error, done.learner)]) : []
      await work.open.changeLearner(done.learner, ({ ungraded = {} }) => ({
        ungraded: Object.fromEntries([...Object.entries(ungraded).filter(([lab]) => !labs.includes(lab)), ...failed])
      }))
    }
    const words = [out, ...(labIds.length > 0 ? ['--lab', ...labIds] : [])]
    return conclude(context, results, messages.class.nextGradebook(words.map(shellWord).join(' ')))
  })
