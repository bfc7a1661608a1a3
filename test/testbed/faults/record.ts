// Causes one fault of the menu on real controllers, and records every answer of the live view into test/fixtures/faults.
// It prints the steps, and holds each frame against the invariants.
//
//   QUORATE_HOME=FOLDER node test/testbed/faults/record.ts NAME FAULT [VICTIM]    after `npm run build`, with solved labs

import { mkdirSync, writeFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { brotliCompressSync, constants } from 'node:zlib'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { builtInFolder } from '../../../src/course/load/built-in.ts'
import type { Channel } from '../../../src/engines/engine.ts'
import { isHostOverloaded } from '../../../src/engines/host-slowness.ts'
import { openEngine } from '../../../src/engines/open.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { getSlowness } from '../../../src/progress/store/testbed.ts'
import { waitFor } from '../../../src/progress/store/wait.ts'
import { openStudy } from '../../../src/progress/study/study.ts'
import { beginFaultRun } from '../../../src/testbed/faults/fault-run.ts'
import { listFaults, parseFaultOrder } from '../../../src/testbed/faults/menu.ts'
import { type FaultReport, getTimeSinceFault } from '../../../src/testbed/faults/report.ts'
import { getServicePaths } from '../../../src/testbed/host-services/paths.ts'
import { getNodeName } from '../../../src/testbed/live/cluster-state.ts'
import { LiveCluster } from '../../../src/testbed/live/live.ts'
import { openTestbed } from '../../../src/testbed/machines/session.ts'
import { listViolations, type Truth } from '../../render/picture/invariants.ts'
import { programFile } from '../../tools/program.ts'
import { type Entry, type FaultRecording, recordingsFolder } from './recordings.ts'

const [name = '', fault = '', victim] = process.argv.slice(2)
const home = locateHome(process.env)
const job = { report: () => undefined, signal: new AbortController().signal }
const context = {
  ...{ home, courseFolder: builtInFolder, program: programFile, command: 'record', engine: undefined },
  connect: (kind: Parameters<typeof openEngine>[0]) => openEngine(kind, home)
}
const order = parseFaultOrder(listFaults((await openStudy(home, builtInFolder)).course), fault, victim)
const open = await openTestbed(context, 'to-read', job)
const { controllers } = open

const say = (line: string): void => void process.stdout.write(`${line}\n`)

const entries: Entry[] = []
const lastNotes = new Map<string, unknown>()
const noteIfNew = (source: string, entry: Omit<Entry, 'at'> | undefined): void => {
  if (entry && !isDeepStrictEqual(lastNotes.get(source), entry)) entries.push({ ...entry, at: Date.now() } as Entry)
  lastNotes.set(source, entry)
}

const openChannel = async (node: NodeName): Promise<Channel> => {
  const channel = await controllers.openChannel(node)
  const ask: Channel['ask'] = async (...call) => {
    const asked = Date.now()
    const answer = await channel.ask(...call)
    if (answer.kind === 'output' && /^\w+ begin machine/.test(answer.text)) {
      // One nonce for all answers lets the file be small.
      const output = answer.text.replaceAll(answer.text.split(' ')[0] ?? '', 'nonce')
      entries.push({ at: Date.now(), node, asked, output, isOverloaded: isHostOverloaded() })
    }
    return answer
  }
  return { ask, [Symbol.dispose]: () => channel[Symbol.dispose]() }
}
const live = new LiveCluster({
  controllers: { identity: controllers.identity, inspect: () => controllers.inspect(), openChannel },
  slowness: getSlowness(open),
  isOverloaded: isHostOverloaded,
  fencing: getServicePaths(home).fencing,
  pager: home.pager
})
live.subscribe(() => {
  for (const node of nodeNames) {
    const seen = live.getState().nodes[node]
    noteIfNew(node, seen.kind === 'silent' ? { node, silence: { ...seen, sample: undefined } } : undefined)
  }
})
live.setShown(true)
void live.run(job.signal)

const { stdout: quorum } = await controllers.exec('controller1', ['corosync-quorumtool', '-s'])
const [needed = 0, expected = 0] = ['Quorum', 'Expected votes'].map((key) =>
  Number(new RegExp(`^${key}: +(\\d+)`, 'm').exec(quorum)?.[1])
)
const truth: Truth = { votes: expected > 1 ? { needed, expected } : undefined, mayBeCut: fault === 'cut-off' }
const quotes: FaultRecording['quotes'][number][] = []
const counts = { frames: 0, violations: 0, steps: 0, lastStepAt: Date.now() }

const onReport = (report: FaultReport): void => {
  const { picture, votingSystem } = report.state
  const listNodes = (has: (node: (typeof picture.nodes)[number]) => boolean) =>
    picture.nodes.filter(has).map(getNodeName)
  const known = {
    votingSystem,
    hasVip: picture.vip !== undefined,
    frozen: listNodes(({ state }) => state === 'hung'),
    deadBmcs: listNodes(({ hasDeadBmc }) => hasDeadBmc),
    areUsersServed: picture.users && picture.users !== 'unserved'
  }
  noteIfNew('host', { known, fencing: live.getState().fencing })
  const violations = listViolations(report.present.picture, report.present.text.en, truth)
  counts.frames += 1
  counts.violations += violations.length
  if (violations.length > 0) say(`VIOLATION: ${violations.join('; ')}`)
  for (const step of report.steps.slice(counts.steps)) {
    Object.assign(counts, { steps: counts.steps + 1, lastStepAt: Date.now() })
    say(`${(getTimeSinceFault(report, step) / 1000).toFixed(1).padStart(6)}  ${step.text.en}`)
    const { evidence } = step
    if (evidence === undefined) continue
    void controllers
      .exec(getNodeName({ number: evidence.node }), ['bash', '-c', evidence.command], {
        signal: AbortSignal.timeout(5000)
      })
      .then(
        ({ stdout: output }) => quotes.push({ ...evidence, output }),
        () => undefined
      )
  }
}

/** A fault lasts until the cluster has healed itself, or has been quiet for this many milliseconds. */
const quietTime = 14_000

const faultRun = await beginFaultRun(context, order, { live, onReport }, job)
await faultRun.cause(order, job)
const hasSettled = async () => faultRun.hasHealed || Date.now() - counts.lastStepAt > quietTime || undefined
await waitFor(hasSettled, { limit: 120_000, interval: 200, signal: job.signal })
const report = await faultRun.end(job)
const recording: FaultRecording = { topology: controllers.identity.topology, truth, entries, quotes }
const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 }
mkdirSync(recordingsFolder, { recursive: true })
writeFileSync(`${recordingsFolder}/${name}.json.br`, brotliCompressSync(JSON.stringify(recording), { params }))
say(`${name}: ${counts.frames} frames, ${counts.violations} violations, recovered: ${report?.hasRecovered}`)
process.exit(0)
