import { callError, type QuorateError, toQuorateError } from '../../../base/errors.ts'
import { makeOutFolder, writeOut } from '../../../base/files/out-file.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import { changeClassAttempt, listBegunExams, readClassAttempt } from '../../../class/exam/attempt.ts'
import { copyExamGrades, findLearnerFiles } from '../../../class/exam/grades.ts'
import { Grader } from '../../../class/grade.ts'
import { countFiles, gradeHomework, gradeSavedExam, type LearnerGrading } from '../../../class/grade-learner.ts'
import { noteGrade } from '../../../class/remove.ts'
import { listExamRemarks } from '../../../class/results.ts'
import { sendMessage } from '../../../class/seats/briefing.ts'
import type { SeatOnMachine } from '../../../class/seats/seat.ts'
import { type ClassMember, requireNamedLearners } from '../../../class/store.ts'
import type { Done } from '../../../class/work.ts'
import { findExam } from '../../../course/grading/exam.ts'
import { listPartNames } from '../../../course/grading/parts.ts'
import { loadCourse } from '../../../course/load/loader.ts'
import { adjustGrade, findAllowance } from '../../../grading/gradebook/adjustments.ts'
import { requireNoProblems } from '../../../grading/gradebook/adjustments-file.ts'
import { createStudentFinder } from '../../../grading/gradebook/roster.ts'
import { type ExaminedStop, gradeExamined, listExamValues } from '../../../grading/hand-in/examine.ts'
import { describeIncompleteGrade, sealSubmission, sumUpResults } from '../../../grading/hand-in/hand-in.ts'
import { type GradingPlan, needsControllers, selectPartsToGrade } from '../../../grading/hand-in/plan.ts'
import { buildDocument, joinDocumentGroups } from '../../../grading/report/document.ts'
import { reportUnprovedChallenges } from '../../../grading/scoring/challenges.ts'
import { reportExamDoubts } from '../../../grading/scoring/exams.ts'
import { loadGradingContext } from '../../../grading/scoring/grading-context.ts'
import type { Adjustment, SubmissionFinding } from '../../../i18n/subjects/submission-finding.ts'
import type { Home } from '../../../progress/store/home.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { withGradingCourse } from '../../course/class-course.ts'
import { tellGradeProgress } from '../../grading/grade-progress.ts'
import {
  createSeatLocker,
  explainError,
  loadRules,
  lockClassInTurn,
  lockClassNow,
  printResults,
  runForLearners,
  withClassToGrade
} from './common.ts'
import { formatFeedback } from './feedback.ts'

interface Options {
  readonly out: string
  readonly lab?: readonly string[]
  readonly feedback?: boolean
}

interface SeatGrade {
  /** The instructor reads this line. */
  readonly line: string
  readonly feedback: string
}

/**
 * Describes the grade of a new submission with the learner's own deadlines and time, briefly and with its reasons.
 * @param counted the result of all files of the learner, including the new file
 */
const describeResult = async (
  context: CliContext,
  plan: GradingPlan,
  results: readonly ExaminedStop[],
  own: readonly Adjustment[],
  counted: Awaited<ReturnType<typeof countFiles>>
): Promise<SeatGrade> => {
  const { messages, locale } = context
  const { study, exams } = plan
  const examined = sumUpResults(results)
  const reached = await gradeExamined(context.home, plan, results, findAllowance(own))
  const grade = { ...adjustGrade(reached.labs, own), ...(plan.isWhole && counted.total) }
  const document = buildDocument({
    ...study,
    ...examined,
    examValues: listExamValues(plan),
    grade,
    locale,
    messages
  })
  const exceptions = own
    .filter((one) => 'lab' in one && reached.labs.some(({ id }) => id === one.lab))
    .map((adjustment) => messages.grade.finding({ code: 'adjusted', adjustment }))
  const text = formatFeedback(context, joinDocumentGroups(document, messages), study)
  const findings: readonly SubmissionFinding[] = [
    ...reached.labs.flatMap(({ id }) => counted.findFallen(id)),
    ...reportUnprovedChallenges(
      study.journal,
      reached.labs.flatMap(({ group, items }) => (group === 'challenges' ? items : []))
    ),
    ...exams.flatMap(({ workspace }) => reportExamDoubts(study.journal, workspace.name))
  ]
  const remarks = [
    ...findings.map((finding) => messages.grade.finding(finding)),
    ...exceptions,
    ...describeIncompleteGrade(messages, examined.report)
  ]
  const line = remarks.length === 0 ? messages.grade.of(grade) : `${messages.grade.of(grade)}. ${remarks.join(' ')}`
  return { line, feedback: [text, ...remarks].join('\n') }
}

/**
 * Grades a copy of each testbed, and writes the submissions.
 * @param caller `exam` has nobody who could repeat it, so it waits for other commands, and skips wrong exceptions
 * @returns the results, and the parts that were named
 */
