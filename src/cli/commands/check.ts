import { toJunit } from '../../check/junit.ts'
import type { CheckReport } from '../../check/outcome.ts'
import type { ExperimentOptions } from '../../check/run.ts'
import { type CourseLab, isOfQuestions, isStandalone } from '../../course/course.ts'
import { isInExam } from '../../course/exam.ts'
import { isHostOverloaded } from '../../engine/host-slowness.ts'
import type { LocalizedText } from '../../i18n/messages.ts'
import { runExperimentAlone } from '../../lab/experiment/experiment.ts'
import { type LabHandle, withLab } from '../../lab/machines/session.ts'
import { refuseDuringDrill } from '../../lab/store/drill.ts'
import { slownessOf } from '../../lab/store/open-lab.ts'
import { type Checker, openChecker } from '../../lab/study/checker.ts'
import { openDifferenceFinder } from '../../lab/study/differences.ts'
import { requireRunning } from '../../lab/study/require-running.ts'
import { noteResults, owesExperiments } from '../../lab/study/results.ts'
import { labToWorkOn, noteOpened, openStudy, type Study } from '../../lab/study/study.ts'
import { pause } from '../../runtime/pause.ts'
import { formatScreen, layOutScreen, type Screen } from '../check-screen.ts'
import { checkText } from '../check-text.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { remarkOnExam } from '../exam-text.ts'
import { remarkOnInterruption } from '../interruptions.ts'
import { writeOut } from '../out.ts'
import { standingText, withQuestions } from '../questions.ts'

interface Options {
  readonly all?: boolean
  readonly watch?: boolean
  readonly behaviour?: boolean
  readonly junit?: string
}

/**
 * `quorate check [LAB…]`: runs checks on the real controllers; without a name, those of the lab opened last. For a lab of
 * questions it shows the progress, which needs no controllers.
 */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, options) => {
  const study = await openStudy(context.home, context.courseFolder)
  const chosenLabs = chosen(study, labIds, options.all === true)
  const labs = chosenLabs.filter((lab) => !isOfQuestions(lab))
  const standings = chosenLabs.filter(isOfQuestions).map((lab) => standingText(context, study, lab))
  // An empty line separates it from the report that follows, like the labs in a report.
  if (!context.json && standings.length > 0) context.print(standings.join('\n\n') + (labs.length > 0 ? '\n' : ''))
  const conclude = async (checked?: CheckReport): Promise<number> => {
    const report = withQuestions(chosenLabs, study, checked)
    if (options.junit !== undefined) await writeOut(options.junit, toJunit(report))
    if (context.json) context.printJson(report)
    return report.outcome === 'pass' ? 0 : 1
  }
  const [only] = chosenLabs
  const opened = chosenLabs.length === 1 ? only : undefined
  if (labs.length === 0) {
    if (opened !== undefined) await noteOpened(context.home, study, opened)
    return conclude()
  }
  await refuseDuringDrill(context.home)
  await remarkOnInterruption(context)
  remarkOnExam(context, study)
  return withLab(context.lab, 'to-read', context.job, async (open) => {
    if (opened !== undefined) await noteOpened(context.home, study, opened)
    const checker = openChecker(open, study, context.locale)
    const session: CheckSession = { context, open, study, checker, labs }
    try {
      return await conclude(await (options.watch === true ? watch(session) : checkOnce(session, options)))
    } finally {
      checker.close()
    }
  })
}

/** One call of `check` for labs with controllers. */
interface CheckSession {
  readonly context: CliContext
  readonly open: LabHandle
  readonly study: Study
  readonly checker: Checker
  readonly labs: readonly CourseLab[]
}

/** The labs that can pass together. An ungraded lab is among them only after the learner has opened it. */
const labsOnControllers = ({ course, progress }: Study): readonly CourseLab[] =>
  course.labs.filter(
    (lab) =>
      isInExam(course, lab.id) ||
      (!isStandalone(course, lab) && (!course.file.ungraded?.includes(lab.id) || progress.get(lab.id)?.opened))
  )

const chosen = (study: Study, labIds: readonly string[], all: boolean): readonly CourseLab[] => {
  // Labs of questions have no checks.
  if (all) return labsOnControllers(study).filter((lab) => !isOfQuestions(lab) && !study.closed.has(lab.id))
  return (labIds.length === 0 ? [study.current.id] : labIds).map((id) => labToWorkOn(study, id))
}

