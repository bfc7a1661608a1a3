import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { releases } from '../../../../src/base/release.ts'
import { type NodeName, nodeNames } from '../../../../src/base/topology.ts'
import type { KnownFacts } from '../../../../src/probes/registry.ts'
import { parseSeconds } from '../../../../src/probes/systems/pacemaker/configuration.ts'
import { pacemaker } from '../../../../src/probes/systems/pacemaker/pacemaker.ts'
import { readCrmMon } from '../../../../src/probes/systems/pacemaker/status.ts'
import { readXml } from '../../../../src/probes/systems/pacemaker/xml.ts'
import { edit, sectionOf, withSection } from '../../recorded.ts'
import { strictFacts } from '../../schema.ts'
import { clusterFactsOf, inSituation, recordingOf, solvedCluster } from './recorded.ts'

const observe = (output: string, node: NodeName = 'controller1') => clusterFactsOf(node, output).pacemaker?.facts

const known = (output: string, node: NodeName = 'controller1'): KnownFacts => {
  const observed = observe(output, node)
  expect(observed?.kind).toBe('known')
  return observed?.kind === 'known' ? observed.facts : {}
}

const given = (section: string, change: (text: string) => string): KnownFacts =>
  known(edit(solvedCluster('controller1'), `pacemaker.${section}`, change))

const fixture = (name: string): string => readFileSync(`test/fixtures/pacemaker/${name}`, 'utf8')

/** Without the line that describes the fixture. */
const document = (name: string): string => fixture(name).replace(/^<!--.*-->\n/, '')

describe.each(releases)('Pacemaker on a controller with the solved lab on Debian %i', (release) => {
  it.each(nodeNames)('has the expected facts on %s', (node) => {
    expect(known(solvedCluster(node, release), node)).toMatchObject({
      active: true,
      enabled: true,
      suspended: [],
      answers: true,
      hasCoordinator: true,
      quorate: true,
      online: [...nodeNames],
      offline: [],
      standby: [],
      maintenance: [],
      fencing: true,
      noQuorumPolicy: 'stop',
      maintenanceMode: false,
      recheckInterval: 300,
      warnSeriesMax: 1000,
      inputSeriesMax: 1000,
      errorSeriesMax: 1000,
      loadThreshold: 1000,
      resources: ['fence-controller1', 'fence-controller2', 'fence-controller3', 'reach', 'vip', 'volume'],
      unmonitored: [],
      stopped: [],
      failures: [],
      leftoverConstraints: [],
      fenceable: [...nodeNames],
      fenceReady: [...nodeNames],
      fenceMistargeted: [],
      fenceUnrestricted: [],
      fenceFailed: []
    })
  })

  it('has exactly the facts of its schema', () => {
    expect(strictFacts(pacemaker).safeParse(known(solvedCluster('controller1', release))).error).toBeUndefined()
  })

  it('is verified on the DC only', () => {
    const verified = nodeNames.filter((node) => known(solvedCluster(node, release), node)['verifyErrors'] !== undefined)
    expect(verified).toHaveLength(1)
    expect(solvedCluster('controller1', release)).toMatch(new RegExp(`<current_dc [^>]*name="${verified[0]}"`))
  })
})

