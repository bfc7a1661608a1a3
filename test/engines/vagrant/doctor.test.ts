import { describe, expect, it } from 'vitest'
import { environmentError } from '../../../src/base/errors.ts'
import type { ProgramResult } from '../../../src/base/programs/run.ts'
import type { Host } from '../../../src/engines/host.ts'
import type { BoxChoice } from '../../../src/engines/vagrant/boxes.ts'
import { type BoxSituation, examineVagrant, fixVagrant } from '../../../src/engines/vagrant/doctor.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { recorded } from './recorded.ts'

const ended = (stdout = '', stderr = '', exitCode = 0): ProgramResult => ({ kind: 'ended', exitCode, stdout, stderr })

/** A machine with everything but KVM; `answers` are by a program and its first words. */
const host = (answers: Readonly<Record<string, ProgramResult>> = {}, more: Partial<Host> = {}): Host => ({
  platform: 'linux',
  architecture: 'x64',
  environment: {},
  user: 'other',
  runProgram: async (file, args) => {
    const call = [file, ...args].join(' ')
    const found = Object.entries(answers).find(([words]) => call.startsWith(words))
    if (found !== undefined) return found[1]
    if (call === 'vagrant plugin list') return ended('vagrant-libvirt (0.11.2, system)\n')
    if (call === 'vagrant --version') return ended('Vagrant 2.3.4\n')
    if (file === 'virsh') return ended('Using API: QEMU 9.0.0\nRunning hypervisor: QEMU 7.2.22\n')
    if (file === 'qemu-system-x86_64') return ended('', 'failed to initialize kvm', 1)
    return ended()
  },
  findProgram: async (name) => `/usr/bin/${name}`,
  readText: async () => undefined,
  exists: async (path) => path.includes('keyring'),
  groupOf: async () => undefined,
  freeDiskBytes: async () => 100 * 1024 ** 3,
  freeMemoryBytes: () => 8 * 1024 ** 3,
  memoryBytes: () => 16 * 1024 ** 3,
  ...more
})

const libvirt: BoxChoice = { provider: 'libvirt', box: 'quorate/controller-0123456789ab', isThere: true }

const chosen = (choice: BoxChoice, hasLab = false): BoxSituation => ({ choose: async () => choice, hasLab })

/** Nothing can run a machine. */
const nothing: BoxSituation = {
  choose: () => Promise.reject(environmentError('vagrant-no-provider', { detail: '' })),
  hasLab: false
}

const levels = async (of: Host, choice: BoxChoice = libvirt, hasLab = false) =>
  Object.fromEntries((await examineVagrant(of, chosen(choice, hasLab))).map(({ id, level }) => [id, level]))

const withoutSyslinux: Partial<Host> = {
  findProgram: async (name) => (name === 'syslinux' ? undefined : `/usr/bin/${name}`)
}

