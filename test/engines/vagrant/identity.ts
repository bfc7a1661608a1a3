import { buildTopology } from '../../../src/base/topology.ts'
import type { TestbedIdentity } from '../../../src/engines/engine.ts'

export const identity: TestbedIdentity = {
  id: '0a1b2c3d',
  topology: buildTopology('10.95'),
  release: 13,
  size: 'small',
  generations: { controller1: 1, controller2: 1, controller3: 1 }
}
