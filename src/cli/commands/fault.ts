import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { openStudy } from '../../progress/study/study.ts'
import { drawPicture } from '../../render/picture/picture.ts'
import { listNodes } from '../../render/picture/state.ts'
import { fitExactly } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { connectTestbed } from '../../testbed/connection/connection.ts'
import type { FaultRun } from '../../testbed/faults/fault-run.ts'
import { listFaults, parseFaultOrder, requireFreeHelp } from '../../testbed/faults/menu.ts'
import { describeMoment, type Moment } from '../../testbed/faults/moments.ts'
import type { FaultReport } from '../../testbed/faults/observer.ts'
import type { CommandHandler } from '../context.ts'
import { formatTable } from '../output/table.ts'

/** The slowest reaction to a fault, a failed call of a BMC, comes within this time, in milliseconds. */
const quietTime = 12_000
const watchLimit = 120_000

/** The time before each sentence takes this number of columns. */
const timeWidth = 11

/** A picture at every step would scroll the steps away, so only the first reaction and the last step get a picture. */
const hasReacted = ({ state: { picture, troubles } }: Moment): boolean =>
  troubles.length > 0 || picture.sides.some(({ votes }) => votes < nodeNames.length)

/** Waits until the cluster has healed itself, or has stopped changing. */
const watchCluster = async (
  faultRun: FaultRun,
  readReport: () => FaultReport | undefined,
  { signal, report }: Job
): Promise<void> => {
  let [count, changedAt] = [0, Date.now()]
  const hasSettled = async (): Promise<true | undefined> => {
    const { moments = [], present: state } = readReport() ?? {}
    if (moments.length !== count) [count, changedAt] = [moments.length, Date.now()]
    const isWaiting = state?.unfenceable.length === 0 && listNodes(state.picture).some((node) => node.isBeingFenced)
    return faultRun.hasHealed || (!isWaiting && Date.now() - changedAt > quietTime) || undefined
  }
  report({ step: 'watch-cluster' })
  await waitFor(hasSettled, { limit: watchLimit, interval: 200, signal })
}

/** Runs `quorate fault [FAULT] [VICTIM]`, which causes a fault, prints the consequences, and removes the fault. */
export const run: CommandHandler<[string | undefined, string | undefined]> = async (context, id, victim) => {
  const { home, courseFolder, messages, paint, job, json } = context
  const words = messages.faults
  const study = await openStudy(home, courseFolder)
  requireFreeHelp(study)
  const faults = listFaults(study.course, context)
  if (id === undefined) {
    if (json)
      context.printJson({ faults: faults.map(({ id: name, title, hasVictim }) => ({ id: name, title, hasVictim })) })
    else
      context.print(
        [...formatTable(faults.map((fault) => [paint('accent', fault.id), fault.title])), '', words.usage].join('\n')
      )
    return 0
  }
  const order = parseFaultOrder(faults, id, victim)
  let report: FaultReport | undefined
  let drawn: Moment | undefined
  const printPicture = (moment: Moment | undefined): void => {
    if (moment === undefined || moment === drawn) return
    drawn = moment
    context.print(
      `\n${drawPicture(moment.state.picture, messages, paint)
        .map((row) => row.trimEnd())
        .join('\n')}\n`
    )
  }
  const printNews = (next: FaultReport): void => {
    const [before, moment] = [report?.moments.at(-1), next.moments.at(-1)]
    report = next
    if (json || moment === undefined || moment === before) return
    if (moment.action === 'repair') printPicture(before)
    const rows = wrapText(describeMoment(next.moments, next.moments.length - 1, context), context.columns - timeWidth)
    const time = paint('quiet', fitExactly(messages.drill.time(moment.at), timeWidth))
    context.print(time + rows.join(`\n${' '.repeat(timeWidth)}`))
    if (drawn === undefined && hasReacted(moment)) printPicture(moment)
  }
  await using connection = await connectTestbed(context.lab, courseFolder, job)
  connection.live.setShown(true)
  const faultRun = await connection.beginFaults(order, job, printNews)
  await faultRun.cause(order, job)
  await watchCluster(faultRun, () => report, job)
  const { moments, outage, hasRecovered } = await faultRun.end(job)
  if (json) {
    const steps = moments.map(({ at, state }, index) => ({
      ms: at,
      text: describeMoment(moments, index, context),
      picture: state.picture
    }))
    context.printJson({ fault: id, steps, outageMs: outage?.ms, hasRecovered, snapshot: faultRun.undoPoint })
  } else {
    const end = [outage ? words.outage(outage) : [], hasRecovered ? words.recovered : words.notRecovered.inCli].flat()
    context.print(`\n${wrapText(messages.cli.sentences(end), context.columns).join('\n')}`)
  }
  return hasRecovered ? 0 : 1
}
