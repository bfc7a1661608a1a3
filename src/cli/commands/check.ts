import { callError, Interrupted } from '../../base/errors.ts'
import { writeOut } from '../../base/files/out-file.ts'
import { pause } from '../../base/pause.ts'
import { findNearest } from '../../base/text/nearest.ts'
import { concealReport, hasHiddenMistake } from '../../checks/judge/conceal.ts'
import { listErrorOutput } from '../../checks/judge/finding.ts'
import type { CheckReport, LabResult } from '../../checks/judge/outcome.ts'
import { narrowReport, reportLabs } from '../../checks/judge/report.ts'
import { getShownOutcome } from '../../checks/judge/task-state.ts'
import { summarizeFailure } from '../../checks/wording/failure.ts'
import { layOutHelp } from '../../checks/wording/help-steps.ts'
import { toJunit } from '../../checks/wording/junit.ts'
import { type CourseLab, isExperiment, isOfQuestions, isOptional } from '../../course/course.ts'
import { isHostOverloaded } from '../../engines/host-slowness.ts'
import { refuseDuringDrill } from '../../progress/store/drill.ts'
import { describeWayBack } from '../../progress/study/overview.ts'
import { findPresentExam } from '../../progress/study/schedule.ts'
import {
  noteLabOpened,
  openStudy,
  requireLabAtHand,
  requireLabToWorkOn,
  type Study
} from '../../progress/study/study.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import {
  type CheckedRun,
  type LearnerChecks,
  type LearnerRunOptions,
  openLearnerChecks
} from '../../testbed/actions/check.ts'
import { requireHelp } from '../../testbed/actions/help.ts'
import { WatchedRuns } from '../../testbed/actions/watch.ts'
import { forLearner } from '../../testbed/checking/checker.ts'
import { hasUnsavedWork, isBeforeWork, keepStart } from '../../testbed/checking/lab-start.ts'
import { owesExperiments } from '../../testbed/checking/results.ts'
import { type TestbedHandle, withTestbed } from '../../testbed/machines/session.ts'
import { lacksDefects } from '../../testbed/solving/plant.ts'
import { concludeCheck } from '../challenge/check.ts'
import { formatOutcomes } from '../challenge/check-text.ts'
import { giveCause } from '../challenge/help.ts'
import { formatClosing, formatWaiting } from '../check/check-closing.ts'
import { tellExperiments } from '../check/check-experiments.ts'
import { formatLabLine, formatScreen } from '../check/check-screen.ts'
import { createPage, formatFullReport } from '../check/check-text.ts'
import { remarkOnDamage } from '../check/damage.ts'
import { addQuestionLabs, formatStanding } from '../check/questions.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { remarkOnInterruption } from '../machines/interruptions.ts'
import { tryProvidingPackages } from '../machines/lab-packages.ts'

/** Says how much time is left during an exam. */
const remarkOnExam = ({ messages, remark }: CliContext, study: Study): void => {
  const state = study.exam && findPresentExam(study, Date.now())
  if (state?.kind === 'running') remark(messages.exam.left(state.minutesLeft))
  if (state?.kind === 'over') remark(messages.exam.isOver)
}

interface Options {
  readonly all?: boolean
  readonly watch?: boolean
  readonly experiments?: boolean
  readonly only?: string
  readonly junit?: string
  readonly explain?: boolean
}