/** Records the results, and names the labs that are passed now. */
const record = async ({ context, open, study }: CheckSession, report: CheckReport): Promise<void> => {
  const texts = context.messages.cli.check
  for (const { id, isKept } of await noteResults(open, study, report, context.lab.command, context.job)) {
    if (!context.json) context.print(context.paint('good', isKept ? texts.passedAndKept(id) : texts.passed(id)))
  }
  for (const result of context.json ? [] : report.labs) {
    if (result.outcome === 'pass' && owesExperiments(study, result)) context.print(texts.owesExperiments(result.id))
  }
}

const experimentRunner =
  ({ context, open, study }: CheckSession): ExperimentOptions['run'] =>
  async (_lab, check) => {
    const { home, messages, locale, job } = context
    const [{ controllers }, slowness] = [open, slownessOf(open)]
    const onStep = (says: LocalizedText): void =>
      context.remark(messages.check.experiment.running({ check: check.id, says: says[locale] }))
    const laboratory = { home, controllers, values: study.values, slowness, signal: job.signal, onStep }
    const end = await runExperimentAlone(context.lab.command, laboratory, check)
    const { running, measured } = messages.check.experiment
    if (end.kind === 'held' && end.measured) context.remark(running({ check: check.id, says: measured(end.measured) }))
    return end
  }

/** Formats one report after another; the text is empty where nothing has changed. */
const createFormatter = ({ context, labs, study }: CheckSession): ((report: CheckReport) => string) => {
  let lastScreen: Screen | undefined
  let lastText: string | undefined
  return (report) => {
    const [earlierScreen, earlierText] = [lastScreen, lastText]
    if (context.brief) {
      lastScreen = layOutScreen(context, report, labs, study.values)
      return formatScreen(lastScreen, earlierScreen)
    }
    lastText = checkText(context, report, labs, study.values)
    return lastText === earlierText ? '' : lastText
  }
}

const checkOnce = async (session: CheckSession, { behaviour = false }: Options): Promise<CheckReport> => {
  const { context, open, study, checker, labs } = session
  const texts = context.messages.cli.check
  const experiments = behaviour ? { run: experimentRunner(session) } : undefined
  const format = createFormatter(session)
  let hasWaited = false
  const { explain } = openDifferenceFinder(open, study)
  const onWait = async (sofar: CheckReport): Promise<void> => {
    if (context.json) return
    hasWaited = true
    context.print(`${format(await explain(sofar))}\n\n${context.paint('accent', texts.lookingAgain)}`)
  }
  const checked = await checker.check(labs, { settle: true, ...context.job, experiments, onWait })
  await requireRunning(open, checked)
  const report = await explain(checked)
  if (!context.json) {
    const text = format(report)
    context.print(text === '' ? texts.unchanged : `${hasWaited ? '\n' : ''}${text}`)
  }
  if (report.outcome !== 'pass' && isHostOverloaded()) context.remark(context.messages.lab.overloaded)
  for (const lab of labs) {
    const isNotBegun = report.labs.some(({ id, outcome }) => id === lab.id && outcome === 'not-yet')
    if (lab.defects !== undefined && isNotBegun) context.remark(texts.otherCluster(lab.id))
  }
  await record(session, report)
  return report
}

/** Pause between two runs of the checks, ms. */
const watchPause = 1000

/** Runs the checks until all pass. It prints the whole report first, then each check whose outcome changed. */
const watch = async (session: CheckSession): Promise<CheckReport> => {
  const { context, open, checker, labs } = session
  const { signal } = context.job
  const { messages, paint } = context
  const time = new Intl.DateTimeFormat(context.locale, { timeStyle: 'medium' })
  let before = new Map<string, string>()
  for (;;) {
    const report = await checker.check(labs, { settle: false, signal })
    const checks = report.labs.flatMap((lab) => lab.checks)
    const changed = checks.filter(({ id, outcome }) => before.get(id) !== outcome)
    if (!context.json && before.size === 0) {
      await requireRunning(open, report)
      context.print(createFormatter(session)(report))
      if (report.outcome !== 'pass') context.print(paint('quiet', messages.cli.check.watching))
    } else if (!context.json) {
      for (const { title, outcome, diagnoses } of changed) {
        const cause = outcome === 'fail' && diagnoses?.[0] !== undefined ? `\n  ${diagnoses[0].message}` : ''
        context.print(`${time.format(new Date())}  ${messages.check.outcomes[outcome]}  ${title}${cause}`)
      }
    }
    if (changed.length > 0) await record(session, report)
    if (report.outcome === 'pass') return report
    before = new Map(checks.map(({ id, outcome }) => [id, outcome]))
    await pause(watchPause, signal)
  }
}
