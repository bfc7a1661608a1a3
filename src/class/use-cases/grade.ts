// This module grades a copy of each learner's testbed, and writes the submissions.

import { callError, type QuorateError, toQuorateError } from '../../base/errors.ts'
import { makeOutFolder } from '../../base/files/out-file.ts'
import type { Job } from '../../base/job.ts'
import type { Course } from '../../course/course.ts'
import { findExam } from '../../course/grading/exam.ts'
import { listPartNames } from '../../course/grading/parts.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { findAllowance } from '../../grading/gradebook/adjustments.ts'
import { requireNoProblems } from '../../grading/gradebook/adjustments-file.ts'
import { createStudentFinder } from '../../grading/gradebook/roster.ts'
import type { ExaminedStop } from '../../grading/hand-in/examine.ts'
import { type GradingPlan, needsControllers, selectPartsToGrade } from '../../grading/hand-in/plan.ts'
import { loadGradingContext } from '../../grading/scoring/grading-context.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Home } from '../../progress/store/home.ts'
import type { ExperimentEvent } from '../../testbed/experiment/events.ts'
import type { ClassCall } from '../call.ts'
import { prepareGradingCourse } from '../course.ts'
import { type ClassAttempt, changeClassAttempt, listBegunExams, readClassAttempt } from '../exam/attempt.ts'
import { copyExamGrades } from '../exam/grades.ts'
import { Grader } from '../grade.ts'
import { gradeHomework, gradeSavedExam, type LearnerGrading } from '../grade-learner.ts'
import { type NewGrade, writeNewGrade } from '../new-grade.ts'
import { createSeatLocker, lockClassInTurn, lockClassNow, withClassToGrade } from '../open.ts'
import { noteGrade } from '../remove.ts'
import { loadRules } from '../rules.ts'
import { sendMessage } from '../seats/briefing.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import { type ClassMember, type ClassRegister, type OpenClass, requireNamedLearners } from '../store.ts'
import { type Done, forLearners, type OnDone } from '../work.ts'

export interface GradeRequest {
  readonly names: readonly string[]
  /** An empty list stands for all homework. `--lab` takes all words after it, so the list may name learners, too. */
  readonly parts: readonly string[]
  readonly out: string
  readonly language: Language
  readonly sendsFeedback?: boolean | undefined
  /** Nobody watches an unattended grade, so the grade waits for other commands, and skips wrong exceptions. */
  readonly isUnattended?: boolean
}

export interface GradeTexts {
  /** The instructor reads this text. */
  readonly summary: string
  /** The learner reads this text. */
  readonly feedback: string
}

/** The result is undefined for a learner who has not taken the exam. */
export type LearnerGrade =
  | { readonly summary: string; readonly attempt: ClassAttempt | undefined; readonly extraMinutes: number | undefined }
  | undefined

export interface ClassGradeListener {
  /** Only the texts of a grade are kept, because the documents of a whole class would not fit into memory. */
  readonly describe: (grade: NewGrade) => GradeTexts
  /** The register keeps this text for the room and the gradebook. */
  readonly explain: (learner: ClassMember, error: QuorateError) => string
  /** An earlier grade of an exam has been copied into the folder. */
  readonly onCopied: (learner: ClassMember, exam: string, file: string) => void
  /** The grade goes on after these errors. `isLeft` means that a copy could not be removed. */
  readonly onTrouble: (learner: ClassMember, error: QuorateError, isLeft: boolean) => void
  readonly followExperiments: (learner: ClassMember) => (event: ExperimentEvent) => void
  readonly onDone: OnDone<LearnerGrade>
}

/** Finds the learners and the parts of a request. A mistyped name is reported before any seat is started. */
const selectWork = (register: ClassRegister, course: Course, { names, parts: words }: GradeRequest) => {
  const parts = listPartNames(course.parts)
  const find = createStudentFinder(register.learners)
  const labIds = words.filter((word) => parts.includes(word) || find(word) === undefined)
  const learners = requireNamedLearners(register, [...names, ...words.filter((word) => !labIds.includes(word))])
  const toGrade = selectPartsToGrade(course, labIds)
  const exam = labIds.find((id) => findExam(course, id))
  if (exam !== undefined && labIds.length > 1) throw callError('exam-alone', { exam })
  // Feedback would tell the right answers, and the seats with the homework are switched off.
  const { exam: held } = register
  if (held !== undefined) throw callError('exam-other-held', { exam: held })
  return { learners, labIds, toGrade, exam }
}

