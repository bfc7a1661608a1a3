import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { buildTopology, type NodeName, nodeNames } from '../../../../src/base/topology.ts'
import { readOutput } from '../../../../src/probes/read.ts'
import { type KnownFacts, listSections } from '../../../../src/probes/registry.ts'
import { buildScript } from '../../../../src/probes/script.ts'
import { galera } from '../../../../src/probes/systems/galera/galera.ts'
import { readPackages } from '../../../../src/probes/systems/galera/output.ts'
import { edit, nonce, readRecorded, topology, withSection } from '../../recorded.ts'
import { strictFacts } from '../../schema.ts'

const recorded = (situation: string, node: NodeName): string =>
  readFileSync(`test/fixtures/galera/${situation}.${node}.txt`, 'utf8')
const solved = (node: NodeName): string => recorded('solved', node)

const observe = (output: string, node: NodeName = 'controller1') => readRecorded(node, output, ['galera']).galera?.facts

const known = (output: string, node: NodeName = 'controller1'): KnownFacts => {
  const observed = observe(output, node)
  expect(observed?.kind).toBe('known')
  return observed?.kind === 'known' ? observed.facts : {}
}

/** The facts of controller1 with another output of one section. */
const given = (section: string, change: (text: string) => string): KnownFacts =>
  known(edit(solved('controller1'), `galera.${section}`, change))

const having = (section: string, text: string, exitCode = 0): KnownFacts =>
  known(withSection(solved('controller1'), `galera.${section}`, text, exitCode))

describe('Galera on a controller with the solved lab', () => {
  it.each(nodeNames)('has the expected facts on %s', (node) => {
    const { management, cluster } = topology.nodes[node]
    expect(known(solved(node), node)).toMatchObject({
      active: true,
      enabled: true,
      socketEnabled: false,
      running: true,
      suspended: false,
      transfer: 'none',
      answer: 'answered',
      wsrepOn: true,
      providerLoaded: true,
      ready: true,
      clusterStatus: 'Primary',
      clusterSize: 3,
      localState: 'Synced',
      nodeName: node,
      nodeAddress: cluster,
      nodeNetwork: 'cluster',
      desynced: false,
      readOnly: false,
      rejectsQueries: false,
      flushAtCommit: 1,
      databases: ['openstack'],
      accounts: expect.arrayContaining(['clustercheck@localhost', 'openstack@%']),
      savedPosition: -1,
      safeToBootstrap: false,
      savedView: true,
      bound: 'management',
      listeners: [`${management}:3306`],
      groupBound: 'cluster',
      groupListeners: [`${cluster}:4567`],
      groupNetwork: 'cluster',
      openAt: [],
      refusedBy: [],
      silentAt: [],
      configuredOn: true,
      configuredMembers: [...nodeNames],
      configuredStrangers: [],
      configuredAs: [],
      configuredMethod: 'rsync',
      transferLacks: [],
      transferCredentials: 'none',
      configuredBound: 'management',
      bindOverridden: false,
      ignoredGroups: [],
      ignoredFiles: [],
      problems: []
    })
  })

  it('has exactly the facts of its schema', () => {
    expect(strictFacts(galera).safeParse(known(solved('controller1'))).error).toBeUndefined()
  })

  it('shows no password in facts and evidence', () => {
    for (const node of nodeNames) expect(solved(node)).not.toMatch(/password|auth=/i)
  })

  it('has the same uuid and conf_id on all controllers', () => {
    const uuids = nodeNames.map((node) => known(solved(node), node)['stateUuid'])
    expect(new Set(uuids).size).toBe(1)
    expect(uuids[0]).toMatch(/^[0-9a-f-]{36}$/)
    expect(new Set(nodeNames.map((node) => known(solved(node), node)['confId'])).size).toBe(1)
  })
})

describe('Galera with MariaDB 11.8 on a controller with the solved lab', () => {
  /** The addresses in these recordings. */
  const addresses = buildTopology('10.30')

  it.each(nodeNames)('has the expected facts on %s', (node) => {
    const script = buildScript(listSections(['galera']), { node, topology: addresses }, nonce, 5)
    const { management, cluster } = addresses.nodes[node]
    expect(readOutput(script, recorded('solved-11.8', node)).galera?.facts).toMatchObject({
      kind: 'known',
      facts: {
        active: true,
        enabled: true,
        socketEnabled: false,
        answer: 'answered',
        wsrepOn: true,
        providerLoaded: true,
        clusterStatus: 'Primary',
        clusterSize: 3,
        localState: 'Synced',
        nodeName: node,
        nodeNetwork: 'cluster',
        binlogFormat: 'ROW',
        defaultEngine: 'InnoDB',
        autoIncrementLockMode: 2,
        flushAtCommit: 1,
        databases: ['openstack'],
        accounts: expect.arrayContaining(['clustercheck@localhost', 'openstack@%']),
        savedView: true,
        listeners: [`${management}:3306`],
        groupListeners: [`${cluster}:4567`],
        problems: []
      }
    })
  })
})