export const gradeLearners = (
  called: CliContext,
  names: readonly string[],
  { out, lab: afterLab = [], feedback }: Options,
  caller: 'instructor' | 'exam'
): Promise<{ readonly results: readonly Done<string>[]; readonly labIds: readonly string[] }> =>
  withClassToGrade(called, caller === 'exam' ? lockClassInTurn : lockClassNow, async (work, reserve) => {
    const context = await withGradingCourse(called)
    const { messages } = context
    const course = await loadCourse(context.courseFolder)
    const parts = listPartNames(course.parts)
    // `--lab` takes all words after it, also the names of learners.
    const find = createStudentFinder(work.open.register.learners)
    const labIds = afterLab.filter((word) => parts.includes(word) || find(word) === undefined)
    const learners = requireNamedLearners(work.open.register, [
      ...names,
      ...afterLab.filter((word) => !labIds.includes(word))
    ])
    // A mistyped lab is reported before any seat is started.
    const toGrade = selectPartsToGrade(course, labIds)
    const exam = labIds.find((id) => findExam(course, id))
    if (exam !== undefined && labIds.length > 1) throw callError('exam-alone', { exam })
    // Feedback would tell the right answers, and the seats with the homework are switched off.
    const { exam: held } = work.open.register
    if (held !== undefined) throw callError('exam-other-held', { exam: held })
    const rules = await loadRules(context, work)
    const { adjustmentsOf } = caller === 'exam' ? rules : requireNoProblems(rules)
    const release = await reserve(learners)
    const grading = await loadGradingContext(context.home, context.courseFolder, messages, context.locale)
    const labs = toGrade.map(({ id }) => id)
    await makeOutFolder(out)
    // The copies come first, because they need no server.
    for (const learner of learners) {
      const begun = (await listBegunExams(context.home, learner)).filter((id) => labIds.length === 0 || id === exam)
      for (const id of begun)
        for (const file of await copyExamGrades(context.home, learner, id, out))
          context.remark(`${learner.student}: ${messages.class.exam.copied({ exam: id, file })}`)
    }
    const warn = (learner: ClassMember, error: QuorateError): void =>
      context.remark(context.paint('warning', `${learner.student}: ${explainError(context, error, learner)}`))
    const grader = new Grader(
      work,
      createSeatLocker(context),
      needsControllers(course, toGrade),
      (learner, error, isLeft) => {
        warn(learner, error)
        if (isLeft) context.remark(messages.class.copyLeft)
      }
    )
    const writeFor =
      (learner: ClassMember) => async (home: Home, plan: GradingPlan, results: readonly ExaminedStop[]) => {
        const { earlier, next } = await findLearnerFiles(out, learner)
        await writeOut(next, (await sealSubmission(home, plan, results, learner.student)).sealed)
        const own = adjustmentsOf(learner)
        const result = await describeResult(
          { ...context, home },
          plan,
          results,
          own,
          await countFiles([...earlier, next], own, grading)
        )
        return { ...result, line: `${result.line}\n  ${messages.grade.written({ file: next })}` }
      }
    const gradingOf = ({ student }: ClassMember): LearnerGrading => {
      // Several learners are graded at once, so they cannot share one line of progress.
      const job = { signal: context.job.signal, report: () => undefined }
      const onEvent = tellGradeProgress({ ...context, job, remark: (text) => context.remark(`${student}: ${text}`) })
      return { grader, courseFolder: context.courseFolder, locale: context.locale, job, ids: labIds, onEvent }
    }
    const gradeSeat = async (seat: SeatOnMachine, learner: ClassMember): Promise<string> => {
      const gradedAt = new Date().toISOString()
      const attempt = exam === undefined ? undefined : await readClassAttempt(context.home, learner, exam)
      if (exam !== undefined && attempt === undefined) return messages.class.exam.notTaken
      // The server of this learner did not answer at the end of an exam, so the present controllers are not the
      // homework.
      if (exam === undefined && learner.seat.exam !== undefined)
        throw callError('exam-other-held', { exam: learner.seat.exam })
      const grade = await (exam && attempt
        ? gradeSavedExam(seat, learner, { exam, attempt }, gradingOf(learner), writeFor(learner))
        : gradeHomework(seat, learner, gradingOf(learner), writeFor(learner)))
      if (exam !== undefined) await changeClassAttempt(context.home, learner, exam, { gradedAt })
      await work.open.changeLearner(learner, (now) => noteGrade(now, labIds, gradedAt))
      if (feedback)
        await sendMessage(work.open, seat, learner, grade.feedback, messages.class.feedback.arrived).catch(
          (error: unknown) => warn(learner, toQuorateError(error, context.home.folder))
        )
      const remarks = attempt
        ? listExamRemarks(attempt, findAllowance(adjustmentsOf(learner))?.extraMinutes, messages)
        : []
      return [grade.line, ...remarks].join('\n  ')
    }
    const results = await runForLearners(context, work, learners, (seat, learner) =>
      gradeSeat(seat, learner).finally(() => release(learner))
    )
    // The room and the gradebook show which labs could not be graded.
    for (const done of results) {
      const failed = 'error' in done ? labs.map((lab) => [lab, explainError(context, done.error, done.learner)]) : []
      await work.open.changeLearner(done.learner, ({ ungraded = {} }) => ({
        ungraded: Object.fromEntries([...Object.entries(ungraded).filter(([lab]) => !labs.includes(lab)), ...failed])
      }))
    }
    return { results, labIds }
  })

/** Advises the command that makes a table of the grades in a folder. */
export const adviseGradebook = ({ messages }: CliContext, out: string, labIds: readonly string[]): string =>
  messages.class.nextGradebook([out, ...(labIds.length > 0 ? ['--lab', ...labIds] : [])].map(quoteShellWord).join(' '))

/** Runs `quorate class grade [LEARNER…] --out DIR`. */
export const run: CommandHandler<[string[], Options]> = async (context, names, options) => {
  const { results, labIds } = await gradeLearners(context, names, options, 'instructor')
  return printResults(context, results, adviseGradebook(context, options.out, labIds))
}
