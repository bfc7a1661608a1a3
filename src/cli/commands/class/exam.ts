import { join } from 'node:path'
import { errorOfAttempt, readClassAttempt } from '../../../class/exam/attempt.ts'
import { type ExamEvent, Proctor } from '../../../class/exam/proctor.ts'
import { Room } from '../../../class/room/room.ts'
import type { Learner } from '../../../class/store.ts'
import type { ClassWork, Done } from '../../../class/work.ts'
import { shownDate } from '../../../course/due.ts'
import { examsOf, findExam } from '../../../course/exam.ts'
import type { ScheduledExam } from '../../../course/schema/course.ts'
import { callError, explained, Interrupted, QuorateError } from '../../../errors.ts'
import { acquire } from '../../../lab/store/lock.ts'
import { savingTime } from '../../../lab/study/reductions.ts'
import { pause } from '../../../runtime/pause.ts'
import { stripControl } from '../../../text/control.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { conclude, errorText, loadRules, lookingAtClass } from './common.ts'
import { failedIn, startAgain, switchTo } from './exam-seats.ts'

/** Pause between two rounds of questions to the desks, in milliseconds. */
const period = 3000

const savedText = (context: CliContext, exam: string, event: Extract<ExamEvent, { kind: 'saved' }>): string => {
  const { messages, paint } = context
  const { attempt, lateMs, isOther } = event
  const error = errorOfAttempt(exam, attempt)
  if (error !== undefined) return paint('bad', errorText(context, error))
  const texts = messages.class.exam
  const remarks = [
    ...(isOther ? [messages.grade.finding({ code: 'other-controllers', exam })] : []),
    ...(attempt.isPartial ? [texts.partial] : [])
  ]
  const saved = lateMs > savingTime ? texts.savedLate(Math.ceil(lateMs / 60_000)) : texts.saved
  return remarks.length === 0 ? saved : `${saved}. ${paint('warning', messages.cli.sentences(remarks))}`
}

/** Counts an exam that is not saved as that learner's failure. */
const withUnsaved = (context: CliContext, exam: string, results: readonly Done<string>[]) =>
  Promise.all(
    results.map(async (done): Promise<Done<string>> => {
      const { learner } = done
      const attempt = await readClassAttempt(context.home, learner, exam)
      const error = attempt && errorOfAttempt(exam, attempt)
      if (error === undefined) return done
      context.remark(`${learner.student}: ${context.paint('bad', errorText(context, error, learner))}`)
      return { learner, error }
    })
  )

const watch = async (context: CliContext, work: ClassWork, first: ScheduledExam): Promise<void> => {
  const texts = context.messages.class.exam
  let rules = await loadRules(context, work)
  const shown = (date: string | number): string => shownDate(date, rules.course.file.grading, context.locale)
  const said = new Map<string, string>()
  /** A failure is tried again in each round, and said once. */
  const say = (who: string, text: string): void => {
    if (said.get(who) !== text) context.remark(`${shown(Date.now())} ${who}: ${text}`)
    said.set(who, text)
  }
  const report = (learner: Learner, event: ExamEvent): void => {
    if (event.kind === 'failed') say(learner.student, context.paint('bad', errorText(context, event.error, learner)))
    else if (event.kind === 'begun') say(learner.student, texts.begun(shown(event.endsAt)))
    else say(learner.student, savedText(context, first.id, event))
  }
  const room = new Room(work, rules.course)
  const proctor = new Proctor(work, room, {
    report,
    wordsOf: (error) => stripControl(error.render(context.messages).message)
  })
  const over = new AbortController()
  let starting: Promise<void> | undefined
  try {
    // After an interruption, those whose time has ended meanwhile do not wait for the preparations.
    if (work.open.record.exam === first.id) await proctor.round(first, rules.adjustmentsOf, false)
    const isOpen = Date.now() < Date.parse(first.closes)
    const failed = isOpen ? failedIn(await switchTo(context, work, first.id)) : []
    // Beside the rounds, because a server that does not answer must not stop the clock of the others.
    starting = startAgain(context, work, first.id, failed, over.signal).catch((error: unknown) => {
      if (!(error instanceof Interrupted)) say(first.id, errorText(context, explained(error, context.home.folder)))
    })
    const closes = shown(first.closes)
    context.remark(isOpen ? texts.watching({ opens: shown(first.opens), closes }) : texts.closed(closes))
    while (!(await proctor.round(findExam(rules.course, first.id) ?? first, rules.adjustmentsOf))) {
      await pause(period, context.job.signal)
      try {
        await work.open.reload()
        rules = await loadRules(context, work)
      } catch (error) {
        // A mistake in a file that the instructor edits meanwhile must not stop the clock.
        if (!(error instanceof QuorateError)) throw error
        say(first.id, context.paint('bad', errorText(context, error)))
      }
    }
  } finally {
    if (context.job.signal.aborted) context.remark(texts.interrupted(first.id))
    over.abort()
    await Promise.all([starting, proctor.settle()])
    room.close()
  }
}

/** `quorate class exam EXAM`: holds an exam. It runs until the exam is over for everybody, and can be repeated. */
export const run: CommandHandler<[string]> = (context, id) =>
  lookingAtClass(context, async (work) => {
    const { course } = await loadRules(context, work)
    const [exam, held] = [findExam(course, id), work.open.record.exam]
    const known = examsOf(course)
      .map((one) => one.id)
      .join(', ')
    if (exam === undefined) throw callError('exam-unknown', { id: id.slice(0, 80), known })
    if (held !== undefined && held !== id) throw callError('exam-other-held', { exam: held })
    const lock = await acquire(join(context.home.folder, 'class-exam.lock'), context.lab.command)
    try {
      await watch(context, work, exam)
      const results = await withUnsaved(context, id, await switchTo(context, work, undefined))
      const next = context.messages.class.exam.next(id)
      if (results.some((done) => 'error' in done)) context.remark(next)
      return conclude(context, results, next)
    } finally {
      await lock.release()
    }
  })
