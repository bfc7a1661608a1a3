import { internalError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { FailureStep } from '../../checks/outages/steps.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { openStudy } from '../../progress/study/study.ts'
import { drawEvidence, drawRequests } from '../../render/picture/failure.ts'
import { drawPicture } from '../../render/picture/picture.ts'
import { fitExactly } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { connectTestbed } from '../../testbed/connection/connection.ts'
import type { FaultRun } from '../../testbed/faults/fault-run.ts'
import { listFaults, parseFaultOrder, requireFreeHelp } from '../../testbed/faults/menu.ts'
import { describeResult, type FaultReport, getTimeSinceFault, viewRequests } from '../../testbed/faults/report.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { formatComparison, summarizeMeasurement } from '../output/measurements.ts'
import { formatTable } from '../output/table.ts'

/** The slowest reaction to a fault, a failed call of a BMC, comes within this time, in milliseconds. */
const quietTime = 12_000
const watchLimit = 120_000

/** The time before each sentence takes this number of columns. */
const timeWidth = 11

/** A picture at every step would scroll the steps away, so only the first reaction and the last step get a picture. */
const hasReacted = ({ picture: { nodes } }: FailureStep): boolean =>
  nodes.some(
    ({ vote, services = {} }) =>
      vote?.verdict === 'no-quorum' ||
      Object.values(services).some((state) => state === 'unclean' || state === 'hangs' || state === 'down')
  )

/** Waits until the cluster has healed itself, or has stopped changing. */
const watchCluster = async (
  faultRun: FaultRun,
  readReport: () => FaultReport | undefined,
  { signal, report }: Job
): Promise<void> => {
  let [count, changedAt] = [0, Date.now()]
  const hasSettled = async (): Promise<true | undefined> => {
    const { steps = [], state } = readReport() ?? {}
    if (steps.length !== count) [count, changedAt] = [steps.length, Date.now()]
    const isWaiting = state?.unfenceable.length === 0 && state.picture.nodes.some((node) => node.isBeingFenced)
    return faultRun.hasHealed || (!isWaiting && Date.now() - changedAt > quietTime) || undefined
  }
  report({ step: 'watch-cluster' })
  await waitFor(hasSettled, { limit: watchLimit, interval: 200, signal })
}

/** Makes a function that prints the steps of a report that it has not printed yet. */
const createStepPrinter = (context: CliContext): ((report: FaultReport) => void) => {
  const { messages, locale, paint, columns } = context
  let printedCount = 0
  let drawn: FailureStep | undefined
  const printPicture = (step: FailureStep | undefined): void => {
    if (step === undefined || step === drawn) return
    drawn = step
    const rows = drawPicture(step.picture, { columns }, messages, paint).map((row) => row.trimEnd())
    context.print(`\n${rows.join('\n')}\n`)
  }
  return (report) => {
    for (const step of report.steps.slice(printedCount)) {
      if (step.action === 'repair') printPicture(report.steps[printedCount - 1])
      const width = columns - timeWidth
      const rows = [
        ...wrapText(step.text[locale], width),
        ...(step.evidence ? drawEvidence(step.evidence, Infinity, paint) : [])
      ]
      const time = paint('quiet', fitExactly(messages.drill.time(getTimeSinceFault(report, step)), timeWidth))
      context.print(time + rows.join(`\n${' '.repeat(timeWidth)}`))
      if (drawn === undefined && hasReacted(step)) printPicture(step)
      printedCount += 1
    }
  }
}

const printResult = (context: CliContext, report: FaultReport): void => {
  const { measurement, before } = report
  const requests = viewRequests(report, report.timeline.marks.fault ?? 0, context)
  const parts = [
    requests ? drawRequests(requests, context.columns, context.paint) : [],
    requests && measurement ? formatComparison(context, before ? [measurement, before] : [measurement]) : [],
    wrapText(describeResult(report, 'inCli', context), context.columns)
  ]
  context.print(parts.flatMap((rows) => (rows.length === 0 ? [] : ['', ...rows])).join('\n'))
}

/** Runs `quorate fault [FAULT] [VICTIM]`, which causes a fault, prints the consequences, and removes the fault. */
export const run: CommandHandler<[string | undefined, string | undefined]> = async (context, id, victim) => {
  const { home, courseFolder, messages, locale, paint, job, json } = context
  const study = await openStudy(home, courseFolder)
  requireFreeHelp(study)
  const faults = listFaults(study.course)
  if (id === undefined) {
    const listed = faults.map(({ id: name, title, hasVictim }) => ({ id: name, title: title[locale], hasVictim }))
    const table = formatTable(listed.map((fault) => [paint('accent', fault.id), fault.title]))
    if (json) context.printJson({ faults: listed })
    else context.print([...table, '', messages.faults.usage].join('\n'))
    return 0
  }
  const order = parseFaultOrder(faults, id, victim)
  const printSteps = createStepPrinter(context)
  let latest: FaultReport | undefined
  await using connection = await connectTestbed(context.lab, courseFolder, job)
  connection.live.setShown(true)
  const faultRun = await connection.beginFaults(order, job, (report) => {
    latest = report
    if (!json) printSteps(report)
  })
  await faultRun.cause(order, job)
  await watchCluster(faultRun, () => latest, job)
  const report = await faultRun.end(job)
  if (report === undefined) throw internalError('a fault without a report')
  const { measurement, before, hasRecovered } = report
  if (json)
    context.printJson({
      fault: id,
      steps: report.steps.map((step) => ({
        ms: getTimeSinceFault(report, step),
        text: step.text[locale],
        picture: step.picture,
        evidence: step.evidence
      })),
      ...(measurement && summarizeMeasurement(measurement)),
      before: before && summarizeMeasurement(before),
      hasRecovered,
      snapshot: faultRun.undoPoint
    })
  else printResult(context, report)
  return hasRecovered ? 0 : 1
}
