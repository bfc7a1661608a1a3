import { mkdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { callError } from '../../common/errors.ts'
import { requireWritable } from '../../common/out-file.ts'
import { findExam } from '../../course/grading/exam.ts'
import { uncheckedIn } from '../../grade/finding.ts'
import {
  drillsToGrade,
  type Examined,
  gradeExamined,
  labsToGrade,
  needsControllers,
  studyToGrade,
  unexamined
} from '../../grade/hand-in/examine.ts'
import { findHostWarnings } from '../../grade/hand-in/host-warnings.ts'
import { describeLostPoints } from '../../grade/hand-in/lost-points.ts'
import { describeBetterStates, describeDuration, describeOpenPoints } from '../../grade/hand-in/open-points.ts'
import { findResumable, type ResumableHandIn } from '../../grade/hand-in/resume.ts'
import { savesState } from '../../grade/hand-in/saved-state.ts'
import { writeSubmissionFile } from '../../grade/hand-in/submission-file.ts'
import { collectSubmission } from '../../grade/hand-in/submit.ts'
import { loadSigningKey } from '../../grade/submission/key.ts'
import { seal } from '../../grade/submission/seal.ts'
import { defaultFileName, parseStudent, readStudent, writeStudent } from '../../grade/submission/student.ts'
import { maxJournalLength } from '../../grade/submission/submission.ts'
import type { Messages } from '../../i18n/messages.ts'
import { scanWork } from '../../lab/checking/scan.ts'
import { withLab } from '../../lab/machines/session.ts'
import { findInterruptedHandIn } from '../../lab/store/hand-in.ts'
import type { OpenLab } from '../../lab/store/open-lab.ts'
import { openStudy } from '../../lab/study/study.ts'
import { gradesChallenges } from '../../score/challenges.ts'
import { outbox } from '../../vm/route.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { gradeLabs } from '../grading/grade-labs.ts'
import { remarkOnHandIn } from '../machines/interruptions.ts'
import { askLine, confirm } from '../output/confirm.ts'

interface Options {
  readonly student?: string
  readonly out?: string
  readonly resume?: boolean
  readonly discard?: boolean
}

/** Warns while there is still time to hand in, and says so where the file will be refused. */
export const journalWarning = (journal: string, { grade: { submit: texts } }: Messages): string | undefined => {
  const used = journal.length / maxJournalLength
  if (used > 1) return texts.journalTooLong
  return used > 0.7 ? texts.journal({ percent: Math.floor(used * 100) }) : undefined
}

/** The labs, drills and challenges of a home that are graded. */
export const planGrading = async ({ home, courseFolder }: CliContext, labIds: readonly string[], now?: number) => {
  const study = await studyToGrade(home, await openStudy(home, courseFolder), labIds)
  return {
    study,
    labs: labsToGrade(study, labIds, now),
    drills: await drillsToGrade(study, labIds),
    hasChallenges: gradesChallenges(study.course, labIds)
  }
}
export type GradingPlan = Awaited<ReturnType<typeof planGrading>>

export const sealSubmission = async (
  context: CliContext,
  { study, labs, drills, hasChallenges }: GradingPlan,
  examined: Examined,
  student: string
) => {
  const [{ home }, { course, values }] = [context, study]
  const grade = await gradeExamined(context, study, labs, examined, drills, { hasChallenges })
  const submission = await collectSubmission({ home, student, course, values, labs, examined, grade })
  return { grade, submission, sealed: seal(submission, await loadSigningKey(home)) }
}

/** Checks the controllers once, and says what a hand-in would get. */
export const previewHandIn = async (context: CliContext, labIds: readonly string[]) => {
  const { messages, courseFolder, job } = context
  const plan = await planGrading(context, labIds)
  const inspect = async (open: OpenLab) => {
    const isExam = findExam(plan.study.course, labIds[0]) !== undefined
    const { study, timedOut = [] } = isExam ? { ...plan, timedOut: [] } : await scanWork(open, courseFolder)
    const unknown = timedOut.length === 0 ? [] : [messages.handIn.timedOut]
    const host = await findHostWarnings(open, plan.labs, messages)
    const estimate = await describeDuration(open, study, plan.labs, messages, host.isBusy)
    return { study, remarks: unknown, aboutHost: host.lines, estimate }
  }
  const { study, remarks, aboutHost, estimate } = needsControllers(plan.labs)
    ? await withLab(context.lab, 'exclusively', job, inspect)
    : { ...plan, remarks: [], aboutHost: [], estimate: undefined }
  const { labs: others } = await gradeExamined(context, study, [], unexamined(), plan.drills, plan)
  return {
    student: await readStudent(context.home),
    lines: [...describeOpenPoints(study, plan.labs, messages, others), ...remarks],
    aboutHost,
    estimate,
    warnings: describeBetterStates(study, plan.labs, messages)
  }
}

/** The interrupted hand-in that can go on, with sentences about it. */
export const findInterrupted = async ({ home, courseFolder, messages, locale }: CliContext) => {
  const found = await findResumable(home, (await openStudy(home, courseFolder)).course)
  if (found === undefined) return undefined
  const format = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' })
  const named = { labs: messages.check.list(found.labs), time: format.format(new Date(found.startedAt)) }
  return {
    ...found,
    offer: messages.handIn.canResume({ ...named, hasResults: found.results !== undefined }),
    warning: messages.handIn.discards({ ...named, words: found.labs })
  }
}

const areSameLabs = (one: readonly string[], other: readonly string[]): boolean =>
  one.toSorted().join() === other.toSorted().join()

/** Without names, the labs are those of the interrupted hand-in. @throws call error `nothing-to-resume` */
const requireResumable = async (context: CliContext, named: readonly string[]): Promise<ResumableHandIn> => {
  const found = await findInterrupted(context)
  if (found && (named.length === 0 || areSameLabs(named, found.labs))) return found
  throw callError('nothing-to-resume', {})
}

/**
 * Decides what becomes of an interrupted hand-in. Its time may be the last one before a deadline, so it is never discarded
 * without a warning.
 * @returns undefined where there is nothing to decide
 */
const chooseStart = async (
  context: CliContext,
  labIds: readonly string[],
  { discard }: Options
): Promise<'resume' | 'discard' | 'cancel' | undefined> => {
  const words = context.messages.handIn
  if ((await findInterruptedHandIn(context.home)) === undefined) return undefined
  const { study, labs } = await planGrading(context, labIds)
  if (!savesState(study.course, labs)) return undefined
  const found = await findInterrupted(context)
  if (found === undefined) {
    context.remark(words.beginsAgain)
    return undefined
  }
  const canAsk = context.interactive && !context.yes
  if (!discard && (areSameLabs(labIds, found.labs) || (labIds.length === 0 && canAsk))) {
    context.remark(found.offer)
    if (!canAsk) context.remark(words.howToDiscard)
    if (await confirm(context, words.resumeQuestion)) return 'resume'
  }
  context.remark(context.paint('warning', found.warning))
  return discard || (await confirm(context, words.discardQuestion)) ? 'discard' : 'cancel'
}

/** In a virtual machine, the Quorate outside fetches the files of one folder. */
const defaultFile = async (student: string, parts: readonly string[]): Promise<string> => {
  const name = defaultFileName(student, parts)
  if (!process.env['QUORATE_LAUNCHER']) return resolve(name)
  await mkdir(outbox, { recursive: true })
  return join(outbox, name)
}

/** Grades labs, and writes the submission. @param warn gets the remarks on the result */
export const submitLabs = async (
  context: CliContext,
  named: readonly string[],
  {
    student,
    out,
    resume,
    calledAt = new Date().toISOString()
  }: Options & { readonly student: string; readonly calledAt?: string },
  warn = context.remark
): Promise<void> => {
  const { home, messages } = context
  const resumed = resume ? await requireResumable(context, named) : undefined
  const labIds = resumed?.labs ?? named
  const startedAt = resumed?.startedAt ?? calledAt
  // A lab that has opened since the start does not belong to it.
  const plan = await planGrading(context, labIds, Date.parse(startedAt))
  const file = out ?? (await defaultFile(student, labIds.length > 0 ? labIds : [plan.study.course.file.id]))
  await requireWritable(file)
  await writeStudent(home, student)
  const handIn = { labs: labIds, startedAt, resumed }
  await gradeLabs(context, { ...plan, handIn, onWarning: warn }, async (examined) => {
    const { grade, submission, sealed } = await sealSubmission(context, plan, examined, student)
    const notes = await writeSubmissionFile(file, sealed, messages, plan.study.course.file.grading?.counts)
    const { points, possible, credit } = grade
    const unchecked = uncheckedIn(examined.report)
    if (context.json)
      context.printJson({ file, student, points, possible, credit, ...(unchecked.length > 0 && { unchecked }) })
    else {
      for (const line of describeLostPoints(grade, examined.report, context)) warn(line)
      context.print(messages.grade.of({ credit, possible }))
      context.print(messages.grade.submit.written({ file, student }))
      warn(messages.grade.submit.content)
    }
    // Where a verdict is missing, an earlier state would do no better.
    const judged = plan.labs.filter(({ id }) => !unchecked.some((check) => check.startsWith(`${id}.`)))
    const better = describeBetterStates(await openStudy(home, context.courseFolder), judged, messages)
    for (const text of [...notes, ...better, journalWarning(submission.journal, messages)]) if (text) warn(text)
  })
}

/** `quorate submit [LAB…] [--student ID] [--out FILE] [--resume | --discard]`: runs all checks and writes one file that an instructor can grade again. */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, options) => {
  const words = context.messages.handIn
  const calledAt = new Date().toISOString()
  if (options.resume) await requireResumable(context, labIds)
  const known = options.student === undefined ? await readStudent(context.home) : parseStudent(options.student)
  if (known === undefined && !context.interactive) throw callError('option-missing', { name: '--student <id>' })
  if (options.out !== undefined) await requireWritable(options.out)
  if (known !== undefined) await writeStudent(context.home, known)
  const start = options.resume ? undefined : await chooseStart(context, labIds, options)
  if (start === 'cancel') return 1
  const resume = options.resume === true || start === 'resume'
  const { warnings = [], lines = [], aboutHost = [], estimate } = resume ? {} : await previewHandIn(context, labIds)
  for (const line of lines) context.remark(line)
  for (const line of aboutHost) context.remark(context.paint('warning', line))
  if (estimate !== undefined) context.remark(estimate)
  if (warnings.length > 0 && context.interactive) {
    for (const warning of warnings) context.remark(context.paint('warning', warning))
    if (!(await confirm(context, words.question))) return 1
  }
  const student = known ?? parseStudent(await askLine(context, `${words.askStudent} `))
  // A learner could work on while a question is open, so the hand-in then starts with the answer.
  const canAsk = context.interactive && !context.yes
  const hasAsked = known === undefined || (canAsk && (start !== undefined || warnings.length > 0))
  await submitLabs(context, labIds, { ...options, student, resume, ...(!hasAsked && { calledAt }) }).catch(
    async (error: unknown) => {
      await remarkOnHandIn(context)
      throw error
    }
  )
  return 0
}
