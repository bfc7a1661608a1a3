// This module grades and hands in a learner's work. `submit`, `grade` and the terminal UI only show what it reports.

import { callError, environmentError } from '../../base/errors.ts'
import { requireWritable } from '../../base/files/out-file.ts'
import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { hostServices } from '../../base/topology.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import { listCheckServices, listStepServices } from '../../course/used-services.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { readJournalText } from '../../progress/journal/journal.ts'
import type { Grade } from '../../progress/score/grade.ts'
import type { Total } from '../../progress/score/total.ts'
import type { Home } from '../../progress/store/home.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { courseWorkspace } from '../../progress/store/workspace-id.ts'
import { openStudy, requireFreedomToLeave } from '../../progress/study/study.ts'
import { scanWork } from '../../testbed/checking/scan.ts'
import type { ExperimentEvent } from '../../testbed/experiment/events.ts'
import { type TestbedContext, withTestbed } from '../../testbed/machines/session.ts'
import { getLabId, listUnchecked } from '../finding.ts'
import { loadSigningKey } from '../submission/key.ts'
import { packSubmission, unpackSubmission } from '../submission/seal.ts'
import { makeSubmissionFileName, readStudent, writeStudent } from '../submission/student.ts'
import { maxJournalLength } from '../submission/submission.ts'
import { type Examined, type ExaminedStop, getGradeDate, gradeExamined, joinReports, sumGrade } from './examine.ts'
import { describeBetterStates, describeDuration, describeOpenPoints } from './open-points.ts'
import { type GradingPlan, planGrading, type Stop } from './plan.ts'
import { findResumableHandIn, type HandIn, showsWorkSince } from './resume.ts'
import { type CheckOptions, runAllChecks } from './run-all-checks.ts'
import { rereadStop, type SavedForGrade, savesState, tourWorkspaces } from './saved-state.ts'
import { writeSubmissionFile } from './submission-file.ts'
import { collectSubmission } from './submit.ts'

export interface GradeContext extends Language {
  readonly lab: TestbedContext
  readonly job: Job
}

export interface GradeListener {
  readonly onEvent: (event: ExperimentEvent) => void
  readonly remark: (text: string) => void
  /** This callback gets the problems of the lab host, before the work begins. */
  readonly warnOfHost: (text: string) => void
  /** This callback gets the remarks on the result. */
  readonly warn: (text: string) => void
}

/** Returns the warning for a grade with checks that have no verdict. */
export const describeIncompleteGrade = (messages: Messages, report: CheckReport): readonly string[] => {
  const checks = listUnchecked(report)
  return checks.length === 0 ? [] : [messages.grade.finding({ code: 'incomplete', checks })]
}

const listLabsWithoutFairTry = (results: readonly Examined[]): ReadonlySet<string> =>
  new Set(
    results
      .flatMap(({ evidence }) => evidence.experiments)
      .flatMap(({ check, noAnswer }) => (noAnswer === 'other-lab' ? getLabId(check) : []))
  )

/** Runs the checks of one stop. A challenge's experiments are silent, because their lines name a failure's causes. */
export const examineStop = (
  testbed: Testbed,
  stop: Stop,
  { onEvent, ...options }: Pick<CheckOptions, 'locale' | 'job' | 'startedAt' | 'onEvent'>,
  saved?: SavedForGrade
): Promise<Examined> => runAllChecks(testbed, { ...stop, ...options, ...(!stop.study.challenge && { onEvent }) }, saved)

const formatStart = (startedAt: string, locale: Language['locale']): string =>
  new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }).format(new Date(startedAt))

/** Another terminal may have begun an exam or a workspace, while a question about the plan was open. */
const requireSameWorkspaces = async (home: Home, { study: planned }: GradingPlan): Promise<void> => {
  const present = await openStudy(home, planned.course.folder)
  requireFreedomToLeave(present)
  if (present.workspaces.some(({ id }) => !planned.workspaces.some((known) => known.id === id)))
    throw environmentError('workspace-changed', {})
}

/**
 * Runs all checks of a plan, each in its own workspace. No other command may change the testbed meanwhile.
 * @param finish is called before the open workspace is restored
 */
