// This module runs a learner's checks, explains them, and records the results, for `check` and the terminal UI.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import type { ExperimentSelection } from '../../checks/judge/plan/plan.ts'
import type { CheckRun } from '../../checks/judge/run.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Locale } from '../../i18n/locales.ts'
import { refuseDuringDrill } from '../../progress/store/drill.ts'
import type { RecordedOutput } from '../../progress/store/evidence.ts'
import { refuseDuringGrade } from '../../progress/store/grading.ts'
import { waitUntilSettled } from '../../progress/store/settling.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { openStudy } from '../../progress/study/study.ts'
import { checkForLearner } from '../checking/after-experiments.ts'
import { type Checker, openChecker } from '../checking/checker.ts'
import { addProbeRun, noteChallengeEvidence, recordExperiments } from '../checking/evidence.ts'
import { requireRunning } from '../checking/require-running.ts'
import { isOutdated, noteResults, type PassedLab, requireSameWorkspace } from '../checking/results.ts'
import type { ExperimentEvent } from '../experiment/events.ts'
import { type CommandLogger, openCommandLogger } from '../explaining/command-log.ts'
import { openDifferenceFinder } from '../explaining/differences.ts'
import { createLearnerReporter } from '../explaining/learner-report.ts'
import { keepWorkForReview } from '../explaining/review.ts'
import { addRemarksToExperiments, takeSecondLook } from '../explaining/second-look.ts'
import type { RecordedProbeRun } from '../inspect/facts-reader.ts'
import type { TestbedContext } from '../machines/session.ts'

export interface LearnerRunOptions
  extends Pick<Parameters<Checker['check']>[1], 'signal' | 'report' | 'onWait' | 'onLab'> {
  readonly locale: Locale
  /** If true, the checks are repeated while a system that has just changed may still become right. */
  readonly waits?: boolean
  /** If true, stopped controllers give a report and no error, so a watch survives a rollback or a power loss. */
  readonly allowsStopped?: boolean
  readonly experiments?: (ExperimentSelection & { readonly onEvent: (event: ExperimentEvent) => void }) | undefined
}

export interface CheckedRun {
  readonly report: CheckReport
  /** The time is in milliseconds since 1970. */
  readonly began: number
  readonly evidence: RecordedOutput
}

export interface LearnerChecks extends Disposable {
  /** @throws environment errors if a drill or a grade runs, another workspace is open, or no controller runs */
  run(labs: readonly CourseLab[], options: LearnerRunOptions): Promise<CheckedRun>
  /** Adds the causes and the findings from the command log. @param shown the part of the report that needs them */
  explain(run: Pick<CheckedRun, 'report' | 'began'>, shown?: CheckReport): Promise<CheckReport>
  /** Adds the remarks to the labs that have passed. */
  review(labs: readonly CourseLab[], report: CheckReport): Promise<CheckReport>
  /** Records a run. @returns the newly passed labs, or undefined if the controllers were replaced meanwhile */
  note(run: CheckedRun): Promise<readonly PassedLab[] | undefined>
  readonly commandLog: CommandLogger
  readonly checkerIn: (locale: Locale) => Checker
}

/** @param onlyLocale is for a caller that does one thing at a time, and so needs one channel to each controller */
export const openLearnerChecks = (
  { command, courseFolder }: Pick<TestbedContext, 'command' | 'courseFolder'>,
  open: Testbed,
  study: Study,
  job: Job,
  onlyLocale?: Locale
): LearnerChecks => {
  const { home } = open
  const checkers = new Map<Locale, Checker>()
  const checkerIn = (locale: Locale): Checker =>
    checkers.getOrInsertComputed(locale, () => openChecker(open, study, locale))
  const shared = onlyLocale && checkerIn(onlyLocale)
  const differences = openDifferenceFinder(open, study, shared)
  const commandLog = openCommandLogger(open, study)
  const addWork = createLearnerReporter(home, study)
  return {
    commandLog,
    checkerIn,
    run: async (labs, { locale, waits, allowsStopped, experiments: asked, ...options }) => {
      await waitUntilSettled(home, { ...job, signal: options.signal })
      await Promise.all([refuseDuringDrill(home), refuseDuringGrade(home)])
      await requireSameWorkspace(open)
      // A UI that has connected again may still show a lab of the previous workspace.
      const isHere = ({ id, challenge }: CourseLab): boolean =>
        study.workspace.labs.includes(id) &&
        study.course.labs.some((own) => own.id === id && own.challenge === challenge)
      if (!labs.every(isHere)) throw environmentError('workspace-changed', {})
      const began = Date.now()
      let evidence: RecordedOutput = { looks: [], experiments: [] }
      const onProbeRun = (probeRun: RecordedProbeRun): void => {
        evidence = { ...evidence, looks: addProbeRun(evidence.looks, probeRun) }
      }
      const experiments: CheckRun['experiments'] =
        asked &&
        (async (checked) => {
          const { runExperiments } = await import('../experiment/runner.ts')
          const running = { ...asked, job: { ...job, signal: options.signal }, lockFor: command }
          const { report, results } = await runExperiments(open, checked, running)
          evidence = { ...evidence, experiments: recordExperiments(results) }
          return report
        })
      const checker = checkerIn(locale)
      const report = await (waits
        ? checkForLearner(home, checker, labs, { ...options, experiments, onProbeRun })
        : checker.check(labs, { ...options, settle: false, onProbeRun }))
      // A switch may have begun while the checks ran.
      await requireSameWorkspace(open)
      if (!allowsStopped) await requireRunning(open, report)
      return { report, began, evidence }
    },
    explain: async ({ report, began }, shown) => {
      const explained = await addRemarksToExperiments(open, study, await differences.explain(report, shown), shared)
      // The UI shows the command log beside the lesson, so the UI itself reads that log with each run.
      if (shared && explained.outcome !== 'pass') await commandLog.read(shared)
      return addWork(explained, commandLog.getState(), began)
    },
    review: (labs, report) => takeSecondLook(open, study, labs, report, shared),
    note: async ({ report, began, evidence }) => {
      if (await isOutdated(home, began)) return undefined
      const present = await openStudy(home, courseFolder)
      if (present.workspace.id !== study.workspace.id) return undefined
      await noteChallengeEvidence(home, present, report, evidence, {
        beforePass: () => keepWorkForReview(open, present)
      })
      return noteResults(open, present, report, command, job)
    },
    [Symbol.dispose]: () => {
      for (const checker of checkers.values()) checker[Symbol.dispose]()
    }
  }
}
