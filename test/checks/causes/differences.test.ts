import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildTopology, type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { createPlaceFilter, type Description, readDescription } from '../../../src/checks/causes/description.ts'
import { compareWithPassedSetup, findOddLines } from '../../../src/checks/causes/differences.ts'
import { normalizeLines } from '../../../src/checks/causes/lines.ts'
import { listDifferences } from '../../../src/grading/submission/error-output.ts'
import { decodeSetup } from '../../../src/probes/setup/setup.ts'

const fromOthersOf = (...given: Parameters<typeof findOddLines>) => listDifferences(findOddLines(...given))
const fromEarlierOf = (...given: Parameters<typeof compareWithPassedSetup>) =>
  listDifferences(compareWithPassedSetup(...given))

const topology = buildTopology('10.77')
const file = '/etc/haproxy/haproxy.cfg'
const everything = () => true

/** A file of each controller, in order. */
const cluster = (...texts: readonly [string, string, string]): Record<NodeName, Description> => ({
  controller1: { [file]: normalizeLines(texts[0]) },
  controller2: { [file]: normalizeLines(texts[1]) },
  controller3: { [file]: normalizeLines(texts[2]) }
})

const oddOne = (node: NodeName, ...texts: readonly [string, string, string]) =>
  fromOthersOf(node, cluster(...texts), everything, topology).map(({ here, there }) => ({ here, there }))

describe('the lines of a configuration file', () => {
  it('stand under their section, block or heading, without comments', () => {
    expect(normalizeLines('# why\n[mysqld]\nport = 3306\n\n; old\nbind=::\n')).toEqual([
      '[mysqld]',
      '[mysqld] port = 3306',
      '[mysqld] bind=::'
    ])
    expect(normalizeLines('global\n  daemon\nlisten galera\n  balance source\n')).toEqual([
      'global',
      'global: daemon',
      'listen galera',
      'listen galera: balance source'
    ])
    expect(
      normalizeLines('totem {\n  version: 2\n  interface {\n    mcastport: 5405\n  }\n}\nquorum {\n  provider: x\n}')
    ).toEqual([
      'totem {',
      'totem: version: 2',
      'totem: interface {',
      'totem: interface: mcastport: 5405',
      'totem: }',
      '}',
      'quorum {',
      'quorum: provider: x',
      '}'
    ])
  })

  it('show characters that nobody sees', () => {
    expect(normalizeLines('\ufeff[DEFAULT]\r\nhost\u00a0= a')).toEqual([
      '\\ufeff[DEFAULT]\\r',
      '[DEFAULT] host\\u00a0= a'
    ])
  })
})

describe('what sets a controller apart from the two others', () => {
  it('is a line that only it has, with the one that the others have', () => {
    expect(oddOne('controller2', 'mode tcp\n', 'mode http\n', 'mode tcp\n')).toEqual([
      { here: ['mode http'], there: ['mode tcp'] }
    ])
    expect(oddOne('controller1', 'mode tcp\n', 'mode http\n', 'mode tcp\n')).toEqual([])
  })

  it('is not its own name and addresses', () => {
    const own = (name: NodeName) =>
      `name = ${name}\nbind = ${topology.nodes[name].cluster}\npeers = controller1,controller2\n`
    expect(oddOne('controller2', own('controller1'), own('controller2'), own('controller3'))).toEqual([])
    expect(oddOne('controller2', own('controller1'), own('controller3'), own('controller3'))).toEqual([
      { here: ['name = controller3', 'bind = 10.77.1.13'], there: ['name = controller2', 'bind = 10.77.1.12'] }
    ])
  })

  it('is no line about itself that its peers have', () => {
    const peersOf = (name: NodeName) =>
      `${nodeNames.flatMap((other) => (other === name ? [] : [`peer ${other} iburst`])).join('\n')}\n`
    const [one, two, three] = [peersOf('controller1'), peersOf('controller2'), peersOf('controller3')]
    expect(oddOne('controller2', one, two, three)).toEqual([])
    expect(oddOne('controller2', one, two.replace('controller3', 'controller4'), three)).toEqual([
      { here: ['peer controller4 iburst'], there: [] }
    ])
  })

  it('is no setting that differs on all three', () => {
    expect(oddOne('controller3', 'id = 1', 'id = 2', 'id = 3')).toEqual([])
    expect(oddOne('controller3', 'id = 1', 'id = 2', '')).toEqual([])
  })

  it('is a comment behind a value in a list of all controllers', () => {
    const servers = 'servers = controller1:11211,controller2:11211,controller3:11211'
    expect(oddOne('controller2', servers, `${servers}  # all three`, servers)).toEqual([
      { here: [`${servers}  # all three`], there: [servers] }
    ])
  })

  it('is nothing where all three have the same files', async () => {
    await fc.assert(
      fc.property(fc.string({ maxLength: 200 }), fc.constantFrom(...nodeNames), (text, node) => {
        expect(oddOne(node, text, text, text)).toEqual([])
      })
    )
  })
})

