import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { NodeName } from '../../../src/base/topology.ts'
import type { Channel, ChannelAnswer, Controllers } from '../../../src/engines/engine.ts'
import { readOutput } from '../../../src/probes/read.ts'
import { facts as allFacts, getProbe, listSectionsToJudge, probeIds } from '../../../src/probes/registry.ts'
import { upgradeOutput } from '../../../src/probes/upgrade-output.ts'
import { FactsReader } from '../../../src/testbed/inspect/facts-reader.ts'
import { nonce, onlySections, readRecorded, scriptFor, topology } from '../../probes/recorded.ts'

const recorded = {
  api: 'haproxy',
  corosync: 'pacemaker',
  chrony: 'chrony',
  clustercheck: 'haproxy',
  cinder: 'openstack',
  keystone: 'openstack',
  placement: 'openstack',
  prometheus: 'openstack',
  oslo: 'memcached',
  vip: 'haproxy',
  galera: 'galera',
  haproxy: 'haproxy',
  memcached: 'memcached',
  pacemaker: 'pacemaker',
  rabbitmq: 'rabbitmq'
} as const
type RecordedProbe = keyof typeof recorded
const recordedProbes = Object.keys(recorded).filter((id): id is RecordedProbe => Object.hasOwn(recorded, id))

/** Recordings are older than some sections that only explain failures. On a healthy controller these find nothing. */
const outputOf = (probe: RecordedProbe, node: NodeName): string => {
  const output = readFileSync(`test/fixtures/${recorded[probe]}/solved.${node}.txt`, 'utf8').replaceAll(
    /10\.(?:77|81)\./g,
    '10.99.'
  )
  const later = explainedBy(probe).filter((name) => !output.includes(` begin ${name}\n`))
  return later.map((name) => `\n${nonce} begin ${name}\n\n${nonce} end 0\n`).join('') + upgradeOutput(output, nonce)
}

/** Controllers that answer a script with what was recorded for each of its sections. */
const controllersOf = (probe: RecordedProbe, change = (text: string): string => text) => {
  const asked: { readonly node: NodeName; readonly sections: readonly string[] }[] = []
  const silent = new Set<NodeName>()
  const answer = (node: NodeName, script: string): ChannelAnswer => {
    const marks = [...script.matchAll(/mark begin ([\w.]+);/g)]
    asked.push({ node, sections: marks.map(([, section]) => String(section)) })
    if (silent.has(node)) return { kind: 'silent', reason: 'time-out' }
    const text = onlySections(
      outputOf(probe, node),
      marks.map(([, section]) => String(section))
    )
    return { kind: 'output', text: change(text).replaceAll(nonce, /(\w{32}) exit/.exec(script)?.[1] ?? '') }
  }
  const controllers: Pick<Controllers, 'identity' | 'openChannel' | 'stateOf'> = {
    identity: {
      id: '0123abcd',
      topology,
      release: 13,
      size: 'small',
      generations: { controller1: 1, controller2: 1, controller3: 1 }
    },
    openChannel: async (node): Promise<Channel> => ({
      ask: async (script) => answer(node, script),
      [Symbol.dispose]: () => {}
    }),
    stateOf: async () => 'running'
  }
  return { asked, silent, reader: new FactsReader(controllers, 1) }
}

const explainedBy = (probe: RecordedProbe): readonly string[] =>
  Object.entries(getProbe(probe).sections).flatMap(([name, { explains }]) => (explains ? [`${probe}.${name}`] : []))

const factsOf = (probe: RecordedProbe, explaining: boolean): readonly string[] =>
  [...allFacts.values()].flatMap((fact) =>
    fact.probe === probe && explainedBy(probe).includes(`${probe}.${fact.section}`) === explaining ? [fact.key] : []
  )

describe.each(recordedProbes)('a probe run of %s', (probe) => {
  const whole = readRecorded('controller1', outputOf(probe, 'controller1'), [probe])[probe]?.facts

  it('leaves what only explains failures for later, and comes to the same facts then', async () => {
    const { reader, asked } = controllersOf(probe)
    const look = await reader.probe({ facts: factsOf(probe, false), toExplain: [probe] })
    const first = asked.find(({ node }) => node === 'controller1')?.sections ?? []
    expect(first.filter((section) => explainedBy(probe).includes(section))).toEqual([])
    const explained = await look.explained()
    const later = asked.findLast(({ node }) => node === 'controller1')?.sections ?? []
    if (explainedBy(probe).length > 0) expect(later.toSorted()).toEqual(explainedBy(probe).toSorted())
    expect(explained.controller1[probe]?.facts).toEqual(whole)
  })

  it('knows without it all facts that do not rest on it', async () => {
    const { reader } = controllersOf(probe)
    const { facts } = await reader.probe({ facts: factsOf(probe, false), toExplain: [] })
    const seen = facts.controller1[probe]?.facts
    if (seen?.kind !== 'known' || whole?.kind !== 'known') throw new Error('nothing is known')
    const named = (from: Readonly<Record<string, unknown>>) =>
      factsOf(probe, false).map((key) => [key, from[key.slice(probe.length + 1)]])
    expect(named(seen.facts)).toEqual(named(whole.facts))
  })
})

