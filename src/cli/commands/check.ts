import { concealReport, hasHiddenMistake } from '../../check/conceal.ts'
import { listErrorOutput } from '../../check/finding.ts'
import { toJson } from '../../check/json.ts'
import { toJunit } from '../../check/junit.ts'
import type { CheckReport, LabResult } from '../../check/outcome.ts'
import { narrowReport, reportLabs } from '../../check/report.ts'
import type { CheckRun } from '../../check/run.ts'
import { shownOutcome } from '../../check/task-state.ts'
import { callError, environmentError } from '../../common/errors.ts'
import { writeOut } from '../../common/out-file.ts'
import { type CourseLab, isBehaviour, isOfQuestions, isStandalone } from '../../course/course.ts'
import { isInExam } from '../../course/grading/exam.ts'
import { isHostOverloaded } from '../../engine/host-slowness.ts'
import { summarizeFailure } from '../../failure/failure.ts'
import { askForHelp } from '../../lab/actions/help.ts'
import { checkForLearner } from '../../lab/checking/after-experiments.ts'
import { type Checker, forLearner, openChecker } from '../../lab/checking/checker.ts'
import { hasUnsavedWork, isBeforeWork, keepStart } from '../../lab/checking/lab-start.ts'
import { requireAnyRunning, requireRunning } from '../../lab/checking/require-running.ts'
import { hasSittingChanged, isOutdated, noteResults, owesExperiments } from '../../lab/checking/results.ts'
import { openDifferenceFinder } from '../../lab/explaining/differences.ts'
import { learnerReporterOf } from '../../lab/explaining/learner-report.ts'
import { takeSecondLook } from '../../lab/explaining/second-look.ts'
import { readShellRecord } from '../../lab/explaining/shell-record.ts'
import { type LabHandle, withLab } from '../../lab/machines/session.ts'
import { lacksDefects } from '../../lab/solving/solve.ts'
import { refuseDuringDrill } from '../../lab/store/drill.ts'
import { labToWorkOn, noteOpened, openStudy, type Study } from '../../lab/study/study.ts'
import { pause } from '../../runtime/pause.ts'
import { wrapText } from '../../terminal/wrap.ts'
import { nearest } from '../../text/nearest.ts'
import { concludeCheck } from '../challenge/check.ts'
import { formatOutcomes } from '../challenge/check-text.ts'
import { formatClosing, formatWaiting } from '../check/check-closing.ts'
import { runAndTell } from '../check/check-experiments.ts'
import { formatLabLine, formatScreen } from '../check/check-screen.ts'
import { checkText, createPage } from '../check/check-text.ts'
import { remarkOnDamage } from '../check/damage.ts'
import { standingText, withQuestions } from '../check/questions.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { remarkOnExam } from '../grading/exam-text.ts'
import { remarkOnInterruption } from '../machines/interruptions.ts'
import { tryProvidingPackages } from '../machines/lab-packages.ts'

interface Options {
  readonly all?: boolean
  readonly watch?: boolean
  readonly experiments?: boolean
  readonly only?: string
  readonly junit?: string
  readonly explain?: boolean
}