describe('the doctor for Vagrant', () => {
  it('finds everything, and only warns if KVM does not work', async () => {
    const found = await levels(host())
    expect(found).toMatchObject({ 'vagrant.program': 'ok', 'vagrant.libvirt': 'ok', 'vagrant.box': 'ok' })
    expect(found['vagrant.hardware']).toBe('warn')
    // The boot sector ends QEMU with this exit code when KVM runs it.
    expect(await levels(host({ 'qemu-system-x86_64': ended('', '', 3) }))).toMatchObject({ 'vagrant.hardware': 'ok' })
  })

  it("asks for the programs of libvirt's networks, which its package only recommends", async () => {
    const findProgram = async (name: string) => (['dnsmasq', 'ip'].includes(name) ? undefined : `/usr/bin/${name}`)
    expect(await examineVagrant(host({}, { findProgram }), chosen(libvirt))).toContainEqual(
      expect.objectContaining({ id: 'vagrant.packages', level: 'error', detail: 'dnsmasq-base iproute2' })
    )
  })

  it('asks for the keys of Debian before a build, and for the networks of VirtualBox', async () => {
    const choice = { ...libvirt, provider: 'virtualbox', isThere: false }
    expect(await levels(host({}, { exists: async () => false }), choice)).toMatchObject({
      'vagrant.box-tools': 'error',
      'vagrant.range': 'error'
    })
    const found = await levels(host({}, { readText: async () => '* 192.168.56.0/21 10.0.0.0/8\n' }), choice)
    expect(Object.values(found)).not.toContain('error')
  })

  it('does not offer to install Vagrant where apt has no such package', async () => {
    const ubuntu = host({ vagrant: ended('', '', 1), 'apt-cache madison': ended('libvirt-clients | 10.0.0 | noble') })
    expect(await examineVagrant(ubuntu, nothing)).toContainEqual(
      expect.objectContaining({ id: 'vagrant.program', fixable: false })
    )
  })

  it('reports a broken plug-in with its own message', async () => {
    const { stdout, stderr, exitCode } = recorded('broken-plugin')
    const findings = await examineVagrant(host({ 'vagrant plugin': ended(stdout, stderr, exitCode) }), nothing)
    expect(findings.find(({ id }) => id === 'vagrant.program')).toMatchObject({ level: 'error', fixable: false })
  })

  it('reports the missing package of the plug-in for libvirt', async () => {
    const answers = { 'vagrant plugin': ended('No plugins installed.\n') }
    const found = async (user: Host['user']) =>
      (await examineVagrant(host(answers, { user }), nothing)).find(({ id }) => id === 'vagrant.packages')
    const missing = { level: 'error', detail: 'vagrant-libvirt' }
    expect(await found('root')).toMatchObject({ ...missing, fixable: true })
    expect(await found('other')).toMatchObject({ ...missing, fixable: true, needsRoot: true })
  })

  it('tells to install the plug-in with Vagrant if Vagrant comes from HashiCorp', async () => {
    const made = host(
      { 'vagrant plugin': ended('No plugins installed.\n') },
      { exists: async (path) => path === '/opt/vagrant/embedded' }
    )
    const findings = await examineVagrant(made, nothing)
    const plugin = findings.find(({ id }) => id === 'vagrant.plugin')
    expect(plugin).toMatchObject({ level: 'error', fixable: false })
    expect(en.doctor.findings['vagrant.plugin'].error({ detail: '' }).fix).toContain('vagrant plugin install')
    expect(findings.find(({ id }) => id === 'vagrant.packages')).toMatchObject({ level: 'ok' })
    expect(findings.some(({ id }) => id === 'vagrant.provider')).toBe(false)
  })

  it('asks for the programs that build a box only where a new lab needs one', async () => {
    const tools = async (situation: BoxSituation) =>
      (await examineVagrant(host({}, withoutSyslinux), situation)).find(({ id }) => id === 'vagrant.box-tools')
    const missing = { ...libvirt, isThere: false }
    const needed = { level: 'error', detail: 'syslinux', fixable: true, needsRoot: true }
    expect(await tools(chosen(missing))).toMatchObject(needed)
    expect(await tools(nothing)).toMatchObject(needed)
    expect(await tools(chosen(missing, true))).toMatchObject({ level: 'warn', fixable: false })
    expect(await tools(chosen(libvirt))).toBeUndefined()
  })

  it('installs these programs, also for VirtualBox, and then leaves libvirt alone', async () => {
    const calls: string[] = []
    const made = host({}, { ...withoutSyslinux, user: 'root' })
    const runProgram: Host['runProgram'] = (file, args, options) => {
      calls.push([file, ...args].join(' '))
      return made.runProgram(file, args, options)
    }
    const job = { report: () => undefined, signal: new AbortController().signal }
    await fixVagrant({ ...made, runProgram }, chosen({ ...libvirt, provider: 'virtualbox', isThere: false }), job)
    expect(calls.filter((call) => !/^(?:vagrant|apt-cache|VBoxManage list)/.test(call))).toEqual([
      expect.stringMatching(/^apt-get install .* syslinux$/)
    ])
  })

  it('stops a new lab where no box can be built, but not a lab that exists', async () => {
    const mac = host({}, { platform: 'darwin' })
    const none: BoxChoice = { provider: 'parallels', box: undefined, isThere: false }
    expect(await levels(mac, none)).toMatchObject({ 'vagrant.box-source': 'error' })
    expect(Object.values(await levels(mac, none, true))).not.toContain('error')
  })

  it('reports a missing provider', async () => {
    const findings = await examineVagrant(host({}, { platform: 'darwin' }), nothing)
    expect(findings.find(({ id }) => id === 'vagrant.provider')).toMatchObject({ level: 'error', fixable: false })
    expect(findings.some(({ id }) => id === 'vagrant.box')).toBe(false)
  })

  it('does not look at libvirt if the machines run on another provider', async () => {
    const found = await levels(host(), { ...libvirt, provider: 'virtualbox' })
    expect(Object.keys(found).filter((id) => /libvirt|packages|hardware/.test(id))).toEqual([])
  })

  it('fixes nothing without root', async () => {
    const down = host({ virsh: ended('', 'error: failed to connect to the hypervisor', 1) })
    const job = { report: () => undefined, signal: new AbortController().signal }
    await expect(fixVagrant(down, nothing, job)).rejects.toMatchObject({ code: 'root-needed' })
  })

  it('waits a minute for a libvirt that it has started', async () => {
    let isStarted = false
    const busy = host({}, { user: 'root' })
    const runProgram: Host['runProgram'] = async (file, args, options) => {
      if (file === 'libvirtd') isStarted = true
      const isInTime = isStarted && (options?.limit ?? 0) >= 60_000
      return file === 'virsh' && !isInTime ? { kind: 'time-out' } : busy.runProgram(file, args, options)
    }
    const job = { report: () => undefined, signal: new AbortController().signal }
    await fixVagrant({ ...busy, runProgram }, chosen(libvirt), job)
    expect(isStarted).toBe(true)
  })
})
