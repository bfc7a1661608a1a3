import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { QuorateError } from '../../../src/base/errors.ts'
import type { Job } from '../../../src/base/job.ts'
import { forEachNode } from '../../../src/base/topology.ts'
import { formatStep } from '../../../src/engines/amounts.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { waitUntilUp } from '../../../src/testbed/snapshots/readiness.ts'
import { waitForServices } from '../../../src/testbed/snapshots/wait-for-services.ts'
import { Machines } from '../refusing.ts'

const host = vi.hoisted(() => ({ overloadedUntil: 0 }))
vi.mock('../../../src/base/pause.ts', () => ({ pause: async () => vi.setSystemTime(Date.now() + 1000) }))
vi.mock('../../../src/engines/host-slowness.ts', () => ({
  getHostSlowness: () => 1,
  isHostOverloaded: () => second() < host.overloadedUntil
}))

const second = () => Date.now() / 1000

beforeEach(() => {
  host.overloadedUntil = 0
  vi.useFakeTimers({ now: 0, toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
})

const machines = await forEachNode(async (node) => ({
  machineId: '',
  hostName: node,
  services: node === 'controller2' ? ['chrony', 'mariadb'] : [],
  health: {}
}))

/** @param vitals the state, addresses, services and jobs of controller2. The others are up. */
const labWith = (vitals: () => readonly string[], slowness = 1, printed = '') => {
  const manifest = {
    ...createManifest('lxd', '10.77'),
    snapshots: [{ name: 'untouched', key: 'k', createdAt: '', machines }]
  }
  const plain = new Machines().bound(getTestbedIdentity(manifest))
  const scripts: string[] = []
  const channel = {
    ask: async (script: string) => {
      scripts.push(script)
      const isForVitals = !/^(systemctl show -p Id|crm_)/.test(script)
      return { kind: 'output' as const, text: isForVitals ? ['controller2', 'id', ...vitals()].join('\n') : printed }
    },
    [Symbol.dispose]() {}
  }
  const testbed: Testbed = {
    home: locateHome({ QUORATE_HOME: '/dev/null/home' }),
    manifest,
    slowness,
    controllers: { ...plain, openChannel: async (node) => (node === 'controller2' ? channel : plain.openChannel(node)) }
  }
  const shown: string[] = []
  const job: Job = {
    report: (event) => {
      shown[second()] = formatStep(event, en)
    },
    signal: new AbortController().signal
  }
  return { testbed, job, shown, scripts }
}

describe('the wait for the services of a boot that hangs', () => {
  it.each([
    ['ends after two minutes without progress', 121, {}],
    ['gets two more minutes when a service comes back', 221, { isBack: () => second() >= 100 }],
    ['does not take a service that keeps restarting for progress', 131, { isBack: () => second() % 20 >= 10 }],
    ['is longer on a slow machine', 241, { slowness: 2 }],
    ['goes on while this machine is overloaded', 200, { overloadedUntil: 200 }]
  ])('%s', async (_, end, how: { isBack?: () => boolean; slowness?: number; overloadedUntil?: number }) => {
    host.overloadedUntil = how.overloadedUntil ?? 0
    const { testbed, job, shown } = labWith(
      () => ['starting', '', how.isBack?.() ? 'chrony' : '', 'mariadb.service'],
      how.slowness
    )
    const missing = await waitForServices(testbed, machines, job, async () => undefined)
    expect(second()).toBe(end)
    expect(missing).toEqual([{ node: 'controller2', services: expect.arrayContaining(['mariadb']) }])
    expect(shown[10]).toBe('Waiting for controller2: still starting mariadb.service')
  })

  it.each([
    ['is short the second time, if the same service has failed', 'failed', 25],
    ['is as long the second time, if no service has failed', 'activating', 121]
  ])('%s', async (_, state, seconds) => {
    const units = `Id=chrony.service\nActiveState=${state}`
    const { testbed, job } = labWith(() => ['starting', '', '', 'mariadb.service'], 1, units)
    const stalls = new Set<string>()
    const wait = () => waitForServices(testbed, machines, job, async () => undefined, stalls)
    const missing = await wait()
    expect(second()).toBe(121)
    expect(await wait()).toEqual(missing)
    expect(second()).toBe(121 + seconds)
  })
})

describe('a start that Pacemaker took for failed while systemd had queued it', () => {
  const failure = (operation: string, reason: string) =>
    `<failure op_key="${operation}" node="controller1" exitstatus="Error occurred" exitreason="${reason}" exitcode="1"/>`
  const failures = [
    failure('cinder-volume_start_0', 'inactive'),
    failure('haproxy_start_0', 'failed'),
    failure('volume_monitor_10000', 'inactive'),
    failure('a;reboot;_start_0', 'inactive')
  ].join('\n')

  it.each([
    ['is cleared after a boot, and no other failure is', 5, ['--resource=cinder-volume --node=controller1']],
    ['stays on machines that have not booted', 0, []]
  ])('%s', async (_, bootSeconds, cleared) => {
    const vitals = () => [second() < bootSeconds ? 'starting' : 'running', '10.77.0.12 10.77.1.12', 'pacemaker']
    const { testbed, job, scripts } = labWith(vitals, 1, failures)
    const saved = { ...machines, controller2: { ...machines.controller2, services: ['pacemaker'] } }
    await waitForServices(testbed, saved, job, async () => undefined)
    expect(scripts.flatMap((script) => /--resource=\S+ --node=\S+/.exec(script) ?? [])).toEqual(cleared)
  })
})

describe('a database whose unit ran when Pacemaker took it over', () => {
  const saved = { ...machines, controller2: { ...machines.controller2, services: ['pacemaker', 'mariadb'] } }

  it.each([
    ['is left to the agent, and its unit is not waited for', 'galera', []],
    ['is started where Pacemaker has no such agent', 'IPaddr2', [{ node: 'controller2', services: ['mariadb'] }]]
  ])('%s', async (_, agent, missing) => {
    const printed = `Id=mariadb.service\nActiveState=inactive\nJob=\n<primitive id="db" class="ocf" type="${agent}"`
    const { testbed, job, scripts } = labWith(() => ['running', '10.77.0.12 10.77.1.12', 'pacemaker'], 1, printed)
    expect(await waitForServices(testbed, saved, job)).toEqual(missing)
    expect(scripts.filter((script) => script.startsWith('systemctl start'))).toHaveLength(missing.length)
  })
})

describe('the wait for controllers', () => {
  it.each([
    ['no address 10.77.0.12', 21, ['running', '10.77.1.12', '']],
    ['its boot has ended in the rescue mode', 21, ['maintenance', '', '']],
    ['still starting own.service', 180, ['starting', '', '', 'own.service']],
    ['no answer', 180, []]
  ])('says «%s» after ten seconds, and the way back after %i', async (reason, end, vitals) => {
    const { testbed, job, shown } = labWith(() => vitals)
    const text = await waitUntilUp(testbed, job).catch((error: QuorateError) => error.render(en))
    expect(shown.slice(9, 11)).toEqual(['Waiting until the controllers are up', `Waiting for controller2: ${reason}`])
    expect(second()).toBe(end)
    expect(text).toEqual({ message: expect.stringContaining(reason), fix: expect.stringContaining('quorate reset') })
  })
})
