import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { buildTopology } from '../../../../src/base/topology.ts'
import {
  configurationSection,
  listMissing,
  parseUuid,
  readGaleraConfiguration,
  readMembers,
  readSaved
} from '../../../../src/probes/systems/galera/configuration.ts'
import { readLog } from '../../../../src/probes/systems/galera/log.ts'
import { peersSection, readPeers } from '../../../../src/probes/systems/galera/peers.ts'
import { findProviderOption, readGaleraStatus } from '../../../../src/probes/systems/galera/status.ts'
import { readTransfer } from '../../../../src/probes/systems/galera/transfer.ts'
import { readValidation } from '../../../../src/probes/systems/galera/validation.ts'
import { loopback, printed, runsProbes, serve } from '../../run-section.ts'

/** The addresses in these recordings. */
const topology = buildTopology('10.77')
const context = { node: 'controller3', topology } as const

/** Without the name that is both a status and a variable: the probe asks for neither. */
const recorded = (name: string): string =>
  readFileSync(`test/fixtures/galera/${name}`, 'utf8').replace(/^wsrep_causal_reads\t0\n/m, '')
const section = (output: string, exitCode = 0) => ({ output, exitCode })

/**
 * A recorded journal in the format of the probe: with the current time in seconds since 1970, and without the host
 * name.
 */
const journal = (name: string, age = 1): string => {
  const lines = recorded(`${name}.journal.txt`).split('\n')
  const seconds = (line: string): number => Date.parse(line.replace(/\+00:?00 .*$/, 'Z')) / 1000
  const last = Math.max(...lines.map(seconds).filter(Number.isFinite))
  const rewritten = lines.map((line) => line.replace(/^(\S+) controller\d /, () => `${seconds(line)}.000000 `))
  return `${last + age}\n${rewritten.join('\n')}`
}

