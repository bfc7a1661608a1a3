import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { QuorateError } from '../../../src/base/errors.ts'
import type { Job, ProgressEvent } from '../../../src/base/job.ts'
import type { ProgramResult } from '../../../src/base/programs/run.ts'
import type { DoctorFinding, DoctorFindingId } from '../../../src/engines/engine.ts'
import type { Host } from '../../../src/engines/host.ts'
import { LxdClient } from '../../../src/engines/lxd/client.ts'
import {
  chooseDaemonKind,
  chooseDaemonPackage,
  findDaemon,
  findGroupName,
  listSockets,
  startDaemon
} from '../../../src/engines/lxd/daemon.ts'
import { examineLxd, fixLxd, type Installation } from '../../../src/engines/lxd/doctor.ts'
import { EngineRefusal } from '../../../src/engines/lxd/errors.ts'
import { removeInstance } from '../../../src/engines/lxd/template.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { FakeEngine } from './fake-engine.ts'

const findingIds = Object.keys(en.doctor.findings) as DoctorFindingId[]

const gibibyte = 1024 ** 3

const watcherFile = '/proc/sys/fs/inotify/max_user_instances'
const keyFolder = '/proc/sys/kernel/keys'

const everyProgram = ['lxd', 'dnsmasq', 'nft', 'mkfs.btrfs', 'lxcfs', 'mmdebstrap', 'mksquashfs', 'apt-ftparchive']

/** A machine that can be changed: what is installed, what is mounted, and which calls were made on it. */
class Machine implements Host {
  platform: NodeJS.Platform = 'linux'
  architecture = 'x64'
  environment: NodeJS.ProcessEnv = {}
  user: 'root' | 'other' = 'root'
  programs = new Set([...everyProgram, 'newuidmap', 'apt-get'])
  files = new Map([
    ['/proc/mounts', 'lxcfs /var/lib/lxcfs fuse.lxcfs rw 0 0\n'],
    ['/var/lib/lxcfs/proc', ''],
    ['/etc/group', 'root:x:0:\nlxd:x:112:student\n'],
    [watcherFile, '128\n'],
    [`${keyFolder}/maxkeys`, '200\n'],
    [`${keyFolder}/maxbytes`, '20000\n'],
    ['/proc/sys/net/core/rmem_max', '4194304\n'],
    ['/proc/sys/net/core/wmem_max', '4194304\n'],
    ['/usr/share/keyrings/debian-archive-keyring.gpg', ''],
    ['/usr/lib/systemd/system/lxd.service', '']
  ])
  disk = 50 * gibibyte
  memory = 8 * gibibyte
  calls: string[] = []
  answer: (call: string) => ProgramResult | Promise<ProgramResult> = () => ended(0)

  runProgram: Host['runProgram'] = async (program, args, options = {}) => {
    const call = [program, ...args].join(' ')
    this.calls.push(call)
    options.onLine?.('0 upgraded, 1 newly installed, 0 to remove and 0 not upgraded.')
    options.onLine?.('Unpacking lxd (5.0.2-5) ...')
    return this.answer(call)
  }
  findProgram = async (name: string) => (this.programs.has(name) ? `/usr/bin/${name}` : undefined)
  readText = async (path: string) => this.files.get(path)
  exists = async (path: string) => this.files.has(path)
  groupOf = async () => 112
  freeDiskBytes = async () => this.disk
  freeMemoryBytes = () => this.memory
  memoryBytes = () => this.memory
}

const ended = (exitCode: number, stdout = '', stderr = ''): ProgramResult => ({
  kind: 'ended',
  exitCode,
  stdout,
  stderr
})

const hash = '0123456789ab'

let engine: FakeEngine
let machine: Machine
let patient: Installation

beforeEach(async () => {
  engine = await FakeEngine.start()
  machine = new Machine()
  machine.environment = { LXD_DIR: engine.socketPath.replace('/unix.socket', '') }
  patient = { kind: 'lxd', host: machine, release: 13, hash }
})

