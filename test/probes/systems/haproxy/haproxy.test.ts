import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { releases } from '../../../../src/base/release.ts'
import { nodeNames } from '../../../../src/base/topology.ts'
import { haproxy } from '../../../../src/probes/systems/haproxy/haproxy.ts'
import { readHaproxyState } from '../../../../src/probes/systems/haproxy/stats.ts'
import { edit, nonce, sectionOf, topology, withSection } from '../../recorded.ts'
import { printed, runsProbes } from '../../run-section.ts'
import { strictFacts } from '../../schema.ts'
import { factsOf, fixture, given, having, known, own, recordings, solved } from './recorded.ts'

/** Long enough for a busy machine. */
const timeout = { timeout: 60_000 }

const state = (name: string) => `${fixture(`haproxy/state.${name}.txt`)}end 0\n`

describe('HAProxy on a controller with the solved lab', () => {
  it.each(recordings)('has the expected facts on %s with Debian %i', (node, release) => {
    expect(known('haproxy', solved(node, release), node)).toMatchObject({
      active: true,
      enabled: false,
      clusterControlled: true,
      startedBy: 'pacemaker',
      suspended: false,
      configuration: 'valid',
      complaint: undefined,
      fileChanged: false,
      databaseBinds: ['10.99.0.10:3306'],
      takesVip: true,
      databaseServers: [...nodeNames],
      databaseStrangers: [],
      activeServers: 1,
      healthCheck: 'http',
      healthCheckPort: 9200,
      uncheckedServers: [],
      cutsWhenDown: true,
      idleTimeout: 1800,
      idleForever: false,
      connectTimeout: 2,
      writers: 1,
      preferred: ['controller1'],
      reserves: 2,
      maintained: [],
      misled: [],
      connectionLimit: 4000,
      strayClients: [],
      oldProcess: false,
      remarks: [],
      firstAlert: undefined,
      socket: 'answered',
      backendState: 'UP',
      upServers: [...nodeNames],
      downServers: [],
      failedChecks: [],
      serving: ['controller1'],
      listensAtVip: true,
      portHolder: undefined,
      nonlocalBind: true,
      nonlocalBindAtBoot: true,
      bindsWithoutVip: true,
      statisticsBound: 'management',
      statisticsPort: 8404,
      statisticsProtected: true
    })
  })

  it.each(recordings)('has exactly the facts of its schema on %s with Debian %i', (node, release) => {
    expect(strictFacts(haproxy).safeParse(known('haproxy', solved(node, release), node)).error).toBeUndefined()
  })

  it('shows no password as evidence', () => {
    for (const release of releases) {
      const facts = factsOf(solved('controller1', release))
      for (const probe of own) {
        const evidence = JSON.stringify(facts[probe]?.evidence ?? {})
        expect(evidence).not.toMatch(/admin:(?!\*\*\*)|auth_pass (?!\*\*\*)|name=\\"password/)
      }
    }
  })

  it('is absent without a package and a process', () => {
    const output = withSection(solved(), 'haproxy.package', 'dpkg-query: no packages found\n', 1)
    expect(factsOf(withSection(output, 'haproxy.processes', '')).haproxy?.facts).toEqual({ kind: 'absent' })
    expect(factsOf(output).haproxy?.facts.kind).toBe('known')
  })
})

describe('the start of HAProxy', () => {
  it.each([
    ['disabled', true, 'pacemaker'],
    ['enabled', true, 'both'],
    ['enabled', false, 'systemd'],
    ['disabled', false, 'nobody']
  ])('with a unit that is %s, and a resource: %s', (unit, hasResource, word) => {
    const output = withSection(solved(), 'haproxy.resource', hasResource ? sectionOf(solved(), 'haproxy.resource') : '')
    const text = sectionOf(output, 'haproxy.unit').replace('UnitFileState=disabled', `UnitFileState=${unit}`)
    expect(known('haproxy', withSection(output, 'haproxy.unit', text)).startedBy).toBe(word)
  })
})

describe('the result of haproxy -c', () => {
  it.each([
    ['Configuration file is valid\n', 0, 'valid'],
    ['The running HAProxy has loaded it\n', 0, 'valid'],
    ['[WARNING]  (7) : config : a matter of taste\nConfiguration file is valid\n', 0, 'valid'],
    ['', 3, 'absent'],
    ['', 4, 'too-long'],
    ['', 0, 'unanswered'],
    ['Konfiguration ist gültig\n', 0, 'unanswered'],
    ['Configuration file is valid\n', 1, 'unanswered'],
    ["[ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:20] : unknown keyword 'mdoe'\n", 1, 'invalid']
  ])('«%s» with exit code %d is %s', (text, exitCode, word) => {
    expect(having('haproxy.validity', text, exitCode).configuration).toBe(word)
  })

  it('can have the warnings and errors of HAProxy 3', () => {
    expect(having('haproxy.validity', fixture('haproxy/validity-13.warning.txt'))).toMatchObject({
      configuration: 'valid',
      complaint: undefined
    })
    expect(having('haproxy.validity', fixture('haproxy/validity-13.broken.txt'), 1)).toMatchObject({
      configuration: 'invalid',
      complaint:
        "parsing [/etc/haproxy/haproxy.cfg:20] : unknown keyword 'mdoe' in 'listen' section; did you mean 'mode' maybe ?"
    })
  })

  it('is unknown after a time-out', () => {
    expect(factsOf(withSection(solved(), 'haproxy.validity', '', 124)).haproxy).toMatchObject({
      facts: { lost: ['validity'] },
      isLate: true
    })
  })

  it('has the first error', () => {
    const text =
      "[NOTICE] (7) : haproxy\n[ALERT]    (7) : config : parsing [a:20] : unknown keyword 'mdoe'\n[ALERT] (7) : b\n"
    expect(having('haproxy.validity', text, 1).complaint).toBe("parsing [a:20] : unknown keyword 'mdoe'")
  })
})

describe('the servers of the database', () => {
  const file = (change: (text: string) => string) => given('haproxy.file', change)

  it('are all active without the option backup', () => {
    expect(file((text) => text.replaceAll(' backup\n', '\n'))).toMatchObject({
      activeServers: 3
    })
  })

  it('may have host names, and a backend of their own', () => {
    const text = `changed 1
frontend in
  bind 10.99.0.10:3306 transparent
  default_backend databases
backend databases
  option httpchk
  http-check connect port 9200
  server db2 controller2:3306 check
  server db1 10.99.1.11:3306 check backup
  server db3 controller3:3306 check backup disabled
`
    const facts = having('haproxy.file', text)
    expect(facts).toMatchObject({
      takesVip: true,
      databaseServers: ['controller2', 'controller1'],
      healthCheck: 'http',
      healthCheckPort: 9200,
      bindsWithoutVip: true
    })
  })

  it('may be unknown hosts', () => {
    expect(file((text) => text.replace('10.99.0.13:3306', '10.99.0.13:3307'))).toMatchObject({
      databaseServers: ['controller1', 'controller2'],
      databaseStrangers: ['controller3 10.99.0.13:3307']
    })
  })

  it('have a TCP check by default, and none without the option check', () => {
    const tcp = file((text) => text.replace(/ {4}option httpchk.*\n/, '').replace('port 9200 ', ''))
    expect(tcp).toMatchObject({ healthCheck: 'tcp', healthCheckPort: 3306 })
    expect(file((text) => text.replace(/3306 check/g, '3306'))).toMatchObject({
      healthCheck: 'none',
      uncheckedServers: [...nodeNames]
    })
  })

  it('may be in files of their own, which HAProxy was told to read', () => {
    expect(having('haproxy.file', 'changed 1\nglobal\n\nlisten galera\n  bind 10.99.0.10:3306\n')).toMatchObject({
      takesVip: true
    })
  })

  it('are unknown if the file is too long', () => {
    expect(having('haproxy.file', `changed 1\n${'# long\n'.repeat(30_000)}`)).toMatchObject({ activeServers: 0 })
    expect(having('haproxy.file', '', 1)).toMatchObject({ activeServers: 0, healthCheck: undefined })
  })
})

describe('the running HAProxy', () => {
  it('reports the servers that are up, and those that get clients', () => {
    expect(having('haproxy.state', state('healthy'))).toMatchObject({
      socket: 'answered',
      backendState: 'UP',
      serving: ['controller1'],
      serverStates: nodeNames.map((name) => `${name}: UP L7OK 200`)
    })
    expect(having('haproxy.state', state('db-active-stopped'))).toMatchObject({
      downServers: ['controller1'],
      serving: ['controller2'],
      failedChecks: ['L7STS']
    })
    expect(having('haproxy.state', state('clustercheck-wrong-password-2'))).toMatchObject({
      upServers: ['controller3'],
      serving: ['controller3'],
      backendState: 'UP'
    })
    expect(having('haproxy.state', state('no-clustercheck'))).toMatchObject({
      upServers: [],
      serving: [],
      backendState: 'DOWN',
      failedChecks: ['L4CON']
    })
  })

  it.each([
    ['', 3, 'not-configured'],
    ['', 4, 'absent'],
    ['end 124\n', 0, 'silent'],
    ['end 0\n', 0, 'silent'],
    ['2026/11/22 socat[7] E connect(5, AF=1 "/run/haproxy/admin.sock"): Connection refused\nend 1\n', 0, 'refused'],
    ['Permission denied\n\nend 0\n', 0, 'not-understood'],
    ['', 0, 'not-understood']
  ])('with the answer «%s» (%d) is %s', (text, exitCode, word) => {
    const facts = having('haproxy.state', text, exitCode)
    expect([facts['socket'], facts['backendState'], facts['downServers']]).toEqual([word, undefined, undefined])
  })

  it('is asked at the socket in the file', runsProbes, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'haproxy-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const [file, path] = [join(folder, 'haproxy.cfg'), join(folder, 'admin.sock')]
    const asked = async (words: string) => {
      writeFileSync(file, words)
      const context = { node: 'controller1', topology } as const
      const { output, exitCode } = await printed(haproxy.sections.state, context, (text) =>
        text.replaceAll('/etc/haproxy/haproxy.cfg', file)
      )
      return having('haproxy.state', output, exitCode)['socket']
    }
    const named = `global\n\tstats  socket unix@${path} mode 660 level admin\n  stats socket /else\n`
    expect(await asked('# stats socket /run/haproxy/admin.sock\n')).toBe('not-configured')
    expect(await asked('stats socket /run/$(id)\n')).toBe('not-configured')
    expect(await asked(named)).toBe('absent')

    let behave = (socket: Socket): void => void socket.end(state('healthy').replace(/end 0\n$/, ''))
    const server = createServer((socket) => {
      socket.once('data', (data) => {
        expect(data.toString()).toBe('show info;show stat\n')
        behave(socket)
      })
    }).listen(path)
    onTestFinished(() => void server.close())
    expect(await asked(named)).toBe('answered')
    behave = (socket) => socket.end()
    expect(await asked(named)).toBe('silent')
    behave = (socket) => socket.end('Permission denied\n')
    expect(await asked(named)).toBe('not-understood')
  })

  it('is not understood if its table is incomplete', timeout, () => {
    const whole = state('healthy').replace(/end 0\n$/, '')
    expect(readHaproxyState(whole)).toBeDefined()
    for (let length = 0; length < whole.length - 1; length += 7) {
      expect(readHaproxyState(whole.slice(0, length))).toBeUndefined()
    }
  })

  it('is not understood if its table is damaged', timeout, async () => {
    const whole = state('no-clustercheck').replace(/end 0\n$/, '')
    await fc.assert(
      fc.property(fc.nat(whole.length), fc.string({ unit: 'binary', maxLength: 30 }), (at, text) => {
        const read = readHaproxyState(whole.slice(0, at) + text + whole.slice(at))
        // A damaged status may look like another failure, but never like `UP`.
        if (!/UP/.test(text)) expect(read?.backends.get('galera_cluster')).not.toBe('UP')
      })
    )
  })

  it('may have looked up another address than that of the controller', () => {
    const output = edit(solved(), 'haproxy.state', (text) => text.replaceAll('10.99.0.12:3306', '[fd00::12]:3306'))
    expect(known('haproxy', output)['misled']).toEqual([])
    const named = edit(output, 'haproxy.file', (text) => text.replace('10.99.0.12:3306', 'controller2:3306'))
    expect(known('haproxy', named)['misled']).toEqual(['controller2 fd00::12'])
  })

  it('is suspended if a signal has stopped a process', () => {
    expect(given('haproxy.processes', (text) => text.replaceAll('(haproxy) S', '(haproxy) T')).suspended).toBe(true)
  })

  it('may be older than the last change of its file', () => {
    expect(given('haproxy.file', (text) => text.replace(/^changed \d+/, 'changed 1999999999')).fileChanged).toBe(true)
  })
})

