import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../src/base/topology.ts'
import { createBudget, engineCalls } from '../../../src/class/gate/budget.ts'
import { decideCall } from '../../../src/class/gate/rules.ts'
import { getTemplateKeys, keys } from '../../../src/engines/lxd/names.ts'
import { makeSittingKey } from '../../../src/progress/snapshots/snapshot-names.ts'

const seat = { template: 'abc123', networks: '0a0b0c0d' }
const name = 'q-12345678-g1-controller1'
const own = `/1.0/instances/${name}`
const config = {
  ...getTemplateKeys(buildTopology('10.76'), 'controller1'),
  [keys.lab]: '12345678',
  [keys.node]: 'controller1',
  [keys.configuration]: 'ff'
}

const passed = (method: string, path: string, body?: unknown) => {
  const decision = decideCall(seat, { method, path, body })
  return decision.kind === 'pass' ? decision.call : decision.kind
}

describe('the gate', () => {
  it('drops the project that a desk names', () => {
    expect(passed('GET', `${own}?project=other`)).toMatchObject({ path: own })
    expect(passed('GET', '/1.0/instances?recursion=1&project=other')).toMatchObject({
      path: '/1.0/instances?recursion=1'
    })
  })

  it.each([
    ['GET', '/1.0'],
    ['GET', '/1.0/projects'],
    ['GET', '/1.0/certificates'],
    ['GET', '/1.0/operations'],
    ['GET', '/1.0/events?type=logging'],
    ['GET', '/1.0/instances?project=other&recursion=1'],
    ['GET', '/1.0/instances?recursion=1&project=other&project=own'],
    ['GET', '/1.0/instances?recursion=1&all-projects=true'],
    ['GET', `${own}?target=m2`],
    ['GET', `${own}/../desk-12345678`],
    ['GET', `${own}/snapshots/..%2f..`],
    ['GET', `${own}\n`],
    ['GET', `${own}/files?path=/etc/passwd`],
    ['POST', own],
    ['PATCH', own],
    ['POST', `${own}/backups`],
    ['POST', `${own}/snapshots/one`],
    ['DELETE', '/1.0/instances/template-abc123'],
    ['PUT', '/1.0/instances/template-abc123/state'],
    ['PUT', '/1.0/networks/qr0a0b0c0dm'],
    ['POST', '/1.0/images']
  ])('refuses %s %j', (method, path) => {
    expect(passed(method, path, { action: 'start', timeout: -1, name: 'one', stateful: false })).toBe('refuse')
  })

  it('makes a controller from its own template, bridges and limits, whatever is asked for', () => {
    const wishes = {
      name,
      profiles: ['default'],
      config: { ...config, 'security.privileged': 'true', 'limits.memory': '64GiB' },
      devices: { host: { type: 'disk', source: '/', path: '/host' } },
      source: { type: 'copy', source: 'desk-12345678', project: 'other' }
    }
    const made = passed('POST', '/1.0/instances', wishes)
    expect(made).toEqual(passed('POST', '/1.0/instances', { name, config }))
    expect(made).toMatchObject({
      body: {
        profiles: [],
        config: { 'limits.memory': '2GiB', 'limits.cpu.allowance': '100ms/100ms' },
        devices: {
          root: { size: '6GiB', 'limits.write': '50MB' },
          eth0: { network: 'qr0a0b0c0dm', 'limits.ingress': '500Mbit' }
        },
        source: { source: 'template-abc123/ready' }
      }
    })
  })

  it('refuses a copy of a controller, and values that are no names or addresses', () => {
    expect(passed('POST', '/1.0/instances', { name, source: { type: 'copy', source: name } })).toBe('refuse')
    expect(passed('POST', '/1.0/instances', { name, config: { ...config, [keys.hosts]: '{% include "/" %}' } })).toBe(
      'refuse'
    )
  })

  it('restores a snapshot of the same controller, and changes nothing else with it', () => {
    expect(passed('PUT', own, { restore: 's1', config: { 'raw.lxc': '' } })).toEqual({
      method: 'PUT',
      path: own,
      body: { restore: 's1' }
    })
    expect(passed('PUT', own, { restore: 'template-abc123/ready' })).toBe('refuse')
    expect(passed('PUT', own, { config: {} })).toBe('refuse')
  })

  it('does not let a command write its output to the disk of the server', () => {
    const command = { command: ['yes'], 'wait-for-websocket': true, interactive: false, environment: {} }
    expect(passed('POST', `${own}/exec`, { ...command, 'record-output': true })).toMatchObject({ body: command })
    expect(JSON.stringify(passed('POST', `${own}/exec`, { ...command, 'record-output': true }))).not.toContain('record')
    expect(passed('POST', `${own}/exec`, { ...command, 'wait-for-websocket': false })).toBe('refuse')
  })

  it('never passes a path that names a project, a member or another folder', async () => {
    const pieces = [
      own,
      '/1.0/instances',
      '/state',
      '/snapshots',
      '/..',
      '/',
      '?',
      '&',
      '#',
      '%2e',
      'recursion=1',
      'project=x',
      'target=x',
      ';'
    ]
    const paths = fc.array(fc.constantFrom(...pieces), { maxLength: 6 }).map((parts) => own + parts.join(''))
    await fc.assert(
      fc.property(fc.constantFrom('GET', 'PUT', 'POST', 'DELETE'), paths, fc.jsonValue(), (method, path, body) => {
        const call = passed(method, path, body)
        if (typeof call === 'object') expect(call.path).not.toMatch(/project|target|\.\.|[%#;]/)
      }),
      { seed: 24, numRuns: 3000 }
    )
  })
})

it('calls beyond the budget of a desk wait, the longer the more there are, and the budget comes back', () => {
  let now = 0
  const delayOf = createBudget(engineCalls, () => now)
  expect([delayOf(1000), delayOf(60), delayOf(60)]).toEqual([0, 1000, 2000])
  now = 3_600_000
  expect([delayOf(1000), delayOf(60)]).toEqual([0, 1000])
})

it("a desk can restore the instructor's snapshot of an exam, but cannot make or delete it", () => {
  const name = makeSittingKey('midterm', 1)
  const calls = [
    { method: 'PUT', path: own, body: { restore: name } },
    { method: 'POST', path: `${own}/snapshots`, body: { name, stateful: false } },
    { method: 'DELETE', path: `${own}/snapshots/${name}` }
  ]
  expect(calls.map((call) => decideCall({ template: '0', networks: '0' }, call).kind)).toEqual([
    'pass',
    'refuse',
    'refuse'
  ])
})
