// What Quorate does with a VirtualBox that fails or refuses. `npm run test:engines` plays these scenes on the real program, and
// `npm test` plays them on the recorded answers.

import { join } from 'node:path'
import { expect } from 'vitest'
import type { Hypervisor } from '../../../src/engines/vagrant/hypervisor.ts'
import { recordings } from './recorded.ts'

export const fileOfScene = (name: string): string => join(recordings, 'virtualbox', `${name}.json`)

const node = 'controller1'

interface Scene {
  readonly statement: string
  /** A recording has an answer with these words on its standard error. */
  readonly failure?: RegExp
  play(machines: Hypervisor): Promise<void>
}

const expectStopped = async ({ snapshots, state }: Hypervisor): Promise<void> => {
  expect(await snapshots.keys(node)).toEqual([])
  expect(await state(node)).toBe('stopped')
}

export const scenes = {
  'beside-another-call': {
    statement: 'the state and the snapshots of a machine are known, although another call disturbs the questions',
    failure: /not ready|already locked|being locked|console object/,
    play: expectStopped
  },
  'after-power-off': {
    statement: 'the state and the snapshots of a machine are known while another process cuts its power',
    failure: /not ready|console object/,
    play: async (machines) => {
      while ((await machines.state(node)) === 'running') expect(await machines.snapshots.keys(node)).toEqual([])
      await expectStopped(machines)
    }
  },
  'service-starts': {
    statement: 'a call succeeds although other calls start the service of VirtualBox at the same time',
    failure: /Failed to create the VirtualBox object/,
    play: async ({ snapshots }) => {
      await snapshots.save(node, 's-1')
      expect(await snapshots.keys(node)).toContain('s-1')
    }
  },
  'no-module': {
    statement: 'a start without the kernel module names that module',
    failure: /terminated unexpectedly/,
    play: (machines) => expect(machines.start(node)).rejects.toMatchObject({ code: 'vagrant-module' })
  },
  'delete-while-running': {
    statement: 'a snapshot of a running machine is deleted, and the lists of disks are written',
    play: async ({ snapshots }) => {
      await snapshots.save(node, 's-1')
      await snapshots.save(node, 's-2')
      await snapshots.delete(node, 's-2')
      expect(await snapshots.keys(node)).toEqual(['s-1'])
    }
  },
  'shared-master': {
    statement:
      'the lists of disks are written, although the other controllers write the list of their master at the same time',
    failure: /unlocked unexpectedly|lock request pending|Failed to assign/,
    play: ({ snapshots }) => expect(snapshots.delete(node, 's-1')).resolves.toBeUndefined()
  },
  'refused-deletion': {
    statement: 'a snapshot that VirtualBox refuses to delete is not listed, and goes with its child',
    failure: /cannot be deleted/,
    play: async ({ snapshots }) => {
      await snapshots.save(node, 's-1')
      await snapshots.save(node, 's-2')
      await snapshots.restore(node, 's-1')
      await snapshots.delete(node, 's-1')
      expect(await snapshots.keys(node)).toEqual(['s-2'])
      await snapshots.delete(node, 's-2')
      expect(await snapshots.keys(node)).toEqual([])
    }
  }
} as const satisfies Record<string, Scene>