describe('the log of Galera', () => {
  it.each([
    ['no-primary-to-join.controller1', ['no-primary-view']],
    ['wrong-cluster-address.controller3', ['no-primary-view']],
    ['wrong-cluster-name.controller3', ['no-primary-view']],
    ['wrong-cluster-name.controller1', ['other-cluster-name']],
    ['new-cluster-wrong-node.controller3', ['unsafe-bootstrap']],
    ['own-cluster.controller3', ['unsafe-bootstrap']],
    ['missing-provider.controller3', ['provider-missing']],
    ['binlog-statement.controller3', ['binlog-format']],
    ['sst-auth-wrong.controller3', ['state-transfer-failed']],
    ['wrong-node-address.controller3', ['address-not-own', 'state-transfer-failed']],
    ['wrong-node-address-sst.controller3', ['address-not-own', 'state-transfer-failed']],
    ['conflicting-primaries.controller3', ['conflicting-primaries']],
    ['ist-join.controller3', []],
    ['sst-rsync-join.controller3', []],
    ['sst-mariabackup-join.controller3', []],
    ['full-power-loss-recovered.controller1', []],
    ['power-loss-one-booted.controller2', []],
    ['partition-minority.controller3', []],
    ['wrong-cluster-name-11.8.controller3', ['no-primary-view']],
    ['wrong-cluster-name-11.8.controller1', ['other-cluster-name']],
    ['wrong-node-address-11.8.controller3', ['address-not-own']],
    ['binlog-statement-11.8.controller2', ['binlog-format']],
    ['quote-and-semicolon-11.8.controller2', ['provider-options']],
    ['data-owned-by-root-11.8.controller2', ['data-denied']],
    ['transfer-port-taken-11.8.controller2', ['transfer-port-taken']],
    ['tls-on-one-11.8.controller2', ['no-primary-view', 'encryption-differs']],
    ['sst-rsync-join-11.8.controller1', []],
    ['sst-rsync-join-11.8.controller3', []]
  ])('%s has the errors %j', (name, problems) => {
    expect(readLog(section(journal(name)))?.problems).toEqual(problems)
  })

  it.each([
    ['quote-and-semicolon-11.8.controller2', /Unrecognized parameter '"gcache.size'$/],
    ['missing-provider.controller3', /cannot open shared object file: No such file or directory$/],
    ['binlog-statement.controller3', /Only binlog_format= 'ROW' is currently supported/],
    [
      'data-owned-by-root-11.8.controller2',
      /^\[ERROR\] mariadbd: Can't create\/write to file .* "Permission denied"\)$/
    ],
    [
      'transfer-port-taken-11.8.controller2',
      /^WSREP_SST: \[ERROR\] the rsync or stunnel daemon .* terminated unexpectedly/
    ]
  ])('%s has the cause as its first error, not what followed from it', (name, error) => {
    expect(readLog(section(journal(name)))?.errors[0]).toMatch(error)
  })

  it('has no errors after the node has joined', () => {
    expect(readLog(section(journal('sst-rsync-join-11.8.controller3')))?.errors).toEqual([])
  })

  it.each([
    ['foreign-directory-11.8.controller1', /^rsync: \[sender\] change_dir .* failed: Permission denied \(13\)$/],
    [
      'transfer-port-dropped-11.8.controller1',
      /^rsync: \[sender\] failed to connect to .*: Connection timed out \(110\)$/
    ]
  ])('%s has the reason why a donor failed, for ten minutes', (name, error) => {
    expect(readLog(section(journal(name)))?.donorError).toMatch(error)
    expect(readLog(section(journal(name, 700)))?.donorError).toBeUndefined()
  })

  it('has no such reason where the transfer was complete', () => {
    expect(readLog(section(journal('sst-rsync-join-11.8.controller1')))?.donorError).toBeUndefined()
  })

  it('has an error about a foreign node only while it tries to connect', () => {
    expect(readLog(section(journal('wrong-cluster-name.controller1', 29)))?.problems).toEqual(['other-cluster-name'])
    expect(readLog(section(journal('wrong-cluster-name.controller1', 60)))?.problems).toEqual([])
  })

  const failure = '100000001.000000 mariadbd[1]: [ERROR] WSREP: failed to reach primary view: 110'
  const log = (...lines: readonly string[]) => readLog(section(['100000100', failure, ...lines].join('\n')))

  it('ignores errors from before the node joined, or was started or stopped by hand', () => {
    expect(log()?.problems).toEqual(['no-primary-view'])
    for (const line of [
      'mariadbd[2]: WSREP: Synchronized with group, ready for connections',
      'systemd[1]: Starting mariadb.service - MariaDB 10.11.19 database server...',
      'systemd[1]: Stopped mariadb.service - MariaDB 10.11.19 database server.'
    ]) {
      expect(log(`100000002.000000 ${line}`)?.problems).toEqual([])
    }
  })

  it('keeps errors from before an automatic restart', () => {
    const again = [
      '100000003.000000 systemd[1]: mariadb.service: Scheduled restart job, restart counter is at 3.',
      '100000003.100000 systemd[1]: Stopped mariadb.service - MariaDB 10.11.19 database server.',
      '100000003.200000 systemd[1]: Starting mariadb.service - MariaDB 10.11.19 database server...'
    ]
    expect(log(...again)?.problems).toEqual(['no-primary-view'])
  })

  it('has the time of the last change of the cluster', () => {
    expect(log('100000040.500000 mariadbd[2]: WSREP: New COMPONENT: primary = yes')?.changedSecondsAgo).toBe(60)
    expect(log()?.changedSecondsAgo).toBeUndefined()
  })

  it('is rejected without its first line, or if journalctl timed out', () => {
    expect(readLog(section(failure))).toBeUndefined()
    expect(readLog(section('100000100\n', 124))).toBeUndefined()
  })
})

