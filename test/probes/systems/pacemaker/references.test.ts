import { describe, expect, it } from 'vitest'
import { readCib } from '../../../../src/probes/systems/pacemaker/configuration.ts'

const resourcesOf = (resources: string) =>
  readCib(`<configuration><crm_config/><resources>${resources}</resources><constraints/></configuration>`)?.resources

const template = `<template id="bmc" class="stonith" type="fence_redfish">
  <instance_attributes id="shared"><nvpair id="ip" name="ip" value="10.99.0.1"/><nvpair id="port" name="ipport" value="443"/></instance_attributes>
  <operations id="watched"><op id="m" name="monitor" interval="60s"/><op id="s" name="start" interval="0" timeout="30s"/></operations>
</template>`

describe('a resource that is not written out', () => {
  it('has the agent, parameters and operations of its template', () => {
    expect(resourcesOf(`${template}<primitive id="fence1" template="bmc"/>`)).toEqual([
      {
        name: 'fence1',
        agent: 'stonith:fence_redfish',
        parameters: new Map([
          ['ip', '10.99.0.1'],
          ['ipport', '443']
        ]),
        operations: ['monitor 60s', 'start timeout=30s']
      }
    ])
  })

  it('replaces what it says itself', () => {
    const own = `<instance_attributes id="own"><nvpair id="p" name="ipport" value="8443"/></instance_attributes>
      <operations><op id="o" name="monitor" interval="10s"/></operations>`
    const [resource] = resourcesOf(`${template}<primitive id="fence1" template="bmc">${own}</primitive>`) ?? []
    expect(resource?.parameters.get('ipport')).toBe('8443')
    expect(resource?.operations).toEqual(['monitor 10s', 'start timeout=30s'])
  })

  it('has the operations and pairs that it refers to, a pair under its own name', () => {
    const references = `<instance_attributes id="own"><nvpair id-ref="ip" name="ipaddr"/></instance_attributes><operations id-ref="watched"/>`
    const [resource] =
      resourcesOf(`${template}<primitive id="a" class="stonith" type="x">${references}</primitive>`) ?? []
    expect(resource?.parameters).toEqual(new Map([['ipaddr', '10.99.0.1']]))
    expect(resource?.operations).toContain('monitor 60s')
  })

  it('is read although its references lead nowhere, or to itself', () => {
    const circle = `<primitive id="a" template="a"><operations id="o" id-ref="o"/><instance_attributes id-ref="none"/></primitive>`
    expect(resourcesOf(circle)).toMatchObject([{ name: 'a', operations: [] }])
  })
})

it('a monitor that is switched off is no monitor', () => {
  const off = '<operations><op id="m" name="monitor" interval="10s" enabled="false"/></operations>'
  expect(resourcesOf(`<primitive id="vip" class="ocf" type="IPaddr2">${off}</primitive>`)?.[0]?.operations).toEqual([])
})
