import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { buildTopology, hostPorts } from '../../../src/base/topology.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { VagrantControllers } from '../../../src/engines/vagrant/controllers.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { readLearner } from '../../../src/progress/store/learner.ts'
import { readManifest } from '../../../src/progress/store/manifest.ts'
import { environment, json, quorate, testHome, withControllers } from '../../support/program.ts'

const prefix = '10.97'

/** The file or URL of a box to try. Without it, `up` builds one. */
const givenBox = process.env['QUORATE_TEST_BOX']

/** Runs the program with the Vagrant engine; what it said is shown where it fails. */
const must = async (...args: readonly string[]): Promise<void> => {
  const began = performance.now()
  const ran = await quorate(['--engine', 'vagrant', '--yes', ...args])
  process.stdout.write(`quorate ${args.join(' ')}: ${((performance.now() - began) / 1000).toFixed(1)} s\n`)
  expect(ran, ran.stdout + ran.stderr).toMatchObject({ code: 0 })
}

/** Does something to the machines that only virtual ones can have done to them. */
const withMachines = (use: (controllers: VagrantControllers) => Promise<void>): Promise<void> =>
  withControllers((controllers) => {
    if (!(controllers instanceof VagrantControllers)) throw new Error('the lab does not run on Vagrant')
    return use(controllers)
  })

/** The objects of labs that libvirt still has. */
const left = (): string[] =>
  ['list --all --name', 'net-list --all --name']
    .flatMap((call) =>
      execFileSync('virsh', ['--connect', 'qemu:///system', ...call.split(' ')], { encoding: 'utf8' }).split('\n')
    )
    .filter((name) => /^q-[0-9a-f]{8}-/.test(name))

/** How long a cluster gets to see what happened: the slowest machines are a hundred times slower than the fastest. */
const timeout = { timeout: 5 * 60_000, interval: 2000 }

