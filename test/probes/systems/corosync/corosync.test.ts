import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { releases } from '../../../../src/base/release.ts'
import { type NodeName, nodeNames } from '../../../../src/base/topology.ts'
import type { KnownFacts } from '../../../../src/probes/registry.ts'
import { corosync } from '../../../../src/probes/systems/corosync/corosync.ts'
import { edit, sectionOf, withSection } from '../../recorded.ts'
import { strictFacts } from '../../schema.ts'
import { clusterFactsOf, inSituation, solvedCluster } from '../pacemaker/recorded.ts'

const observe = (output: string, node: NodeName = 'controller1') => clusterFactsOf(node, output).corosync?.facts

const known = (output: string, node: NodeName = 'controller1'): KnownFacts => {
  const observed = observe(output, node)
  expect(observed?.kind).toBe('known')
  return observed?.kind === 'known' ? observed.facts : {}
}

const given = (section: string, change: (text: string) => string): KnownFacts =>
  known(edit(solvedCluster('controller1'), `corosync.${section}`, change))

describe.each(releases)('corosync on a controller with the solved lab on Debian %i', (release) => {
  it.each(nodeNames)('has the expected facts on %s', (node) => {
    expect(known(solvedCluster(node, release), node)).toMatchObject({
      active: true,
      enabled: true,
      suspended: false,
      wellFormed: true,
      stock: false,
      encrypted: true,
      onManagement: [...nodeNames],
      onCluster: [...nodeNames],
      misplaced: [],
      ownEntryMissing: false,
      notLoaded: [],
      keyMode: '400',
      keyOwner: 'root',
      answers: true,
      members: [...nodeNames],
      votequorum: true,
      quorate: true,
      votes: 3,
      expectedVotes: 3,
      quorum: 2,
      managementLink: [...nodeNames],
      clusterLink: [...nodeNames],
      rejectsPackets: false
    })
  })

  it('has the same digest of corosync.conf and the same hash of authkey on all controllers', () => {
    for (const fact of ['digest', 'keyHash']) {
      expect(new Set(nodeNames.map((node) => known(solvedCluster(node, release), node)[fact])).size).toBe(1)
    }
  })

  it('has exactly the facts of its schema', () => {
    expect(strictFacts(corosync).safeParse(known(solvedCluster('controller1', release))).error).toBeUndefined()
  })

  it('masks a key in corosync.conf', () => {
    expect(corosync.sections.file.mask?.('totem {\n  key: s3cret\n  token: 3000\n}')).toBe(
      'totem {\n  key: (not shown)\n  token: 3000\n}'
    )
  })
})

describe('corosync.conf', () => {
  it('is recognised if it is still the one of the package', () => {
    const stock =
      'totem {\n\tversion: 2\n\tcluster_name: debian\n}\nnodelist {\n\tnode {\n\t\tname: node1\n\t\tnodeid: 1\n\t\tring0_addr: 127.0.0.1\n\t}\n}\n'
    expect(given('file', () => stock)).toMatchObject({ stock: true, onManagement: [], misplaced: [], encrypted: false })
  })

  it('may have the address of another controller in an entry', () => {
    expect(given('file', (text) => text.replace('ring0_addr: 10.99.0.12', 'ring0_addr: 10.99.0.21'))).toMatchObject({
      misplaced: ['controller2 10.99.0.21 10.99.1.12'],
      onManagement: ['controller1', 'controller3'],
      onCluster: [...nodeNames],
      notLoaded: ['nodelist.node.2'],
      notReloadable: ['nodelist.node.2']
    })
  })

  it('may have the networks in the other order', () => {
    const swapped = (text: string) =>
      text.replace(/ring0/g, 'ringX').replace(/ring1/g, 'ring0').replace(/ringX/g, 'ring1')
    expect(given('file', swapped)).toMatchObject({
      onManagement: [...nodeNames],
      onCluster: [...nodeNames],
      misplaced: []
    })
  })

  it('may have settings that the running corosync has not loaded', () => {
    expect(given('file', (text) => text.replace('token: 3000', 'token: 5000'))).toMatchObject({
      notLoaded: ['totem.token'],
      notReloadable: []
    })
  })

  it('has a first invalid line', () => {
    expect(given('file', (text) => text.replace('quorum {', 'quorum'))).toMatchObject({ wellFormed: false })
  })

  it('may enable encryption with the old setting secauth', () => {
    expect(
      given('file', (text) => text.replace(/crypto_cipher: .*/, 'secauth: on').replace(/.*crypto_hash.*\n/, ''))
    ).toMatchObject({
      cipher: 'aes256',
      hash: 'sha256',
      encrypted: true
    })
  })
})

