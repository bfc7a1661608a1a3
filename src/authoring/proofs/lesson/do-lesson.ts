import type { Job } from '../../../base/job.ts'
import type { CheckReport } from '../../../checks/judge/outcome.ts'
import type { WaitingRules } from '../../../checks/judge/waiting.ts'
import { type CourseLab, listNeededLabs } from '../../../course/course.ts'
import type { Page } from '../../../course/lesson/lesson-steps.ts'
import type { Locale } from '../../../i18n/messages.ts'
import { appendJournal, readJournal } from '../../../progress/journal/journal.ts'
import type { Testbed } from '../../../progress/store/testbed.ts'
import type { Study } from '../../../progress/study/study.ts'
import { openChecker } from '../../../testbed/checking/checker.ts'
import { openDifferenceFinder } from '../../../testbed/explaining/differences.ts'
import { takeSecondLook } from '../../../testbed/explaining/second-look.ts'
import { type TestbedContext, withTestbed } from '../../../testbed/machines/session.ts'
import { providePackages } from '../../../testbed/solving/packages.ts'
import { makeDefects } from '../../../testbed/solving/plant.ts'
import { Checkpoints, type OnPart } from '../checkpoints.ts'
import { type Observed, observeState } from '../observe.ts'
import type { LessonFault } from './fault.ts'
import { LessonRunner } from './lesson-runner.ts'
import { isDue, judgeExperiments, judgePageEnd } from './page-end.ts'

/** The controllers of this run belong to a proof, and may be changed at will. */
export interface LessonRun {
  readonly context: TestbedContext
  readonly study: Study
  readonly locale: Locale
  readonly job: Job
  /** This flag is true if the result is wanted for a recording. */
  readonly records: boolean
  readonly onPart: OnPart
}

/** Takes the lock for work with snapshots or experiments. The blocks run without it, because they may call Quorate. */
export const withCheckpoints = <T>(
  { context, onPart, ...run }: LessonRun,
  use: (points: Checkpoints) => Promise<T>
): Promise<T> => withTestbed(context, 'exclusively', run.job, (open) => use(new Checkpoints({ ...run, open }, onPart)))

/** Brings the controllers to where a learner opens the lab. */
export const reachStart = (run: LessonRun, lab: CourseLab, solved: readonly CourseLab[]): Promise<void> =>
  withCheckpoints(run, async (points) => {
    await points.reach(solved)
    const { open } = points.contextFor(lab)
    await providePackages(open, lab, run.job)
    await makeDefects(open, lab, run.study.values, run.job)
    // The lesson of a standalone lab calls `check`, which has to find that lab on these controllers.
    await appendJournal(open.home, { event: 'went-to', lab: lab.id })
  })

/** Runs the checks of facts, with evidence, as for a learner. It waits only for the checks of finished pages. */
export const checkAfter = async (
  { study, locale, job }: LessonRun,
  open: Testbed,
  lab: CourseLab,
  done: readonly Page[],
  rules: Pick<WaitingRules, 'patience'> = {}
): Promise<CheckReport> => {
  using checker = openChecker(open, study, locale)
  const report = await checker.check([lab], {
    settle: {
      ...rules,
      isEnough: (all) => all.every(({ check, outcome }) => outcome === 'pass' || !isDue(done, check))
    },
    signal: job.signal
  })
  const explained = await openDifferenceFinder(open, study, checker).explain(report)
  return await takeSecondLook(open, study, [lab], explained, checker)
}

/** Does the pages of a lesson in shells that are closed afterwards. @returns the faults */
const doPages = async (
  run: LessonRun,
  lab: CourseLab,
  pages: readonly Page[],
  onFault: (fault: LessonFault) => void
): Promise<readonly LessonFault[]> => {
  await using learner = new LessonRunner(run.context, run.study, run.job)
  const faults: LessonFault[] = []
  const note = (found: readonly LessonFault[]): void => {
    faults.push(...found)
    for (const fault of found) onFault(fault)
  }
  for (const [index, page] of pages.entries()) {
    const last = page.steps.at(-1)
    if (last === undefined && page.task === undefined) continue
    run.onPart(lab, { kind: 'page', name: `${index + 1} ${page.heading}`.trim() })
    const earlierLines = (await readJournal(run.context.home)).length
    for (const step of page.steps) {
      const problems = [
        ...(await learner.take(step, { lab: lab.id, task: page.task })),
        ...(step === last ? await learner.finish() : [])
      ]
      note(problems.map((problem) => ({ ...problem, line: step.line })))
    }
    const done = pages.slice(0, index + 1)
    note(judgeExperiments(done, lab, (await readJournal(run.context.home)).slice(earlierLines)))
    const { labs } = await checkAfter(run, await learner.connect(), lab, done)
    note(
      judgePageEnd(
        done,
        labs.flatMap(({ checks }) => checks),
        run.study.values
      )
    )
  }
  return faults
}

/**
 * Does a lesson from its start, and continues after a fault, so that one run shows an author all faults.
 * @returns the checks and experiments at the end, or undefined after any fault
 */
export const doLesson = async (
  run: LessonRun,
  lab: CourseLab,
  pages: readonly Page[],
  onFault: (fault: LessonFault) => void
): Promise<(Observed & { readonly open: Testbed }) | undefined> => {
  await reachStart(run, lab, listNeededLabs(run.study.course, lab))
  const faults = await doPages(run, lab, pages, onFault)
  if (faults.length > 0) return undefined
  return withCheckpoints(run, async (points) => {
    const context = points.contextFor(lab)
    return { ...(await observeState(context, lab, ['lesson'])), open: context.open }
  })
}