afterEach(() => engine.stop())

const events: ProgressEvent[] = []
const job = (): Job => {
  events.length = 0
  return { report: (event) => events.push(event), signal: new AbortController().signal }
}

const levels = (findings: readonly DoctorFinding[]): Record<string, DoctorFinding['level']> =>
  Object.fromEntries(findings.map(({ id, level }) => [id, level]))

const found = async (id: DoctorFinding['id']): Promise<DoctorFinding | undefined> =>
  (await examineLxd(patient)).find((finding) => finding.id === id)

const failureOf = async (promise: Promise<unknown>): Promise<QuorateError> => {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason
  )
  if (error instanceof QuorateError) return error
  throw new Error(`no QuorateError: ${String(error)}`)
}

/** A template that is ready: what prepare leaves. */
const prepared = (selfTest = {}): void => {
  const result = JSON.stringify({ isStacked: false, switchedOff: [], failures: [], units: [], ...selfTest })
  engine.projects.set('quorate', { config: { 'user.quorate': 'true' } })
  engine.pools.set('quorate', { driver: 'btrfs', config: { 'user.quorate': 'true' } })
  engine.volumes.set('quorate', new Map([[`archive-${hash}`, 1]]))
  engine.instances.set(`template-${hash}`, {
    status: 'Stopped',
    config: { 'user.quorate.self-test': result },
    devices: {},
    snapshots: new Set(['ready'])
  })
}

