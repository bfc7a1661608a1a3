import { expect, it } from 'vitest'
import { LxdControllers } from '../../../src/engines/lxd/controllers.ts'
import { EngineRefusal } from '../../../src/engines/lxd/errors.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'

it('a controller is thawed although its freezing ends between two calls', async () => {
  let status = 'Freezing'
  const client = {
    find: async () => {
      const seen = { name: 'controller1', status, config: {} }
      if (status === 'Freezing') status = 'Frozen'
      return seen
    },
    change: async (_method: string, _path: string, { action }: { action: string }) => {
      if (action === 'freeze') throw new EngineRefusal(400, 'The container is already frozen')
      status = 'Running'
    }
  }
  const controllers = new LxdControllers(
    client as never,
    getTestbedIdentity(createManifest('lxd', '10.77')),
    undefined as never
  )
  await controllers.thaw(['controller1'])
  expect(await controllers.stateOf('controller1')).toBe('running')
})