describe('Galera on an untouched controller', () => {
  it.each(nodeNames)('is absent on %s', (node) => {
    expect(observe(recorded('untouched', node), node)).toEqual({ kind: 'absent' })
  })
})

describe('the package', () => {
  const nothing = (text: string, exitCode: number) =>
    observe(withSection(withSection(solved('controller1'), 'galera.package', text, exitCode), 'galera.processes', ''))

  it('is absent if no server is installed', () => {
    expect(nothing('dpkg-query: no packages found matching mariadb-server*\n', 1)).toEqual({ kind: 'absent' })
    expect(nothing('not-installed mariadb-server \ninstalled galera-4 26.4.23-0+deb12u1\n', 1)).toEqual({
      kind: 'absent'
    })
    expect(nothing('config-files mariadb-server 1:10.11.19\n', 1)).toEqual({ kind: 'absent' })
    expect(nothing('installed mariadb-server-core 1:10.11.19\n', 1)).toEqual({ kind: 'absent' })
  })

  it('is not absent if a server without a package is running', () => {
    expect(having('package', 'dpkg-query: no\n', 1)).toMatchObject({ running: true })
  })

  it('is unknown if dpkg fails', () => {
    expect(nothing('dpkg-query: error: parsing file\n', 2)).toEqual({ kind: 'unknown', reason: 'not-understood' })
    expect(nothing('', 0)).toEqual({ kind: 'unknown', reason: 'not-understood' })
  })

  it.each([
    'mariadb-server 1:10.11.19-0+deb12u1',
    'mariadb-server-10.5 1:10.5.29-0+deb11u1',
    'mysql-wsrep-server-8.0 8.0.43-26.22',
    'percona-xtradb-cluster-server 1:8.0.42-33-1.bookworm',
    'percona-xtradb-cluster-server-5.7 5.7.44-31.65'
  ])('%s is a server', (line) => {
    expect(readPackages({ output: `installed ${line}\n`, exitCode: 1 })).toEqual({
      installed: true,
      version: line.split(' ')[1]
    })
  })
})

describe('another kind of server', () => {
  /** The differences of Galera Cluster for MySQL 8.0 and Percona XtraDB Cluster 8.0, according to their manuals. */
  const other = (text: string): string =>
    text
      .replace(/^version\t.*$/m, 'version\t8.0.42-33.1')
      .replace(/^(wsrep_incoming_addresses\t).*$/m, '$110.99.1.11:3306,10.99.1.12:3306,10.99.1.13:3306')
      .replace(/^wsrep_sst_method\t.*$/m, 'wsrep_sst_method\txtrabackup-v2')
      .replace(/^wsrep_auto_increment_control\t.*$/m, 'wsrep_auto_increment_control\tON')
      .replace(/^wsrep_provider_version\t.*$/m, 'wsrep_provider_version\t4.22(6f9f0f4)')

  it('has the same facts', () => {
    const output = edit(solved('controller1'), 'galera.status', other)
    const processes = edit(output, 'galera.processes', (text) => text.replaceAll('mariadbd', 'mysqld'))
    const listeners = edit(processes, 'galera.listeners', (text) => text.replaceAll('mariadbd', 'mysqld'))
    expect(known(listeners)).toMatchObject({
      clusterStatus: 'Primary',
      localState: 'Synced',
      bound: 'management',
      groupBound: 'cluster',
      running: true
    })
  })
})

describe('the unit and its process', () => {
  it('is activating while the node joins', () => {
    const facts = given('unit', (text) => text.replace('ActiveState=active', 'ActiveState=activating'))
    expect(facts).toMatchObject({ active: false, activeState: 'activating' })
  })

  it('is suspended if a signal has stopped the process', () => {
    expect(given('processes', (text) => text.replace('(mariadbd) S', '(mariadbd) T'))).toMatchObject({
      suspended: true
    })
  })

  it('has a state transfer while its script is running', () => {
    expect(given('processes', (text) => `transfer joiner\n${text}`)).toMatchObject({ transfer: 'receiving' })
    expect(given('processes', (text) => `transfer donor\n${text}`)).toMatchObject({ transfer: 'sending' })
    expect(given('processes', (text) => `transfer \n${text}`)).toMatchObject({ transfer: 'none' })
  })

  it('has a state transfer while the server tells systemd of one', () => {
    const told = (text: string) =>
      given('unit', (unit) => unit.replace(/^StatusText=.*$/m, `StatusText=${text}`)).transfer
    expect(told('WSREP state transfer (role joiner) ongoing...')).toBe('receiving')
    expect(told('WSREP state transfer (role donor) ongoing...')).toBe('sending')
    expect(told('WSREP state transfer (role joiner) completed.')).toBe('none')
  })
})