/** HAProxy's output for servers that are all active, or all backups. */
const servers = (backup: boolean) => (text: string) =>
  text.replace(
    /^(galera,controller\d,(?:[^,]*,){17})[01],[01],/gm,
    (_, before) => `${before}${backup ? '0,1' : '1,0'},`
  )

describe('the number of writers', () => {
  const facts = (backup: boolean, lines: string) => {
    const output = edit(solved(), 'haproxy.state', servers(backup))
    const file = (text: string) => text.replace('    mode tcp\n', `    mode tcp\n${lines}`)
    return known('haproxy', lines === '' ? output : edit(output, 'haproxy.file', file))
  }

  it('follows from the servers that HAProxy has loaded, not from those in its file', () => {
    expect(facts(false, '')).toMatchObject({ activeServers: 1, writers: 3, preferred: [...nodeNames], reserves: 0 })
  })

  it('follows from the file if HAProxy does not answer', () => {
    const facts = having('haproxy.state', 'end 124\n')
    expect(facts).toMatchObject({ writers: 1, preferred: ['controller1'], reserves: 2, connectionLimit: 4000 })
  })

  it.each([
    ['three active servers', false, '    balance leastconn\n', 3],
    [
      'three active servers and a table by the address of the client',
      false,
      '    stick-table type ip size 1k\n    stick on src\n',
      3
    ],
    [
      'three active servers and a table by the address of the VIP',
      false,
      '    stick-table type ip size 1k\n    stick on dst\n',
      1
    ],
    ['three backups', true, '', 1],
    ['three backups and a table', true, '    stick-table type ip size 1k\n    stick on dst\n', 1],
    ['three backups that share the clients', true, '    option allbackups\n', 3]
  ])('with %s', (_, backup, lines, writers) => {
    expect(facts(backup, lines)).toMatchObject({ writers, reserves: 3 - writers })
  })
})