/**
 * Runs `quorate check [LAB…]` on the real controllers. Without a name, the command checks the lab that was opened last.
 * For a lab of questions, the command shows the progress, which needs no controllers.
 */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, options) => {
  const study = await openStudy(context.home, context.courseFolder)
  const chosenLabs = resolveLabs(study, labIds, options.all === true)
  const labs = chosenLabs.filter((lab) => !isOfQuestions(lab))
  const single = options.only === undefined ? undefined : findCheck(chosenLabs, options.only)
  const standings = chosenLabs.filter(isOfQuestions).map((lab) => formatStanding(context, study, lab))
  // An empty line separates the standings from the report that follows, like the labs in a report.
  if (!context.json && standings.length > 0) context.print(standings.join('\n\n') + (labs.length > 0 ? '\n' : ''))
  const conclude = async (checked?: CheckReport): Promise<number> => {
    const report = addQuestionLabs(chosenLabs, study, checked)
    if (options.junit !== undefined) await writeOut(options.junit, toJunit(report, context))
    const ofChallenge = study.challenge && (await concludeCheck(context, study, report))
    if (context.json) context.printJson({ ...report, ...ofChallenge })
    return report.outcome === 'pass' ? 0 : 1
  }
  const [only] = chosenLabs
  const opened = chosenLabs.length === 1 ? only : undefined
  if (labs.length === 0) {
    if (opened !== undefined) await noteLabOpened(context.home, study, opened)
    return conclude()
  }
  await refuseDuringDrill(context.home)
  await remarkOnInterruption(context)
  remarkOnExam(context, study)
  return withTestbed(context.lab, 'to-read', context.job, async (open) => {
    if (opened !== undefined) await noteLabOpened(context.home, study, opened)
    const problem = opened && (await tryProvidingPackages(context, opened))
    if (problem !== undefined) context.remark(problem)
    // Opening the testbed may have finished an interrupted restore.
    const present = open.hasRecovered ? await openStudy(context.home, context.courseFolder) : study
    const concealed = options.explain && present.challenge?.passedAt ? [] : labs.filter(({ challenge }) => challenge)
    for (const lab of options.explain ? concealed : []) requireHelp(present, lab)
    using checks = openLearnerChecks(context.lab, open, present, context.job, context.locale)
    const session: CheckSession = {
      context,
      open,
      study: present,
      checks,
      labs,
      options,
      concealed,
      single,
      printed: new Set()
    }
    const report = await (options.watch === true ? watch(session) : checkOnce(session))
    if (session.concealed.length === 0) await remarkOnDamage(context, open, present, report)
    return await conclude(report)
  })
}

/** A session is one call of `check` for labs with controllers. */
interface CheckSession {
  readonly context: CliContext
  readonly open: TestbedHandle
  readonly study: Study
  readonly checks: LearnerChecks
  readonly options: Options
  readonly labs: readonly CourseLab[]
  /** These labs are challenges, so their reports show only outcomes. */
  readonly concealed: readonly CourseLab[]
  /** The option `--only` names this check. */
  readonly single: SingleCheck | undefined
  /** These summary lines were printed early, because their labs were checked before the other labs. */
  readonly printed: Set<string>
}

interface SingleCheck {
  readonly lab: CourseLab
  readonly check: CourseLab['checks'][number]
}

/** Finds a check by its name, with or without its lab. @throws call errors `only-one-lab` and `check-unknown` */
const findCheck = ([lab, ...others]: readonly CourseLab[], name: string): SingleCheck => {
  if (lab === undefined || others.length > 0) throw callError('only-one-lab', {})
  const check = lab.checks.find(({ id }) => id === name || `${lab.id}.${id}` === name)
  if (check !== undefined) return { lab, check }
  const known = lab.checks.map(({ id }) => id)
  throw callError('check-unknown', {
    lab: lab.id,
    id: name.slice(0, 80),
    nearest: findNearest(name, known),
    known: known.join(', ')
  })
}

/** In a repair, even the outcome of one check would tell where the mistake is. */
const isMistakeHidden = ({ concealed: [lab] }: CheckSession, { labs: [result] }: CheckReport): boolean =>
  lab !== undefined && hasHiddenMistake(lab, result)

/** Removes from a report what a challenge conceals, and what `--only` does not ask for. */
const narrowForLearner = (session: CheckSession, whole: CheckReport): CheckReport => {
  const { single, concealed } = session
  const report = concealReport(concealed, whole)
  return single === undefined || isMistakeHidden(session, whole)
    ? report
    : narrowReport(report, `${single.lab.id}.${single.check.id}`)
}

/** Selects the experiments to run. With `--only`, a needed experiment that passed last time is not repeated. */
const selectExperiments = ({
  context,
  study,
  single,
  concealed,
  options
}: CheckSession): LearnerRunOptions['experiments'] => {
  const onEvent = tellExperiments(context, study, concealed)
  if (single === undefined) return options.experiments ? { onEvent } : undefined
  const last = study.progress.get(single.lab.id)?.passing ?? []
  const passed = single.lab.checks.filter(isExperiment).flatMap(({ id }) => (last.includes(id) ? id : []))
  return { only: [single.check.id], passed, onEvent }
}

/** Shows the cause of one check, for `--explain` in a challenge. @returns the report with that cause */
const addCause = async (session: CheckSession, whole: CheckReport, shown: CheckReport): Promise<CheckReport> => {
  const { context, study, checks, single } = session
  const cause = await giveCause(context, study, checks, whole, single && `${single.lab.id}.${single.check.id}`)
  if (cause === undefined) return shown
  if (!context.json) context.print(['', ...layOutHelp(cause.steps, context)].join('\n'))
  const withCause = (lab: LabResult): LabResult => ({
    ...lab,
    checks:
      lab.checks.length === 0
        ? [cause.check]
        : lab.checks.map((check) => (check.id === cause.check.id ? cause.check : check))
  })
  return { ...shown, labs: shown.labs.map(withCause) }
}