describe('mariadb.socket', () => {
  it('may be enabled without a running server, and is then not connected to', () => {
    expect(known(recorded('socket-at-boot', 'controller1'))).toMatchObject({
      active: false,
      activeState: 'failed',
      enabled: true,
      socketEnabled: true,
      running: false,
      answer: 'no-socket',
      problems: ['port-in-use'],
      savedView: true
    })
  })

  it('is not enabled if the package has no such unit', () => {
    expect(having('socket', '')).toMatchObject({ socketEnabled: false })
  })

  it('is unknown if systemd does not answer', () => {
    expect(observe(withSection(solved('controller1'), 'galera.socket', '', 1))?.kind).toBe('unknown')
  })
})

describe('a server that does not answer', () => {
  it.each([
    ["ERROR 1698 (28000): Access denied for user 'root'@'localhost'\n", 1, 'access-denied'],
    ['', 124, 'silent'],
    [
      "ERROR 2002 (HY000): Can't connect to local server through socket '/run/mysqld/mysqld.sock' (111)\n",
      1,
      'no-socket'
    ]
  ])('has a reason, and no facts about the cluster: %s', (text, exitCode, answer) => {
    const facts = having('status', text, exitCode)
    expect(facts).toMatchObject({ answer, active: true, configuredOn: true })
    const about = ['wsrepOn', 'providerLoaded', 'clusterStatus', 'clusterSize', 'stateUuid', 'localState', 'accounts']
    for (const fact of about) expect(facts[fact], fact).toBeUndefined()
  })
})

describe('unknown values of Galera', () => {
  it('are undefined', () => {
    const facts = given('status', (text) =>
      text
        .replace(/^wsrep_cluster_conf_id\t.*$/m, 'wsrep_cluster_conf_id\t18446744073709551615')
        .replace(/^wsrep_cluster_state_uuid\t.*$/m, 'wsrep_cluster_state_uuid\t00000000-0000-0000-0000-000000000000')
        .replace(/^wsrep_cluster_status\t.*$/m, 'wsrep_cluster_status\tprimär')
        .replace(/^wsrep_cluster_size\t.*$/m, 'wsrep_cluster_size\tthree')
        .replace(/^wsrep_local_state_comment\t.*$/m, 'wsrep_local_state_comment\tJoining: receiving State Transfer')
    )
    expect(facts).toMatchObject({
      stateUuid: undefined,
      clusterStatus: undefined,
      clusterSize: undefined,
      localState: 'Joining'
    })
  })

  it('include the address, which then comes from the provider', () => {
    expect(given('status', (text) => text.replace(/^wsrep_node_address\t.*$/m, 'wsrep_node_address\t'))).toMatchObject({
      nodeAddress: '10.99.1.11',
      nodeNetwork: 'cluster'
    })
  })
})

describe('the configuration', () => {
  const configured = (from: RegExp, to: string) => given('configuration', (text) => text.replace(from, to))

  it('may switch Galera off while the server runs', () => {
    expect(configured(/^--wsrep_on=ON$/m, '--wsrep_on=OFF')).toMatchObject({ configuredOn: false })
  })

  it.each([
    [/^--wsrep_node_name=.*$/m, '--wsrep_node_name=controller2'],
    [/^--wsrep_node_address=.*$/m, '--wsrep_node_address=10.99.1.12'],
    [/^--bind-address=10.*$/m, '--bind-address=10.99.0.12'],
    [/listen_addr=.*$/m, 'listen_addr=tcp://10.99.1.12:4567']
  ])('may have %s of another controller', (from, to) => {
    expect(configured(from, to)).toMatchObject({ configuredAs: ['controller2'] })
  })

  it('may be overridden by a later file', () => {
    const swapped = configured(/(--bind-address=127.0.0.1)\n(--bind-address=10.*)/, '$2\n$1')
    expect(swapped).toMatchObject({ bindOverridden: true, configuredBound: 'loopback' })
    const both = configured(/^--bind-address=10.*$/m, '--bind-address=10.99.0.11,127.0.0.1')
    expect(both).toMatchObject({ bindOverridden: false, configuredBound: 'management' })
    expect(configured(/^--bind-address=10.*$/m, '--bind-address=controller1').configuredBound).toBe('management')
    expect(configured(/^--bind-address.*\n--bind-address.*\n/m, '').configuredBound).toBe('everywhere')
  })
})

describe('an incomplete section', () => {
  it('takes only its own facts with it: peers', () => {
    expect(observe(withSection(solved('controller1'), 'galera.peers', '', 124))).toMatchObject({ lost: ['peers'] })
  })

  it.each(['unit', 'listeners', 'log'])('makes the facts unknown: %s', (name) => {
    expect(observe(withSection(solved('controller1'), `galera.${name}`, '', 124))).toEqual({
      kind: 'unknown',
      reason: 'time-out'
    })
    const output = solved('controller1')
    const half = output.slice(0, output.indexOf(`begin galera.${name}`))
    expect(observe(half)?.kind).toBe('unknown')
  })
})
