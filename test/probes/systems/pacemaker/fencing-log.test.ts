import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { buildTopology, type NodeName } from '../../../../src/base/topology.ts'
import { fencing } from '../../../../src/probes/systems/pacemaker/fencing-log.ts'

const logOf = (node: NodeName): string =>
  readFileSync(`test/fixtures/pacemaker/failed-stop.${node}.fencing.txt`, 'utf8')

const factsOf = (node: NodeName, output: string) =>
  fencing.parse({ log: { output, exitCode: 0 } }, { node, topology: buildTopology('10.77') })

const nothing = { kind: 'known', facts: {} }

describe('the last fencing', () => {
  it('is told by the controller that asked for it, with the reason', () => {
    const facts = { target: 'controller3', time: '10:34:23', client: 'pacemaker-controld', origin: 'controller1' }
    expect(factsOf('controller1', logOf('controller1'))).toEqual({
      kind: 'known',
      facts: { ...facts, reason: 'vip failed there' }
    })
    expect(factsOf('controller2', logOf('controller2'))).toEqual(nothing)
  })

  it('is told by the others if a controller had itself fenced', () => {
    const log = logOf('controller2').replace('@controller1', '@controller3')
    expect(factsOf('controller2', log)).toMatchObject({ facts: { target: 'controller3', origin: 'controller3' } })
  })

  it("does not get the scheduler's reason if a tool asked for it", () => {
    const log = logOf('controller1').replace('for pacemaker-controld', 'for stonith_admin')
    expect(factsOf('controller1', log)).toMatchObject({ facts: { client: 'stonith_admin', reason: undefined } })
  })

  it('is none that has failed', () => {
    expect(factsOf('controller1', logOf('controller1').replace(': OK', ': Timeout'))).toEqual(nothing)
  })

  it('is forgotten when a node is shut down afterwards', () => {
    const shutdown = 'notice: Setting shutdown[controller2] in instance_attributes: (unset) -> 1798972500\n'
    expect(factsOf('controller1', logOf('controller1') + shutdown)).toEqual(nothing)
  })
})
