// README on a stock Debian 13, as an ordinary user. Each test goes on where the one before has ended.

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { drawValues } from '../../src/course/variables.ts'
import { openTerminal } from '../../src/dev/terminal.ts'
import { hostPorts, topologyOf } from '../../src/topology.ts'
import { newHost, type TestHost, timeout } from './host.ts'

let host: TestHost

beforeAll(async () => {
  host = await newHost()
  await host.boot()
})
afterAll(() => host?.remove())

/** As `npm start --`, without the seconds that npm takes on an emulated processor. */
const quorate = (args: string) => host.run(`cd quorate; .cache/node/*/node_modules/*/bin/node dist/bin.js ${args}`)

const must = async (args: string): Promise<string> => {
  const { exitCode, stdout, stderr } = await quorate(args)
  expect(exitCode, `${args}\n${stdout}\n${stderr}`).toBe(0)
  return stdout
}

const npmStart = () => {
  const command = 'cd quorate; LANG=C.UTF-8 npm start'
  const terminal = openTerminal(['-tt', ...host.ssh, command], { columns: 120, rows: 40 }, process.env, 'ssh')
  onTestFinished(() => terminal.kill('SIGKILL'))
  const text = (): string => terminal.text().replace(/\s+/g, ' ')
  /** Fails at once where the setup does. */
  const shows = async (wanted: string): Promise<string> => {
    await terminal.until(() => text().includes(wanted) || /Enter (?:tries|examines) again/.test(text()), timeout)
    expect(text()).toContain(wanted)
    return text()
  }
  return { ...terminal, shows }
}

describe('a student on a stock Debian 13', () => {
  it('has systemd, cgroups of version 2 and AppArmor, and no engine', async () => {
    const facts =
      'cat /proc/1/comm /sys/module/apparmor/parameters/enabled; stat -fc %T /sys/fs/cgroup; ls /var/lib/incus'
    expect((await host.run(facts)).stdout.split('\n')).toEqual(['systemd', 'Y', 'cgroup2fs'])
  })

  it('sees one plan, types the password once, and gets three controllers on Incus without a new login', async () => {
    const terminal = npmStart()
    const plan = await terminal.shows('Enter does all this')
    for (const words of ['Incus runs the controllers', 'Ask once for your password', 'Install packages: incus-base'])
      expect(plan).toContain(words)
    terminal.press('\r')
    await terminal.shows('password for student')
    terminal.press('student\r')
    await terminal.shows('The three controllers are running')
    expect(terminal.written().match(/password for student/g)).toHaveLength(1)
    terminal.press('q')
    expect(await terminal.ended).toBe(0)
    expect((await host.run('find . ! -user student')).stdout).toBe('')
  })

  it.each(['ntp', 'memcached'])('gets %s green', async (lab) => {
    await must(`solve ${lab}`)
    await must(`check ${lab}`)
  })

  it('saves a snapshot and goes back to it', async () => {
    await must('snapshot save solved')
    await must('exec controller2 -- systemctl disable --now memcached')
    await must('snapshot restore solved --yes')
    await must('check memcached')
  })

  it('has one controller fence another', async () => {
    const { seed } = JSON.parse((await host.run('cat .local/share/quorate/learner.json')).stdout)
    const topology = topologyOf('10.77')
    const url = `https://${topology.labHost}:${hostPorts.bmc}/redfish/v1/Systems/controller3/Actions/ComputerSystem.Reset`
    const curl = `curl -sSfk -u admin:${drawValues({}, seed, topology)['bmcPassword']}`
    await must(`exec controller1 -- ${curl} --json '{"ResetType": "ForceOff"}' ${url}`)
    expect(JSON.parse(await must('status --json'))).toMatchObject({
      nodes: [{ state: 'running' }, { state: 'running' }, { state: 'stopped' }],
      fencing: [{ controller: 'controller3', by: 'controller1', outcome: 'done' }]
    })
  })

  it('is told that the machine has slept', async () => {
    await host.sleep()
    const said = async () => (await quorate('status')).stderr
    await expect.poll(said, { timeout: timeout, interval: 5000 }).toContain('This machine slept for 6')
  })

  it('is told of a power cut at the next start, and has lost nothing', async () => {
    // The kernel writes within half a minute what a student has done just before.
    await host.run('sync')
    await host.cutPower()
    await host.boot()
    const terminal = npmStart()
    const notice = await terminal.shows('Enter continues')
    expect(notice).toContain('restarted or lost power')
    expect(notice).toContain('none of their services has failed')
    terminal.press('\r')
    await terminal.shows('The three controllers are running')
    terminal.press('q')
    expect(await terminal.ended).toBe(0)
    expect(await must('snapshot list')).toContain('solved')
    await must('check memcached ntp')
  })
})
