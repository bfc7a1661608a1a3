import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import type { CheckReport, Outcome } from '../../../src/checks/judge/outcome.ts'
import { listDifferences } from '../../../src/grading/submission/error-output.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity, type TestbedManifest } from '../../../src/progress/store/manifest.ts'
import { getPassedSetupsFile } from '../../../src/progress/store/passed-setups.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { openStudy } from '../../../src/progress/study/study.ts'
import { openDifferenceFinder } from '../../../src/testbed/explaining/differences.ts'
import { Machines } from '../refusing.ts'

const check = 'memcached.token-servers'
const path = '/etc/nova/nova.conf'

let home: Home
let manifest: TestbedManifest
let files: Record<NodeName, string>
let rules: Partial<Record<NodeName, string>>
let asked: number
/** The output of the systems on each controller. */
let systems: string

beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-differences-')) })
  manifest = createManifest('lxd', '10.77')
  files = { controller1: 'a = 1', controller2: 'a = 1', controller3: 'a = 1' }
  rules = {}
  asked = 0
  systems = ''
})
afterEach(() => rm(home.folder, { recursive: true, force: true }))

const hex = (text: string): string => Buffer.from(text).toString('hex')

/** Controllers that describe themselves by `files`. */
const lab = (): Testbed => {
  const bound = new Machines().bound(getTestbedIdentity(manifest))
  const controllers = {
    ...bound,
    openChannel: async (node: NodeName) => ({
      ask: async (script: string) => {
        if (!script.includes(' -- --all ')) return { kind: 'output', text: systems } as const
        asked += 1
        return {
          kind: 'output',
          text: `file ${hex(path)} ${hex('640 root:nova')} ${hex(files[node])}\nfirewall ${hex(rules[node] ?? '')}\n`
        } as const
      },
      [Symbol.dispose]: () => undefined
    })
  }
  return { home, manifest, controllers }
}

const reportOf = (outcome: Outcome, failedOn: readonly NodeName[] = []): CheckReport => {
  const score = { outcome, points: 0, possible: 1 }
  const result = { ...score, id: check, task: 'services', title: 'One', durationMs: 1 }
  const checks = [failedOn.length === 0 ? result : { ...result, failedOn, observed: JSON.stringify(files) }]
  return { ...score, durationMs: 1, labs: [{ ...score, id: 'memcached', checks }] }
}

const finder = async () => {
  const { explain } = openDifferenceFinder(lab(), await openStudy(home, 'labs'))
  return async (report: CheckReport) => listDifferences((await explain(report)).labs[0]?.checks[0]?.findings ?? [])
}