export const gradePlan = async <T>(
  { lab: context, job, messages, locale }: GradeContext,
  plan: GradingPlan,
  listener: GradeListener,
  finish: (results: readonly ExaminedStop[]) => Promise<T>,
  handIn?: HandIn
): Promise<T> => {
  const { stops } = plan
  if (stops.length === 0) return finish([])
  const startedAt = handIn?.startedAt ?? new Date().toISOString()
  const labs = stops.flatMap((stop) => stop.labs)
  return withTestbed(context, 'exclusively', job, async (open) => {
    await requireSameWorkspaces(open.home, plan)
    // A new hand-in has already shown these warnings with its estimate.
    if (handIn === undefined || handIn.graded || handIn.savedAt)
      for (const text of (await findHostWarnings(open, labs, messages)).lines) listener.warnOfHost(text)
    listener.remark(messages.grade.grading({ labs: new Set([...plan.labs, ...labs]).size }))
    if (savesState(stops, open.manifest.workspace)) listener.remark(messages.grade.keeping)
    return tourWorkspaces(open, {
      plan,
      job,
      handIn,
      onBegun: () => listener.remark(messages.handIn.begun(formatStart(startedAt, locale))),
      onStop: ({ study: { workspace } }) => {
        if (stops.length > 1 || workspace.id !== open.manifest.workspace)
          listener.remark(messages.workspace.grading(messages.workspace.name(workspace)))
      },
      examine: (testbed, stop, saved) =>
        examineStop(testbed, stop, { locale, job, startedAt, onEvent: listener.onEvent }, saved),
      finish: async (results) => {
        const result = await finish(results)
        for (const text of describeIncompleteGrade(messages, joinReports(results))) listener.warn(text)
        for (const lab of listLabsWithoutFairTry(results))
          listener.warn(messages.handIn.completeAlone({ lab, command: handIn ? 'submit' : 'grade' }))
        return result
      },
      onRollbackError: (error) => {
        const { message, fix } = error.render(messages)
        listener.warn(stripControl(messages.cli.sentences([messages.grade.notRolledBack, message, fix])))
      }
    })
  })
}

/** Returns the report and the date of a grade, from the results of its workspaces. */
export const sumUpResults = (results: readonly ExaminedStop[]): Pick<Examined, 'report' | 'at'> => ({
  report: joinReports(results),
  at: getGradeDate(results)
})

export const sealSubmission = async (
  home: Home,
  plan: GradingPlan,
  results: readonly ExaminedStop[],
  student: string
) => {
  const grade = await gradeExamined(home, plan, results)
  const submission = await collectSubmission({ home, student, plan, results, grade })
  return { grade, submission, sealed: packSubmission(submission, await loadSigningKey(home)) }
}

/** A hand-in needs this many characters for its own lines in the journal. */
const journalReserve = 100_000

/** @throws environment error `journal-too-long`, so that no hand-in runs whose file would be refused */
export const requireRoomForJournal = async (home: Home): Promise<void> => {
  if ((await readJournalText(home)).length + journalReserve > maxJournalLength)
    throw environmentError('journal-too-long', { path: home.journal, megabytes: maxJournalLength / 1e6 })
}

/** A planned hand-in is shown to the learner first, and is then carried out. */
export interface PlannedHandIn {
  /** The learner has named these labs. An empty list means all graded work. */
  readonly labs: readonly string[]
  readonly plan: GradingPlan
  /** The plan goes on with this interrupted hand-in. */
  readonly interrupted?: HandIn | undefined
}

/** Plans a new hand-in of these labs, or the rest of an interrupted hand-in. */
export const planHandIn = async (
  { lab: context }: GradeContext,
  named: readonly string[],
  interrupted?: HandIn
): Promise<PlannedHandIn> => {
  await requireRoomForJournal(context.home)
  const labs = interrupted?.labs ?? named
  return { labs, interrupted, plan: await planGrading(context, labs, interrupted && Date.parse(interrupted.startedAt)) }
}

/** Records the results of the open workspace, if the plan grades it. @returns whether all checks got an answer */
const scanGradedWork = async (open: Testbed, { study, stops }: GradingPlan): Promise<boolean> => {
  const isGraded = stops.some((stop) => stop.study.workspace.id === open.manifest.workspace && !stop.study.challenge)
  return !isGraded || (await scanWork(open, study.course.folder)).holds !== undefined
}

/** Checks the open workspace once, and says what a hand-in would get. */
export const previewHandIn = async ({ lab: context, messages, job }: GradeContext, { plan }: PlannedHandIn) => {
  const { home, courseFolder } = context
  const inspect = async (open: Testbed) => {
    const isChecked = await scanGradedWork(open, plan)
    const stops = await Promise.all(plan.stops.map((stop) => rereadStop(home, stop)))
    const host = await findHostWarnings(
      open,
      stops.flatMap(({ labs }) => labs),
      messages
    )
    const duration = await describeDuration(open, stops, messages, host.isBusy)
    const estimate = messages.cli.sentences([duration, messages.handIn.lateness])
    return { remarks: isChecked ? [] : [messages.handIn.timedOut], aboutHost: host.lines, estimate }
  }
  const { remarks, aboutHost, estimate } =
    plan.stops.length > 0
      ? await withTestbed(context, 'exclusively', job, inspect)
      : { remarks: [], aboutHost: [], estimate: undefined }
  const study = await openStudy(home, courseFolder, courseWorkspace)
  return {
    student: await readStudent(home),
    lines: [...describeOpenPoints({ ...plan, study }, messages), ...remarks],
    aboutHost,
    estimate,
    warnings: describeBetterStates(study, plan.labs, messages)
  }
}