describe('the clients of the database', () => {
  it('may still be connected to another one', () => {
    const clients = (address: string, user = 106) =>
      having('haproxy.clients', `to ${address} ${user}\nuser 0\nuser 106`)
    expect(clients('0B00630A')['strayClients']).toEqual([])
    expect(clients('0C00630A')['strayClients']).toEqual(['controller2'])
    expect(clients('0C00630A', 0)['strayClients']).toEqual([])
  })

  it('may belong to a process from before the last reload, unless that has a limit', () => {
    const worker =
      sectionOf(solved(), 'haproxy.processes')
        .split(/^(?=process )/m)
        .at(-1) ?? ''
    const older = worker.replace(/^process \d+/, 'process 4711').replace(/ 7639484 /, ' 7639000 ')
    const output = edit(solved(), 'haproxy.processes', (text) => `${text}${older}`)
    expect(known('haproxy', output)['oldProcess']).toBe(true)
    const limited = edit(output, 'haproxy.file', (text) =>
      text.replace('    maxconn', '    hard-stop-after 10m\n    maxconn')
    )
    expect(known('haproxy', limited)['oldProcess']).toBe(false)
  })

  it.each([
    ['timeout client 50s\n    timeout server 50s', 50, 2],
    ['timeout client 50000\n    timeout server 2h', 50, 2],
    ['timeout client 0\n    timeout server 0', 0, 2],
    ['timeout client 0\n    timeout server 0\n    option tcpka', 7200, 2],
    ['timeout client 1m\n    timeout tunnel 90m', 5400, 2],
    ['timeout connect 5', 1800, 0.005]
  ])('with «%s» may be idle for %d s', (lines, idleTimeout, connectTimeout) => {
    const facts = given('haproxy.file', (text) => text.replace('    mode tcp\n', `    mode tcp\n    ${lines}\n`))
    expect(facts).toMatchObject({ idleTimeout, connectTimeout, idleForever: idleTimeout === 0 })
  })
})