/** Lists the labs that can pass together. An ungraded lab is included only after the learner has opened it. */
const listLabsOnControllers = ({ course, progress, workspace, closed }: Study): readonly CourseLab[] =>
  course.labs.filter((lab) => {
    const isWanted = workspace.kind !== 'course' || !isOptional(course, lab.id)
    const isHere = workspace.labs.includes(lab.id) && !isOfQuestions(lab) && !closed.has(lab.id)
    return isHere && (isWanted || progress.get(lab.id)?.opened)
  })

const resolveLabs = (study: Study, labIds: readonly string[], all: boolean): readonly CourseLab[] =>
  all
    ? listLabsOnControllers(study)
    : (labIds.length === 0 ? [study.current.id] : labIds).map((id) => requireLabAtHand(study, id))

/**
 * Records the results, and names the labs that are passed now. @returns whether the learner was told what to do next,
 * or undefined if the results were outdated
 */
const recordResults = async (session: CheckSession, run: CheckedRun): Promise<boolean | undefined> => {
  const {
    context,
    open,
    study,
    labs: [lab, ...others]
  } = session
  const { report } = run
  const texts = context.messages.cli.check
  const passed = await session.checks.note(run)
  if (passed === undefined) return undefined
  // A challenge prints its own closing text.
  if (study.challenge) return true
  for (const { id, isKept } of context.json ? [] : passed) {
    context.print(context.paint('good', isKept ? texts.passedAndKept(id) : texts.passed(id)))
    if (study.workspace.rules.help === 'free' && requireLabToWorkOn(study, id).hasSheet)
      context.print(context.messages.challenge.offer(id))
    for (const line of describeWayBack(study, context.messages)) context.print(line)
  }
  const owing = report.outcome === 'pass' ? report.labs.filter((result) => owesExperiments(study, result)) : []
  for (const { id } of context.json ? [] : owing) context.print(texts.owesExperiments(id))
  // Without the UI, the first check of a lab is the sign that the learner begins this lab.
  if (lab && others.length === 0 && report.points === 0 && isBeforeWork(study, lab) && hasUnsavedWork(study))
    await keepStart(open, study, lab, context.lab.command, context.job)
  return owing.length > 0
}

/** Formats the report. With `--only`, the lab's total is left out, because it does not fit a single check. */
const formatReport = (session: CheckSession, report: CheckReport): string => {
  const { context, labs, concealed, study, single, printed } = session
  const format = context.brief ? formatScreen : formatFullReport
  const others = reportLabs(
    report.labs.filter(({ id }) => !concealed.some((lab) => lab.id === id)),
    report.durationMs
  )
  return [
    format(
      { ...context, printed, hasNoPoints: !study.workspace.rules.showsPoints },
      others,
      labs,
      study.values,
      single ? undefined : study
    ),
    formatOutcomes(context, report, concealed, study.values)
  ]
    .filter(Boolean)
    .join('\n\n')
}

const listOutcomes = ({ labs }: CheckReport): string =>
  JSON.stringify(
    labs.flatMap(({ checks }) =>
      checks.map((check) => [check.outcome, check.diagnoses?.[0]?.code, listErrorOutput(check).length > 0])
    )
  )

/** Prints a lab's summary line. Outside a terminal, the line goes to stderr, because the report repeats the lab. */
const printLab = ({ context, study, printed }: CheckSession, result: LabResult): void => {
  const line = formatLabLine(result, createPage(context, study.values))
  if (printed.has(line)) return
  printed.add(line)
  if (context.brief) context.print(line)
  else context.remark(line)
}

/** Returns the report for the learner, which has the causes unless a challenge hides them. */
const explain = async (session: CheckSession, run: Pick<CheckedRun, 'report' | 'began'>): Promise<CheckReport> => {
  const shown = narrowForLearner(session, run.report)
  if (session.concealed.length === session.labs.length) return shown
  return concealReport(session.concealed, await session.checks.explain(run, shown))
}