describe('examineLxd', () => {
  it('has no complaint about a complete machine, and keeps the order of the findings', async () => {
    prepared()
    const findings = await examineLxd(patient)
    // The requirements of an image build are reported only as long as one has to be built.
    const ofBuilding: readonly string[] = ['lxd.builder', 'lxd.mirror', 'lxd.keyring']
    const ofOtherHosts: readonly string[] = [
      'lxd.units',
      'lxd.sandbox',
      'lxd.apparmor',
      'lxd.pool-size',
      'lxd.rights',
      'lxd.outer-limits'
    ]
    expect(findings.map(({ id }) => id)).toEqual(
      findingIds.filter((id) => id.startsWith('lxd.') && ![...ofBuilding, ...ofOtherHosts].includes(id))
    )
    expect(new Set(findings.map(({ level }) => level))).toEqual(new Set(['ok']))
  })

  it.each([
    ['1', false, 'warn'],
    ['1', true, undefined],
    ['0', false, undefined]
  ])('with the switch of AppArmor at %s and stacked rules %s, has the finding %s', async (value, isStacked, level) => {
    prepared({ isStacked })
    machine.files.set('/proc/sys/kernel/apparmor_restrict_unprivileged_unconfined', `${value}\n`)
    expect((await found('lxd.apparmor'))?.level).toBe(level)
  })

  it('names the units that fail in a template that works, and the options that it has switched off', async () => {
    prepared({ units: ['a.mount failed'], switchedOff: ['ImportCredential'] })
    expect(await found('lxd.self-test')).toMatchObject({ level: 'ok' })
    expect(await found('lxd.units')).toMatchObject({ level: 'warn', detail: 'a.mount failed' })
    expect(await found('lxd.sandbox')).toMatchObject({ level: 'ok', detail: 'ImportCredential' })
  })

  it('repeats a failed self-test as a warning, which does not keep the setup from another try', async () => {
    prepared({ failures: [{ part: 'network', detail: 'failed' }], units: ['a.service failed'], denials: ['name="/x"'] })
    expect(await found('lxd.self-test')).toMatchObject({
      level: 'warn',
      detail: 'network: failed; a.service failed; name="/x"'
    })
  })

  it('only asks apt and tries a namespace, and changes nothing on the engine', async () => {
    await examineLxd(patient)
    expect(machine.calls.every((call) => /^apt-get indextargets |^unshare .* true$/.test(call))).toBe(true)
    expect(engine.changes).toBe(0)
  })

  it('names the mirror for the packages of the image before it is built', async () => {
    const source = (origin: string, host: string) => `${origin}\ttrixie\thttp://${host}/x/\ttrixie\tmain\tamd64\n`
    machine.answer = () => ended(0, source('Debian', 'mirror.example'))
    expect(await found('lxd.mirror')).toMatchObject({ level: 'ok', detail: 'mirror.example' })
    machine.answer = () => ended(0, source('Ubuntu', 'mirror.example'))
    expect(await found('lxd.mirror')).toMatchObject({ level: 'warn', detail: '' })
    machine.answer = (call) => ended(0, call.includes('--no-release-info') ? source('$(ORIGIN)', 'mirror.example') : '')
    expect(await found('lxd.mirror')).toBeUndefined()
    machine.answer = (call) => (call.startsWith('apt-get') ? ended(100, '', 'E: Malformed entry') : ended(0))
    expect(await found('lxd.mirror')).toMatchObject({ level: 'error', fixable: false })
  })

  it('reports only the platform if that is not supported', async () => {
    machine.platform = 'darwin'
    expect(levels(await examineLxd(patient))).toEqual({ 'lxd.platform': 'error' })
    machine.platform = 'linux'
    machine.architecture = 'riscv64'
    expect(levels(await examineLxd(patient))).toEqual({ 'lxd.platform': 'error' })
  })

  it('names missing packages, and can install them only with apt', async () => {
    machine.programs.delete('dnsmasq')
    machine.programs.delete('mksquashfs')
    machine.files.delete('/usr/share/keyrings/debian-archive-keyring.gpg')
    expect(await found('lxd.packages')).toMatchObject({ level: 'error', detail: 'dnsmasq-base', fixable: true })
    expect(await found('lxd.image-tools')).toMatchObject({ detail: 'squashfs-tools debian-archive-keyring' })
    machine.programs.delete('apt-get')
    expect(await found('lxd.packages')).toMatchObject({ fixable: false })
  })

  it('takes iptables as well as nft', async () => {
    machine.programs.delete('nft')
    machine.programs.add('iptables')
    expect(await found('lxd.packages')).toMatchObject({ level: 'ok' })
  })

  it('needs newuidmap only for users who are not root', async () => {
    machine.programs.delete('newuidmap')
    expect(await found('lxd.image-tools')).toMatchObject({ level: 'ok' })
    machine.user = 'other'
    expect(await found('lxd.image-tools')).toMatchObject({ level: 'error', detail: 'uidmap' })
  })

  it('only warns of missing build programs if the template is ready', async () => {
    prepared()
    machine.programs.delete('mmdebstrap')
    expect(await found('lxd.image-tools')).toMatchObject({ level: 'warn' })
  })

  it('tells in advance why a user cannot build the image', async () => {
    machine.answer = (call) =>
      call.includes('unshare') ? ended(1, '', "unshare: unrecognized option '--map-auto'") : ended(0)
    expect(await found('lxd.builder')).toBeUndefined()
    machine.user = 'other'
    expect(await found('lxd.builder')).toMatchObject({ level: 'warn', detail: 'old-unshare', needsRoot: true })
    prepared()
    expect(await found('lxd.builder')).toBeUndefined()
  })

  it('does not take a program that would install LXD for LXD itself', async () => {
    await engine.stop()
    machine.files.set('/run/systemd/system', '')
    machine.files.delete('/usr/lib/systemd/system/lxd.service')
    expect((await findDaemon(machine, 'lxd')).state).toBe('not-installed')
    expect(await found('lxd.packages')).toMatchObject({ level: 'error', detail: 'lxd' })
    engine = await FakeEngine.start()
  })

  it('needs no packages for an installed snap, even if another program has its name', async () => {
    await engine.stop()
    machine.files.set('/snap/bin/lxd', '')
    machine.files.set('/run/systemd/system', '')
    machine.files.set('/proc/mounts', '')
    machine.programs.delete('dnsmasq')
    expect(await found('lxd.packages')).toMatchObject({ level: 'ok' })
    expect(await found('lxd.lxcfs')).toMatchObject({ level: 'ok' })
    expect(await found('lxd.daemon')).toMatchObject({ level: 'error', fixable: true })
    engine = await FakeEngine.start()
  })

  it('prefers the package of Incus without virtual machines', async () => {
    patient = { ...patient, kind: 'incus' }
    machine.environment = { INCUS_DIR: '/nowhere' }
    machine.answer = (call) => ended(0, /show .* incus(-base)?$/.test(call) ? 'Package: incus' : '')
    expect(await found('lxd.packages')).toMatchObject({ detail: 'incus-base' })
    machine.answer = (call) => ended(0, call.endsWith(' incus') ? 'Package: incus' : '')
    expect(await found('lxd.packages')).toMatchObject({ detail: 'incus' })
  })

  it('distinguishes a stopped daemon from a missing one', async () => {
    await engine.stop()
    expect(await found('lxd.packages')).toMatchObject({ level: 'ok' })
    expect(await found('lxd.daemon')).toMatchObject({ level: 'error', fixable: true })
    machine.programs.delete('lxd')
    expect(await found('lxd.packages')).toMatchObject({ level: 'error', detail: 'lxd' })
    engine = await FakeEngine.start()
  })

  it('names the group whose members may use the daemon', async () => {
    engine.server.auth = 'untrusted'
    expect(await found('lxd.permission')).toMatchObject({ level: 'error', detail: 'lxd', fixable: true })
    expect(await found('lxd.project')).toBeUndefined()
  })

  it('warns of little memory and disk space, also in the pool', async () => {
    machine.memory = 2 * gibibyte
    machine.disk = 5 * gibibyte
    expect(await found('lxd.memory')).toMatchObject({ level: 'warn', detail: '2.0 GiB' })
    expect(await found('lxd.disk')).toMatchObject({ level: 'warn', detail: '5.0 GiB' })
    machine.memory = gibibyte / 2
    machine.disk = gibibyte
    expect(await found('lxd.memory')).toMatchObject({ level: 'error' })
    expect(await found('lxd.disk')).toMatchObject({ level: 'error' })
    machine.disk = 500 * gibibyte
    prepared()
    expect(await found('lxd.disk')).toMatchObject({ detail: '29.0 GiB' })
  })

  it('warns if controllers would see the memory of the host', async () => {
    machine.files.set('/proc/mounts', 'proc /proc proc rw 0 0\n')
    expect(await found('lxd.lxcfs')).toMatchObject({ level: 'warn', fixable: true })
  })

  const addLab = (id: string): void => {
    for (const node of ['controller1', 'controller2', 'controller3']) {
      const config = { 'user.quorate.lab': id }
      engine.instances.set(`q-${id}-g1-${node}`, { status: 'Running', config, devices: {}, snapshots: new Set() })
    }
  }

  it('warns if another lab would use up the inotify instances that all controllers share', async () => {
    prepared()
    addLab('00000001')
    addLab('00000002')
    expect(await found('lxd.watchers')).toMatchObject({ level: 'ok', detail: '128' })
    addLab('00000003')
    expect(await found('lxd.watchers')).toMatchObject({ level: 'warn', detail: '128', fixable: true })
    machine.files.set(watcherFile, '1024\n')
    expect(await found('lxd.watchers')).toMatchObject({ level: 'ok', detail: '1024' })
  })

  it('warns of the usual quota of kernel keys with two labs, and not with one', async () => {
    prepared()
    addLab('00000001')
    expect(await found('lxd.keys')).toMatchObject({ level: 'ok', detail: '200' })
    addLab('00000002')
    expect(await found('lxd.keys')).toMatchObject({ level: 'warn', detail: '200', fixable: true })
    machine.files.set(`${keyFolder}/maxkeys`, '2000\n').set(`${keyFolder}/maxbytes`, '3000\n')
    expect(await found('lxd.keys')).toMatchObject({ level: 'warn', detail: '3000' })
  })

  it('warns until both socket buffers may be as large as Corosync needs them', async () => {
    machine.files.set('/proc/sys/net/core/wmem_max', '212992\n')
    expect(await found('lxd.buffers')).toMatchObject({ level: 'warn', detail: '212992', fixable: true })
    await fixLxd(patient, job())
    expect(machine.calls.filter((call) => call.includes('sysctl.d'))).toEqual([
      expect.stringContaining('net.core.wmem_max 4194304')
    ])
    machine.files.set('/proc/sys/net/core/wmem_max', '4194304\n')
    expect(await found('lxd.buffers')).toMatchObject({ level: 'ok' })
  })

  it('has no finding about inotify if the kernel has no limit', async () => {
    machine.files.delete(watcherFile)
    expect(await found('lxd.watchers')).toBeUndefined()
  })
})

