import { stripControl } from '../../base/text/control.ts'
import { buildTopology, hostPorts } from '../../base/topology.ts'
import { removeFile } from '../../progress/store/files.ts'
import { ensureHostServices, readHostServices } from '../../testbed/host-services/host-services.ts'
import { isOpen, type Page, readPager } from '../../testbed/host-services/pager.ts'
import { requireManifest } from '../../testbed/machines/require-manifest.ts'
import type { CommandHandler } from '../context.ts'
import { formatTable } from '../output/table.ts'

/** The text shows this number of resolved pages. `--json` has all pages. */
const shownResolved = 10

/** Runs `quorate pager`, which shows the pages that the learner's monitoring has sent. */
export const run: CommandHandler<[{ readonly clear?: boolean }]> = async (context, { clear }) => {
  const { home, messages, paint, locale } = context
  const manifest = await requireManifest(context.lab)
  await ensureHostServices(home, manifest.id, context.lab.program)
  if (clear) await removeFile(home.pager)
  const [pager, { pager: state }] = await Promise.all([readPager(home.pager), readHostServices(home)])
  const address = `http://${buildTopology(manifest.prefix).labHost}:${hostPorts.pager}/page`
  if (context.json) {
    context.printJson({ address, state, ...pager })
    return 0
  }
  const texts = messages.cli.pager
  const { pages, heartbeat, refusal } = pager
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'short', timeStyle: 'medium' })
  const seconds = (from: number, to = Date.now()): number => Math.round((to - from) / 1000)
  const rowOf = ({ openedAt, resolvedAt, severity, what }: Page): readonly string[] => [
    time.format(openedAt),
    resolvedAt === undefined ? paint('bad', texts.open) : paint('quiet', texts.resolved(seconds(openedAt, resolvedAt))),
    stripControl(severity),
    stripControl(what)
  ]
  const shown = [...pages.filter((page) => !isOpen(page)).slice(-shownResolved), ...pages.filter(isOpen)]
  const lines = [
    texts.address(address, messages.cli.status.serviceStates[state]),
    heartbeat === undefined ? texts.noHeartbeat : texts.heartbeat(seconds(heartbeat.at), stripControl(heartbeat.by)),
    ...(refusal === undefined ? [] : [paint('warning', texts.refused(stripControl(refusal)))]),
    ...(shown.length === 0 ? [texts.none] : formatTable(shown.map(rowOf)))
  ]
  context.print(lines.join('\n'))
  return 0
}