describe('authkey', () => {
  it('has no hash if it is missing', () => {
    const output = withSection(solvedCluster('controller1'), 'corosync.key', '/etc/corosync/authkey: No such file', 1)
    expect(known(output)).toMatchObject({ keyPresent: false, keyHash: undefined })
  })

  it('makes the facts unknown if it cannot be read', () => {
    const output = withSection(solvedCluster('controller1'), 'corosync.key', 'stat: cannot statx', 2)
    expect(observe(output)).toEqual({ kind: 'unknown', reason: 'not-understood' })
  })
})

describe('recordings of real clusters', () => {
  it('another key: a single member, no quorum, and packets that cannot be decrypted', () => {
    expect(known(inSituation('authkey-mismatch', 'controller3'), 'controller3')).toMatchObject({
      members: ['controller3'],
      quorate: false,
      votes: 1,
      managementLink: ['controller3'],
      rejectsPackets: true
    })
    expect(known(inSituation('authkey-mismatch', 'controller1'))).toMatchObject({
      members: ['controller1', 'controller2'],
      quorate: true,
      rejectsPackets: true
    })
  })

  it('the file of the package: quorate with one expected vote', () => {
    expect(known(inSituation('debian-default-conf', 'controller3'), 'controller3')).toMatchObject({
      members: ['node1'],
      quorate: true,
      expectedVotes: 1
    })
  })

  it('no quorum provider: members, but no votes', () => {
    const facts = known(inSituation('no-quorum-provider', 'controller3'), 'controller3')
    expect(facts).toMatchObject({ answers: true, members: [...nodeNames], votequorum: false })
    expect(facts['quorate']).toBeUndefined()
  })

  it('a separated node: no quorum, although corosync-quorumtool exits with 2', () => {
    expect(known(inSituation('no-quorum-stop', 'controller1'))).toMatchObject({
      quorate: false,
      votes: 1,
      members: ['controller1']
    })
  })

  it('one of two links down: the other network is still connected', () => {
    expect(known(inSituation('two-links-link0-cut', 'controller1'))).toMatchObject({
      managementLink: ['controller1', 'controller2'],
      clusterLink: [...nodeNames]
    })
  })

  it('another transport: its wrong list of addresses is ignored', () => {
    expect(known(inSituation('transport-mismatch', 'controller3'), 'controller3')).toMatchObject({
      members: ['controller3'],
      quorate: false
    })
  })

  it('a wrong address of the node itself', () => {
    expect(known(inSituation('wrong-own-addr', 'controller3'), 'controller3')).toMatchObject({
      members: ['controller3'],
      managementLink: []
    })
  })

  it('five expected votes', () => {
    expect(known(inSituation('expected-votes-5', 'controller1'))).toMatchObject({ expectedVotes: 5, quorum: 3 })
  })

  it('has failed if systemd calls it inactive between two restarts', () => {
    const restarting = edit(inSituation('authkey-missing', 'controller3'), 'corosync.unit', (text) =>
      text.replace(/ActiveState=\w+/, 'ActiveState=inactive').replace(/Result=\S+/, 'Result=exit-code')
    )
    expect(known(restarting, 'controller3')).toMatchObject({ activeState: 'failed' })
  })

  it('not running: no runtime facts, but the last error', () => {
    const stopped = edit(
      withSection(inSituation('authkey-missing', 'controller3'), 'corosync.processes', ''),
      'corosync.unit',
      (text) => text.replace('ActiveState=active', 'ActiveState=failed')
    )
    const facts = known(stopped, 'controller3')
    for (const fact of ['members', 'quorate', 'managementLink', 'expectedVotes']) expect(facts[fact]).toBeUndefined()
    expect(facts).toMatchObject({
      active: false,
      answers: false,
      startError: 'Could not open /etc/corosync/authkey: No such file or directory'
    })
  })
})

describe('the verdict of corosync on its file', () => {
  it.each([
    [
      "Dec 24 22:32:39 error   [MAIN  ] parse error in config: for a multi-link configuration, all nodes must have a 'name' attribute\nDec 24 22:32:39 error   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1456.",
      ["parse error in config: for a multi-link configuration, all nodes must have a 'name' attribute"]
    ],
    [
      'parser error: /dev/stdin:6: Invalid cipher type. Should be none, aes256, aes192 or aes128',
      ['/etc/corosync/corosync.conf:6: Invalid cipher type. Should be none, aes256, aes192 or aes128']
    ],
    ['Dec 24 22:32:39 notice  [MAIN  ] Corosync Cluster Engine exiting normally', []],
    ['Dec 24 22:32:39 error   [MAIN  ] Could not open /etc/corosync/authkey: No such file or directory', []]
  ])('is read from %s', (said, errors) => {
    expect(given('validation', () => said)).toMatchObject({ configurationErrors: errors })
  })
})

