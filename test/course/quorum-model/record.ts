// Records what real Corosync and Pacemaker do in each case of the model, into test/fixtures/quorum-model.
//
//   QUORATE_HOME=FOLDER node test/course/quorum-model/record.ts [CASE…]     after `npm run build` and `quorate up` in that folder

import { writeFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { Checkpoints } from '../../../src/authoring/proofs/checkpoints.ts'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { listNeededLabs } from '../../../src/course/course.ts'
import { builtInFolder } from '../../../src/course/load/built-in.ts'
import { openEngine } from '../../../src/engines/open.ts'
import { writeDeadBmcs } from '../../../src/progress/store/drill.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { openStudy, requireCourseLab } from '../../../src/progress/study/study.ts'
import { withTestbed } from '../../../src/testbed/machines/session.ts'
import { runText } from '../../../src/testbed/solving/run-script.ts'
import { waitUntilLabs } from '../../../src/testbed/workspace/prepare.ts'
import { programFile } from '../../tools/program.ts'
import { cases, fileOf, type RealCase, type RealEvent, repairCase } from './cases.ts'

const home = locateHome(process.env)
const study = await openStudy(home, builtInFolder)
const lab = requireCourseLab(study.course, 'pacemaker')
const job = { report: () => undefined, signal: new AbortController().signal }

/** The model's cluster: a fenced machine stays off, and controller1 has the VIP. */
const prepareScript = ({ policy, fencing }: RealCase): string => `set -e
crm configure property no-quorum-policy=${policy} stonith-enabled=${fencing} stonith-action=off
crm_resource --locate --resource vip | grep -q controller1 || crm_resource --resource vip --move --node controller1
crm_resource --wait --timeout=60; crm_resource --resource vip --clear; crm_resource --wait --timeout=60
ip address show to {{vip}} | grep -q .`

const cutScript = `nft 'table inet cut {
  chain incoming { type filter hook input priority -10; udp dport 5405-5412 drop; }
  chain outgoing { type filter hook output priority -10; udp dport 5405-5412 drop; }
}'`

const lookScript = `echo "$(corosync-quorumtool -s | awk '/^Total votes/ { print $3 }'),$(ip address show to ${study.values['vip']} | grep -c inet),$(
  timeout 1 crm_mon -1 2>/dev/null | grep -c 'off of controller1 .* failed')"`

/** A case is over after so many seconds without an event. */
const quietSeconds = 30

const watch = async ({ controllers }: Testbed, holders: readonly number[]): Promise<readonly RealEvent[]> => {
  const began = performance.now()
  const seconds = (): number => Math.round((performance.now() - began) / 100) / 10
  const events: RealEvent[] = []
  const isOver = (): boolean => seconds() > (events.at(-1)?.seconds ?? 0) + quietSeconds
  const note = (kind: RealEvent['kind'], node: number): void => void events.push({ seconds: seconds(), kind, node })
  const noteOnce = (kind: RealEvent['kind'], node: number): void => {
    if (!events.some((event) => event.kind === kind)) note(kind, node)
  }
  const watchNode = async (name: NodeName, index: number): Promise<void> => {
    let heldVip = holders.includes(index + 1)
    for (; !isOver(); await setTimeout(100)) {
      const state = await controllers.stateOf(name).catch(() => undefined)
      if (state === 'stopped') return note('fenced', index + 1)
      if (state !== 'running') continue
      const answer = await controllers
        .exec(name, ['bash', '-c', lookScript], { signal: AbortSignal.timeout(3000) })
        .catch(() => undefined)
      const [, votes, addresses, failures] = /^(\d),(\d),(\d+)$/m.exec(answer?.stdout ?? '') ?? []
      if (votes === undefined) continue
      if (votes !== '3') noteOnce('count', index + 1)
      if (failures !== '0') noteOnce('fence-failed', 1)
      if ((addresses !== '0') !== heldVip) note(heldVip ? 'release' : 'take', index + 1)
      heldVip = addresses !== '0'
    }
  }
  await Promise.all(nodeNames.map(watchNode))
  return events
}

const context = { home, courseFolder: builtInFolder, program: programFile, command: 'record', engine: undefined }
await withTestbed({ ...context, connect: (kind) => openEngine(kind, home) }, 'exclusively', job, async (first) => {
  const points = new Checkpoints({ open: first, study, locale: 'en', job, records: false }, () => undefined)
  const wanted = process.argv.slice(2)
  for (const real of [...cases, repairCase].filter(({ name }) => wanted.length === 0 || wanted.includes(name))) {
    await writeDeadBmcs(home, [])
    await points.reach([...listNeededLabs(study.course, lab), lab])
    const { open } = points.contextFor(lab)
    const run = (script: string) => runText(open, real.name, script, ['controller1'], study.values, job.signal)
    if (!(await waitUntilLabs('right', open, [lab], study.values, job))) throw new Error('pacemaker does not pass')
    await run(prepareScript(real))
    const { stdout } = await open.controllers.exec('controller1', ['dpkg-query', '-W', 'corosync', 'pacemaker'])
    if (real.fault === 'dead-bmc') await writeDeadBmcs(home, ['controller1'])
    await (real.fault === 'hang' ? open.controllers.freeze(['controller1']) : run(cutScript))
    let events = await watch(open, [1])
    if (real === repairCase) {
      await run('nft delete table inet cut')
      events = await watch(open, [1, ...events.flatMap(({ kind, node }) => (kind === 'take' ? node : []))])
    }
    writeFileSync(fileOf(real), `${JSON.stringify({ packages: stdout.trim().split('\n'), events }, null, 2)}\n`)
    process.stdout.write(`${real.name}: ${events.map(({ kind, node }) => `${kind} ${node}`).join(', ')}\n`)
    if ((await open.controllers.stateOf('controller1')) === 'frozen') await open.controllers.thaw(['controller1'])
  }
  await writeDeadBmcs(home, [])
})
process.exit(0)
