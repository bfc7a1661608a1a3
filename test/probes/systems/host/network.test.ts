import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../../src/base/topology.ts'
import { network } from '../../../../src/probes/systems/host/network.ts'
import { strictFacts } from '../../schema.ts'

const context = { node: 'controller1', topology: buildTopology('10.81') } as const

/** Output of controller1. */
const rounds = `to 10.81.0.13
3 packets transmitted, 3 received, 0% packet loss, time 4ms
rtt min/avg/max/mdev = 0.010/0.022/0.042/0.014 ms
to 10.81.0.12
3 packets transmitted, 3 received, 0% packet loss, time 4ms
rtt min/avg/max/mdev = 0.011/0.023/0.046/0.016 ms
to 10.81.1.12
3 packets transmitted, 3 received, 0% packet loss, time 4ms
rtt min/avg/max/mdev = 2.512/3.020/4.035/0.011 ms
to 10.81.1.13
3 packets transmitted, 3 received, 0% packet loss, time 4ms
rtt min/avg/max/mdev = 0.009/0.019/0.037/0.012 ms
`

const parse = (output: string) => network.parse({ rounds: { output, exitCode: 0 } }, context)

describe('the network between the controllers', () => {
  it('has the longest round-trip time', () => {
    expect(parse(rounds)).toEqual({
      kind: 'known',
      facts: {
        managementSilent: [],
        clusterSilent: [],
        slowest: 2.512
      }
    })
  })

  it('has the controllers that do not answer', () => {
    const lost = rounds
      .replace(/^(to 10\.81\.1\.12\n).*\n.*\n/m, '$1ping: connect: Network is unreachable\n')
      .replace(/^(to 10\.81\.0\.13\n).*\n.*\n/m, '$1\n3 packets transmitted, 0 received, 100% packet loss, time 21ms\n')
    expect(parse(lost)).toMatchObject({
      facts: { clusterSilent: ['controller2'], managementSilent: ['controller3'], slowest: 0.011 }
    })
  })

  it('is unknown without ping, or if the output lacks an address', () => {
    expect(parse(rounds.replace(/^rtt.*|^3 packets.*/gm, 'timeout: failed to run command'))).toMatchObject({
      kind: 'unknown'
    })
    expect(parse(rounds.replace(/^to 10\.81\.1\.13$/m, 'to 10.9.9.9'))).toMatchObject({ kind: 'unknown' })
  })

  it('is unknown for any other output', { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 400 }), fc.nat(rounds.length), (text, at) => {
        expect(parse(text).kind).toBe('unknown')
        parse(rounds.slice(0, at) + text)
      })
    )
  })

  it('has exactly the facts of its schema', () => {
    const observed = parse(rounds)
    if (observed.kind !== 'known') throw new Error('not known')
    expect(strictFacts(network).safeParse(observed.facts).error).toBeUndefined()
  })
})
