// Our calls against the VBoxManage of Debian unstable. Without its kernel driver no machine starts, so those that need a running
// one are only shown to be understood.

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { aptSettings } from '../../src/engine/image/mirror.ts'
import { boxFolder } from '../../src/engine/vagrant/box.ts'
import { virtualboxMachines } from '../../src/engine/vagrant/virtualbox.ts'
import { type RunProgram, runProgram } from '../../src/process/run.ts'
import { debianCache, need, runScript, sourcesOf } from '../dev/debian.ts'
import { identity } from '../engine/vagrant/identity.ts'

const root = join(debianCache, 'virtualbox')
const name = `q-${identity.id}-controller1`

/** Holds the namespaces, in which the daemon of VirtualBox lives from one call to the next. */
let holder: ChildProcess

const inRoot: RunProgram = (program, args, options) => {
  const namespaces = [`--mount=/proc/${holder.pid}/ns/mnt`, `--pid=/proc/${holder.pid}/ns/pid_for_children`]
  return runProgram('nsenter', [...namespaces, 'chroot', root, `/usr/lib/virtualbox/${program}`, ...args], options)
}

const manage = async (...args: readonly string[]): Promise<void> =>
  expect(await inRoot('VBoxManage', args)).toMatchObject({ exitCode: 0 })

const machines = virtualboxMachines(identity, { platform: 'linux', environment: {}, runProgram: inRoot }, root)

beforeAll(async () => {
  await need({ 'qemu-img': 'qemu-utils' })
  if (!existsSync(root)) {
    const source = (await sourcesOf(13))
      .find((one) => one.endsWith(' trixie main'))
      ?.replace(/trixie main$/, 'sid main contrib')
    const settings = `--aptopt=${await aptSettings(runProgram)}`
    await runScript(
      'engines/daemon-root.sh',
      root,
      'sid',
      'virtualbox virtualbox-source',
      'sid',
      settings,
      source ?? ''
    )
  }
  const mounts =
    'cd "$1"; mount -t proc proc proc; mount --rbind /dev dev; mount -t tmpfs none root; echo; exec sleep inf'
  const child = spawn('unshare', ['--mount', '--pid', '--kill-child', 'sh', '-ec', mounts, 'sh', root])
  holder = child
  await once(child.stdout, 'data')
  copyFileSync(join(boxFolder, 'box.ovf'), join(root, 'srv', 'box.ovf'))
  writeFileSync(join(root, 'srv', 'disk'), 'data'.repeat(2 ** 18))
  await execa('qemu-img', ['convert', '-O', 'vmdk', '-o', 'subformat=streamOptimized', 'disk', 'box.vmdk'], {
    cwd: join(root, 'srv')
  })
})
afterAll(() => void holder?.kill('SIGKILL'))

describe('VirtualBox', () => {
  it('imports the machine of our box, and takes the settings of the Vagrantfile', async () => {
    expect(await machines.state('controller1')).toBe('absent')
    await manage('import', '/srv/box.ovf', '--vsys', '0', '--vmname', name)
    await manage('modifyvm', name, '--macaddress2', '020a1b2c3d01')
    expect(await machines.state('controller1')).toBe('stopped')
    expect(await machines.belongings()).toEqual([{ kind: 'controller', name }])
  })

  it('saves, lists, restores and deletes snapshots, also where they branch', async () => {
    const { save, restore, keys } = machines.snapshots
    expect(await keys('controller1')).toEqual([])
    await save('controller1', 's-1')
    await save('controller1', 's-2')
    await restore('controller1', 's-1')
    await save('controller1', 's-3')
    await machines.snapshots.delete('controller1', 's-1')
    await machines.snapshots.delete('controller1', 's-2')
    expect(await keys('controller1')).toEqual(['s-1', 's-3'])
  })

  it('cuts the power of a machine that is off without complaint', async () => {
    await expect(machines.powerOff('controller1')).resolves.toBeUndefined()
  })

  it('understands the calls for a running machine', async () => {
    const failure = (call: Promise<void> | undefined) => call?.catch((error) => error.cause.message)
    expect(await failure(machines.start('controller1'))).toContain('terminated unexpectedly during startup')
    for (const call of [machines.pause, machines.pressPower, machines.links?.cut])
      expect(await failure(call?.('controller1'))).toContain('is not currently running')
    const help = await inRoot('VBoxManage', ['controlvm'])
    for (const word of ['pause', 'resume', 'poweroff', 'acpipowerbutton', 'setlinkstate'])
      expect(JSON.stringify(help)).toContain(word)
  })

  it('removes a machine with its snapshots', async () => {
    await machines.sweep()
    expect(await machines.belongings()).toEqual([])
  })
})