describe('fixLxd', () => {
  it('only creates project and pool if the daemon runs', async () => {
    await fixLxd(patient, job())
    expect(machine.calls).toEqual([])
    expect([...engine.projects.keys()]).toEqual(['quorate'])
    expect([...engine.pools.keys()]).toEqual(['quorate'])
    const changes = engine.changes
    await fixLxd(patient, job())
    expect(engine.changes).toBe(changes)
  })

  it('installs missing packages without questions, and reports the progress of apt', async () => {
    machine.programs.delete('mmdebstrap')
    await fixLxd(patient, job())
    expect(machine.calls).toEqual([expect.stringMatching(/^apt-get install --yes .* mmdebstrap$/)])
    const fractions = events.filter(({ step }) => step === 'install-packages').map(({ done }) => done)
    expect(fractions.at(-1)).toBeCloseTo(1 / 3)
  })

  it('updates the lists when the installation fails, and reports the reason when it fails again', async () => {
    machine.programs.delete('mmdebstrap')
    machine.answer = (call) => ended(call.includes(' install ') ? 100 : 0, '', 'E: Unable to locate package mmdebstrap')
    const error = await failureOf(fixLxd(patient, job()))
    expect(error.code).toBe('packages-not-installed')
    expect(error.render(en).message).toContain('Unable to locate package mmdebstrap')
    expect(machine.calls.map((call) => call.split(' ')[1])).toEqual(['install', 'update', 'install'])
  })

  it('starts the daemon itself without systemd, and waits until it answers', async () => {
    await engine.stop()
    machine.answer = async (call) => {
      if (call.includes('setsid')) {
        engine = await FakeEngine.start()
        machine.environment = { LXD_DIR: engine.socketPath.replace('/unix.socket', '') }
      }
      return ended(0)
    }
    await fixLxd(patient, job())
    expect(machine.calls).toHaveLength(1)
    expect(machine.calls[0]).toMatch(/^sh -c .*setsid --fork.* \/usr\/bin\/lxd --group lxd --logfile /)
    expect([...engine.pools.keys()]).toEqual(['quorate'])
  })

  it('starts units with systemd, lxcfs before the daemon', async () => {
    await engine.stop()
    machine.files.set('/run/systemd/system', '')
    machine.files.set('/proc/mounts', '')
    machine.answer = async (call) => {
      if (call.includes('lxcfs.service')) machine.files.set('/proc/mounts', 'lxcfs /var/lib/lxcfs fuse.lxcfs rw 0 0\n')
      if (call.includes('lxd.socket')) {
        engine = await FakeEngine.start()
        machine.environment = { LXD_DIR: engine.socketPath.replace('/unix.socket', '') }
      }
      return ended(0)
    }
    await fixLxd(patient, job())
    expect(machine.calls).toEqual([
      expect.stringMatching(/systemctl start lxcfs.service$/),
      'systemctl start lxd.socket lxd.service'
    ])
  })

  it('raises a low limit of inotify instances, as root only', async () => {
    machine.files.set(watcherFile, '40\n')
    machine.user = 'other'
    await fixLxd(patient, job())
    expect(machine.calls).toEqual([])
    machine.user = 'root'
    await fixLxd(patient, job())
    expect(machine.calls).toEqual([expect.stringMatching(/^sh -c .* fs\.inotify\.max_user_instances 12016 /)])
    machine.files.set(watcherFile, '1024\n')
    await fixLxd(patient, job())
    expect(machine.calls).toHaveLength(1)
  })

  it('restarts a daemon after its firewall program was installed', async () => {
    machine.files.set('/run/systemd/system', '')
    machine.programs.delete('nft')
    await fixLxd(patient, job())
    expect(machine.calls.slice(1)).toEqual(['systemctl restart lxd.service', 'systemctl start lxd.socket lxd.service'])
  })

  it('tells what root has to do, and runs nothing itself', async () => {
    machine.user = 'other'
    machine.programs.delete('mmdebstrap')
    const error = await failureOf(fixLxd(patient, job()))
    expect(error.code).toBe('root-needed')
    expect(error.render(en)).toMatchObject({ fix: expect.stringContaining('--fix') })
    expect(machine.calls).toEqual([])
  })

  it('works for a member of the group if everything is installed and running', async () => {
    machine.user = 'other'
    await fixLxd(patient, job())
    expect([...engine.projects.keys()]).toEqual(['quorate'])
  })

  it('reports what it cannot fix: the platform, a missing apt, the group of the daemon', async () => {
    machine.programs.delete('mmdebstrap')
    machine.programs.delete('apt-get')
    expect((await failureOf(fixLxd(patient, job()))).code).toBe('no-package-manager')
    engine.server.auth = 'untrusted'
    expect((await failureOf(fixLxd(patient, job()))).code).toBe('engine-group')
    machine.platform = 'darwin'
    expect((await failureOf(fixLxd(patient, job()))).code).toBe('platform-unsupported')
    expect(machine.calls).toEqual([])
  })
})

