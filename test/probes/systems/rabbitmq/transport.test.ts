import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildTopology, nodeNames } from '../../../../src/base/topology.ts'
import { readTransport } from '../../../../src/probes/systems/rabbitmq/transport.ts'

const topology = buildTopology('10.99')
const read = (text: string) => readTransport(text, topology)
const url = (text: string) => read(`[DEFAULT]\ntransport_url = ${text}\n`)

describe('transport_url', () => {
  it('has controllers by name or address, with or without a port', () => {
    expect(url('rabbit://u:***@controller3:5672,u:***@10.99.0.11,v:***@controller2//')).toMatchObject({
      servers: ['controller3:5672', '10.99.0.11:5672', 'controller2:5672'],
      controllers: ['controller1', 'controller2', 'controller3'],
      strangers: [],
      users: ['u', 'u', 'v']
    })
  })

  it.each([
    ['a virtual host that is spelt out', 'rabbit://u:***@controller1,u:***@controller2,u:***@controller3/%2F'],
    ['no path at all', 'rabbit://u:***@controller1,u:***@controller2,u:***@controller3'],
    ['options of the driver', 'rabbit://u:***@controller1,u:***@controller2,u:***@controller3:5672?ssl=0'],
    ['a comma too many', 'rabbit://u:***@controller1:,u:***@controller2,,u:***@controller3,/'],
    ['capitals', 'RABBIT://u:***@Controller1,u:***@CONTROLLER2,u:***@controller3//'],
    ['quotes', '"rabbit://u:***@controller1,u:***@controller2,u:***@controller3/"'],
    ['several lines', 'rabbit://u:***@controller1,\n  u:***@controller2,\n\tu:***@controller3/']
  ])('may be written with %s', (_, text) => {
    const joined = text.replaceAll(/\n\s*/g, '')
    expect(url(joined)).toMatchObject({
      controllers: nodeNames,
      strangers: [],
      users: ['u', 'u', 'u'],
      virtualHost: '/'
    })
  })

  it('has the user of each server, or none', () => {
    expect(url('rabbit://u:***@controller1,controller2,v%40w:***@controller3/').users).toEqual(['u', '', 'v@w'])
  })

  it('has a virtual host', () => {
    expect(url('rabbit://u:***@controller1/nova').virtualHost).toBe('nova')
    expect(url('rabbit://u:***@controller1/%2Fnova?a=b').virtualHost).toBe('/nova')
    expect(url('rabbit://u:***@controller1/%').virtualHost).toBe('%')
    expect(url('amqp://u:***@controller1/').virtualHost).toBeUndefined()
  })

  it('has no controller with a space before its name', () => {
    expect(url('rabbit://u:***@ controller1:5672/')).toMatchObject({
      controllers: [],
      strangers: [' controller1:5672']
    })
  })

  it('has unknown servers if a host or port is no broker of a controller', () => {
    expect(url('rabbit://u:***@10.99.0.10:5672,u:***@controller1:5671/')).toMatchObject({
      controllers: [],
      strangers: ['10.99.0.10:5672', 'controller1:5671']
    })
  })

  it('is ignored in another section, with another scheme, or in an invalid file', () => {
    expect(read('[database]\ntransport_url = rabbit://u:***@controller1/\n').servers).toEqual([])
    expect(url('amqp://u:***@controller1/').servers).toEqual([])
    expect(url('controller1').servers).toEqual([])
  })

  it('is ignored if the service cannot parse its configuration', () => {
    expect(read('[DEFAULT\ntransport_url = rabbit://u:***@controller1/\n')).toMatchObject({
      brokenLine: '1: [DEFAULT',
      line: undefined,
      servers: []
    })
  })

  it('is read together with the kind of queue that the services ask for', () => {
    const quorum = (text: string) => read(`[oslo_messaging_rabbit]\n${text}\n`).quorum
    expect(quorum('rabbit_quorum_queue = true')).toBe(true)
    expect(quorum('rabbit_quorum_queue = 1')).toBe(true)
    expect(quorum('rabbit_quorum_queue = false')).toBe(false)
    expect(quorum('rabbit_ha_queues = true')).toBe(false)
    expect(read('[DEFAULT]\nrabbit_quorum_queue = true\n').quorum).toBe(false)
  })

  it('never makes the parser throw, or find a controller that is not in it', async () => {
    const pieces = [
      'rabbit://',
      'controller1',
      '10.99.0.12',
      ':5672',
      ':***@',
      ',',
      '/',
      '@',
      'u',
      '%',
      '\u0000',
      '队列'
    ]
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 12 }), (parts) => {
        const text = parts.join('')
        const allowed = [
          ...(text.includes('controller1') ? ['controller1'] : []),
          ...(text.includes('10.99.0.12') ? ['controller2'] : [])
        ]
        for (const name of url(text).controllers) expect(allowed).toContain(name)
      })
    )
  })
})
