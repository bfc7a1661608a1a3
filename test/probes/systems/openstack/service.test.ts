import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../../src/base/topology.ts'
import { classifyUrl } from '../../../../src/probes/systems/openstack/service.ts'

describe('the host in the URL of a service', () => {
  it.each([
    ['10.77.0.10', 'vip'],
    ['api', 'vip'],
    ['10.77.0.11', 'one-host'],
    ['controller2', 'one-host'],
    ['localhost', 'one-host'],
    ['[::1]', 'one-host'],
    ['cloud-api', 'other-name'],
    ['controller', 'other-name']
  ])('%s counts as %s', (host, place) => {
    expect(classifyUrl(`http://${host}:5000/v3`, buildTopology('10.77'), 5000)).toBe(place)
  })
})
