import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../../src/base/topology.ts'
import { api } from '../../../../src/probes/systems/haproxy/api.ts'
import { edit, sectionOf, withSection } from '../../recorded.ts'
import { strictFacts } from '../../schema.ts'
import { factsOf, given, having, known, solved } from './recorded.ts'

describe('the API behind HAProxy', () => {
  it.each(nodeNames)('has the expected facts on %s', (node) => {
    const facts = known('api', solved(node), node)
    expect(facts).toMatchObject({
      listening: true,
      bound: 'management',
      unit: 'lab-api.service',
      activeState: 'active',
      enabled: true,
      answer: 'ok',
      status: 200,
      vipAnswer: 'ok',
      vipStatus: 200
    })
    expect(strictFacts(api).safeParse(facts).error).toBeUndefined()
  })

  it('is absent if only HAProxy listens on its port, at the VIP', () => {
    const without = edit(solved(), 'api.sockets', (text) => text.replace(/^.*"lab-api".*\n/m, ''))
    expect(sectionOf(without, 'api.sockets')).toContain('10.99.0.10:8774')
    expect(known('api', without)).toMatchObject({ listening: false, bound: 'nothing' })
    expect(factsOf(withSection(without, 'api.unit', '')).api?.facts).toEqual({ kind: 'absent' })
  })

  it('may listen on all addresses', () => {
    const everywhere = given('api.sockets', (text) => text.replace('10.99.0.11:8774', '0.0.0.0:8774'))
    expect(everywhere.bound).toBe('everywhere')
  })

  it('may answer differently than the VIP', () => {
    const facts = having(
      'api.vip',
      'connected\nHTTP/1.0 503 Service Unavailable\r\n\r\nNo server is available\nend 0\n'
    )
    expect(facts).toMatchObject({ status: 200, vipAnswer: 'unavailable', vipStatus: 503 })
  })
})

describe('the proxy for the API', () => {
  const written = (change: (text: string) => string) => given('haproxy.file', change)

  it('has the expected facts', () => {
    expect(known('haproxy', solved())).toMatchObject({
      apiProxy: 'api',
      apiControllers: [...nodeNames],
      apiStrangers: [],
      apiHealthCheck: 'http',
      apiUncheckedServers: [],
      apiUpServers: nodeNames,
      apiDownServers: [],
      apiServerStates: nodeNames.map((node) => `${node}: UP L7OK 200`)
    })
  })

  it('takes the addresses of servers from the file if the socket does not show them', () => {
    const renamed = edit(solved(), 'haproxy.file', (text) => text.replace(/server controller(\d)/g, 'server s$1'))
    const hidden = edit(renamed, 'haproxy.state', (text) =>
      text.replace(/,controller(\d),/g, ',s$1,').replace(/10\.99\.0\.1\d:(?:3306|8774)/g, '')
    )
    expect(known('haproxy', hidden)).toMatchObject({ apiUpServers: nodeNames, upServers: nodeNames, downServers: [] })
    const down = edit(hidden, 'haproxy.state', (text) => text.replace(/^(api,s2,.*),UP,/m, '$1,DOWN,'))
    expect(known('haproxy', down)).toMatchObject({
      apiUpServers: ['controller1', 'controller3'],
      apiDownServers: ['controller2']
    })
  })

  it('has no servers if the running HAProxy has no proxy for the API', () => {
    const untold = given('haproxy.state', (text) => text.replace(/^api,.*\n/gm, ''))
    expect(untold).toMatchObject({ apiControllers: [...nodeNames], apiUpServers: [], apiDownServers: [] })
  })

  it('has its active servers in the order of their names', () => {
    const backup = written((text) => text.replace('controller2 10.99.0.12:8774 check', '$& backup'))
    expect(backup.apiControllers).toEqual(['controller1', 'controller3'])
    const drained = written((text) => text.replace('controller2 10.99.0.12:8774 check', '$& weight 0'))
    expect(drained.apiControllers).toEqual(['controller1', 'controller3'])
    const reversed = written((text) =>
      text
        .replace('10.99.0.11:8774', 'x')
        .replace('10.99.0.13:8774', '10.99.0.11:8774')
        .replace(' x ', ' 10.99.0.13:8774 ')
    )
    expect(reversed.apiControllers).toEqual([...nodeNames])
  })

  it('reports unknown hosts, and servers without health checks', () => {
    const astray = written((text) => text.replace('10.99.0.12:8774', '10.99.0.12:8775'))
    expect(astray).toMatchObject({
      apiStrangers: ['controller2 10.99.0.12:8775'],
      apiControllers: ['controller1', 'controller3']
    })
    const unchecked = written((text) => text.replace('10.99.0.12:8774 check', '10.99.0.12:8774'))
    expect(unchecked.apiUncheckedServers).toEqual(['controller2'])
  })

  it('may be missing, with or without one for the database', () => {
    const without = written((text) => text.replace(/^listen api[\s\S]*$/m, ''))
    expect(without).toMatchObject({ apiProxy: undefined, apiControllers: [], apiHealthCheck: undefined })
    expect(without.takesVip).toBe(true)
  })
})
