import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import type { Phrase } from '../../../src/probes/live/live-system.ts'
import { queries, type SystemId, systemIds } from '../../../src/probes/live/systems.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint, toAsciiInPlace } from '../../../src/render/terminal/paint.ts'
import type { Change, LiveEvent } from '../../../src/testbed/live/change.ts'
import { appendEvents, listEventsBetween } from '../../../src/testbed/live/live-events.ts'
import { type LiveNode, type LiveState, noLiveState, noNodes } from '../../../src/testbed/live/live-state.ts'
import { drawCluster } from '../../../src/tui/cluster/cluster.ts'
import {
  brokerText,
  clusterText,
  galeraText,
  type MachineDifference,
  outputOf,
  type Printed,
  readFrom,
  sampleFor,
  timeText
} from '../../probes/live/recorded.ts'

const messages = { en: await loadMessages('en'), 'zh-CN': await loadMessages('zh-CN') }
const plain = createPaint(false, true)
const colour = createPaint(true, true)

const answering = (
  node: NodeName,
  parts: Parameters<typeof sampleFor>[1] = {},
  machine: MachineDifference = {}
): LiveNode => ({
  kind: 'answering',
  sample: sampleFor(node, parts, machine),
  askedAt: new Map()
})

const at = Date.parse('2026-11-22T10:00:00.000Z')

const liveStateOf = (
  nodes: Partial<Record<NodeName, LiveNode>> = {},
  events: readonly LiveEvent[] = []
): LiveState => ({
  ...noLiveState,
  at,
  nodes: {
    controller1: answering('controller1'),
    controller2: answering('controller2'),
    controller3: answering('controller3'),
    ...nodes
  },
  events
})

const drawn = (
  liveState: LiveState,
  columns = 80,
  rows = 24,
  locale: keyof typeof messages = 'en',
  paint = plain
): readonly string[] =>
  drawCluster(liveState, liveState.at, { columns, rows }, { locale, messages: messages[locale] }, paint)

const row = (rows: readonly string[], title: string): string => rows.find((text) => text.startsWith(`${title} `)) ?? ''