describe('recordings of real clusters', () => {
  const cluster = (situation: string, node: NodeName = 'controller1') => known(inSituation(situation, node), node)

  it('a new cluster: no resource starts without a fence device', () => {
    expect(cluster('empty')).toMatchObject({
      fencing: true,
      fenceDevices: [],
      fenceable: [],
      resources: [],
      verifyErrors: [
        'Resource start-up disabled since no STONITH resources have been defined',
        'Either configure some or disable STONITH with the stonith-enabled option',
        'NOTE: Clusters with shared data need STONITH to ensure data integrity'
      ],
      recheckInterval: 900,
      loadThreshold: 80
    })
  })

  it('failed fencing: the node stays unclean, and its fence device is not running', () => {
    expect(cluster('fencing-failed', 'controller2')).toMatchObject({
      online: ['controller2', 'controller3'],
      fenceFailed: ['controller1'],
      fenceReady: ['controller2', 'controller3'],
      stopped: ['fence-controller1'],
      lastFailure: undefined
    })
  })

  it('standby and maintenance', () => {
    expect(cluster('standby')).toMatchObject({ standby: ['controller3'], online: [...nodeNames] })
    expect(cluster('maintenance-mode')).toMatchObject({ maintenanceMode: true, fencing: false })
  })

  it('an address without an interface: the error of the resource agent', () => {
    expect(cluster('vip-bad-nic')).toMatchObject({
      stopped: ['p_api-ip'],
      lastFailure: 'p_api-ip start on controller2: not configured ([findif] failed)'
    })
  })

  it('the same in the words of Pacemaker 3, which has a new name for the policy suicide', () => {
    expect(known(fixture('address-failed-13.controller1.txt'))).toMatchObject({
      noQuorumPolicy: 'fence',
      lastFailure: 'vip start on controller1: not configured ([findif] failed)'
    })
  })

  it('a minority: no quorum, and all resources are stopped', () => {
    expect(cluster('no-quorum-stop')).toMatchObject({ quorate: false, online: ['controller1'] })
    expect(cluster('no-quorum-stop')['stopped']).toContain('p_api-ip')
  })

  it('a resource that runs on two nodes: an error of crm_verify', () => {
    const output = inSituation('service-running-twice-probed', 'controller1')
    expect(known(output)['verifyErrors']).toEqual([
      'systemd resource p_cinder-volume might be active on 2 nodes (attempting recovery)'
    ])
  })

  it('a stopped Pacemaker: no answer, and no facts about the cluster', () => {
    const output = edit(
      withSection(inSituation('pacemaker-down', 'controller3'), 'pacemaker.processes', ''),
      'pacemaker.unit',
      (text) => text.replace('ActiveState=active', 'ActiveState=inactive')
    )
    const facts = known(output, 'controller3')
    expect(facts).toMatchObject({ active: false, answers: false, hasCoordinator: false })
    for (const fact of ['online', 'fencing', 'resources', 'quorate', 'stopped']) expect(facts[fact]).toBeUndefined()
  })
})

describe('crm_mon of other versions', () => {
  const healthy = readCrmMon(recordingOf('pacemaker', 'healthy-fencing', 'controller1', 'crm_mon')?.text ?? '')

  it.each(['from-schema-2.0.crm_mon.xml', 'from-schema-2.0.as-xml.xml', 'from-schema-3.0.crm_mon.xml'])(
    'gives the same status: %s',
    (name) => {
      expect(healthy?.kind).toBe('connected')
      expect(readCrmMon(document(name))).toEqual(healthy)
    }
  )

  it('may lack attributes that were renamed', () => {
    const renamed = document('from-schema-3.0.crm_mon.xml').replaceAll(
      / (?:stonith-enabled|stonith-timeout-ms|orphaned)="[^"]*"/g,
      ''
    )
    const status = readCrmMon(renamed)
    if (status?.kind !== 'connected') throw new Error('not connected')
    expect(status.cluster.fencingEnabled).toBe(true)
  })

  it('has several ways to report that Pacemaker is not running', () => {
    const down = recordingOf('pacemaker', 'pacemaker-down', 'controller3', 'crm_mon')?.text ?? ''
    expect(readCrmMon(down)).toEqual({ kind: 'disconnected' })
    expect(
      readCrmMon(
        '<pacemaker-result api-version="2.42" request="crm_mon"><crm-mon-disconnected pacemakerd-state="starting_daemons"/><status code="0" message="OK"/></pacemaker-result>'
      )
    ).toEqual({ kind: 'disconnected' })
  })
})