describe('findDaemon', () => {
  it('distinguishes LXD from Incus', async () => {
    machine.environment = { INCUS_DIR: machine.environment['LXD_DIR'] }
    expect((await findDaemon(machine, 'incus')).state).toBe('not-installed')
    engine.server.kind = 'incus'
    expect(await findDaemon(machine, 'incus')).toMatchObject({ state: 'ready', version: '5.0.2' })
  })

  it('uses the socket from the environment, or else those of packages and snaps', () => {
    expect(listSockets('lxd', { LXD_DIR: '/opt/lxd' })).toEqual(['/opt/lxd/unix.socket'])
    expect(listSockets('lxd', { LXD_SOCKET: '/run/my.socket', LXD_DIR: '/opt/lxd' })).toEqual(['/run/my.socket'])
    expect(listSockets('incus', { INCUS_SOCKET: '/run/my.socket' })).toEqual(['/run/my.socket'])
    expect(listSockets('lxd', {})).toContain('/var/snap/lxd/common/lxd/unix.socket')
    expect(listSockets('incus', { LXD_DIR: '/opt/lxd' })).toContain('/var/lib/incus/unix.socket')
  })
})

describe('chooseDaemonKind', () => {
  it('is the running daemon, even if the other is installed', async () => {
    machine.programs.add('incusd')
    expect(await chooseDaemonKind(machine)).toBe('lxd')
    engine.server.kind = 'incus'
    machine.environment = { LXD_DIR: '/nowhere', INCUS_DIR: machine.environment['LXD_DIR'] }
    expect(await chooseDaemonKind(machine)).toBe('incus')
  })

  it('is the one that apt can install if none is installed', async () => {
    machine.environment = { LXD_DIR: '/nowhere', INCUS_DIR: '/nowhere' }
    machine.programs.delete('lxd')
    // Of a package that others only provide apt shows nothing, and fails not.
    machine.answer = (call) => ended(0, call.endsWith(' incus') ? 'Package: incus' : '')
    expect(await chooseDaemonKind(machine)).toBe('incus')
    machine.answer = (call) => ended(0, call.endsWith(' lxd') ? 'Package: lxd' : '')
    expect(await chooseDaemonKind(machine)).toBe('lxd')
  })

  it.each([
    ['VERSION_ID="12"', 'lxd'],
    ['VERSION_ID="13"', 'incus'],
    ['VERSION_CODENAME=forky', 'incus']
  ])('on a Debian with %s and no package lists is %s', async (version, kind) => {
    machine.environment = { LXD_DIR: '/nowhere', INCUS_DIR: '/nowhere' }
    machine.programs.delete('lxd')
    machine.files.set('/etc/os-release', `${version}\nID=debian\n`)
    expect(await chooseDaemonKind(machine)).toBe(kind)
  })

  it.each(['24.04', '26.04'])(
    'on Ubuntu %s without package lists is Incus, from a package that it has',
    async (version) => {
      machine.environment = { LXD_DIR: '/nowhere', INCUS_DIR: '/nowhere' }
      machine.programs.delete('lxd')
      machine.files.set('/etc/os-release', `VERSION_ID="${version}"\nID=ubuntu\nID_LIKE=debian\n`)
      machine.answer = () => ended(100, '')
      expect(await chooseDaemonKind(machine)).toBe('incus')
      expect(await chooseDaemonPackage(machine, 'incus')).toBe('incus')
    }
  )
})

