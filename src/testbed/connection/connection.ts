import { internalError } from '../../base/errors.ts'
import type { Job, Report } from '../../base/job.ts'
import type { AttachableShell, TerminalSize } from '../../base/programs/terminal.ts'
import type { NodeName } from '../../base/topology.ts'
import type { LabResult, Remark } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { ExperimentCheck } from '../../course/schema/check.ts'
import { isHostOverloaded } from '../../engines/host-slowness.ts'
import type { Locale } from '../../i18n/messages.ts'
import { readPending } from '../../progress/store/pending.ts'
import { waitUntilSettled } from '../../progress/store/settling.ts'
import { getSlowness } from '../../progress/store/testbed.ts'
import { noteLabOpened, openStudy, requireLabAtHand } from '../../progress/study/study.ts'
import { type CheckedRun, openLearnerChecks } from '../actions/check.ts'
import { isBeforeWork, keepStart, lacksStart } from '../checking/lab-start.ts'
import type { ExperimentEvent } from '../experiment/events.ts'
import type { CommandLogger } from '../explaining/command-log.ts'
import type { FaultRun } from '../faults/fault-run.ts'
import type { FaultOrder } from '../faults/menu.ts'
import type { FaultReport } from '../faults/report.ts'
import { getServicePaths } from '../host-services/paths.ts'
import { readSlowness } from '../inspect/speed.ts'
import { LiveCluster } from '../live/live.ts'
import { openTestbed, type TestbedContext, withTestbed } from '../machines/session.ts'
import { openLearnerShell, startController } from '../machines/shell.ts'
import { findUnstockedNodes, providePackages } from '../solving/packages.ts'
import { InputGate } from './input-gate.ts'

/** A run of the checks of one lab has the steps that may follow it. */
export interface LabRun {
  /** The result has the causes of the failed checks. */
  readonly result: LabResult
  /** Records the run. @returns false if the controllers were replaced meanwhile */
  note(): Promise<boolean>
  /** Finds the remarks on a lab that has passed. Checks need not wait for the remarks. */
  findRemarks(): Promise<readonly Remark[]>
}

/**
 * This connection stays open for hours. Checks, experiments, shells and the live view share it. Its disposal waits until
 * a running experiment has restored the cluster, and until all faults are removed.
 */
export interface TestbedConnection extends AsyncDisposable {
  /** Marks a lab as opened, provides its packages, and saves its start until the work on the lab begins. */
  begin(lab: CourseLab, onSaving: (isSaving: boolean) => void, onProgress?: Report): Promise<void>
  /** Runs the checks of a lab once. After a rollback, `onProgress` gets the services that the checks wait for. */
  check(lab: CourseLab, locale: Locale, signal: AbortSignal, onProgress?: Report): Promise<LabRun>
  /**
   * Runs the checks of a lab with one experiment, after the experiments that it needs. Experiments disturb the cluster
   * and restore it, also when the signal aborts. @param passed experiments that are known to pass, and do not run again
   */
  experiment(
    lab: CourseLab,
    check: ExperimentCheck,
    locale: Locale,
    signal: AbortSignal,
    onEvent: (event: ExperimentEvent) => void,
    passed?: readonly string[]
  ): Promise<LabRun>
  /** Opens a login shell, with `environment` added to its variables. `switchesOn` first starts the controller. */
  openShell(
    node: NodeName,
    size: TerminalSize,
    environment?: Readonly<Record<string, string>>,
    switchesOn?: boolean
  ): Promise<AttachableShell>
  /** The command log is read anew with each run of the checks. */
  readonly commandLog: Pick<CommandLogger, 'note' | 'subscribe' | 'getState'>
  /** The state of the cluster is updated every second. */
  readonly live: Pick<LiveCluster, 'subscribe' | 'getState' | 'setShown' | 'setLabRows' | 'askNow'>
  /** Saves an undo point for the learner's own faults. `onReport` gets each change that follows them. */
  beginFaults(first: FaultOrder, job: Job, onReport: (report: FaultReport) => void): Promise<FaultRun>
}