describe('the words of HAProxy itself', () => {
  it('are all that haproxy -c finds, and the first error since the last start', () => {
    expect(having('haproxy.remarks', fixture('haproxy/validity-13.broken.txt'), 1)['remarks']).toEqual([
      "parsing [/etc/haproxy/haproxy.cfg:20] : unknown keyword 'mdoe' in 'listen' section; did you mean 'mode' maybe ?"
    ])
    expect(having('haproxy.journal', fixture('haproxy/journal-13.cannot-bind.txt'))['firstAlert']).toBe(
      'Binding [/etc/haproxy/haproxy.cfg:20] for proxy galera: protocol tcpv4: cannot bind socket (Cannot assign requested address) for [10.99.0.10:3306]'
    )
  })
})

describe('port 3306 of the VIP', () => {
  it('may be in use by another program that listens on all addresses', () => {
    const facts = given('haproxy.sockets', (text) =>
      text.replace(/^.*10\.99\.0\.10:3306.*\n/m, '').replace(/10\.99\.0\.11:3306/, '0.0.0.0:3306')
    )
    expect(facts).toMatchObject({ listensAtVip: false, portHolder: 'mariadbd' })
  })
})

describe('ip_nonlocal_bind', () => {
  it.each([
    ['now 1\n', true, false],
    ['now 0\n/etc/sysctl.d/60-haproxy.conf:net.ipv4.ip_nonlocal_bind = 1\n', false, true],
    ['now 1\n/etc/sysctl.d/60-haproxy.conf:net/ipv4/ip_nonlocal_bind=1\n', true, true],
    [
      'now 1\n/etc/sysctl.d/60-a.conf:net.ipv4.ip_nonlocal_bind=1\n/etc/sysctl.d/70-b.conf:net.ipv4.ip_nonlocal_bind=0\n',
      true,
      false
    ],
    [
      'now 1\n/usr/lib/sysctl.d/60-a.conf:net.ipv4.ip_nonlocal_bind=1\n/etc/sysctl.d/60-a.conf:net.ipv4.ip_nonlocal_bind=0\n',
      true,
      false
    ]
  ])('has a value now and after a reboot: %j', (text, now, atBoot) => {
    expect(having('haproxy.kernel', text)).toMatchObject({ nonlocalBind: now, nonlocalBindAtBoot: atBoot })
  })
})