/**
 * `quorate check [LAB…]`: runs checks on the real controllers; without a name, those of the lab opened last. For a lab of
 * questions it shows the progress, which needs no controllers.
 */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, options) => {
  const study = await openStudy(context.home, context.courseFolder)
  const chosenLabs = chosen(study, labIds, options.all === true)
  const labs = chosenLabs.filter((lab) => !isOfQuestions(lab))
  const single = options.only === undefined ? undefined : findCheck(chosenLabs, options.only)
  const standings = chosenLabs.filter(isOfQuestions).map((lab) => standingText(context, study, lab))
  // An empty line separates it from the report that follows, like the labs in a report.
  if (!context.json && standings.length > 0) context.print(standings.join('\n\n') + (labs.length > 0 ? '\n' : ''))
  const conclude = async (checked?: CheckReport): Promise<number> => {
    const report = withQuestions(chosenLabs, study, checked)
    if (options.junit !== undefined) await writeOut(options.junit, toJunit(report))
    const ofChallenge = study.challenge && (await concludeCheck(context, study, report))
    if (context.json) context.printJson({ ...toJson(report), ...ofChallenge })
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
    const problem = opened && (await tryProvidingPackages(context, opened))
    if (problem !== undefined) context.remark(problem)
    // Opening the lab may have finished an interrupted restore.
    const present = open.hasRecovered ? await openStudy(context.home, context.courseFolder) : study
    const challenges = labs.filter(({ challenge }) => challenge)
    for (const lab of options.explain ? challenges : []) {
      // Help that cannot be given must not be counted.
      await requireAnyRunning(open)
      await askForHelp(context.home, present, lab, 'causes')
    }
    const concealed = options.explain ? [] : challenges
    const checker = openChecker(open, present, context.locale)
    const session: CheckSession = {
      context,
      open,
      study: present,
      checker,
      labs,
      concealed,
      single,
      printed: new Set()
    }
    try {
      const report = await (options.watch === true ? watch(session) : checkOnce(session, options))
      if (concealed.length === 0) await remarkOnDamage(context, open, present, report)
      return await conclude(report)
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
  /** The challenges among them, unless the learner has asked for the causes. */
  readonly concealed: readonly CourseLab[]
  /** The check of `--only`. */
  readonly single: SingleCheck | undefined
  /** The lines of the labs that were done before the others. */
  readonly printed: Set<string>
}

interface SingleCheck {
  readonly lab: CourseLab
  readonly check: CourseLab['checks'][number]
}

/** A check by its name, with or without its lab. @throws call errors `only-one-lab` and `check-unknown` */
const findCheck = ([lab, ...others]: readonly CourseLab[], name: string): SingleCheck => {
  if (lab === undefined || others.length > 0) throw callError('only-one-lab', {})
  const check = lab.checks.find(({ id }) => id === name || `${lab.id}.${id}` === name)
  if (check !== undefined) return { lab, check }
  const known = lab.checks.map(({ id }) => id)
  throw callError('check-unknown', {
    lab: lab.id,
    id: name.slice(0, 80),
    nearest: nearest(name, known),
    known: known.join(', ')
  })
}

/** In a repair, even the outcome of one check would tell where the mistake is. */
const isMistakeHidden = ({ concealed: [lab] }: CheckSession, { labs: [result] }: CheckReport): boolean =>
  lab !== undefined && hasHiddenMistake(lab, result)

/** The part of a report that the learner gets. */
const narrow = (session: CheckSession, whole: CheckReport): CheckReport => {
  const { single, concealed } = session
  const report = concealReport(concealed, whole)
  return single === undefined || isMistakeHidden(session, whole)
    ? report
    : narrowReport(report, `${single.lab.id}.${single.check.id}`)
}

/** An experiment that is run alone does not repeat those that it needs, if they passed the last time. */
const experimentsOf = (session: CheckSession, runsAll: boolean): CheckRun['experiments'] => {
  const { context, open, study, single, concealed } = session
  if (single === undefined) return runsAll ? runAndTell(context, open, study, concealed) : undefined
  const last = study.progress.get(single.lab.id)?.passing ?? []
  const passed = single.lab.checks.filter(isBehaviour).flatMap(({ id }) => (last.includes(id) ? id : []))
  return runAndTell(context, open, study, concealed, { only: [single.check.id], passed })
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
  if (all && !study.challenge)
    return labsOnControllers(study).filter((lab) => !isOfQuestions(lab) && !study.closed.has(lab.id))
  return (labIds.length === 0 ? [study.current.id] : labIds).map((id) => labToWorkOn(study, id))
}

/**
 * Records the results, and names the labs that are passed now.
 * @param began when the checks began, in ms since 1970
 * @returns whether it has told the learner what to do next
 */
const record = async (
  { context, open, study, labs: [lab, ...others] }: CheckSession,
  report: CheckReport,
  began: number
): Promise<boolean> => {
  if (await isOutdated(context.home, began)) return false
  const texts = context.messages.cli.check
  const passed = await noteResults(open, study, report, context.lab.command, context.job)
  // A challenge has an ending of its own.
  if (study.challenge) return true
  for (const { id, isKept } of context.json ? [] : passed) {
    context.print(context.paint('good', isKept ? texts.passedAndKept(id) : texts.passed(id)))
    if (!isInExam(study.course, id) && labToWorkOn(study, id).hasSheet)
      context.print(context.messages.challenge.offer(id))
    const cluster = study.progress.get(id)?.savedCluster
    if (cluster !== undefined) context.print(context.messages.rollback.savedCluster(cluster))
  }
  const owing = report.outcome === 'pass' ? report.labs.filter((result) => owesExperiments(study, result)) : []
  for (const { id } of context.json ? [] : owing) context.print(texts.owesExperiments(id))
  // Without the UI, the first check of a lab is the sign that the learner turns to it.
  if (lab && others.length === 0 && report.points === 0 && isBeforeWork(study, lab) && hasUnsavedWork(study))
    await keepStart(open, study, lab, context.lab.command, context.job)
  return owing.length > 0
}

/** The total of a lab would not fit the report of one check. */
const formatReport = (session: CheckSession, report: CheckReport): string => {
  const { context, labs, concealed, study, single, printed } = session
  const format = context.brief ? formatScreen : checkText
  const others = reportLabs(
    report.labs.filter(({ id }) => !concealed.some((lab) => lab.id === id)),
    report.durationMs
  )
  return [
    format(
      { ...context, printed, hasNoPoints: study.challenge !== undefined },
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

/** Outside a terminal, the line is progress on standard error, because the report has the whole lab. */
const printLab = ({ context, study, printed }: CheckSession, result: LabResult): void => {
  const line = formatLabLine(result, createPage(context, study.values))
  if (printed.has(line)) return
  printed.add(line)
  if (context.brief) context.print(line)
  else context.remark(line)
}

const checkOnce = async (session: CheckSession, options: Options): Promise<CheckReport> => {
  const { context, open, study, checker, labs } = session
  const texts = context.messages.cli.check
  const isConcealed = session.concealed.length > 0
  const asked = experimentsOf(session, options.experiments === true)
  // Which experiments have to wait would tell where the mistake of a repair is.
  const mustWait =
    asked &&
    isConcealed &&
    study.challenge?.kind === 'repair' &&
    isMistakeHidden(session, await checker.check(labs, { settle: forLearner, signal: context.job.signal }))
  const experiments = mustWait ? undefined : asked
  const finder = openDifferenceFinder(open, study, checker)
  const addWork = learnerReporterOf(context.home, study)
  const explain = async (report: CheckReport): Promise<CheckReport> => {
    const shown = narrow(session, report)
    if (session.concealed.length === labs.length) return shown
    const explained = await finder.explain(report, shown)
    const record = shown.outcome === 'pass' ? {} : await readShellRecord(open, checker)
    return concealReport(session.concealed, await addWork(explained, record))
  }
  /** In a terminal, the result is shown before the waiting, and once more only if it has changed. */
  let shown: CheckReport | undefined
  const onWait = async (sofar: CheckReport): Promise<void> => {
    if (context.brief && !context.json && shown === undefined) {
      shown = await explain(sofar)
      context.print(formatReport(session, shown))
    }
    const waiting = isConcealed
      ? context.messages.challenge.waiting
      : formatWaiting(context, sofar, forLearner.patience)
    if (waiting === undefined) return
    if (shown === undefined) context.remark(context.paint('accent', waiting))
    else context.job.report({ step: 'wait-for-checks', detail: waiting })
  }
  const began = Date.now()
  // With experiments, a lab is not done after its plain checks.
  const printsEachLab = labs.length > 1 && experiments === undefined && !context.json
  const onLab = printsEachLab ? (result: LabResult) => printLab(session, result) : undefined
  const checked = await checkForLearner(context.home, checker, labs, { ...context.job, experiments, onWait, onLab })
  await requireRunning(open, checked)
  const reviewed = session.single ? [] : labs.filter((lab) => !session.concealed.includes(lab))
  const report = await takeSecondLook(open, study, reviewed, await explain(checked), checker)
  if (!context.json && (shown === undefined || listOutcomes(shown) !== listOutcomes(report)))
    context.print(`${shown === undefined ? '' : '\n'}${formatReport(session, report)}`)
  let hasAdvice = await record(session, checked, began)
  for (const lab of labs) {
    const isNotBegun = report.labs.some(({ id, outcome }) => id === lab.id && outcome === 'not-yet')
    if (!isNotBegun || !(await lacksDefects(open, lab, context.job.signal))) continue
    context.remark(texts.otherCluster(lab.id))
    hasAdvice = true
  }
  const situation = { labs, study: session.single ? undefined : study, isOverloaded: isHostOverloaded() }
  const closing = context.json || hasAdvice || isConcealed ? undefined : formatClosing(context, report, situation)
  if (closing !== undefined)
    context.print(`\n${context.paint('accent', wrapText(closing, context.columns).join('\n'))}`)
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
  const addWork = learnerReporterOf(context.home, session.study)
  let before: ReadonlyMap<string, string> | undefined
  for (;;) {
    const began = Date.now()
    const whole = await checker.check(labs, { settle: false, signal })
    if (await hasSittingChanged(context.home, session.study)) throw environmentError('sitting-changed', {})
    const seen = whole.outcome === 'pass' ? {} : await readShellRecord(open, checker)
    const report = narrow(session, await addWork(whole, seen, began))
    const checks = report.labs.flatMap((lab) => lab.checks)
    const changed = checks.filter(({ id, outcome }) => before?.get(id) !== outcome)
    if (!context.json && before === undefined) {
      await requireRunning(open, whole)
      context.print(formatReport(session, report))
      if (report.outcome !== 'pass') context.print(paint('quiet', messages.cli.check.watching))
    } else if (!context.json) {
      for (const check of changed) {
        const { title, outcome } = check
        const cause =
          outcome === 'fail' && session.concealed.length === 0 ? `\n  ${summarizeFailure(check, context)}` : ''
        context.print(`${time.format(new Date())}  ${messages.check.outcomes[shownOutcome(check)]}  ${title}${cause}`)
      }
    }
    if (changed.length > 0) await record(session, whole, began)
    if (report.outcome === 'pass') return report
    before = new Map(checks.map(({ id, outcome }) => [id, outcome]))
    await pause(watchPause, signal)
  }
}