const checkOnce = async (session: CheckSession): Promise<CheckReport> => {
  const { context, open, study, checks, labs } = session
  const texts = context.messages.cli.check
  const patiently = { ...context.job, locale: context.locale, waits: true }
  const asked = selectExperiments(session)
  // The list of blocked experiments would tell where the mistake of a repair is.
  const mustWait =
    asked && labs[0]?.challenge === 'repair' && isMistakeHidden(session, (await checks.run(labs, patiently)).report)
  const experiments = mustWait ? undefined : asked
  /** In a terminal, the result is shown before the waiting, and again only if the result has changed. */
  let shown: CheckReport | undefined
  const onWait = async (sofar: CheckReport): Promise<void> => {
    if (context.brief && !context.json && shown === undefined) {
      shown = await explain(session, { report: sofar, began: Infinity })
      context.print(formatReport(session, shown))
    }
    const waiting =
      session.concealed.length > 0
        ? context.messages.challenge.waiting
        : formatWaiting(context, sofar, forLearner.patience)
    if (waiting === undefined) return
    if (shown === undefined) context.remark(context.paint('accent', waiting))
    else context.job.report({ step: 'wait-for-checks', detail: waiting })
  }
  // With experiments, a lab is not done after its plain checks.
  const printsEachLab = labs.length > 1 && experiments === undefined && !context.json
  const onLab = printsEachLab ? (result: LabResult) => printLab(session, result) : undefined
  const run = await checks.run(labs, { ...patiently, experiments, onWait, onLab })
  const reviewed = session.single ? [] : labs.filter((lab) => !session.concealed.includes(lab))
  const report = await checks.review(reviewed, await explain(session, { ...run, began: Infinity }))
  if (!context.json && (shown === undefined || listOutcomes(shown) !== listOutcomes(report)))
    context.print(`${shown === undefined ? '' : '\n'}${formatReport(session, report)}`)
  let hasAdvice = await recordResults(session, run)
  // The results are recorded first, so that they count as reached before the help.
  if (session.options.explain && session.concealed.length > 0) return addCause(session, run.report, report)
  for (const lab of labs) {
    const isNotBegun = report.labs.some(({ id, outcome }) => id === lab.id && outcome === 'not-yet')
    if (!isNotBegun || !(await lacksDefects(open, lab, context.job.signal))) continue
    context.remark(texts.otherCluster(lab.id))
    hasAdvice = true
  }
  const situation = { labs, study: session.single ? undefined : study, isOverloaded: isHostOverloaded() }
  const closing =
    context.json || hasAdvice || session.concealed.length > 0 ? undefined : formatClosing(context, report, situation)
  if (closing !== undefined)
    context.print(`\n${context.paint('accent', wrapText(closing, context.columns).join('\n'))}`)
  return report
}

/** `--watch` pauses for this many milliseconds between two runs of the checks. */
const watchPause = 1000

/** Runs the checks until all pass. Prints the whole report first, then each check whose outcome has changed. */
const watch = async (session: CheckSession): Promise<CheckReport> => {
  const { context, checks, labs } = session
  const {
    messages,
    paint,
    locale,
    job: { signal }
  } = context
  const time = new Intl.DateTimeFormat(locale, { timeStyle: 'medium' })
  let last: CheckReport | undefined
  const outcomeBefore = (id: string) =>
    last?.labs.flatMap((lab) => lab.checks).find((check) => check.id === id)?.outcome
  const show = (report: CheckReport, doubtful: readonly string[]): void => {
    if (last === undefined) {
      context.print(formatReport(session, report))
      if (report.outcome !== 'pass') context.print(paint('quiet', messages.cli.check.watching))
      return
    }
    for (const check of report.labs
      .flatMap((lab) => lab.checks)
      .filter(({ id, outcome }) => outcomeBefore(id) !== outcome)) {
      const isExplained = check.outcome === 'fail' && session.concealed.length === 0
      const notes = [
        ...(isExplained ? [summarizeFailure(check, context)] : []),
        ...(doubtful.includes(check.id) ? [messages.lab.doubtful] : [])
      ]
      const cause = notes.map((note) => `\n  ${note}`).join('')
      context.print(
        `${time.format(new Date())}  ${messages.check.outcomes[getShownOutcome(check)]}  ${check.title}${cause}`
      )
    }
  }
  const runs = new WatchedRuns()
  for (;;) {
    const run = await checks.run(labs, { locale, signal, allowsStopped: last !== undefined })
    if (signal.aborted) throw new Interrupted()
    const results = run.report.labs.flatMap((lab) => lab.checks)
    const doubtful = runs.listDoubtful(results, isHostOverloaded())
    const report = await explain(session, run)
    if (!context.json) show(report, doubtful)
    last = report
    if (doubtful.length === 0) await runs.count(results, async () => (await recordResults(session, run)) !== undefined)
    if (report.outcome === 'pass') return report
    await pause(watchPause, signal)
  }
}