describe('the statistics page', () => {
  it('may have no password, and no address if HAProxy does not listen', () => {
    expect(given('haproxy.file', (text) => text.replace(/ {4}stats auth.*\n/, '')).statisticsProtected).toBe(false)
    expect(given('haproxy.sockets', (text) => text.replace(/^.*:8404.*\n/m, '')).statisticsBound).toBe('nothing')
    expect(given('haproxy.sockets', (text) => text.replace('10.99.0.11:8404', '0.0.0.0:8404')).statisticsBound).toBe(
      'everywhere'
    )
  })
})

describe('a damaged recording', () => {
  it('gives unknown, absent or valid facts', timeout, async () => {
    const healthy = solved()
    const names = [...healthy.matchAll(/begin (\S+)/g)].map(([, name]) => String(name))
    const damage = fc.oneof(
      fc.constant(''),
      fc.string({ unit: 'binary', maxLength: 300 }),
      fc.constantFrom('\u0000', '\r', 'now 1', 'changed 1\n', '# pxname,svname,\n\n', 'connected\n', '<cib', 'end 0\n')
    )
    await fc.assert(
      fc.property(fc.constantFrom(...names), damage, fc.nat(255), (name, text, exitCode) => {
        fc.pre(!text.includes(nonce))
        const facts = factsOf(withSection(healthy, name, text, exitCode))
        for (const id of own) expect(['known', 'unknown', 'absent']).toContain(facts[id]?.facts.kind)
        const observed = facts.haproxy?.facts
        if (observed?.kind === 'known') expect(strictFacts(haproxy).safeParse(observed.facts).error).toBeUndefined()
      })
    )
  })

  it('is read even if it is very long', timeout, () => {
    for (const name of [
      'haproxy.state',
      'haproxy.file',
      'haproxy.sockets',
      'vip.resource',
      'vip.answer',
      'clustercheck.answer'
    ]) {
      factsOf(edit(solved(), name, (text) => text.repeat(300)))
    }
  })
})
