import { isInDesk, isInExamDesk } from '../../base/desk.ts'
import { callError } from '../../base/errors.ts'
import type { Course } from '../../course/course.ts'
import { formatCourseDate } from '../../course/grading/due.ts'
import { findExam } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import { acquireUiLock } from '../../progress/store/lock.ts'
import { type ExamState, findPresentExam } from '../../progress/study/schedule.ts'
import { openStudy, type Study } from '../../progress/study/study.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { beginExam, endExam, isExamOpen } from '../../testbed/exam/exam.ts'
import { requireManifest } from '../../testbed/machines/require-manifest.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { tellSolving } from '../machines/switch.ts'
import { askLine, confirm, discardTypedKeys } from '../output/confirm.ts'

const prepare = (context: CliContext, exam: Exam, extraMinutes?: number): Promise<void> => {
  context.remark(context.messages.exam.preparing)
  return beginExam(context.lab, exam, context.job, { extraMinutes, onSolve: tellSolving(context) })
}

/** Says why an exam cannot be begun yet. */
export const describePlanned = ({ messages, locale }: CliContext, course: Course, { id, opens }: Exam): string =>
  Date.now() >= Date.parse(opens)
    ? messages.exam.notHeld(id)
    : messages.exam.planned({ id, opens: formatCourseDate(opens, course.file.grading, locale) })

const show = (context: CliContext, { course, attempts }: Study, state: ExamState | undefined): void => {
  const texts = context.messages.exam
  const taken = [...attempts.keys()].findLast((id) => findExam(course, id))
  if (context.json) {
    const { exam, kind, ...rest } = state ?? {}
    const { id, labs, drills, opens, closes } = exam ?? {}
    context.printJson({ exam: state ? { id, labs, drills, opens, closes, state: kind, ...rest } : null })
  } else if (state === undefined) context.print(taken === undefined ? texts.none : texts.taken(taken))
  else if (state.kind === 'running') context.print(texts.running({ ...state.exam, minutesLeft: state.minutesLeft }))
  else if (state.kind === 'done') context.print(isInDesk() ? texts.saved : texts.handIn(state.exam.id))
  else context.print(describePlanned(context, course, state.exam))
}

/**
 * Does the next step of the exam, if there is one: begins the exam, builds its starting point again, or ends it.
 * The caller holds the lock of the terminal UI, because a UI would not notice that the controllers have other values.
 * @returns false if the learner declines
 */
export const advanceExam = async (context: CliContext, wantsEnd: boolean, extraMinutes?: number): Promise<boolean> => {
  const texts = context.messages.exam
  const read = async () => {
    const study = await openStudy(context.home, context.courseFolder)
    return { study, state: findPresentExam(study, Date.now()) }
  }
  const { study, state } = await read()
  if (wantsEnd && (state === undefined || study.exam === undefined)) throw callError('exam-none-running', {})
  if (state?.kind === 'over' || (state?.kind === 'running' && wantsEnd)) {
    if (state.kind === 'running' && !(await confirm(context, texts.endQuestion(state.minutesLeft)))) return false
    // On the desk of an exam, the clock notes that the time is over.
    if (state.kind === 'over' && isInExamDesk()) return true
    if (await endExam(context.lab, state.exam, context.job, () => context.remark(texts.returning)))
      show(context, study, { exam: state.exam, kind: 'done' })
    return true
  }
  if (state?.kind === 'open') {
    await requireManifest(context.lab)
    context.remark(
      wrapText(
        study.attempts.has(state.exam.id)
          ? texts.reopened
          : texts.rules([...state.exam.labs, ...(state.exam.drills ?? [])].join(', ')),
        context.columns
      ).join('\n')
    )
    if (!(await confirm(context, texts.question(state.minutesLeft + (extraMinutes ?? 0))))) return false
    await prepare(context, state.exam, extraMinutes)
  } else if (state?.kind === 'running' && !isExamOpen(await requireManifest(context.lab), state.exam))
    await prepare(context, state.exam)
  show(context, study, (await read()).state)
  return true
}

/** Begins or ends the exam while the terminal UI is closed for this purpose. @returns the lab to open next */
export const switchExamForUi = async (context: CliContext): Promise<string | undefined> => {
  const examNow = async () => (await openStudy(context.home, context.courseFolder)).exam
  const study = await openStudy(context.home, context.courseFolder)
  const kind = findPresentExam(study, Date.now())?.kind
  // The instructor may just have cancelled the exam.
  if (kind === undefined || kind === 'planned') return undefined
  // When the time is over, the saving must not wait for a learner who goes on typing.
  if (kind !== 'over') await discardTypedKeys(context.job.signal)
  const hasAgreed = await advanceExam(context, study.exam !== undefined)
  const exam = await examNow()
  // The clock of an exam runs already.
  if (hasAgreed && exam === undefined) {
    await discardTypedKeys(context.job.signal)
    await askLine(context, context.messages.exam.goOn)
  }
  return exam?.labs[0]
}

const command =
  (wantsEnd: boolean): CommandHandler<[{ readonly extraMinutes?: string }?]> =>
  async (context, options) => {
    const extra = options?.extraMinutes === undefined ? undefined : Number(options.extraMinutes)
    if (extra !== undefined && isInDesk()) throw callError('desk-option', { option: '--extra-minutes' })
    if (extra !== undefined && !(extra >= 0 && extra <= 1440))
      throw callError('class-number', { name: '--extra-minutes', least: 0, most: 1440 })
    const study = await openStudy(context.home, context.courseFolder)
    const state = findPresentExam(study, Date.now())
    const isPrepared = state?.kind === 'running' && isExamOpen(await requireManifest(context.lab), state.exam)
    if (!wantsEnd && (state === undefined || state.kind === 'planned' || isPrepared)) {
      show(context, study, state)
      return 0
    }
    await using _lock = await acquireUiLock(context.home.uiLock, context.lab.command)
    return (await advanceExam(context, wantsEnd, extra)) ? 0 : 1
  }

/** Runs `quorate exam`, which begins the open exam or shows the time left. */
export const run = command(false)

/** Runs `quorate exam end`, which saves the controllers for the grade and brings the homework back. */
export const end = command(true)