describe('the course on virtual machines', () => {
  beforeAll(async () => {
    // It brings virsh, which is asked next.
    await must('doctor', '--fix')
    // An interrupted run leaves its lab, which would take long to create again.
    const earlier = await readManifest(locateHome(environment))
    const others = left().filter((name) => !name.startsWith(`q-${earlier?.id}-`))
    expect(others, 'machines of another lab').toEqual([])
    if (earlier?.snapshots.length) await must('snapshot', 'restore', 'untouched')
    else await must('up', '--prefix', prefix, ...(givenBox ? ['--box', givenBox] : []))
  })

  afterAll(async () => {
    await must('destroy')
    expect(left()).toEqual([])
  })

  it('has three machines that run, each with its own addresses', async () => {
    const status = await json(['status'])
    expect(status).toMatchObject({ engine: 'vagrant', lab: 'running' })
    expect(status['nodes']).toEqual(
      [1, 2, 3].map((index) => ({
        name: `controller${index}`,
        state: 'running',
        addresses: [`10.97.0.1${index}`, `10.97.1.1${index}`]
      }))
    )
  })

  for (const lab of ['memcached', 'galera']) {
    it(`finds ${lab} undone, and done when it is solved`, async () => {
      expect((await quorate(['check', lab])).code).toBe(1)
      await must('solve', lab)
      await must('check', lab)
    })
  }

  it('goes back to a snapshot of all three, with the cluster whole', async () => {
    await must('snapshot', 'save', 'solved')
    await must('exec', 'all', '--', 'sh', '-c', 'echo lost > /root/since; systemctl stop memcached')
    await must('snapshot', 'restore', 'solved')
    expect((await quorate(['exec', 'controller1', '--', 'test', '-e', '/root/since'])).code).toBe(1)
    await must('undo')
    await must('exec', 'all', '--', 'test', '-e', '/root/since')
    await must('undo')
    await must('check', 'memcached', 'galera')
  })

  it('rebuilds one machine, and goes back to the old one', async () => {
    await must('rebuild', 'controller3')
    await must('exec', 'controller1', '--', 'ssh', 'controller3', 'test ! -e /usr/bin/memcached')
    await must('snapshot', 'restore', 'before-rebuild-1')
    await must('check', 'memcached', 'galera')
  })

  it('has one machine fenced by another, as a cluster does it, and the cluster takes it in again', async () => {
    const topology = buildTopology(prefix)
    const { bmcPassword } = drawValues({}, (await readLearner(locateHome(environment))).seed, topology)
    const fence = async (action: 'off' | 'on'): Promise<void> => {
      const machine = ['--systems-uri=/redfish/v1/Systems/controller3', `--action=${action}`]
      const bmc = [`--ip=${topology.labHost}`, `--ipport=${hostPorts.bmc}`, '--ssl-insecure']
      const login = ['--username=admin', `--password=${bmcPassword}`]
      const ran = await quorate(['exec', 'controller1', '--', 'fence_redfish', ...bmc, ...login, ...machine])
      expect(ran, ran.stderr).toMatchObject({ code: 0 })
    }
    await must('exec', 'controller1', '--', 'apt-get', 'install', '-y', '-q', 'fence-agents-redfish')
    await fence('off')
    const nodes = Object.values<{ state: string }>((await json(['status']))['nodes'] ?? [])
    expect(nodes.map(({ state }) => state)).toEqual(['running', 'running', 'stopped'])
    await fence('on')
    await must('up')
    await must('check', 'galera')
  })

  it('has the power of one machine cut at the strip, and boots it with its outlet', async () => {
    const topology = buildTopology(prefix)
    const { bmcPassword } = drawValues({}, (await readLearner(locateHome(environment))).seed, topology)
    const strip = async (query = ''): Promise<string> => {
      const url = `http://${topology.labHost}:${hostPorts.strip}/hidden.htm${query}`
      return (await quorate(['exec', 'controller1', '--', 'curl', '-sSf', '-u', `admin:${bmcPassword}`, url])).stdout
    }
    const stateOf3 = async () => Object.values<{ state: string }>((await json(['status']))['nodes'] ?? [])[2]?.state
    const patiently = { timeout: 300_000, interval: 2000 }
    await strip('?P03=0')
    await expect.poll(() => strip(), patiently).toContain('P03=0')
    expect(await stateOf3()).toBe('stopped')
    await strip('?P03=1')
    await expect.poll(stateOf3, patiently).toBe('running')
    await must('up')
  })

  it('gets the packages of monitoring without apt on the host', async () => {
    const folder = join(testHome, 'programs')
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder)
    for (const name of ['ssh', 'virsh']) symlinkSync(`/usr/bin/${name}`, join(folder, name))
    const ran = await quorate(['packages', 'monitoring'], { PATH: folder })
    expect(ran, ran.stderr).toMatchObject({ code: 0 })
    await must(
      'exec',
      'controller2',
      '--',
      'apt-get',
      'install',
      '-y',
      '-q',
      '--no-install-recommends',
      'prometheus-alertmanager'
    )
  })

  it('finds no program by its words that does not run', async () => {
    expect((await quorate(['exec', 'controller1', '--', 'pgrep', '-f', 'no-such-daemon'])).code).toBe(1)
  })

  it('cuts one machine off from outside, which runs on alone, and joins it again', async () => {
    const clusterSize = async (): Promise<string> => {
      const query = "SHOW STATUS LIKE 'wsrep_cluster_size'"
      return (await quorate(['exec', 'controller1', '--', 'mariadb', '-N', '-e', query])).stdout.trim()
    }
    await withMachines((controllers) => controllers.cutLinks('controller3'))
    await expect.poll(clusterSize, timeout).toMatch(/2$/)
    expect((await quorate(['exec', 'controller3', '--', 'true'])).code).toBe(0)
    await withMachines((controllers) => controllers.healLinks('controller3'))
    await expect.poll(clusterSize, timeout).toMatch(/3$/)
  })
})