describe('the live cluster as rows', () => {
  it('has a column for each controller and a row for each service that exists', () => {
    const rows = drawn(liveStateOf())
    expect(rows[0]).toMatch(/^\s+controller1\s+controller2\s+controller3\s*$/)
    expect(row(rows, 'Machine')).toMatch(/✔ up\s+✔ up\s+✔ up/)
    expect(row(rows, 'Galera')).toMatch(/✔ 3 Synced\s+✔ 3 Synced\s+✔ 3 Synced/)
    expect(row(rows, 'RabbitMQ')).toMatch(/✔ 3\/3\s+✔ 3\/3\s+✔ 3\/3/)
    expect(row(rows, 'Corosync')).toMatch(/✔ 3\/3\s+✔ 3\/3\s+✔ 3\/3/)
    expect(row(rows, 'Pacemaker')).toMatch(/DC online/)
    expect(row(rows, 'HAProxy')).toMatch(/✔ \d+\/\d+ up/)
    expect(row(rows, 'chrony')).toMatch(/✔ lab host/)
    expect(row(rows, 'VIP')).toMatch(/^VIP\s+✔ here\s*$/)
    expect(row(rows, 'Keepalived')).toBe('')
    expect(rows.at(-1)).toContain('No change')
  })

  it('keeps the number of a resource whose name is shortened', () => {
    const titles = drawn(liveStateOf(), 50, 40).flatMap((text) => /^fence\S*/.exec(text) ?? [])
    expect(titles.map((title) => title.slice(-2))).toEqual(['c1', 'c2', 'c3'])
  })

  it('has a row below its heading also where only two rows are free', () => {
    expect(drawn(liveStateOf(), 80, 2)[1]).toMatch(/✔/)
  })

  it('says it in Chinese', () => {
    const rows = drawn(liveStateOf(), 80, 24, 'zh-CN')
    expect(row(rows, '机器')).toMatch(/✔ 运行/)
    expect(row(rows, '虚拟 IP')).toMatch(/✔ 在此/)
  })

  it('shows a service that has just been installed as such, and as stopped only later', () => {
    const nodes = { controller2: answering('controller2', {}, { without: ['memcached'] }) }
    const change = { kind: 'services', state: 'installed', services: ['memcached'] } as const
    const rowAfter = (ago: number) =>
      row(drawn(liveStateOf(nodes, [{ at: at - ago, nodes: ['controller2'], change }])), 'Memcached')
    expect(rowAfter(5000)).toMatch(/runs +installed/)
    expect(rowAfter(600_000)).toContain('✖ stopped')
  })

  it('shows before anybody has answered', () => {
    const rows = drawn({ ...noLiveState, nodes: noNodes })
    expect(row(rows, 'Machine')).toMatch(/asking\s+asking\s+asking/)
  })

  it('tells what is wrong without colour', () => {
    const rows = drawn(
      liveStateOf({
        controller1: answering('controller1', {
          'corosync.quorum': clusterText('corosync', 'no-quorum-stop', 'controller1', 'quorumtool'),
          'chrony.tracking': { text: timeText.ownClock }
        }),
        controller2: answering(
          'controller2',
          { 'galera.status': { text: '', exitCode: 124 } },
          { without: ['memcached'], cut: ['eth1'] }
        ),
        controller3: answering('controller3', {
          'galera.status': { text: galeraText('partition-minority.controller3') },
          'rabbitmq.broker': { text: brokerText('paused', 'controller3') }
        })
      })
    )
    expect(row(rows, 'Corosync')).toMatch(/✖ 1\/3 no quorum/)
    expect(row(rows, 'chrony')).toMatch(/! own clock\s+✔ lab host/)
    expect(row(rows, 'Memcached')).toMatch(/✔ runs\s+✖ stopped\s+✔ runs/)
    expect(row(rows, 'Network')).toMatch(/✔ up\s+✖ cluster cut\s+✔ up/)
    expect(row(rows, 'Galera')).toMatch(/✔ 3 Synced\s+✖ hangs\s+✖ non-Primary/)
    expect(row(rows, 'RabbitMQ')).toMatch(/✖ paused/)
  })

  it('shows who is silent, for how long or why, and what the others say of it', () => {
    const lost = { kind: 'silent', since: at - 7000, machine: undefined, sample: sampleFor('controller1') } as const
    const rows = drawn(liveStateOf({ controller1: lost, controller3: { ...lost, machine: 'frozen' } }))
    expect(row(rows, 'Machine')).toMatch(/! silent 7s\s+✔ up\s+✖ frozen/)
    expect(row(rows, 'VIP')).toMatch(/! last here/)
    expect(row(rows, 'Galera')).toMatch(/^Galera\s+✔ 3 Synced\s*$/)
    expect(row(rows, 'Pacemaker')).toMatch(/online.*online.*online/)
  })

  it('marks what has just changed, in the table and in the strip, and only for a while', () => {
    const before = liveStateOf()
    const after = liveStateOf({
      controller2: answering('controller2', {}, { vip: true }),
      controller1: answering('controller1', {}, { vip: false })
    })
    const moved = { ...after, events: listEventsBetween(before, after) }
    const rows = drawn(moved)
    const isBold = (liveState: LiveState) => row(drawn(liveState, 80, 24, 'en', colour), 'VIP').includes('\u001b[1m')
    expect(isBold(moved)).toBe(true)
    expect(rows.some((text) => /^\d\d:\d\d:\d\d VIP controller1 → controller2$/.test(text))).toBe(true)
    expect(isBold({ ...moved, at: at + 6000 })).toBe(false)
  })

  it('cuts no word in its narrowest pane', () => {
    const broken = answering(
      'controller2',
      { 'galera.status': { text: galeraText('partition-minority.controller3') } },
      { without: ['memcached'], cut: ['eth0'] }
    )
    const after = liveStateOf({ controller2: broken })
    const text = drawn({ ...after, events: listEventsBetween(liveStateOf(), after) }, 37, 40).join('\n')
    expect(text).not.toContain('…')
    for (const words of ['Memcached', 'stopped', 'non-Primary', 'management cut']) expect(text).toContain(words)
  })

  it('lists events in the order of time, also one that is reported late', () => {
    const fenced = {
      kind: 'fenced',
      controller: 'controller1',
      action: 'On',
      by: 'controller3',
      outcome: 'done'
    } as const
    const events = appendEvents(
      [{ at, nodes: ['controller1'], change: { kind: 'booted' } }],
      [{ at: at - 5000, nodes: ['controller1'], change: fenced }]
    )
    expect(
      drawn(liveStateOf({}, events))
        .slice(-2)
        .map((text) => text.slice(9))
    ).toEqual(['controller1: has booted', 'controller1: switched on by controller3'])
  })

  it('keeps what is wrong where there is little room, and says how much is left out', () => {
    const node = answering('controller2', {}, { without: ['memcached'] })
    const rows = drawn(liveStateOf({ controller2: node }), 36, 8)
    expect(rows.length).toBeLessThanOrEqual(8)
    expect(row(rows, 'Memcac…') || row(rows, 'Memcached')).toContain('✖')
    expect(row(rows, 'Machine')).not.toBe('')
    expect(rows[0]).toMatch(/^\d+ more\s+c1\s+c2\s+c3/)
  })

  it('has the newest event first', () => {
    const event = (index: number): LiveEvent => ({
      at: at - 60_000 + index * 1000,
      nodes: ['controller1'],
      change: { kind: 'report', system: 'galera', phrase: { key: 'size', from: index, to: index + 1 } }
    })
    const rows = drawn(liveStateOf({}, [event(1), event(2), event(3)]))
    const strip = rows.filter((text) => text.includes('→'))
    expect(strip.map((text) => /(\d) → /.exec(text)?.[1])).toEqual(['3', '2', '1'])
  })
})

