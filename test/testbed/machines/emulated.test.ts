import { expect, it, vi } from 'vitest'
import type { Controllers } from '../../../src/engines/engine.ts'
import { prepareEmulated } from '../../../src/testbed/machines/emulated.ts'
import { silentJob } from '../../support/debian.ts'

it.each([
  ['tries each emulated controller, and goes on if they do not answer', true, 3],
  ['leaves controllers with KVM alone', false, 0]
])('the preparation for emulation %s', async (_name, isEmulated, calls) => {
  const exec = vi.fn().mockRejectedValue(new Error('no answer'))
  const controllers: Partial<Controllers> = { exec, isEmulated: async () => isEmulated }
  await prepareEmulated(controllers as Controllers, silentJob)
  expect(exec).toHaveBeenCalledTimes(calls)
})

it('names the controllers on which the preparation has failed', async () => {
  const exec = vi.fn().mockResolvedValue({ exitCode: 0 })
  const controllers: Partial<Controllers> = { exec, isEmulated: async () => true }
  expect(await prepareEmulated(controllers as Controllers, silentJob)).toEqual([])
  exec.mockResolvedValueOnce({ exitCode: 1 }).mockRejectedValueOnce(new Error('no answer'))
  expect(await prepareEmulated(controllers as Controllers, silentJob)).toEqual([
    { kind: 'not-prepared', nodes: ['controller1', 'controller2'] }
  ])
})
