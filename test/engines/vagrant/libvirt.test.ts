import { describe, expect, it } from 'vitest'
import type { ProgramResult, RunProgram } from '../../../src/base/programs/run.ts'
import { openLibvirt, parseDomainState, removeBoxCopies } from '../../../src/engines/vagrant/libvirt.ts'
import { identity } from './identity.ts'
import { recorded } from './recorded.ts'

const ended = (stdout = '', stderr = '', exitCode = 0): ProgramResult => ({ kind: 'ended', exitCode, stdout, stderr })

/** A virsh that answers by its first words, and remembers what it was asked. */
const virsh = (answers: Readonly<Record<string, ProgramResult>>): { calls: string[]; run: RunProgram } => {
  const calls: string[] = []
  return {
    calls,
    run: async (_file, args) => {
      const call = args.slice(3).join(' ')
      calls.push(call)
      return Object.entries(answers).find(([words]) => call.startsWith(words))?.[1] ?? ended()
    }
  }
}

const machines = (run: RunProgram) => openLibvirt(identity, run, 'qemu:///system')

describe('a disk without its machine', () => {
  it('is removed if it exists', async () => {
    const none = ended('', "error: failed to get vol 'x.img'\nerror: Storage volume not found: no storage vol", 1)
    const { calls, run } = virsh({ 'vol-delete': none })
    await machines(run).clear('controller1')
    expect(calls).toEqual(['vol-delete q-0a1b2c3d-controller1.img --pool default'])
  })

  it('is no error before the first machine, which creates the storage pool', async () => {
    const none =
      "error: failed to get pool 'default'\nerror: Storage pool not found: no storage pool with matching name"
    await machines(virsh({ 'vol-delete': ended('', none, 1) }).run).clear('controller1')
  })
})

describe('disconnecting a machine', () => {
  it("affects only the lab's two networks, not the one of Vagrant", async () => {
    const { calls, run } = virsh({})
    await machines(run).links?.cut('controller2')
    await machines(run).links?.heal('controller2')
    expect(calls).toEqual([
      'domif-setlink q-0a1b2c3d-controller2 02:0a:1b:2c:3d:03 down',
      'domif-setlink q-0a1b2c3d-controller2 02:0a:1b:2c:3d:04 down',
      'domif-setlink q-0a1b2c3d-controller2 02:0a:1b:2c:3d:03 up',
      'domif-setlink q-0a1b2c3d-controller2 02:0a:1b:2c:3d:04 up'
    ])
  })
})

describe('the state of a machine on libvirt', () => {
  it('is absent if libvirt does not know the machine', async () => {
    const { exitCode, stdout, stderr } = recorded('virsh-no-domain')
    const { run } = virsh({ domstate: ended(stdout, stderr, exitCode) })
    expect(await machines(run).state('controller1')).toBe('absent')
  })

  it('is the one that virsh names, and off after a crash', () => {
    expect(['running\n', 'paused', 'in shutdown', 'shut off', 'crashed'].map(parseDomainState)).toEqual([
      'running',
      'frozen',
      'running',
      'stopped',
      'stopped'
    ])
    expect(['idle', 'no state', 'a word of a later version'].map(parseDomainState)).toEqual([
      'running',
      'unknown',
      'unknown'
    ])
  })

  it('is an error if libvirt does not answer', async () => {
    const down = ended('', "error: failed to connect to the hypervisor\nerror: Failed to connect socket to '/run/x'", 1)
    await expect(machines(virsh({ domstate: down }).run).state('controller1')).rejects.toMatchObject({
      code: 'vagrant-libvirt-down'
    })
  })
})

describe('an operation on a machine', () => {
  it('succeeds if the machine is in that state already', async () => {
    const { run } = virsh({ destroy: ended('', 'error: Requested operation is not valid: domain is not running', 1) })
    await machines(run).powerOff('controller1')
  })

  it('fails if the machine does not exist', async () => {
    const { run } = virsh({ suspend: ended('', "error: failed to get domain 'q-0a1b2c3d-controller1'", 1) })
    await expect(machines(run).pause('controller1')).rejects.toMatchObject({ code: 'vagrant-failed' })
  })

  it('first starts inactive networks of the lab, and no others', async () => {
    const { run, calls } = virsh({ 'net-list --inactive': ended('default\nq-0a1b2c3d-cluster\nvagrant-libvirt\n') })
    await machines(run).start('controller2')
    expect(calls.filter((call) => !call.startsWith('net-list'))).toEqual([
      'net-start vagrant-libvirt',
      'net-start q-0a1b2c3d-cluster',
      'start q-0a1b2c3d-controller2'
    ])
  })
})

describe('removing the rest of a lab', () => {
  it("removes the lab's machines, disks and networks, and nothing else", async () => {
    const { run, calls } = virsh({
      'list --all': ended('q-0a1b2c3d-controller2\nq-ffffffff-controller2\nmine\n'),
      'net-list --all': ended('default\nq-0a1b2c3d-management\nq-ffffffff-management\n')
    })
    await machines(run).sweep()
    const changes = calls
      .filter((call) => !/^(?:net-)?list/.test(call))
      .map((call) => call.split(' ').slice(0, 2).join(' '))
    expect(changes).toEqual([
      'destroy q-0a1b2c3d-controller2',
      'undefine q-0a1b2c3d-controller2',
      'vol-delete q-0a1b2c3d-controller1.img',
      'vol-delete q-0a1b2c3d-controller2.img',
      'vol-delete q-0a1b2c3d-controller3.img',
      'net-destroy q-0a1b2c3d-management',
      'net-undefine q-0a1b2c3d-management'
    ])
  })
})

describe('the copies of a box', () => {
  const copy = 'quorate-VAGRANTSLASH-controller-0123456789ab_vagrant_box_image_0_1_box.img'
  const list = ended(`${copy}   /images/${copy}\ndisk.img   /images/disk.img\nother.img  /images/other.img\n`)

  it('are removed with it, and nothing else', async () => {
    const { run, calls } = virsh({ 'vol-list': list })
    await removeBoxCopies('quorate/controller-0123456789ab', run, 'qemu:///system')
    expect(calls.filter((call) => call.startsWith('vol-delete'))).toEqual([`vol-delete ${copy} --pool default`])
  })

  it('stay as long as a disk is based on them', async () => {
    const based = ended(`<volume><backingStore><path>/images/${copy}</path></backingStore></volume>`)
    const { run, calls } = virsh({ 'vol-list': list, 'vol-dumpxml disk.img': based })
    await removeBoxCopies('quorate/controller-0123456789ab', run, 'qemu:///system')
    expect(calls.filter((call) => call.startsWith('vol-delete'))).toEqual([])
  })
})