describe('fence devices', () => {
  const device = (change: (text: string) => string) => given('configuration', change)

  it('may have the address of another machine', () => {
    expect(device((text) => text.replaceAll('Systems/controller2"', 'Systems/controller3"'))).toMatchObject({
      fenceMistargeted: ['fence-controller2 controller3'],
      fenceable: [...nodeNames]
    })
  })

  it('are unrestricted without a list of hosts', () => {
    const changed = device((text) => text.replace(/<nvpair name="pcmk_host_list" value="controller1"[^>]*>\n/, ''))
    expect(changed).toMatchObject({
      fenceUnrestricted: ['fence-controller1'],
      fenceable: ['controller2', 'controller3']
    })
  })

  it('may have their node in pcmk_host_map', () => {
    const mapped = device((text) =>
      text.replace('name="pcmk_host_list" value="controller1"', 'name="pcmk_host_map" value="controller1:1"')
    )
    expect(mapped).toMatchObject({ fenceable: [...nodeNames], fenceUnrestricted: [] })
  })

  it.each([
    ['controller1:01;controller2:02', 'port', '02', true],
    ['controller1:01', 'plug', '02', true],
    ['controller1:01', 'plug', '01', false],
    ['controller1:01;controller2:02', 'pcmk_host_argument', 'none', true],
    ['controller1:01;controller2:02', 'pcmk_host_argument', 'plug', false],
    ['controller1:01', 'pcmk_host_argument', 'none', false]
  ])('with the map %s and %s=%s have an override: %s', (map, name, value, isOverride) => {
    const pairs = `name="pcmk_host_map" value="${map}"/><nvpair name="${name}" value="${value}"`
    const { fenceOverrides } = device((text) => text.replace('name="pcmk_host_list" value="controller1"', pairs))
    expect(String(fenceOverrides).includes(`fence-controller1 ${name}=${value}`)).toBe(isOverride)
  })
})

describe('constraints', () => {
  it('of crm resource move and ban are recognised by their ids', () => {
    const moved = given('configuration', (text) =>
      text.replace(
        '</constraints>',
        '<rsc_location id="cli-prefer-vip" rsc="vip" role="Started" node="controller2" score="INFINITY"/>\n</constraints>'
      )
    )
    expect(moved['leftoverConstraints']).toEqual(['cli-prefer-vip'])
  })
})