/** The room and the gradebook show which labs could not be graded. */
const noteUngraded = async (
  open: OpenClass,
  results: readonly Done<unknown>[],
  labs: readonly string[],
  { explain }: ClassGradeListener
): Promise<void> => {
  for (const done of results) {
    const failed = 'error' in done ? labs.map((lab) => [lab, explain(done.learner, done.error)]) : []
    await open.changeLearner(done.learner, ({ ungraded = {} }) => ({
      ungraded: Object.fromEntries([...Object.entries(ungraded).filter(([lab]) => !labs.includes(lab)), ...failed])
    }))
  }
}

/** @returns the results, and the parts that were named */
export const gradeLearners = (
  call: ClassCall,
  request: GradeRequest,
  listener: ClassGradeListener
): Promise<{ readonly results: readonly Done<LearnerGrade>[]; readonly labIds: readonly string[] }> =>
  withClassToGrade(call, request.isUnattended ? lockClassInTurn : lockClassNow, async (work, reserve) => {
    const { home, open } = work
    const {
      out,
      language: { messages, locale }
    } = request
    const courseFolder = await prepareGradingCourse(call)
    const course = await loadCourse(courseFolder)
    const { learners, labIds, toGrade, exam } = selectWork(open.register, course, request)
    const rules = await loadRules(work)
    const { adjustmentsOf } = request.isUnattended ? rules : requireNoProblems(rules)
    const release = await reserve(learners)
    const grading = await loadGradingContext(home, courseFolder, messages, locale)
    await makeOutFolder(out)
    // The copies come first, because they need no server.
    for (const learner of learners) {
      const begun = (await listBegunExams(home, learner)).filter((id) => labIds.length === 0 || id === exam)
      for (const id of begun)
        for (const file of await copyExamGrades(home, learner, id, out)) listener.onCopied(learner, id, file)
    }
    const grader = new Grader(work, createSeatLocker(call), needsControllers(course, toGrade), listener.onTrouble)
    // Several learners are graded at once, so they cannot share one line of progress.
    const job: Job = { signal: call.job.signal, report: () => undefined }

    const gradeSeat = async (seat: SeatOnMachine, learner: ClassMember): Promise<LearnerGrade> => {
      const gradedAt = new Date().toISOString()
      const attempt = exam === undefined ? undefined : await readClassAttempt(home, learner, exam)
      if (exam !== undefined && attempt === undefined) return undefined
      // The server of this learner did not answer at the end of an exam, so the present controllers are not the
      // homework.
      if (exam === undefined && learner.seat.exam !== undefined)
        throw callError('exam-other-held', { exam: learner.seat.exam })
      const own = adjustmentsOf(learner)
      const onEvent = listener.followExperiments(learner)
      const options: LearnerGrading = { grader, courseFolder, locale, job, ids: labIds, onEvent }
      const finish = async (copy: Home, plan: GradingPlan, results: readonly ExaminedStop[]): Promise<GradeTexts> =>
        listener.describe(await writeNewGrade({ learner, own, out, grading }, copy, plan, results))
      const { summary, feedback } = await (exam && attempt
        ? gradeSavedExam(seat, learner, { exam, attempt }, options, finish)
        : gradeHomework(seat, learner, options, finish))
      if (exam !== undefined) await changeClassAttempt(home, learner, exam, { gradedAt })
      await open.changeLearner(learner, (now) => noteGrade(now, labIds, gradedAt))
      if (request.sendsFeedback)
        await sendMessage(open, seat, learner, feedback, messages.class.feedback.arrived).catch((error: unknown) =>
          listener.onTrouble(learner, toQuorateError(error, home.folder), false)
        )
      return { summary, attempt, extraMinutes: findAllowance(own)?.extraMinutes }
    }

    const results = await forLearners(
      work,
      learners,
      (seat, learner) => gradeSeat(seat, learner).finally(() => release(learner)),
      listener.onDone
    )
    const labs = toGrade.map(({ id }) => id)
    await noteUngraded(open, results, labs, listener)
    return { results, labIds }
  })