describe('a probe run', () => {
  it('records what judged: the first answers, and not those that explain', async () => {
    const { reader, asked, silent } = controllersOf('galera')
    silent.add('controller3')
    const look = await reader.probe({ facts: ['galera.ready'], toExplain: ['galera'] })
    await look.explained()
    const { sections, nodes } = look.recorded
    expect(sections.toSorted()).toEqual(asked[0]?.sections.toSorted())
    expect(sections).toContain('galera.status')
    expect(sections).not.toContain('galera.log')
    expect(nodes.controller3).toEqual({ reason: 'time-out' })
    const first = nodes.controller1
    if (!('output' in first)) throw new Error('nothing is recorded')
    const script = { ...scriptFor('controller1'), nonce: first.nonce, sections: listSectionsToJudge(['galera.ready']) }
    expect(readOutput(script, first.output)).toEqual(look.facts.controller1)
    expect(first.output).not.toContain('galera.log')
  })

  it('takes what only explains failures along where a check expects it', async () => {
    const { reader, asked } = controllersOf('galera')
    const { facts } = await reader.probe({ facts: ['galera.problems'], toExplain: [] })
    expect(asked[0]?.sections).toContain('galera.log')
    expect(facts.controller2.galera?.facts).toMatchObject({ kind: 'known', facts: { problems: [] } })
  })

  it('keeps what it has understood where the explanation is not', async () => {
    const { reader } = controllersOf('galera', (text) => text.replace(/ begin galera\.log/, ' begin galera.lag'))
    const look = await reader.probe({ facts: ['galera.ready'], toExplain: ['galera', 'host'] })
    const explained = await look.explained()
    expect(explained.controller1.galera).toEqual(look.facts.controller1.galera)
    expect(explained.controller1.host?.facts).toMatchObject({ kind: 'unknown' })
  })

  it('asks nobody again who has not answered', async () => {
    const { reader, asked, silent } = controllersOf('galera')
    silent.add('controller3')
    const look = await reader.probe({ facts: ['galera.ready'], toExplain: ['galera', 'host'] })
    const explained = await look.explained()
    expect(asked.filter(({ node }) => node === 'controller3')).toHaveLength(1)
    expect(explained.controller3.host?.facts).toEqual({ kind: 'unknown', reason: 'time-out' })
    expect(explained.controller3.galera?.facts).toEqual({ kind: 'unknown', reason: 'time-out' })
  })

  it('finds every section that only explains in a probe that can do without it', () => {
    const probes = probeIds.filter((id) => Object.values(getProbe(id).sections).some(({ explains }) => explains))
    expect(probes.filter((id) => id !== 'host' && !recordedProbes.some((known) => known === id))).toEqual([])
  })
})

describe('a reader that is closed', () => {
  /** Controllers whose channels count themselves, and wait for a word before they open, or before they answer. */
  const counting = (wait: 'to-open' | 'to-answer') => {
    const open = new Set<Channel>()
    const { promise: word, resolve: say } = Promise.withResolvers<void>()
    const controllers: Pick<Controllers, 'identity' | 'openChannel' | 'stateOf'> = {
      identity: {
        id: '0123abcd',
        topology,
        release: 13,
        size: 'small',
        generations: { controller1: 1, controller2: 1, controller3: 1 }
      },
      openChannel: async (): Promise<Channel> => {
        if (wait === 'to-open') await word
        const { promise: closed, resolve: close } = Promise.withResolvers<ChannelAnswer>()
        let asked = 0
        const channel: Channel = {
          ask: async () => {
            asked += 1
            return asked > 1 || wait === 'to-open' ? closed : { kind: 'output', text: '' }
          },
          [Symbol.dispose]: () => {
            open.delete(channel)
            close({ kind: 'silent', reason: 'closed' })
          }
        }
        open.add(channel)
        return channel
      },
      stateOf: async () => 'running'
    }
    return { open, say, reader: new FactsReader(controllers, 1) }
  }

  it.each(['to-open', 'to-answer'] as const)('leaves no channel behind while it has %s', async (wait) => {
    const { open, say, reader } = counting(wait)
    const look = () => reader.probe({ facts: ['memcached.active'], toExplain: [] })
    // Channels that are open from the last look are what another one begins with.
    if (wait === 'to-answer') await look()
    const looked = look()
    reader[Symbol.dispose]()
    say()
    const { facts } = await looked
    expect(open.size).toBe(0)
    expect(facts.controller1.memcached?.facts).toEqual({ kind: 'unknown', reason: 'no-answer' })
  })
})