describe('findGroupName', () => {
  it('returns the name of a group, or its id', () => {
    expect(findGroupName('root:x:0:\nlxd:x:112:a,b\n', 112)).toBe('lxd')
    expect(findGroupName('root:x:0:\n', 998)).toBe('998')
  })

  it('returns one word for any text', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.nat(), (groups, id) => {
        expect(findGroupName(groups, id)).not.toContain('\n')
        expect(findGroupName(groups, id)).not.toContain(':')
      })
    )
  })
})

describe('the words of findings', () => {
  it('promise a missing image or box only to new controllers, because those that exist do not need it', () => {
    for (const id of ['lxd.image', 'vagrant.box'] as const) {
      expect(en.doctor.findings[id].warn({ detail: '' }).fix).toMatch(/controllers that exist .*for new controllers,/i)
      expect(zhCN.doctor.findings[id].warn({ detail: '' }).fix).toMatch(/已有的控制节点.*新建实验环境时，/)
    }
  })

  it('exist for every finding and level in both languages, with a fix for every problem', () => {
    for (const messages of [en, zhCN]) {
      for (const id of findingIds) {
        const words = messages.doctor.findings[id]
        expect(words.ok({ detail: 'x' }).message).not.toBe('')
        for (const level of ['warn', 'error'] as const) {
          expect(words[level]({ detail: 'x' }).message).not.toBe('')
          expect(words[level]({ detail: 'x' }).fix).not.toBe('')
        }
      }
    }
  })
})

describe('advice with a folder', () => {
  it("names the snap's own logs if the snap does not start", async () => {
    machine.environment = { LXD_DIR: '/nowhere' }
    machine.files.set('/snap/bin/lxd', '')
    let now = 0
    using _ = vi.spyOn(Date, 'now').mockImplementation(() => (now += 3_600_000))
    const error = await failureOf(startDaemon(machine, 'lxd', job()))
    expect(error.render(en).fix).toContain('/var/snap/lxd/common/lxd/logs')
  })

  it("names the pool beside the daemon's socket if a snapshot has left data", async () => {
    prepared()
    const client = new LxdClient({ socketPath: engine.socketPath, project: 'quorate' })
    vi.spyOn(client, 'change').mockRejectedValue(new EngineRefusal(500, 'Cannot remove a volume that has snapshots'))
    const error = await failureOf(
      removeInstance(client, `template-${hash}`, job().signal).finally(() => client[Symbol.dispose]())
    )
    expect(error.render(en).fix).toContain(
      `${machine.environment['LXD_DIR']}/storage-pools/quorate/containers-snapshots/quorate_template-${hash}`
    )
  })
})