describe('the reachability of pinged hosts', () => {
  const cluster = (situation: string, node: NodeName = 'controller1') => known(inSituation(situation, node), node)
  const ruled = (change: (text: string) => string) => {
    const output = edit(inSituation('reach', 'controller3'), 'pacemaker.configuration', change)
    return known(output, 'controller3')['placedByReach']
  }

  it('comes from the node attributes of ocf:pacemaker:ping, and may place resources', () => {
    expect(cluster('reach', 'controller3')).toMatchObject({
      pinged: ['10.99.0.1'],
      reaching: [...nodeNames],
      unreaching: [],
      placedByReach: ['vip'],
      unmonitored: []
    })
  })

  it.each([
    ['999', 'score-attribute="pingd"', false],
    ['1000', 'score-attribute="pingd"', true],
    ['INFINITY', 'score-attribute="pingd"', true],
    ['INFINITY', 'score="INFINITY"', true],
    ['INFINITY', 'score="-INFINITY"', false],
    ['100', 'score="-500"', false]
  ])('loses against the stickiness %s of a group with %s: %s', (stickiness, score, loses) => {
    const meta = `<meta_attributes><nvpair name="resource-stickiness" value="${stickiness}"/></meta_attributes>`
    const output = edit(inSituation('reach', 'controller3'), 'pacemaker.configuration', (text) =>
      text
        .replace(/<primitive id="vip".*?<\/primitive>/s, `<group id="addresses">${meta}$&</group>`)
        .replace('score-attribute="pingd"', score)
    )
    expect(known(output, 'controller3')['tooSticky']).toHaveLength(loses ? 1 : 0)
  })

  it('is missing on controllers without an answer', () => {
    expect(cluster('reach-cut')).toMatchObject({
      online: [...nodeNames],
      reaching: ['controller1', 'controller2'],
      unreaching: ['controller3']
    })
  })

  it('is unknown for controllers without the attribute', () => {
    expect(cluster('one-ping')).toMatchObject({ reaching: ['controller3'], unreaching: [], placedByReach: ['vip'] })
  })

  it('is found by any name of the attribute', () => {
    expect(cluster('reach-other-name')).toMatchObject({ reaching: [...nodeNames], placedByReach: ['vip'] })
  })

  it('is unknown if no host is pinged', () => {
    for (const situation of ['healthy-fencing', 'empty', 'standby']) {
      expect(cluster(situation)).toMatchObject({ pinged: [], reaching: [], unreaching: [], placedByReach: [] })
    }
  })

  it('only places resources by a rule on this attribute', () => {
    expect(ruled((text) => text.replaceAll(/(attribute)="pingd"/g, '$1="ping"'))).toEqual([])
    expect(ruled((text) => text.replace(/<rsc_location id="vip-where[\s\S]*?<.rsc_location>\n/, ''))).toEqual([])
  })

  it.each([
    '<rsc_location id="a" rsc="vip"><rule id="b" score="-INFINITY" boolean-op="or"><expression id="c" attribute="pingd" operation="not_defined"/><expression id="d" attribute="pingd" operation="lte" value="(not shown)"/></rule></rsc_location>',
    '<rsc_location id="a"><resource_set id="s"><resource_ref id="vip"/></resource_set><rule id="b" score-attribute="pingd"><expression id="c" attribute="#uname" operation="defined"/></rule></rsc_location>'
  ])('may be used in other rules: %s', (rule) => {
    expect(ruled((text) => text.replace(/<rsc_location id="vip-where[\s\S]*?<.rsc_location>/, rule))).toEqual(['vip'])
  })
})

describe('the resources on a controller', () => {
  it('are those that run there', () => {
    expect(known(inSituation('reach', 'controller3'), 'controller3')['runningHere']).toEqual(['reach', 'vip'])
    expect(known(inSituation('reach-cut', 'controller1'))['runningHere']).toContain('volume')
  })
})

describe('a node that is no machine', () => {
  const withPhantom = (change: (text: string) => string = (text) => text) =>
    known(
      withSection(
        solvedCluster('controller1', 13),
        'pacemaker.cluster',
        change(fixture('phantom-node.controller1.crm_mon.0.txt'))
      )
    )

  it('is named, and the cluster does not get it fenced', () => {
    expect(withPhantom()).toMatchObject({ strangers: ['node1'], fenceFailed: ['node1'] })
  })

  it('leaves a failed fencing action that means nothing once the node is gone', () => {
    const removed = withPhantom((text) => text.replace(/ *<node name="node1" id[^>]*>\n/, ''))
    expect(removed).toMatchObject({ strangers: [], fenceFailed: [] })
  })
})

describe('the address on the controllers', () => {
  const held = (change: (text: string) => string, node: NodeName = 'controller3') =>
    known(edit(solvedCluster(node), 'pacemaker.addresses', change), node)

  it('may be on a network card although the cluster runs it elsewhere', () => {
    const byHand = held((text) => `${text}\n9: eth0 inet 10.99.0.10/24 scope global secondary eth0`, 'controller1')
    expect(byHand).toMatchObject({ addressesBeside: ['vip 10.99.0.10'], addressesAstray: [] })
  })

  it('may be on the NIC of another network', () => {
    const astray = held((text) => text.replace(/eth0( +inet 10\.99\.0\.10)/, 'eth1$1'))
    expect(astray).toMatchObject({ addressesBeside: [], addressesAstray: ['vip on eth1'] })
  })
})

describe('a resource in a group', () => {
  it('is placed by the rules of the group', () => {
    const grouped = edit(solvedCluster('controller1'), 'pacemaker.configuration', (text) =>
      text
        .replace(/<primitive id="vip"[\s\S]*?<\/primitive>/, '<group id="addresses">\n$&\n</group>')
        .replace(/(<rsc_location [^>]*rsc=)"vip"/, '$1"addresses"')
    )
    expect(known(grouped)['placedByReach']).toEqual(['addresses', 'vip'])
  })
})

describe('a resource without a monitor', () => {
  it('is reported', () => {
    expect(given('configuration', (text) => text.replace(/<op name="monitor"[^>]*id="vip-[^>]*>\n/, ''))).toMatchObject(
      {
        unmonitored: ['vip']
      }
    )
  })
})

describe('durations', () => {
  it.each([
    ['5min', 300],
    ['300', 300],
    ['300s', 300],
    ['1h', 3600],
    ['500ms', 0.5],
    ['PT5M', 300],
    ['soon', undefined]
  ])('%s', (text, seconds) => {
    expect(parseSeconds(text)).toBe(seconds)
  })
})

describe('secrets', () => {
  const filtered = (cib: string): string => pacemaker.sections.configuration.mask?.(cib) ?? cib
  const cib = (inner: string) => `<configuration>\n  <resources>\n${inner}\n  </resources>\n</configuration>`

  it.each([
    '<nvpair name="password" value="s3cret" id="a"/>',
    '<nvpair id="a" name="passwd" value="s3cret"/>',
    '<nvpair value="s3cret" id="a" name="password"/>',
    '<nvpair id="a" name="x"/><nvpair id="ip" name="token" value="s3cret"/><nvpair name="ip" value="1.2.3.4"/>',
    '<recipient id="a" value="s3cret"/>',
    '<nvpair id="a"\n name="password"\n value="s3cret"/>',
    '<nvpair id="name=&quot;ip&quot;" name="password" value="s3cret"/>',
    '<!-- <nvpair name="ip" value="s3cret"/> -->',
    '<secret>s3cret</secret>'
  ])('are masked: %s', (line) => {
    expect(filtered(cib(line))).not.toContain('s3cret')
  })

  it('are the only values that are missing', () => {
    const kept = filtered(
      cib(
        '<primitive id="a"><nvpair name="ip" value="10.99.0.10"/><nvpair name="password" value="s3cret"/></primitive>'
      )
    )
    expect(kept).toContain('value="10.99.0.10"')
    expect(kept).toContain('<primitive id="a">')
    expect(readXml(kept.trim())?.name).toBe('configuration')
  })

  it('are not in rules, whose attributes are shown', () => {
    const rule =
      '<rule score-attribute="pingd" id="r"><expression attribute="pingd" operation="defined" id="e"/></rule>'
    for (const shown of ['score-attribute="pingd"', ' attribute="pingd" operation="defined"']) {
      expect(filtered(cib(rule))).toContain(shown)
    }
  })

  it('are in no recording', () => {
    for (const node of nodeNames) expect(solvedCluster(node)).not.toMatch(/name="password" value="(?!\(not shown\))/)
  })
})

describe('a Pacemaker that does not answer', () => {
  const hung = withSection(
    withSection(solvedCluster('controller1'), 'pacemaker.cluster', '', 124),
    'pacemaker.configuration',
    '',
    124
  )

  it('loses the facts of the cluster', () => {
    expect(observe(hung)).toMatchObject({ lost: expect.arrayContaining(['cluster', 'configuration']) })
  })

  it('is suspended if a signal has stopped it', () => {
    const frozen = withSection(hung, 'pacemaker.processes', 'pacemakerd S\npacemaker-based T\n')
    expect(known(frozen)).toMatchObject({ suspended: ['pacemaker-based'], answers: false })
  })

  it('is not healthy if only one of two commands works', () => {
    expect(observe(withSection(solvedCluster('controller1'), 'pacemaker.configuration', '', 124))).toMatchObject({
      lost: expect.arrayContaining(['cluster', 'configuration'])
    })
  })
})

describe('a damaged output', () => {
  const solved = solvedCluster('controller1')
  const xml = sectionOf(solved, 'pacemaker.cluster')

  it('never throws, and never gives a cluster', async () => {
    const text = fc.oneof(
      fc.string({ maxLength: 300 }),
      fc.string({ unit: 'binary', maxLength: 300 }),
      fc.constant('<a>'.repeat(50_000)),
      fc.constant('<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>'),
      fc.constant(`<pacemaker-result>${'<nodes>'.repeat(90)}`)
    )
    await fc.assert(
      fc.property(
        fc.constantFrom('cluster', 'configuration', 'processes', 'log', 'unit'),
        text,
        fc.constantFrom(0, 1, 102, 124),
        (section, output, exitCode) => {
          const observed = observe(
            withSection(solved, `pacemaker.${section}`, output.replaceAll('a'.repeat(32), ''), exitCode)
          )
          if (section === 'cluster' || section === 'configuration')
            expect(observed?.kind === 'known' ? observed.lost : [section]).toContain(section)
        }
      ),
      { numRuns: 120 }
    )
  }, 60_000)

  it('never looks healthy if it is cut off', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: xml.trimEnd().length - 1 }), (length) => {
        expect(readCrmMon(xml.slice(0, length))).toBeUndefined()
      }),
      { numRuns: 150 }
    )
  }, 60_000)

  it('never looks healthy if the outputs of two commands are mixed up', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: xml.trimEnd().length - 1 }), (at) => {
        expect(readCrmMon(`${xml.slice(0, at)}${xml}${xml.slice(at)}`)).toBeUndefined()
      }),
      { numRuns: 60 }
    )
  }, 60_000)
})