describe('what changed since a check passed last', () => {
  const before = { at: '2026-12-01T08:00:00Z', description: { [file]: ['a', 'b'], packages: ['x 1'] } }

  it('is told with its time, at the places that the check is about', () => {
    const now = { [file]: ['a', 'c'], packages: ['x 1'], '/etc/other': ['new'] }
    expect(fromEarlierOf('controller1', now, before, createPlaceFilter(['haproxy']))).toEqual([
      { from: 'earlier', node: 'controller1', since: before.at, place: file, here: ['c'], there: ['b'] }
    ])
  })

  it('is nothing that was not kept then', () => {
    const now = { ...before.description, units: ['chrony.service enabled'] }
    expect(fromEarlierOf('controller1', now, before, everything)).toEqual([])
  })

  it('leaves room for four settings of a new section', () => {
    const settings = ['a=1', 'b=2', 'c=3', 'd=4']
    const now = { [file]: normalizeLines(['[Service]', ...settings].join('\n')) }
    expect(fromEarlierOf('controller1', now, before, everything)[0]?.here).toEqual(
      settings.map((line) => `[Service] ${line}`)
    )
  })

  describe("in Pacemaker's configuration", () => {
    const cib = '/var/lib/pacemaker/cib/cib.xml'
    const vip = (inside: string) =>
      `<cib><configuration>\n<primitive id="vip">${inside}</primitive>\n</configuration></cib>`
    const describeCib = (text: string) => readDescription([['file', cib, '600', text]], String)
    const now = describeCib(
      vip('<meta_attributes id="m"><nvpair id="n" name="is-managed" value="false"/></meta_attributes>')
    )

    it('names the resource and the setting, without XML', () => {
      const description = describeCib(vip(''))
      expect(fromEarlierOf('controller1', now, { ...before, description }, everything)).toMatchObject([
        { here: ['primitive vip: is-managed=false'], there: [] }
      ])
    })

    it('is nothing where an earlier version has stored XML', () => {
      const description = { [cib]: ['(600)', ...normalizeLines(vip(''))] }
      expect(fromEarlierOf('controller1', now, { ...before, description }, everything)).toEqual([])
    })
  })
})

describe('the description of a controller', () => {
  const hex = (text: string): string => Buffer.from(text).toString('hex')

  it('has files with owner and mode, packages and rules, and no secrets', () => {
    const output = [
      `file ${hex(file)} ${hex('640 root:haproxy')} ${hex('stats auth admin:pw\n')}`,
      `units ${hex('chrony.service                 enabled enabled\nnfs.service masked  enabled\n')}`,
      `sockets ${hex('LISTEN 0 5 10.77.0.11:4444 0.0.0.0:* users:(("rsync",pid=7,fd=4))\nLISTEN 0 5 0.0.0.0:40123 0.0.0.0:*\n')}`,
      `packages ${hex('installed haproxy 3.0\ninstalled libc6 2.41\nconfig-files nano 8\n')}`,
      `firewall ${hex('table inet filter {\n\tchain input {\n\t\ttcp dport 4567 counter packets 7 bytes 9 drop\n\t}\n}\n')}`,
      'noise'
    ].join('\n')
    expect(readDescription(decodeSetup(output), (text) => text.replace('pw', '***'))).toEqual({
      [file]: ['(640 root:haproxy)', 'stats auth admin:***'],
      units: ['chrony.service enabled', 'nfs.service masked'],
      sockets: ['10.77.0.11:4444 rsync'],
      packages: ['haproxy 3.0'],
      firewall: ['table inet filter: chain input: tcp dport 4567 counter drop']
    })
  })

  it('can be read from any output', async () => {
    await fc.assert(fc.property(fc.string(), (output) => void readDescription(decodeSetup(output), (text) => text)))
  })
})

it('takes it for no difference that the third controller has no Prometheus', () => {
  const monitor = {
    '/etc/prometheus/alertmanager.yml': ['route:'],
    packages: ['prometheus 2.53', 'promtool 2.53', 'rsync 3.4']
  }
  const all = { controller1: monitor, controller2: monitor, controller3: { packages: [] } }
  expect(fromOthersOf('controller3', all, () => true, topology)).toMatchObject([
    { place: 'packages', there: ['rsync 3.4'] }
  ])
})

it('a misspelt line does not make the lines about the two peers differ', () => {
  const servers = (...names: readonly string[]) => names.map((name) => `server ${name}`).join('\n')
  const texts = [
    `sever 10.77.0.1\n${servers('controller2', 'controller3')}`,
    servers('10.77.0.1', 'controller1', 'controller3'),
    servers('10.77.0.1', 'controller1', 'controller2')
  ] as const
  expect(oddOne('controller1', ...texts)).toEqual([{ here: ['sever 10.77.0.1'], there: ['server 10.77.0.1'] }])
})