const name = fc.oneof(
  fc.constantFrom(...nodeNames),
  fc.string({ maxLength: 40 }),
  fc.string({ unit: 'grapheme', maxLength: 40 })
)
const names = fc.array(name, { maxLength: 4 })
const count = fc.nat({ max: 99 })

const report = (system: SystemId, phrase: fc.Arbitrary<Phrase>): fc.Arbitrary<Change> =>
  fc
    .tuple(phrase, fc.boolean())
    .map(([said, namesNodes]) => ({ kind: 'report', system, phrase: said, ...(namesNodes && { namesNodes }) }))

const change: fc.Arbitrary<Change> = fc.oneof(
  fc.record({ kind: fc.constant('answers'), answers: fc.boolean() }),
  fc.record({ kind: fc.constant('power'), state: fc.constantFrom('running', 'stopped', 'frozen', 'absent') }),
  fc.record({
    kind: fc.constant('services'),
    services: fc.subarray([...systemIds]),
    state: fc.constantFrom('absent', 'stopped', 'suspended', 'running', 'restarted')
  }),
  report('galera', fc.record({ key: fc.constant('size'), from: count, to: count })),
  report('corosync', fc.record({ key: fc.constant('votes'), from: count, to: count, expected: count })),
  report('pacemaker', fc.record({ key: fc.constant('coordinates'), name: names })),
  report(
    'pacemaker',
    fc.record({
      key: fc.constant('memberBecame'),
      name: names,
      state: fc.constantFrom('online', 'unclean')
    })
  ),
  report('pacemaker', fc.record({ key: fc.constant('moved'), name, from: names, to: names })),
  report(
    'pacemaker',
    fc.record({
      key: fc.constant('resourceBecame'),
      name,
      state: fc.constantFrom('failed', 'gone', 'wanted')
    })
  ),
  report('rabbitmq', fc.record({ key: fc.constant('partition'), from: names })),
  report('rabbitmq', fc.record({ key: fc.constant('alarms'), alarms: names })),
  report('haproxy', fc.record({ key: fc.constantFrom('up', 'down'), server: name })),
  fc.record({ kind: fc.constant('vip'), from: fc.subarray([...nodeNames]), to: fc.subarray([...nodeNames]) }),
  fc.record({
    kind: fc.constant('fenced'),
    controller: fc.constantFrom(...nodeNames),
    action: fc.constantFrom('On', 'ForceOff'),
    by: name,
    outcome: fc.constantFrom('done', 'refused', 'busy', 'failed')
  })
)

const event: fc.Arbitrary<LiveEvent> = fc.record({
  at: fc.integer({ min: at - 20_000, max: at }),
  nodes: fc.subarray([...nodeNames]),
  change
})

