// README on a stock Debian 12 and 13, each with its own kernel and AppArmor, as an ordinary user. Each test goes on where the one before has ended.

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { Release } from '../../../src/base/release.ts'
import { buildTopology, hostPorts } from '../../../src/base/topology.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { openTerminal } from '../../tools/terminal.ts'
import { newHost, type TestHost, timeout } from './host.ts'

let host: TestHost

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

/** @param bootOptions of the kernel */
const student = (release: Release, engine: { name: string; package: string }, bootOptions = ''): void => {
  beforeAll(async () => {
    host = await newHost(release)
    await host.boot(bootOptions)
    // With these options root has to build the image, which cannot be done here without a network either.
    const forRoot = 'mkdir /var/cache/quorate; mv .local/share/quorate/cache/images /var/cache/quorate'
    if (bootOptions) await host.run(`sudo -S sh -c '${forRoot}'`, 'student\n')
  })
  afterAll(() => host?.remove())

  it('has systemd, cgroups of version 2 and AppArmor, and no engine', async () => {
    const facts =
      'cat /proc/1/comm /sys/module/apparmor/parameters/enabled; stat -fc %T /sys/fs/cgroup; ls /var/lib/{incus,lxd}'
    expect((await host.run(facts)).stdout.split('\n')).toEqual(['systemd', 'Y', 'cgroup2fs'])
  })

  it(`sees one plan, types the password once, and gets three controllers on ${engine.name} without a new login`, async () => {
    const terminal = npmStart()
    await terminal.shows('Add the command?')
    terminal.press('y\r')
    await terminal.shows('Press Enter to go on')
    terminal.press('\r')
    const plan = await terminal.shows('Enter does all this')
    for (const words of [
      `${engine.name} runs the controllers`,
      'Ask once for your password',
      `Install packages: ${engine.package} `
    ])
      expect(plan).toContain(words)
    terminal.press('\r')
    await terminal.shows('password for student')
    terminal.press('student\r')
    await terminal.shows('The three controllers are running')
    expect(terminal.written().match(/password for student/g)).toHaveLength(1)
    expect(terminal.written()).not.toMatch(/✖|Run: /)
    terminal.press('q')
    expect(await terminal.ended).toBe(0)
    expect((await host.run('find . ! -user student')).stdout).toBe('')
  })

  it('has unprivileged controllers under an enforced profile, in which no unit has failed', async () => {
    const { stdout } = await host.run('ps -e -o label:300=,uid=,comm= | grep "quorate_q-.* systemd$"')
    expect(stdout.split('\n')).toEqual(Array(3).fill(expect.stringMatching(/\(enforce\) +[1-9]\d{4,} +systemd$/)))
    await must('exec all -- systemctl is-system-running')
  })
}

const starts = async (service: string): Promise<void> => {
  await must(`exec controller1 -- bash -c "$(cat test/on-request/hosts/service.sh)" bash ${service} </dev/null`)
}

const fences = async (): Promise<void> => {
  const { seed } = JSON.parse((await host.run('cat .local/share/quorate/learner.json')).stdout)
  const topology = buildTopology('10.77')
  const url = `https://${topology.labHost}:${hostPorts.bmc}/redfish/v1/Systems/controller3/Actions/ComputerSystem.Reset`
  const curl = `curl -sSfk -u admin:${drawValues({}, seed, topology)['bmcPassword']}`
  await must(`exec controller1 -- ${curl} --json '{"ResetType": "ForceOff"}' ${url}`)
  expect(JSON.parse(await must('status --json'))).toMatchObject({
    nodes: [{ state: 'running' }, { state: 'running' }, { state: 'stopped' }],
    fencing: [{ controller: 'controller3', by: 'controller1', outcome: 'done' }]
  })
}

// The profile of LXD 5.0.2 is older than systemd 257 in the controllers.
describe('a student on a stock Debian 12', () => {
  student(12, { name: 'LXD', package: 'lxd' })

  it('reads in the report that only credentials are switched off, and no name', async () => {
    const report = await must('doctor --report')
    expect(report).toMatch(/lxd\.sandbox: SetCredential, LoadCredential, ImportCredential$/m)
    expect(report).toMatch(/^security modules: .*apparmor/m)
    expect(report).not.toMatch(/student|laptop|\/home/)
  })

  it('cuts a controller off with nft, and rolls that back', async () => {
    await must('snapshot save open')
    await must(
      `exec controller2 -- nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; policy drop; }'`
    )
    const ping = 'exec controller1 -- ping -c 1 -w 5 controller2'
    expect((await quorate(ping)).exitCode).toBe(1)
    await must('exec controller2 -- touch /root/later')
    await must('snapshot restore open --yes')
    await must(ping)
    await must('exec controller2 -- test ! -e /root/later')
  })

  it('has one controller fence another', fences)

  it('gets the services that labs fetch', async () => {
    const unpack =
      'mkdir /srv/more; tar -x -C /srv/more; echo "deb [trusted=yes] file:/srv/more ./" >/etc/apt/sources.list; apt-get update'
    await must(`exec controller1 -- sh -ec '${unpack}' <../services.tar`)
  })

  it.each([
    'chrony',
    'memcached',
    'haproxy',
    'mariadb',
    'pacemaker',
    'prometheus',
    'prometheus-alertmanager',
    'rabbitmq-server',
    'keystone'
  ])('starts %s, which answers', starts)
})

// The kernel of Debian 13 has one of Ubuntu's two switches. Debian's own switch for user namespaces stands in for the other.
describe('a student on a Debian 13 with the restrictions of Ubuntu', () => {
  const restrictions = ['apparmor_restrict_unprivileged_unconfined=1', 'unprivileged_userns_clone=0']
  const bootOptions = restrictions.map((one) => `sysctl.kernel.${one}`).join(' ')
  student(13, { name: 'Incus', package: 'incus-base' }, bootOptions)

  it('has lost no protection of the machine, and root has left no image behind', async () => {
    const names = restrictions.map((one) => `kernel.${one.split('=')[0]}`).join(' ')
    const { stdout } = await host.run(`sudo -S sh -c 'sysctl -n ${names}; ls /var/cache/quorate'`, 'student\n')
    expect(stdout).toBe('1\n0')
  })
})

describe('a student on a stock Debian 13', () => {
  student(13, { name: 'Incus', package: 'incus-base' })

  it.each(['ntp', 'memcached'])('gets %s green', async (lab) => {
    await must(`solve ${lab}`)
    await must(`check ${lab}`)
  })

  it('starts pacemaker, which answers', () => starts('pacemaker'))

  it('saves a snapshot and goes back to it', async () => {
    await must('snapshot save solved')
    await must('exec controller2 -- systemctl disable --now memcached')
    await must('snapshot restore solved --yes')
    await must('check memcached')
  })

  it('has one controller fence another', fences)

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