describe('the answer of the server', () => {
  const answer = (status: string, variables = 'healthy.controller1') =>
    readGaleraStatus(section(recorded(`${status}.status.tsv`) + recorded(`${variables}.variables.tsv`) + rest))
  const rest = 'version\t10.11.19-MariaDB-0+deb12u1\ndatabase\tmysql\ndatabase\tlab\naccount\troot@localhost\n'

  it.each([
    ['healthy.controller1', 'Primary', '3', 'Synced'],
    ['node3-stopped.controller1', 'Primary', '2', 'Synced'],
    ['partition-minority.controller3', 'non-Primary', '1', 'Initialized'],
    ['own-cluster2.controller3', 'Primary', '1', 'Synced'],
    ['flow-control.controller3', 'Primary', '3', 'Donor/Desynced'],
    ['wsrep-off.controller3', 'Disconnected', '0', undefined]
  ])('%s has the expected status', (name, status, size, state) => {
    const { word, values } = answer(name)
    expect(word).toBe('answered')
    expect(values.get('wsrep_cluster_status')).toBe(status)
    expect(values.get('wsrep_cluster_size')).toBe(size)
    expect(values.get('wsrep_local_state_comment')).toBe(state)
  })

  it('has databases and accounts, but none if it is incomplete', () => {
    expect(answer('healthy.controller1')).toMatchObject({ databases: ['lab'], accounts: ['root@localhost'] })
    const refused = `${recorded('partition-minority.controller3.status.tsv')}${recorded('healthy.controller1.variables.tsv')}version\t10\n`
    const message = recorded('partition-minority.controller3.select.stderr.txt')
    expect(readGaleraStatus(section(refused + message, 1))).toMatchObject({
      word: 'answered',
      databases: undefined,
      accounts: undefined
    })
  })

  it.each([
    [recorded('node3-stopped.controller3.status.stderr.txt'), 1, 'no-socket'],
    [recorded('wrong-cluster-address-during.controller3.status.stderr.txt'), 1, 'no-socket'],
    ["ERROR 1698 (28000): Access denied for user 'root'@'localhost'\n", 1, 'access-denied'],
    ["ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)\n", 1, 'access-denied'],
    ['ERROR 1040 (08004): Too many connections\n', 1, 'too-many-connections'],
    ["mariadb: unknown variable 'wsrep_on=ON'\n", 7, 'client-options'],
    [
      "ERROR 2013 (HY000): Lost connection to server at 'handshake: reading initial communication packet', system error: 110\n",
      1,
      'silent'
    ],
    ['', 124, 'silent'],
    ['', 137, 'silent'],
    ['', 0, 'failed'],
    ['', 127, 'failed'],
    ['错误 1045：拒绝访问\n', 1, 'failed']
  ])('«%s» with exit code %i is %s, without values', (output, exitCode, word) => {
    expect(readGaleraStatus(section(output, exitCode))).toEqual({
      word,
      values: new Map(),
      databases: undefined,
      accounts: undefined
    })
  })

  it('is rejected if a variable appears twice', () => {
    const all = recorded('healthy.controller1.status.tsv') + recorded('healthy.controller1.variables.tsv') + rest
    expect(readGaleraStatus(section(`${all}wsrep_cluster_size\t3\n`)).word).toBe('failed')
  })

  it('is rejected without its end', () => {
    const all = recorded('healthy.controller1.status.tsv') + recorded('healthy.controller1.variables.tsv')
    expect(readGaleraStatus(section(all)).word).toBe('failed')
  })
})

describe('the options of the provider', () => {
  it('are found by their name', () => {
    const text = 'base_host = 10.77.0.11; pc.ignore_quorum = false; pc.ignore_sb = true; '
    expect(findProviderOption(text, 'pc.ignore_sb')).toBe('true')
    expect(findProviderOption(text, 'ignore_sb')).toBeUndefined()
    expect(findProviderOption('gcache.size=64M; gmcast.listen_addr=tcp://10.77.1.11:4567', 'gmcast.listen_addr')).toBe(
      'tcp://10.77.1.11:4567'
    )
    expect(findProviderOption(undefined, 'base_host')).toBeUndefined()
  })
})