/** Finds the interrupted hand-in that can go on, and words the offer and the warning about it. */
export const findHandInToResume = async ({ lab: { home, courseFolder }, messages, locale }: GradeContext) => {
  const found = await findResumableHandIn(home, (await openStudy(home, courseFolder)).whole.course)
  if (found === undefined) return undefined
  const named = { labs: messages.check.list(found.labs), time: formatStart(found.startedAt, locale) }
  return {
    handIn: found,
    offer: found.graded
      ? messages.handIn.canResume({ ...named, hasResults: found.graded.some(({ results }) => results) })
      : messages.handIn.canResumeUnsaved(named),
    warning: messages.handIn.discards({ ...named, words: found.labs })
  }
}

export const areSameLabs = (one: readonly string[], other: readonly string[]): boolean =>
  one.toSorted().join() === other.toSorted().join()

/** Without names, the labs of the interrupted hand-in are meant. @throws call error `nothing-to-resume` */
export const requireResumableHandIn = async (context: GradeContext, named: readonly string[]): Promise<HandIn> => {
  const found = await findHandInToResume(context)
  if (found && (named.length === 0 || areSameLabs(named, found.handIn.labs))) return found.handIn
  throw callError('nothing-to-resume', {})
}

export interface HandInOrder extends PlannedHandIn {
  readonly student: string
  /** A new hand-in starts at this time. */
  readonly calledAt?: string
  /** @param name the usual name of the file */
  readonly chooseFile: (name: string) => Promise<string>
  /** This callback runs as soon as the file is written. */
  readonly onWritten: (written: WrittenSubmission) => void
}

export interface WrittenSubmission {
  readonly file: string
  readonly grade: Grade
  readonly total: Total
  readonly report: CheckReport
}

/**
 * Decides the start of a hand-in. A hand-in that was interrupted before it had saved the controllers can only grade
 * their present state. It keeps its start unless the checks show later work, and its results name the time of that
 * state.
 */
const findStart = async (
  { lab: context, job, messages }: GradeContext,
  { labs, plan, interrupted, calledAt = new Date().toISOString() }: HandInOrder,
  { remark }: GradeListener
): Promise<HandIn> => {
  if (interrupted === undefined) return { labs, startedAt: calledAt }
  if (interrupted.graded) return interrupted
  await withTestbed(context, 'exclusively', job, (open) => scanGradedWork(open, plan))
  const stops = await Promise.all(plan.stops.map((stop) => rereadStop(context.home, stop)))
  const { startedAt, announcedAt = startedAt } = interrupted
  if (!stops.some((stop) => showsWorkSince(stop, announcedAt)))
    return { ...interrupted, savedAt: new Date().toISOString() }
  remark(messages.handIn.startsAnew)
  return { labs, startedAt: calledAt }
}

/** Grades labs, and writes the submission. */
export const handInWork = async (context: GradeContext, order: HandInOrder, listener: GradeListener): Promise<void> => {
  const {
    lab: { home, courseFolder },
    messages
  } = context
  const { labs, plan, student } = order
  const {
    file: { id, grading }
  } = plan.study.course
  const file = await order.chooseFile(makeSubmissionFileName(student, labs.length > 0 ? labs : [id]))
  await requireWritable(file)
  await writeStudent(home, student)
  const write = async (results: readonly ExaminedStop[]): Promise<void> => {
    const { grade, sealed } = await sealSubmission(home, plan, results, student)
    const opened = unpackSubmission(sealed)
    if (typeof opened === 'string') throw environmentError('submission-refused', { why: opened })
    const notes = await writeSubmissionFile(file, sealed, messages, grading?.counts)
    const report = joinReports(results)
    order.onWritten({ file, grade, total: sumGrade(plan, grade), report })
    // If a verdict is missing, an earlier state would do no better.
    const judged = plan.labs.filter((lab) => !listUnchecked(report).some((check) => getLabId(check) === lab.id))
    const better = describeBetterStates(await openStudy(home, courseFolder, courseWorkspace), judged, messages)
    for (const text of [...notes, ...better]) listener.warn(text)
  }
  await gradePlan(context, plan, listener, write, await findStart(context, order, listener))
}

/** Names the programs that overload this machine, and the needed ports that are taken, while there is time to act. */
const findHostWarnings = async (
  { host }: Testbed,
  labs: readonly CourseLab[],
  { handIn, check }: Messages
): Promise<{ readonly isBusy: boolean; readonly lines: readonly string[] }> => {
  const [programs, services] = await Promise.all([host?.findBusyPrograms?.(), host?.readServices()])
  const used = labs
    .flatMap(({ checks }) => checks)
    .flatMap((definition) =>
      isExperiment(definition) ? listStepServices(definition, definition.experiment) : listCheckServices(definition)
    )
  const ports = hostServices
    .filter((service) => used.includes(service) && services?.blocked?.includes(service))
    .map((service) => handIn.portTaken(check.experiment.troubles[`${service}-port`]))
  const busy = programs === undefined ? [] : [handIn.busy(check.list(programs.map(handIn.busyProgram)))]
  return { isBusy: programs !== undefined, lines: [...ports, ...busy] }
}
