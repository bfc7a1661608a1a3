// The faults that only VirtualBox has, on the real program. `QUORATE_TEST_RECORD=1` renews the answers that `npm test` replays.

import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, expect, it } from 'vitest'
import type { RunProgram } from '../../../src/base/programs/run.ts'
import { fileOfScene, scenes } from '../../engines/vagrant/virtualbox-scenes.ts'
import { machineName, startVirtualBox, type TinyLab } from './providers/tiny-labs.ts'

const node = 'controller1'

let lab: TinyLab
afterEach(() => lab?.sandbox.stop())

/** Plays a scene until VirtualBox has failed in the way that the scene is about. @param prepare is called before each try */
const play = async (
  name: keyof typeof scenes,
  prepare = async (): Promise<unknown> => undefined,
  runProgram = lab.sandbox.runProgram
): Promise<void> => {
  const scene = scenes[name]
  const calls: { args: readonly string[]; stderr?: string }[] = []
  const recording: RunProgram = async (file, args, options) => {
    const call = { args }
    calls.push(call)
    return Object.assign(call, await runProgram(file, args, options))
  }
  const hasFailed = (): boolean => !('failure' in scene) || calls.some(({ stderr = '' }) => scene.failure.test(stderr))
  for (let tries = 1; tries === 1 || !hasFailed(); tries += 1) {
    expect(tries, 'tries in which VirtualBox has not failed').toBeLessThan(60)
    calls.length = 0
    await prepare()
    await scene.play(lab.connect(recording))
  }
  if (!process.env['QUORATE_TEST_RECORD']) return
  mkdirSync(dirname(fileOfScene(name)), { recursive: true })
  writeFileSync(fileOfScene(name), `${JSON.stringify(calls, undefined, 2)}\n`)
}

const listSnapshots = (): Promise<string> =>
  lab.sandbox.run(`VBoxManage showvminfo ${machineName(node)} --machinereadable | sed -n 's/^SnapshotName.*=//p'`)

it(scenes['beside-another-call'].statement, async () => {
  lab = await startVirtualBox('own')
  for (const _ of [1, 2])
    await lab.sandbox.run(`while :; do VBoxManage showvminfo ${machineName(node)} || :; done >/dev/null 2>&1 &`)
  await play('beside-another-call')
})

it(scenes['after-power-off'].statement, async () => {
  lab = await startVirtualBox('own')
  await play('after-power-off', async () => {
    await lab.connect().start(node)
    await lab.sandbox.run(`VBoxManage controlvm ${machineName(node)} poweroff >/dev/null 2>&1 &`)
  })
})

it.each(['exported', 'own'] as const)(
  'a machine of an %s box starts after a deletion and a restart of the service',
  async (box) => {
    lab = await startVirtualBox(box)
    const { start, state, snapshots } = lab.connect()
    await start(node)
    await play('delete-while-running')
    await lab.restartService()
    await start(node)
    await snapshots.restore(node, 's-1')
    expect(await state(node)).toBe('frozen')
  }
)

it(scenes['shared-master'].statement, async () => {
  lab = await startVirtualBox('own')
  for (const other of [2, 3])
    await lab.sandbox.run(
      `while :; do VBoxManage setextradata master other${other} $(date +%N) || :; done >/dev/null 2>&1 &`
    )
  await play('shared-master')
})

it(scenes['refused-deletion'].statement, async () => {
  lab = await startVirtualBox('own')
  await lab.connect().start(node)
  await play('refused-deletion')
  expect(await listSnapshots()).toBe('')
})

it(scenes['service-starts'].statement, async () => {
  lab = await startVirtualBox('own')
  await play('service-starts', async () => {
    await lab.sandbox.run('while pgrep -x VBoxManage; do sleep 0.1; done')
    await lab.restartService()
    await lab.sandbox.run('for _ in 1 2 3; do VBoxManage list vms >/dev/null 2>&1 & done')
  })
})

it(scenes['no-module'].statement, async () => {
  lab = await startVirtualBox('own')
  const { runProgram } = lab.sandbox
  // This is the program as users have it, without the script that does without the module.
  await play('no-module', undefined, (_file, args, options) => runProgram('/usr/bin/VBoxManage', args, options))
})

it('a removed lab leaves no machine, no master and no host-only card, unless another machine needs them', async () => {
  lab = await startVirtualBox('own')
  const { folder, run } = lab.sandbox
  const box = join(folder, 'boxes', 'quorate-VAGRANTSLASH-given-13', '0', 'virtualbox')
  await run(`mkdir -p ${box}; VBoxManage showvminfo master --machinereadable | sed -n 's/^UUID="\\(.*\\)"/\\1/p' >${box}/master_id
    echo '"labHost": "10.95.0.1"' >${folder}/Vagrantfile
    VBoxManage hostonlyif create; VBoxManage hostonlyif ipconfig vboxnet0 --ip 10.95.0.1 --netmask 255.255.255.0
    VBoxManage clonevm master --snapshot base --options link --register --name other
    /usr/bin/VBoxManage modifyvm other --nic2 hostonly --hostonlyadapter2 vboxnet0`)
  const { start, sweep } = lab.connect()
  const listNames = (): Promise<string> =>
    run(`VBoxManage list vms | cut -d'"' -f2; VBoxManage list hostonlyifs | grep Name || true`)
  await start(node)
  await sweep()
  expect(await listNames()).toBe('master\nother\nName: vboxnet0')
  await run('VBoxManage unregistervm other --delete')
  await sweep()
  expect(await listNames()).toBe('')
  expect(await run(`find ${folder}/machines -name '*.vmdk'`)).toBe('')
})