describe('the configuration', () => {
  const read = (lines: string) => readGaleraConfiguration(section(`exit 0\n${lines}`))

  it('has the last value of an option, in any spelling', () => {
    const configuration = read('--wsrep-on=OFF\n--loose-wsrep_on=ON\n--skip-networking\n')
    expect(configuration?.values.get('wsrep_on')).toBe('ON')
    expect(configuration?.values.get('skip_networking')).toBe('ON')
  })

  it('is read from a recording', () => {
    const configuration = read(recorded('healthy.controller1.my-print-defaults.txt'))
    expect(configuration?.values.get('wsrep_cluster_name')).toBe('openstack')
    expect(configuration?.bindAddresses).toEqual(['127.0.0.1', '10.77.0.11'])
  })

  it('reports settings that the server does not read', () => {
    const configuration = read(
      [
        'written /etc/mysql/mariadb.conf.d/99-openstack.cnf [galera]',
        'written /etc/mysql/conf.d/a.cnf [mysqld]',
        'written /etc/mysql/conf.d/b.cnf [mariadb-10.11]',
        'written /etc/mysql/conf.d/c.cnf [client]',
        'written /etc/mysql/conf.d/d.cnf [wsrep]',
        'written /etc/mysql/conf.d/e.cnf ',
        'written /etc/mysql/galera.cnf [mysqld]',
        'written /etc/mysql/conf.d/galera.conf [mysqld]',
        'written /etc/mysql/conf.d/99.cnf.bak [mysqld]'
      ].join('\n')
    )
    expect(configuration?.ignoredGroups).toEqual(['[client]', '[wsrep]', '-'])
    expect(configuration?.ignoredFiles).toEqual([
      '/etc/mysql/galera.cnf',
      '/etc/mysql/conf.d/galera.conf',
      '/etc/mysql/conf.d/99.cnf.bak'
    ])
  })

  it('knows that the group of a version is read by that version only', () => {
    const groups = (version: string) =>
      readGaleraConfiguration(section('exit 0\nwritten /etc/mysql/conf.d/b.cnf [mariadb-10.11]'), version)
        ?.ignoredGroups
    expect(groups('10.11')).toEqual([])
    expect(groups('11.8')).toEqual(['[mariadb-10.11]'])
  })

  it('knows which options of the provider a later line has removed', () => {
    const configuration = read(
      [
        '--wsrep_provider_options=gcache.size=64M; gmcast.listen_addr=tcp://10.77.1.12:4567',
        '--wsrep_provider_options="gcache.size=128M"',
        'provider /etc/mysql/mariadb.conf.d/60-galera.cnf:9 [galera]',
        'provider /etc/mysql/mariadb.conf.d/99-tuning.cnf:2 [galera]',
        'provider /etc/mysql/mariadb.conf.d/99-tuning.cnf.bak:2 [galera]'
      ].join('\n')
    )
    expect(configuration?.lostProviderOptions).toEqual(['gmcast.listen_addr'])
    expect(configuration?.providerOptionsAt).toEqual([
      '/etc/mysql/mariadb.conf.d/60-galera.cnf:9',
      '/etc/mysql/mariadb.conf.d/99-tuning.cnf:2'
    ])
  })

  it('shows a misspelt option as evidence, without its value', () => {
    const shown = configurationSection.excerpt?.(recorded('misspelt-11.8.controller2.configuration.txt')) ?? ''
    expect(shown.split('\n')).toContain('--wsrep_cluster_nmae=…')
    expect(shown).not.toContain('max_connections')
  })

  it('reports the error if it cannot be read', () => {
    const error = 'error: Found option without preceding group in config file /etc/mysql/conf.d/a.cnf at line 1'
    expect(read(`--wsrep_on=ON\n${error}\n`)?.error).toBe(error)
    expect(read('--wsrep_on=ON\n')?.error).toBeUndefined()
  })

  it('is rejected without its first line', () => {
    expect(readGaleraConfiguration(section('--wsrep_on=ON\n'))).toBeUndefined()
    expect(readGaleraConfiguration(section('exit 0\n', 2))).toBeUndefined()
    expect(readGaleraConfiguration(section('Killed\nexit 137\n'))).toBeUndefined()
    expect(readGaleraConfiguration(section('exit 137\n'))).toBeUndefined()
  })

  it.each([
    ['10.11', ['credentials']],
    ['11.8', []],
    ['12.0', []]
  ])('finds that mariabackup without an account lacks, with MariaDB %s: %j', (version, missing) => {
    const output = section('exit 0\ntool mariabackup\ntool mbstream\ntool socat\n')
    expect(listMissing('mariabackup', readGaleraConfiguration(output, version)!)).toEqual(missing)
  })

  it('reports missing requirements of the state transfer', () => {
    const given = (lines: string) =>
      read(lines) ?? {
        error: '',
        values: new Map(),
        bindAddresses: [],
        authentication: undefined,
        makesOwnAccount: false,
        tools: [],
        ignoredGroups: [],
        ignoredFiles: [],
        providerOptionsAt: [],
        lostProviderOptions: []
      }
    expect(listMissing('rsync', given('tool rsync'))).toEqual([])
    expect(listMissing('rsync', given('tool socat'))).toEqual(['rsync'])
    expect(listMissing('mariabackup', given('tool socat\ntool rsync'))).toEqual([
      'mariabackup',
      'mbstream',
      'credentials'
    ])
    const all = 'tool mariabackup\ntool mbstream\ntool socat\n'
    expect(listMissing('mariabackup', given(`${all}authentication 0123456789abcdef`))).toEqual([])
    expect(listMissing('mariabackup', given(`${all}authentication secret:password`))).toEqual(['credentials'])
    expect(listMissing('xtrabackup-v2', given('tool socat'))).toEqual(['xtrabackup'])
  })
})