describe('the differences that may explain a failed check', () => {
  it('are also found for an experiment, without the packet filter, which it may have changed itself', async () => {
    files.controller2 = 'a = 2'
    rules.controller3 = 'table inet quorate {\n  tcp dport 11211 drop\n}'
    const report = reportOf('fail')
    const result = report.labs[0]!
    const checks = [reportOf('pass').labs[0]!.checks[0]!, { ...result.checks[0]!, id: 'memcached.loses-a-third' }]
    const { explain } = openDifferenceFinder(lab(), await openStudy(home, 'labs'))
    const [passed, experiment] = (await explain({ ...report, labs: [{ ...result, checks }] })).labs[0]!.checks
    expect(passed?.findings).toBeUndefined()
    expect(listDifferences(experiment?.findings ?? [])).toEqual([
      { from: 'others', node: 'controller2', place: path, here: ['a = 2'], there: ['a = 1'] }
    ])
  })

  it('are those from the two others, and what changed since it passed last', async () => {
    const explain = await finder()
    expect(await explain(reportOf('pass'))).toEqual([])
    files.controller2 = 'a = 2'
    const other = { node: 'controller2', place: path, here: ['a = 2'], there: ['a = 1'] }
    expect(await explain(reportOf('fail', ['controller2']))).toEqual([{ from: 'others', ...other }])
    for (const node of nodeNames) files[node] = 'a = 3'
    const again = await finder()
    const found = await again(reportOf('fail', ['controller1']))
    expect(found).toEqual([
      {
        from: 'earlier',
        node: 'controller1',
        place: path,
        here: ['a = 3'],
        there: ['a = 1'],
        since: expect.any(String)
      }
    ])
  })

  it('come with what is wrong with the services that the check depends on, and with no other', async () => {
    systems = `newer ${hex('/etc/memcached.conf')} ${hex('memcached')}\nnewer ${hex('/etc/chrony/chrony.conf')} ${hex('chrony')}\n`
    const { explain } = openDifferenceFinder(lab(), await openStudy(home, 'labs'))
    const findings = (await explain(reportOf('fail', ['controller1']))).labs[0]?.checks[0]?.findings ?? []
    expect(findings.filter(({ source }) => source === 'file')).toMatchObject(
      nodeNames.map((node) => ({ nodes: [node], problem: 'newer', place: '/etc/memcached.conf', units: ['memcached'] }))
    )
  })

  it("are read over the checker's channels, and over a new one where that has closed", async () => {
    const askOpen = async (node: NodeName) =>
      node === 'controller1'
        ? ({ kind: 'silent', reason: 'closed' } as const)
        : ({ kind: 'output', text: `file ${hex(path)} ${hex('640 root:nova')} ${hex('a = 7')}\n` } as const)
    const { explain } = openDifferenceFinder(lab(), await openStudy(home, 'labs'), { askOpen })
    const findings = (await explain(reportOf('fail', ['controller1']))).labs[0]?.checks[0]?.findings ?? []
    expect(listDifferences(findings)).toEqual([
      { from: 'others', node: 'controller1', place: path, here: ['a = 1'], there: ['a = 7'] }
    ])
    expect(asked).toBe(1)
  })

  it('are not asked for a second time after a time-out, which would double the wait', async () => {
    const askOpen = async () => ({ kind: 'silent', reason: 'time-out' }) as const
    const { explain } = openDifferenceFinder(lab(), await openStudy(home, 'labs'), { askOpen })
    await explain(reportOf('fail', ['controller1']))
    expect(asked).toBe(0)
  })

  it('include the packet filter of a controller on which the check passes', async () => {
    rules.controller2 = 'tcp dport 11211 drop'
    const explain = await finder()
    expect(await explain(reportOf('fail', ['controller1', 'controller3']))).toMatchObject([
      { node: 'controller2', place: 'firewall', here: ['tcp dport 11211 drop'] }
    ])
  })

  it('are looked for again only if something else fails or passes', async () => {
    const explain = await finder()
    await explain(reportOf('pass'))
    await explain(reportOf('pass'))
    expect(asked).toBe(3)
    files.controller2 = 'a = 2'
    const first = await explain(reportOf('fail', ['controller2']))
    expect(await explain(reportOf('fail', ['controller2']))).toEqual(first)
    expect(asked).toBe(6)
  })

  it('count from the last time that the check passed, and cost no result where the home is full', async () => {
    const explain = await finder()
    await explain(reportOf('pass'))
    for (const node of nodeNames) files[node] = 'a = 2'
    await explain(reportOf('fail', ['controller1']))
    await explain(reportOf('pass'))
    for (const node of nodeNames) files[node] = 'a = 3'
    expect(await explain(reportOf('fail', ['controller1']))).toMatchObject([{ here: ['a = 3'], there: ['a = 2'] }])
    await rm(getPassedSetupsFile(home, manifest.workspace))
    await mkdir(getPassedSetupsFile(home, manifest.workspace))
    expect(await explain(reportOf('pass'))).toEqual([])
  })

  it('follow a file that changes while the check fails in the same way', async () => {
    const explain = await finder()
    files.controller2 = 'a = 2'
    const report = reportOf('fail', ['controller2'])
    await explain(report)
    files.controller2 = 'a = 3'
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 11_000)
    expect(await explain(report).finally(() => clock.mockRestore())).toMatchObject([{ here: ['a = 3'] }])
  })

  it('belong to one lab, and keep no secrets on disk', async () => {
    for (const node of nodeNames) files[node] = 'password = hunter2\nb = 0'
    await (await finder())(reportOf('pass'))
    expect(await readFile(getPassedSetupsFile(home, manifest.workspace), 'utf8')).not.toContain('hunter2')
    manifest = createManifest('lxd', '10.77')
    files.controller1 = 'password = hunter2\nb = 1'
    expect(await (await finder())(reportOf('fail', nodeNames))).toEqual([
      { from: 'others', node: 'controller1', place: path, here: ['b = 1'], there: ['b = 0'] }
    ])
  })
})
