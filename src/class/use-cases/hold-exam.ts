// This module holds an exam: it moves the learners, keeps their clocks, saves their work, and grades it.

import { existsSync } from 'node:fs'
import { callError, type QuorateError, toQuorateError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import { stripControl } from '../../base/text/control.ts'
import { extendExam, findExam } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import { findAllowance } from '../../grading/gradebook/adjustments.ts'
import { reportExamDoubts } from '../../grading/scoring/exams.ts'
import type { Language } from '../../i18n/messages.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { readJournal } from '../../progress/journal/journal.ts'
import type { Home } from '../../progress/store/home.ts'
import { readClassAdjustments } from '../adjustments.ts'
import type { ClassCall } from '../call.ts'
import { largestExam, requireRoomForExam } from '../disks.ts'
import {
  type ClassAttempt,
  findAttemptError,
  isAwaitingGrade,
  listClassAttempts,
  locateExamHome,
  readAttemptOrError,
  refuseExamsOnOwnSeats
} from '../exam/attempt.ts'
import { DeskService } from '../exam/desk-service.ts'
import { getExamGradesFolder } from '../exam/grades.ts'
import { holdExamLock } from '../exam/heartbeat.ts'
import { bringAllBack, type ExamWork, listDueMoves, listMoves, type MoveResult, SeatMover } from '../exam/moves.ts'
import { Notices } from '../exam/notices.ts'
import { type ClockEvent, Proctor } from '../exam/proctor.ts'
import { createExamSeats } from '../exam/server-seats.ts'
import type { CallWork } from '../open.ts'
import { Room } from '../room/room.ts'
import { type ClassRules, loadRules } from '../rules.ts'
import type { ClassMember } from '../store.ts'
import type { Done, OnDone } from '../work.ts'
import { type ClassGradeListener, gradeLearners } from './grade.ts'

export interface Holding {
  readonly rules: ClassRules
  readonly exam: Exam
  /** The seat of an exam gets this number of GiB. The default follows the learners' own seats. */
  readonly disk: number | undefined
  readonly isDeskOnly: boolean | undefined
  readonly language: Language
}

export interface ExamListener {
  /** This function is called when the first learners have been moved. */
  readonly onWatching: () => void
  readonly onMoved: OnDone<MoveResult>
  /** The moves of these learners have failed several times. */
  readonly onGivenUp: (learners: readonly ClassMember[]) => void
  readonly onClock: (learner: ClassMember, event: ClockEvent) => void
  readonly onSaved: (learner: ClassMember, attempt: ClassAttempt, doubts: readonly SubmissionFinding[]) => void
  /** The exam goes on after these errors, and the same error may come each second. */
  readonly onError: (learner: ClassMember | undefined, error: unknown) => void
  readonly onInterrupted: () => void
  /** The exam is over, and the work of this learner is not saved. */
  readonly onUnsaved: (learner: ClassMember, error: QuorateError) => void
  readonly onGrading: (count: number) => void
  readonly grading: ClassGradeListener
}

/** The periods are in ms. The adjustments are read at each tick of the clocks, the class and the course less often. */
const periods = { tick: 1000, reload: 5000 } as const

/** Counts an exam that is not saved as that learner's failure. */
const failUnsavedExams = (
  home: Home,
  exam: string,
  results: readonly Done<unknown>[],
  { onUnsaved }: ExamListener
): Promise<readonly Done<unknown>[]> =>
  Promise.all(
    results.map(async (done): Promise<Done<unknown>> => {
      const { learner } = done
      const attempt = await readAttemptOrError(home, learner, exam)
      const error = attempt && findAttemptError(exam, attempt)
      if (error === undefined || error.code === 'class-exam-removed') return done
      onUnsaved(learner, error)
      return { learner, error }
    })
  )

/** Keeps the clocks, and moves the learners, until the exam is over for everybody. */
const watchExam = async (
  work: ExamWork,
  { rules, exam: first, language }: Holding,
  listener: ExamListener
): Promise<void> => {
  const { open, home, job } = work
  const onError = (error: unknown): void => listener.onError(undefined, error)
  using room = new Room(work)
  const desks = new DeskService(work, first.id, listener.onError)
  const wordsOf = (error: unknown): string =>
    stripControl(toQuorateError(error, home.folder).render(language.messages).message)
  const onSaved = async (learner: ClassMember, attempt: ClassAttempt): Promise<void> => {
    const error = findAttemptError(first.id, attempt)
    if (error !== undefined) return listener.onError(learner, error)
    const journal = await readJournal(locateExamHome(home, learner, first.id))
    listener.onSaved(learner, attempt, reportExamDoubts(journal, first.id))
  }
  const proctor = new Proctor(createExamSeats(work, first.id, { room, desks, onSaved, wordsOf }), listener.onClock)
  let [course, exam, loadedAt] = [rules.course, first, Date.now()]
  const planMoves = async () => listDueMoves(work, await listMoves(work, exam, desks.adjustmentsOf, proctor.answeredAt))
  const mover = new SeatMover(work, first.id, planMoves, onError, listener.onGivenUp)

  const tick = async (): Promise<boolean> => {
    if (Date.now() > loadedAt + periods.reload) {
      loadedAt = Date.now()
      try {
        await open.reload()
        course = (await loadRules(work)).course
      } catch (error) {
        // A file that is damaged, or is just being replaced, must not stop the clocks.
        onError(error)
      }
    }
    const { adjustmentsOf, problems } = await readClassAdjustments(open, course)
    for (const problem of problems) onError(problem)
    desks.adjustmentsOf = adjustmentsOf
    const extraMinutesOf = (learner: ClassMember): number => findAllowance(adjustmentsOf(learner))?.extraMinutes ?? 0
    exam = findExam(course, first.id) ?? first
    return proctor.tick({
      examOf: (learner) => extendExam(exam, findAllowance(adjustmentsOf(learner))?.due),
      learners: open.register.learners,
      extraMinutesOf,
      hasWrongEntries: problems.length > 0
    })
  }

  try {
    await tick()
    mover.begin(listener.onWatching)
    while (!(await tick()) || mover.isBusy) {
      mover.beginIfDue()
      await pause(periods.tick, job.signal)
    }
  } finally {
    if (job.signal.aborted) listener.onInterrupted()
    await Promise.all([mover.settle(), proctor.settle()])
    await desks.settle()
  }
}

/** Runs the exam until all learners have their own seats back. */
const collectExams = async (
  work: CallWork,
  holding: Holding,
  listener: ExamListener
): Promise<readonly Done<unknown>[]> => {
  const { exam, isDeskOnly, language } = holding
  const { notice, deskCloses } = language.messages.class.exam
  await using _lock = await holdExamLock(work.home, work.command)
  const notices = new Notices(work, notice)
  const examWork: ExamWork = { ...work, isDeskOnly, notices, closingText: deskCloses, onMoved: listener.onMoved }
  await watchExam(examWork, holding, listener)
  return await failUnsavedExams(work.home, exam.id, await bringAllBack(examWork, exam.id), listener)
}

/** Grades the saved exams that have no grade yet. Until then, their only copy is on a server. */
const gradeCollected = async (
  work: CallWork,
  { exam: { id: exam }, language }: Holding,
  listener: ExamListener
): Promise<readonly Done<unknown>[]> => {
  const { open, home, job, command, courseFolder, report } = work
  const names: string[] = []
  for (const learner of open.register.learners) {
    const attempt = (await listClassAttempts(home, learner)).find((listed) => listed.exam === exam)
    if (attempt !== undefined && isAwaitingGrade(attempt)) names.push(learner.student)
  }
  if (names.length === 0) return []
  listener.onGrading(names.length)
  const request = { names, out: getExamGradesFolder(home, exam), parts: [exam], language, isUnattended: true }
  // The desks' course counts, also if the instructor has named another course.
  const call: ClassCall = { home, job, command, courseFolder, isCourseNamed: false, report }
  return (await gradeLearners(call, request, listener.grading)).results
}

/**
 * Holds an exam, and grades it at its end. The call can be repeated.
 * @returns a result for each learner of the class, and the folder with the grades if there are any
 */
export const holdExam = async (
  work: CallWork,
  holding: Holding,
  listener: ExamListener
): Promise<{ readonly results: readonly Done<unknown>[]; readonly gradesFolder: string | undefined }> => {
  const { rules, exam, disk } = holding
  const { exam: held, learners, disk: ownDisk } = work.open.register
  if (held !== undefined && held !== exam.id) throw callError('exam-other-held', { exam: held })
  await refuseExamsOnOwnSeats(work.home, learners)
  // The clocks of an exam that has begun go on in any case.
  if (held === undefined) {
    const moves = await listMoves(work, exam, rules.adjustmentsOf)
    const moving = learners.filter((learner) => moves.get(learner.id) === 'exam')
    await requireRoomForExam(work, moving, disk ?? Math.min(largestExam, ownDisk))
  }
  const collected = await collectExams(work, holding, listener)
  const graded = await gradeCollected(work, holding, listener)
  const results = collected.map(
    (done) => graded.find((other) => other.learner.id === done.learner.id && 'error' in other) ?? done
  )
  const folder = getExamGradesFolder(work.home, exam.id)
  return { results, gradesFolder: existsSync(folder) ? folder : undefined }
}