/** Connects to the testbed. `job.report` gets the progress, such as that of an interrupted restore. */
export const connectTestbed = async (
  context: TestbedContext,
  courseFolder: string,
  job: Job
): Promise<TestbedConnection> => {
  const { home } = context
  const silent: Job = { ...job, report: () => undefined }
  const opened = await openTestbed(context, 'to-read', job)
  const open = { ...opened, slowness: getSlowness(opened) }
  const { controllers, manifest } = open
  const study = await openStudy(home, courseFolder)
  const checks = openLearnerChecks({ ...context, courseFolder }, open, study, silent)
  const { commandLog } = checks

  /** Checks run one after another, because they share the channels to the controllers. */
  let lastCheck: Promise<unknown> = Promise.resolve()
  const inTurn = <Result>(check: () => Promise<Result>): Promise<Result> => {
    const next = lastCheck.then(async () => {
      // The speed of a laptop changes while the UI is open: with its battery, and with other programs.
      open.slowness = await readSlowness(open)
      return check()
    })
    lastCheck = next.catch(() => undefined)
    return next
  }
  let experiment: Promise<unknown> = Promise.resolve()
  let faultRun: Promise<FaultRun | undefined> | undefined

  /** This work may save a snapshot. The controllers are frozen meanwhile, and run no shell or check. */
  let saving: Promise<unknown> = Promise.resolve()
  const maySave = <Result>(work: Promise<Result>): Promise<Result> => {
    saving = Promise.allSettled([saving, work])
    return work
  }

  const explainRun = async (lab: CourseLab, run: CheckedRun): Promise<LabRun> => {
    const report = await checks.explain(run)
    const result = report.labs.find(({ id }) => id === lab.id)
    if (result === undefined) throw internalError(`no result for the lab ${lab.id}`)
    return {
      result,
      note: async () => (await maySave(checks.note(run))) !== undefined,
      findRemarks: async () => (await checks.review([lab], report)).labs.flatMap(({ remarks = [] }) => remarks)
    }
  }

  const keys = new InputGate()
  const closing = new AbortController()
  const live = new LiveCluster({
    controllers,
    slowness: manifest.slowness,
    fencing: getServicePaths(home).fencing,
    pager: home.pager,
    activity: home.activity,
    isOverloaded: isHostOverloaded,
    isSaving: async () => (await readPending(home))?.action === 'save'
  })
  void live.run(closing.signal)
  return {
    live,
    commandLog,
    begin: (lab, onSaving, report = silent.report) => {
      const reading = openStudy(home, courseFolder)
      const beginning = reading.then(async (current) => {
        requireLabAtHand(current, lab.id)
        await noteLabOpened(home, current, lab)
        const shown: Job = { report, signal: AbortSignal.any([job.signal, closing.signal]) }
        if ((await findUnstockedNodes(controllers, lab)).length > 0)
          await withTestbed(context, 'exclusively', shown, (locked) => providePackages(locked, lab, shown))
        if (!isBeforeWork(current, lab)) return
        // Only a start that is missing makes the shells wait for the services.
        if (lacksStart(current, lab)) await waitUntilSettled(home, shown)
        await keepStart(open, current, lab, context.command, { ...job, report: () => onSaving(true) })
        onSaving(false)
      })
      // The shells wait from this moment on, so that the start of the lab cannot hold work on the lab.
      const savingStart = reading.then((current) => (isBeforeWork(current, lab) ? beginning : undefined))
      keys.holdUntil(maySave(savingStart))
      return beginning
    },
    check: async (lab, locale, signal, report = silent.report) => {
      await waitUntilSettled(home, { report, signal })
      const run = await inTurn(async () => {
        const checked = await checks.run([lab], { locale, signal })
        await commandLog.read(checks.checkerIn(locale))
        return checked
      })
      live.damage.request()
      return explainRun(lab, run)
    },
    experiment: async (lab, asked, locale, signal, onEvent, passed = []) => {
      await saving
      const experiments = { only: [asked.id], passed, onEvent }
      const running = inTurn(() => checks.run([lab], { locale, signal, waits: true, experiments }))
      experiment = running.catch(() => undefined)
      return explainRun(lab, await running)
    },
    beginFaults: async (first, own, onReport) => {
      await Promise.all([saving, lastCheck])
      const { beginFaultRun } = await import('../faults/fault-run.ts')
      const beginning = maySave(beginFaultRun({ ...context, courseFolder }, first, { live, onReport }, own))
      faultRun = beginning.catch(() => undefined)
      return beginning
    },
    openShell: async (node, size, environment, switchesOn) => {
      await saving
      if (switchesOn)
        await startController(context, node, { ...silent, signal: AbortSignal.any([job.signal, closing.signal]) })
      const shell = await openLearnerShell(open, node, size, environment)
      return { ...shell, write: (data) => keys.pass(() => shell.write(data)) }
    },
    [Symbol.asyncDispose]: async () => {
      closing.abort()
      await experiment
      await (await faultRun)?.end({ ...silent, signal: closing.signal }).catch(() => undefined)
      await commandLog.written()
      checks[Symbol.dispose]()
      await open[Symbol.asyncDispose]()
    }
  }
}
