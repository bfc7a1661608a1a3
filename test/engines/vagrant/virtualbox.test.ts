import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { ProgramResult, RunProgram } from '../../../src/base/programs/run.ts'
import { openVirtualBox } from '../../../src/engines/vagrant/virtualbox.ts'
import { identity } from './identity.ts'
import { fileOfScene, scenes } from './virtualbox-scenes.ts'

type Call = ProgramResult & { readonly args: readonly string[] }

const readCalls = (name: string): Call[] => JSON.parse(readFileSync(fileOfScene(name), 'utf8'))

const machinesOn = (runProgram: RunProgram) =>
  openVirtualBox(identity, { platform: 'linux', environment: {}, runProgram, readText: async () => undefined }, '.')

/** Gives the recorded answers, to the recorded calls only. */
const replay =
  (calls: Call[]): RunProgram =>
  async (_program, args) => {
    const call = calls.shift()
    expect(args).toEqual(call?.args)
    return call as Call
  }

describe('with the recorded answers of VirtualBox', () => {
  for (const [name, scene] of Object.entries(scenes))
    it(scene.statement, async () => {
      const calls = readCalls(name)
      if ('failure' in scene) expect(JSON.stringify(calls)).toMatch(scene.failure)
      await scene.play(machinesOn(replay(calls)))
      expect(calls).toEqual([])
    })

  it('a question that never ends is ended, and asked again', async () => {
    const answer = readCalls('delete-while-running').find(({ args }) => args[0] === 'showvminfo') as Call
    const answers: ProgramResult[] = [{ kind: 'time-out' }, answer]
    const { snapshots } = machinesOn(async (_program, _args, options) => {
      expect(options?.limit).toBeGreaterThan(0)
      return answers.shift() as ProgramResult
    })
    expect(await snapshots.keys('controller1')).toEqual(['s-1', 's-2'])
  })
})

/** VBoxManage for a machine whose snapshot has its memory. @param failure what `startvm` fails with */
const restoreWith = async (failure?: string) => {
  let state = 'running'
  const after: Record<string, string> = {
    poweroff: 'powered off',
    restore: 'saved',
    startvm: 'running',
    pause: 'paused',
    discardstate: 'powered off'
  }
  await machinesOn(async (_, [command = '', , action = '']) => {
    if (command === 'startvm' && failure) return { kind: 'ended', exitCode: 1, stdout: '', stderr: failure }
    state = after[command] ?? after[action] ?? state
    const stdout = command === 'list' ? `Name: q-0a1b2c3d-controller1\nState: ${state} (since)` : 'VMStateFile="a.sav"'
    return { kind: 'ended', exitCode: 0, stdout, stderr: '' }
  }).snapshots.restore('controller1', 's-1')
  return state
}

it('a restored machine has its memory loaded, and waits for the others', async () => {
  expect(await restoreWith()).toBe('paused')
})

it('a machine whose memory cannot be loaded is left off, so that it boots from its disk', async () => {
  expect(await restoreWith("VBoxManage: error: Failed to load unit 'vga' (VERR_SSM_LOADED_TOO_MUCH)")).toBe(
    'powered off'
  )
})

it('another failure of the start discards no memory', async () => {
  await expect(restoreWith('VERR_VMX_IN_VMX_ROOT_MODE')).rejects.toThrow('vagrant-kvm-loaded')
})

it('finds the states of machines if VirtualBox speaks another language', async () => {
  const name = 'q-0a1b2c3d-controller1'
  const answers: Record<string, string> = {
    'list --long vms': `Имя: ${name}\nUUID: 1\nСостояние: выключена\n`,
    'list vms': `"${name}" {1}\n`,
    [`showvminfo ${name} --machinereadable`]: 'VMState="poweroff"\n'
  }
  const { state } = machinesOn(async (_, args) => ({
    kind: 'ended',
    exitCode: 0,
    stdout: answers[args.join(' ')] ?? expect.unreachable(),
    stderr: ''
  }))
  expect([await state('controller1'), await state('controller2')]).toEqual(['stopped', 'absent'])
})