/** Recorded answers of trouble, and none at all. */
const troubles: Readonly<Record<string, readonly Printed[]>> = {
  'galera.status': [
    { text: galeraText('two-killed.controller1') },
    { text: galeraText('partition-minority.controller3') }
  ],
  'corosync.quorum': [clusterText('corosync', 'no-quorum-stop', 'controller1', 'quorumtool')],
  'corosync.links': [clusterText('corosync', 'two-links-link0-cut', 'controller1', 'cfgtool')],
  'pacemaker.cluster': [
    clusterText('pacemaker', 'standby', 'controller1', 'crm_mon'),
    clusterText('pacemaker', 'fencing-failed', 'controller2', 'crm_mon'),
    clusterText('pacemaker', 'vip-bad-nic', 'controller1', 'crm_mon'),
    clusterText('pacemaker', 'pacemaker-down', 'controller3', 'crm_mon')
  ],
  'rabbitmq.broker': [
    { text: brokerText('paused', 'controller3') },
    { text: brokerText('app-stopped', 'controller3') }
  ],
  'chrony.tracking': [{ text: timeText.ownClock }]
}

const processes = ['chronyd', 'memcached', 'mariadbd', 'beam.smp', 'corosync', 'pacemakerd', 'haproxy'] as const

const nodeOf = (node: NodeName): fc.Arbitrary<LiveNode> => {
  const sample = fc
    .record({
      parts: fc.record(
        Object.fromEntries(
          queries.map(({ id }) => [
            id,
            fc.constantFrom<Printed>(...(troubles[id] ?? []), { text: '', exitCode: 124 }, { text: 'x' })
          ])
        ),
        { requiredKeys: [] }
      ),
      machine: fc.record({
        without: fc.subarray([...processes]),
        halted: fc.subarray([...processes]),
        cut: fc.subarray(['eth0', 'eth1']),
        bare: fc.subarray(['eth0', 'eth1']),
        vip: fc.boolean()
      })
    })
    .map(({ parts, machine }) => readFrom(node, outputOf(node, parts, machine)))
  return fc.oneof(
    fc.constant<LiveNode>({ kind: 'unseen' }),
    sample.map(
      (known): LiveNode =>
        known === undefined ? { kind: 'unseen' } : { kind: 'answering', sample: known, askedAt: new Map() }
    ),
    fc
      .record({
        since: fc.integer({ min: at - 10_000_000, max: at }),
        machine: fc.constantFrom(
          'running' as const,
          'stopped' as const,
          'frozen' as const,
          'absent' as const,
          undefined
        ),
        known: sample
      })
      .map(({ since, machine, known }): LiveNode => ({ kind: 'silent', since, machine, sample: known }))
  )
}

const liveState: fc.Arbitrary<LiveState> = fc
  .record({
    controller1: nodeOf('controller1'),
    controller2: nodeOf('controller2'),
    controller3: nodeOf('controller3'),
    events: fc.array(event, { maxLength: 50 })
  })
  .map(({ events, ...nodes }) => ({ ...noLiveState, at, nodes, events }))

describe('any cluster, in any room', () => {
  it('fits, in both languages, with and without colour and beyond ASCII, and moves nothing', {
    timeout: 60_000
  }, async () => {
    await fc.assert(
      fc.property(
        liveState,
        fc.integer({ min: 36, max: 100 }),
        fc.integer({ min: 8, max: 30 }),
        fc.constantFrom('en' as const, 'zh-CN' as const),
        (shown, columns, rows, locale) => {
          const lines = drawn(shown, columns, rows, locale)
          expect(lines.length).toBeLessThanOrEqual(rows)
          expect(lines.length).toBeGreaterThan(2)
          for (const line of lines) {
            expect(measureWidth(line)).toBeLessThanOrEqual(columns)
            // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what may not be there
            expect(line).not.toMatch(/[\u0000-\u001f\u007f-\u009f]/)
            const ascii = toAsciiInPlace(line)
            expect(ascii).toMatch(/^[ -~]*$/)
            expect(ascii.length).toBe(measureWidth(line))
          }
          const painted = drawn(shown, columns, rows, locale, colour)
          expect(painted.map(measureWidth)).toEqual(lines.map(measureWidth))
        }
      ),
      { numRuns: 150 }
    )
  })
})
