import { stripControl } from '../../base/text/control.ts'
import { sumPresentTotal } from '../../progress/score/total.ts'
import { describeWorkspaces, summarizeWorkspaces } from '../../progress/study/overview.ts'
import { openStudy } from '../../progress/study/study.ts'
import type { HostServices } from '../../testbed/host-services/host-services.ts'
import { findLostTestbeds } from '../../testbed/machines/lost.ts'
import { describeLostTestbed, summarizeLostTestbed } from '../../testbed/machines/lost-text.ts'
import { readTestbedStatus, type StatusDocument, type TestbedStatus } from '../../testbed/machines/status.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { remarkOnInterruption } from '../machines/interruptions.ts'
import { formatTable } from '../output/table.ts'

/** Runs `quorate status`, which shows the engine, controllers, addresses, snapshots and services of the lab host. */
export const run: CommandHandler<[]> = async (context) => {
  await remarkOnInterruption(context)
  const [status, lost, study] = await Promise.all([
    readTestbedStatus(context.lab),
    findLostTestbeds(context.lab),
    // The state of the machines is needed most when the course or the journal cannot be read.
    openStudy(context.home, context.courseFolder).catch(() => undefined)
  ])
  if (context.json)
    context.printJson({
      ...status.document,
      workspaces: study && summarizeWorkspaces(study),
      ...(lost.length > 0 && { lost: lost.map(summarizeLostTestbed) })
    })
  else {
    context.print(statusText(context, status))
    if (study)
      context.print(
        [
          context.messages.workspace.total(sumPresentTotal(study.whole)),
          ...describeWorkspaces(study, context.messages)
        ].join('\n')
      )
    for (const { message, fix } of lost.map((lab) => describeLostTestbed(lab, context.messages)))
      context.print(`${context.paint('warning', message)}\n${fix}`)
  }
  return 0
}

/** The text shows this number of power actions. `--json` has all actions. */
const shownActions = 6

const servicesLine = ({ messages, paint }: CliContext, { services }: StatusDocument): string => {
  const texts = messages.cli.status
  const tone = { running: 'good', starting: 'quiet', stopped: 'quiet', waiting: 'warning', blocked: 'bad' } as const
  const painted = (state: HostServices['time']): string => paint(tone[state], texts.serviceStates[state])
  const { time, bmc, pager, store, strip } = services
  return texts.services(painted(time), painted(bmc), painted(pager), painted(store), painted(strip))
}

const fencingLines = ({ messages, locale, paint }: CliContext, { fencing }: StatusDocument): string[] => {
  const texts = messages.cli.status
  const shown = fencing.slice(-shownActions)
  if (shown.length === 0) return []
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'medium' })
  return [
    texts.fencing(shown.length),
    ...formatTable(
      shown.map(({ at, controller, action, by, outcome }) => [
        `  ${time.format(new Date(at))}`,
        controller,
        action,
        texts.fencedBy(stripControl(by)),
        paint(outcome === 'done' ? 'quiet' : 'warning', texts.fencingOutcomes[outcome])
      ])
    )
  ]
}

const statusText = (context: CliContext, { document, pending }: TestbedStatus): string => {
  const { messages, paint } = context
  const texts = messages.cli.status
  const tone = {
    running: 'good',
    stopped: 'quiet',
    frozen: 'warning',
    absent: 'quiet',
    unknown: 'warning',
    partial: 'warning'
  } as const
  const lines = [
    `${texts.lab}${paint(tone[document.lab], texts.labStates[document.lab])} (${document.engine}, Debian ${document.release})`,
    ...formatTable(
      document.nodes.map((node) => [
        `  ${node.name}`,
        paint(tone[node.state], messages.engine.states[node.state]),
        node.addresses.map((address) => stripControl(address)).join(' ')
      ])
    )
  ]
  if (document.snapshots.length > 0) {
    lines.push(`${texts.snapshots}${document.snapshots.map(({ name }) => name).join(', ')}`)
  }
  if (document.lab !== 'absent') lines.push(servicesLine(context, document))
  lines.push(...fencingLines(context, document))
  if (pending !== undefined) lines.push(paint('warning', texts.pending(pending)))
  if (document.lab !== 'running') lines.push(texts.next)
  return lines.join('\n')
}
