import { describe, expect, it, vi } from 'vitest'
import { type HostService, hostPorts, hostServices } from '../../src/base/topology.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { checkFacts, type FactOptions } from '../../src/grading/hand-in/check-facts.ts'
import { en } from '../../src/i18n/en/index.ts'
import { zhCN } from '../../src/i18n/zh-CN/index.ts'
import { createManifest, getTestbedIdentity } from '../../src/progress/store/manifest.ts'
import type { Testbed } from '../../src/progress/store/testbed.ts'
import { Machines } from '../testbed/refusing.ts'

const { labs } = await loadCourse('labs')
const check = vi.hoisted(() => vi.fn())
vi.mock('../../src/testbed/checking/checker.ts', () => ({ openChecker: () => ({ check, [Symbol.dispose]() {} }) }))
vi.mock('../../src/testbed/explaining/differences.ts', () => ({ openDifferenceFinder: () => ({ explain: Object }) }))
vi.mock('../../src/testbed/explaining/second-look.ts', () => ({ takeSecondLook: (...given: unknown[]) => given[3] }))
vi.mock('../../src/base/pause.ts', () => ({ pause() {} }))

const tryWith = (points: number, outcome: string, endsServices = false, id = 'ntp.synchronised') => ({
  points,
  outcome,
  endsServices,
  labs: [{ id: id.split('.')[0], points, checks: [{ id, outcome, points }] }]
})

const run = async (tries: readonly ReturnType<typeof tryWith>[], blocked: readonly HostService[] = []) => {
  const left = [...tries]
  let fingerprint = ''
  check.mockImplementation(() => {
    if (left[0]?.endsServices) fingerprint += 'new'
    return left.shift()
  })
  const manifest = createManifest('lxd', '10.77')
  const host = {
    readServices: () => ({ fingerprint, areRunning: true, blocked }),
    startServices() {},
    isOverloaded() {}
  }
  const testbed = {
    manifest,
    host,
    controllers: new Machines().bound(getTestbedIdentity(manifest))
  } as unknown as Testbed
  const job = { report() {}, signal: new AbortController().signal }
  return { ...(await checkFacts(testbed, { labs, job, locale: 'en' } as unknown as FactOptions)), unused: left.length }
}

const outcomeOf = async (...tries: ReturnType<typeof tryWith>[]) => {
  const { report, unused } = await run(tries)
  return { best: tries.indexOf(report as never), unused }
}

describe('the checks of a grade', () => {
  it('are asked again until they answer', async () => {
    expect(await outcomeOf(tryWith(1, 'error'), tryWith(1, 'not-yet'), tryWith(2, 'pass'))).toEqual({
      best: 1,
      unused: 1
    })
  })

  it('lose no points that an earlier try has seen', async () => {
    expect(await outcomeOf(tryWith(3, 'error'), tryWith(1, 'fail'), tryWith(2, 'error'))).toEqual({
      best: 0,
      unused: 0
    })
  })

  it('fail only if the failure shows twice, while the lab host is in order', async () => {
    const passed = tryWith(2, 'pass')
    expect(await outcomeOf(tryWith(0, 'fail'), passed)).toEqual({ best: 1, unused: 0 })
    expect(await outcomeOf(tryWith(0, 'fail'), tryWith(0, 'fail'), passed)).toEqual({ best: 0, unused: 1 })
    expect(await outcomeOf(tryWith(0, 'fail', true), tryWith(0, 'fail'), passed)).toEqual({ best: 2, unused: 0 })
  })

  it('have no verdict if their service ends in every try', async () => {
    const disturbed = tryWith(0, 'fail', true)
    expect(await run([disturbed, disturbed, disturbed])).toMatchObject({
      report: { outcome: 'error' },
      excuses: [{ check: 'ntp.synchronised', trouble: 'services' }]
    })
  })

  it.each([
    ['ntp.synchronised', 'time'],
    ['ntp.starts-at-boot', undefined],
    ['memcached.management-address', undefined],
    ['pacemaker.fence-ready', 'bmc'],
    ['monitoring.heartbeat', 'pager'],
    ['recovery.stored', 'store'],
    ['power.strip-works', 'strip']
  ] as const)('are excused only by the port of a service that they use: %s', async (id, used) => {
    const failed = tryWith(0, 'fail', false, id)
    for (const blocked of hostServices) {
      const { report, excuses } = await run([failed, failed, failed], [blocked])
      const expected = blocked === used ? ['error', [{ check: id, trouble: `${used}-port` }]] : ['fail', undefined]
      expect([report.outcome, excuses], blocked).toEqual(expected)
    }
  })
})

it.each(hostServices)('the excuse for the service %s names its port', (service) => {
  for (const messages of [en, zhCN])
    expect(messages.check.experiment.troubles[`${service}-port`]).toContain(` ${hostPorts[service]} `)
})