describe('what the server itself says about its files', () => {
  it('has the file and line, and the option that was probably meant', () => {
    expect(readValidation(section(recorded('misspelt-11.8.controller2.validation.txt')))).toEqual({
      complaints: [
        "[ERROR] mariadbd: unknown variable 'wsrep_cluster_nmae' (/etc/mysql/mariadb.conf.d/99-openstack.cnf:12)"
      ],
      unknownOptions: ['wsrep_cluster_nmae (wsrep_cluster_name?)']
    })
  })

  it('is nothing where it accepts them', () => {
    expect(readValidation(section('\n'))).toEqual({ complaints: [], unknownOptions: [] })
  })
})

describe('the connections of a state transfer', () => {
  const now = (seconds: number) => `now 9 (sh) R${' 0'.repeat(18)} ${seconds * 100} 0`
  const script = `process 7 (rsync) S${' 0'.repeat(18)} 10000 0`
  const isStuck = (...lines: readonly string[]) => readTransfer(section(lines.join('\n'))).isStuck

  it('are missing if nobody is connected some time after its beginning', () => {
    expect(isStuck(now(130), script)).toBe(true)
    expect(isStuck(now(130), 'SYN-SENT 0 1 10.77.1.11:49136 10.77.1.12:4444', script)).toBe(true)
    expect(isStuck(now(130), 'ESTAB 0 0 10.77.1.12:4444 10.77.1.11:49136', script)).toBe(false)
  })

  it('are not expected at once, nor without a transfer', () => {
    expect(isStuck(now(110), script)).toBe(false)
    expect(isStuck(now(130))).toBe(false)
  })
})

describe('wsrep_cluster_address', () => {
  it.each([
    ['gcomm://10.77.1.11,10.77.1.12,10.77.1.13', ['controller1', 'controller2', 'controller3'], []],
    ['"gcomm://10.77.1.13:4567,10.77.1.11"', ['controller1', 'controller3'], []],
    ['gcomm://10.77.1.13, 10.77.1.11', ['controller3'], [' 10.77.1.11']],
    ['gcomm://controller1,controller2,10.77.0.13?pc.wait_prim=no', ['controller1', 'controller2', 'controller3'], []],
    ['gcomm://', [], []],
    ['gcomm://?gmcast.segment=1', [], []],
    ['gcomm://10.77.1.111,contorller1', [], ['10.77.1.111', 'contorller1']]
  ])('%s has the controllers %j and the unknown hosts %j', (address, controllers, strangers) => {
    expect(readMembers(address, topology)).toEqual({ controllers, strangers })
  })

  it('is undefined with another scheme, or none', () => {
    expect(readMembers('10.77.1.11', topology)).toBeUndefined()
    expect(readMembers('dummy://', topology)).toBeUndefined()
    expect(readMembers(undefined, topology)).toBeUndefined()
  })
})