describe('a node in the file that is no controller', () => {
  it('is named', () => {
    const fourth = 'nodelist {\n node {\n name: controller4\n nodeid: 4\n ring0_addr: 10.99.0.14\n }\n'
    expect(given('file', (text) => text.replace('nodelist {', fourth))).toMatchObject({
      strangers: ['controller4 10.99.0.14'],
      onManagement: [...nodeNames]
    })
  })
})

describe('the links of corosync 3.0', () => {
  it('are read like those of 3.1', () => {
    const older = `Printing link status.
Local node ID 1
LINK ID 0
\taddr\t= 10.99.0.11
\tstatus:
\t\tnodeid  1:\tlink enabled:1\tlink connected:1
\t\tnodeid  2:\tlink enabled:1\tlink connected:1
\t\tnodeid  3:\tlink enabled:1\tlink connected:0
`
    expect(given('links', () => older)).toMatchObject({ managementLink: ['controller1', 'controller2'] })
  })
})

describe('the log of corosync', () => {
  it('may have warnings that are normal in containers', () => {
    const noise = `now Nov 22 13:17:30
Nov 22 13:17:25 [52] controller1 corosync warning [MAIN  ] Could not set SCHED_RR at priority 99: Operation not permitted (1)
Nov 22 13:17:25 [52] controller1 corosync warning [MAIN  ] Could not increase RLIMIT_MEMLOCK, not locking memory: Operation not permitted (1)
`
    expect(given('log', () => noise)).toMatchObject({
      rejectsPackets: false,
      startError: undefined
    })
  })

  it('may have old errors, which are ignored', () => {
    const old =
      'now Nov 22 13:30:00\nNov 22 13:17:25 [52] controller1 corosync error   [KNET  ] nsscrypto: Digest does not match.\n'
    expect(given('log', () => old)).toMatchObject({ rejectsPackets: false })
  })
})

describe('a corosync that does not answer', () => {
  const hung = ['members', 'quorum', 'links'].reduce(
    (output, section) => withSection(output, `corosync.${section}`, '', 124),
    solvedCluster('controller1')
  )

  it('loses the facts of its answers, and keeps those of its files', () => {
    expect(observe(hung)).toMatchObject({ lost: expect.arrayContaining(['members', 'quorum', 'links']) })
    expect(known(hung)).toMatchObject({ clusterName: 'openstack' })
  })

  it('is suspended if a signal has stopped it', () => {
    expect(known(withSection(hung, 'corosync.processes', 'corosync T\n'))).toMatchObject({
      suspended: true,
      answers: false
    })
  })
})

describe('a damaged output', () => {
  const sections = ['members', 'quorum', 'links', 'file', 'key', 'log', 'processes', 'unit'] as const
  const solved = solvedCluster('controller1')

  it('never throws, and never gives a quorum or a member', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...sections),
        fc.oneof(
          fc.string({ maxLength: 300 }),
          fc.string({ unit: 'binary', maxLength: 300 }),
          fc.constant('x'.repeat(100_000))
        ),
        fc.constantFrom(0, 1, 2, 124),
        (section, text, exitCode) => {
          const clean = text.replaceAll('a'.repeat(32), '')
          const observed = observe(withSection(solved, `corosync.${section}`, clean, exitCode))
          if (observed?.kind !== 'known') return
          const { facts } = observed
          if (section === 'quorum') expect(facts['quorate']).toBeUndefined()
          if (section === 'members') expect(facts['members']).toBeUndefined()
          if (section === 'links') expect(facts['managementLink'] ?? []).toEqual([])
          if (section === 'file') expect(facts['onManagement']).toEqual([])
        }
      ),
      { numRuns: 120 }
    )
  }, 60_000)

  it('never looks healthy if it is cut off', async () => {
    const quorum = sectionOf(solved, 'corosync.quorum')
    const end = quorum.indexOf('(local)')
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: end }), (length) => {
        expect(known(withSection(solved, 'corosync.quorum', quorum.slice(0, length)))['quorate']).toBeUndefined()
      }),
      { numRuns: 60 }
    )
  }, 60_000)
})
