import { describe, expect, it } from 'vitest'
import { openGenericProvider, parseMachineState } from '../../../src/engines/vagrant/generic-provider.ts'
import { Vagrant } from '../../../src/engines/vagrant/vagrant.ts'
import { identity } from './identity.ts'
import { recorded } from './recorded.ts'

/** Machines of a Vagrant that answers every call as it answered `vagrant status`. */
const machines = () => {
  const calls: string[] = []
  const vagrant = new Vagrant('/lab', async (_file, args) => {
    calls.push(args.slice(1).join(' '))
    const { exitCode, stdout, stderr } = recorded('status')
    return { kind: 'ended', exitCode, stdout, stderr }
  })
  return { calls, of: openGenericProvider(identity, vagrant) }
}

describe('machines on any provider', () => {
  it('have the state that their provider names', async () => {
    const { of } = machines()
    expect(await of.state('controller1')).toBe('stopped')
    expect(await of.state('controller2')).toBe('running')
    expect(await of.state('controller3')).toBe('absent')
    expect(['running', 'saved', 'poweroff', 'aborted', 'not_created'].map(parseMachineState)).toEqual([
      'running',
      'frozen',
      'stopped',
      'stopped',
      'absent'
    ])
  })

  it.each(['saving', 'restoring', 'stopping', 'gurumeditation', 'inaccessible', 'a word of a later version'])(
    'are not taken to be off while VirtualBox says «%s»',
    (word) => {
      expect(['stopped', 'absent']).not.toContain(parseMachineState(word))
    }
  )

  it('are saved and restored by machine and snapshot name, and not started', async () => {
    const { of, calls } = machines()
    await of.snapshots.save('controller1', 's-1')
    await of.snapshots.restore('controller1', 's-1')
    expect(calls).toEqual([
      'snapshot save controller1 s-1',
      'snapshot list controller1',
      'snapshot restore controller1 s-1 --no-provision --no-start'
    ])
  })

  it('have snapshots that VMware lists by their path, and are given that path', async () => {
    const calls: string[] = []
    const vagrant = new Vagrant('/lab', async (_file, args) => {
      calls.push(args.slice(1).join(' '))
      const stdout = ['s-1', 's-1/s-2'].map((path) => `1,controller1,ui,detail,${path}\n`).join('')
      return { kind: 'ended', exitCode: 0, stdout, stderr: '' }
    })
    const { snapshots } = openGenericProvider(identity, vagrant)
    expect(await snapshots.keys('controller1')).toEqual(['s-1', 's-2'])
    await snapshots.delete('controller1', 's-2')
    expect(calls.at(-1)).toBe('snapshot delete controller1 s-1/s-2')
  })

  it('are asked again while another Vagrant holds them', async () => {
    const locked = { exitCode: 1, stdout: '1,,error-exit,Vagrant::Errors::MachineLocked,locked\n', stderr: '' }
    const answers = [locked, locked, recorded('status')]
    const vagrant = new Vagrant('/lab', async () => ({ ...(answers.shift() ?? locked), kind: 'ended' }))
    expect(await openGenericProvider(identity, vagrant).state('controller2')).toBe('running')
  })

  it('belong to the lab if they exist', async () => {
    expect((await machines().of.belongings()).map(({ name }) => name)).toEqual([
      'q-0a1b2c3d-controller1',
      'q-0a1b2c3d-controller2'
    ])
  })
})