describe('the saved state', () => {
  const uuid = 'b291f6c1-e672-11f1-9007-7adeffbd28fa'
  const state = (seqno: string, safe: string) =>
    `==> /var/lib/mysql/grastate.dat <==\n# GALERA saved state\nversion: 2.1\nuuid:    ${uuid}\nseqno:   ${seqno}\nsafe_to_bootstrap: ${safe}\n`
  const view =
    '\n==> /var/lib/mysql/gvwstate.dat <==\nmy_uuid: b28fa22b\n#vwbeg\nview_id: 3 b28fa22b 3\nbootstrap: 0\n#vwend\n'

  it('is read with and without gvwstate.dat', () => {
    expect(readSaved(section(state('-1', '0') + view))).toEqual({
      uuid,
      position: -1,
      safeToBootstrap: false,
      view: true
    })
    expect(readSaved(section(state('17280', '1')))).toEqual({
      uuid,
      position: 17280,
      safeToBootstrap: true,
      view: false
    })
  })

  it('has no uuid if it has only zeros', () => {
    expect(
      readSaved(section(state('-1', '0').replace(uuid, '00000000-0000-0000-0000-000000000000')))?.uuid
    ).toBeUndefined()
  })

  it('is empty without a file or a directory', () => {
    const nothing = { uuid: undefined, position: undefined, safeToBootstrap: undefined, view: false }
    expect(readSaved(section(''))).toEqual(nothing)
    expect(readSaved(section('', 1))).toEqual(nothing)
    expect(readSaved(section('', 2))).toBeUndefined()
  })

  it('has no view if gvwstate.dat is empty', () => {
    expect(readSaved(section(`${state('-1', '0')}\n==> /var/lib/mysql/gvwstate.dat <==\n`))?.view).toBe(false)
  })
})

describe('the other controllers', () => {
  const read = (lines: readonly string[], exitCode = 0) => readPeers(section(lines.join('\n'), exitCode), context)

  it('are connected, over a known network', () => {
    const peers = read([
      '0      0      10.77.1.13:4567 10.77.1.12:41861',
      '0      0      10.77.1.13:44843 10.77.1.11:4567 ',
      'done'
    ])
    expect(peers?.namesOf('connected')).toEqual(['controller1', 'controller2'])
    expect(peers?.ownAddresses).toEqual(['10.77.1.13'])
  })

  it('are open, refused or silent without a connection', () => {
    const peers = read([
      'asked controller1 10.77.1.11 open',
      'asked controller1 10.77.0.11 bash: connect: Connection refused',
      'asked controller2 10.77.1.12 no answer in time',
      'asked controller2 10.77.0.12 bash: connect: Connection refused',
      'done'
    ])
    expect(peers?.namesOf('open')).toEqual(['controller1'])
    expect(peers?.namesOf('refused')).toEqual(['controller2'])
    const silent = read([
      '0      0      [::ffff:10.77.0.13]:4567 [::ffff:10.77.0.11]:41861',
      'asked controller2 10.77.1.12 no answer in time',
      'asked controller2 10.77.0.12 bash: connect: No route to host',
      'done'
    ])
    expect(silent?.namesOf('silent')).toEqual(['controller2'])
    expect(silent?.ownAddresses).toEqual(['10.77.0.13'])
  })

  it('are unknown if the output is incomplete', () => {
    expect(read(['0 0 10.77.1.13:4567 10.77.1.12:41861', 'done'])).toBeUndefined()
    expect(read(['asked controller1 10.77.1.11 open', 'asked controller2 10.77.1.12 open'])).toBeUndefined()
    expect(read(['done'], 1)).toBeUndefined()
    expect(read(['0 0 10.77.1.13:4567 10.77.9.9:41861', 'done'])).toBeUndefined()
  })
})

describe('a connection to the other controllers', runsProbes, () => {
  const here = { node: 'controller1', topology: loopback } as const
  const { controller2, controller3 } = loopback.nodes

  const asked = (port: number, changed = (text: string) => text) =>
    printed(peersSection, here, (text) => changed(text.replaceAll(/(?<=[ :])4567\b/g, String(port))))

  it('is not made if there is one already', async () => {
    const visitors: string[] = []
    const visited = (name: string) => () => visitors.push(name)
    const port = await serve(controller2.management, 0, visited('controller2'))
    await serve(controller2.cluster, port, visited('controller2'))
    await serve(controller3.cluster, port, visited('controller3'))
    const member = connect({ host: controller2.cluster, port, localAddress: here.topology.nodes.controller1.cluster })
    onTestFinished(() => void member.destroy())
    await once(member, 'connect')
    await expect.poll(() => visitors).toEqual(['controller2'])
    const section = await asked(port)
    const peers = readPeers(section, here)
    expect([peers?.namesOf('connected'), peers?.namesOf('open')]).toEqual([['controller2'], ['controller3']])
    expect(section.output).toMatch(
      new RegExp(`^asked controller3 ${controller3.management} .*Connection refused$`, 'm')
    )
    expect(visitors).toEqual(['controller2', 'controller3'])
  })

  it('is not made if the existing ones are unknown', async () => {
    const visitors: unknown[] = []
    const port = await serve('0.0.0.0', 0, (socket) => visitors.push(socket))
    const without = (text: string) => text.replaceAll('ss -Htn', 'false')
    expect((await asked(port, without)).exitCode).toBe(1)
    expect(visitors).toEqual([])
  })
})

describe('random output', () => {
  const healthy = [
    recorded('healthy.controller1.status.tsv') + recorded('healthy.controller1.variables.tsv'),
    journal('wrong-cluster-name.controller3'),
    'exit 0\n--wsrep_on=ON\ntool rsync\n',
    '0 0 10.77.1.13:4567 10.77.1.12:41861\n0 0 10.77.1.13:4567 10.77.1.11:41862\ndone\n'
  ]
  const anything = fc.oneof(
    fc.string({ maxLength: 400 }),
    fc.string({ unit: 'binary', maxLength: 400 }),
    fc
      .tuple(fc.constantFrom(...healthy), fc.nat(5000), fc.nat(5000), fc.string({ unit: 'binary', maxLength: 20 }))
      .map(([text, from, to, other]) => text.slice(0, from) + other + text.slice(to)),
    fc.tuple(fc.constantFrom('x', '\0', '-', '\t', ' '), fc.constant(200_000)).map(([c, times]) => c.repeat(times))
  )

  it('never makes a parser throw', async () => {
    await fc.assert(
      fc.property(anything, fc.integer({ min: 0, max: 255 }), (output, exitCode) => {
        const one = section(output, exitCode)
        readGaleraStatus(one)
        readLog(one)
        readGaleraConfiguration(one)
        readSaved(one)
        readPeers(one, context)
        readMembers(output, topology)
        findProviderOption(output, 'base_host')
      })
    )
  })

  it('is no status unless it is complete', async () => {
    const whole = `version\t10.11\n${healthy[0]}`
    const upTo = whole.indexOf('wsrep_sst_method')
    expect(readGaleraStatus(section(whole)).word).toBe('answered')
    await fc.assert(
      fc.property(fc.nat(upTo), (length) => {
        expect(readGaleraStatus(section(whole.slice(0, length))).word).toBe('failed')
      })
    )
  })

  it('is a uuid only if it is complete', async () => {
    expect(parseUuid('b291f6c1-e672-11f1-9007-7adeffbd28fa')).toBeDefined()
    await fc.assert(fc.property(fc.string({ maxLength: 35 }), (text) => parseUuid(text) === undefined))
  })
})
