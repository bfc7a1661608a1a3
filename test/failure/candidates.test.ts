import { describe, expect, it } from 'vitest'
import type { Difference } from '../../src/check/outcome.ts'
import { quoteEvidence } from '../../src/failure/quotations.ts'
import { en } from '../../src/i18n/en/index.ts'
import { rank } from './plain.ts'

const node = 'controller3'
const bestOf = (findings: Parameters<typeof rank>[0]) =>
  rank(findings).best.map(({ title, lines }) => lines[0] ?? title)
const differs = (place: string, line: string): Difference => ({ from: 'others', node, place, here: [line], there: [] })
const says = (line: string) => ({ node, command: 'journalctl', lines: [line] }) as const
const cause = (message: string) => ({ code: message, message })

describe('the order of candidates', () => {
  const address = differs('/etc/mysql/my.cnf', '[mysqld] bind-address = 10.0.0.9')
  const failedFacts = ['galera.bound']

  it('has a line that decides the failed fact before a cause that describes its effect', () => {
    expect(bestOf({ failedFacts, differences: [address], diagnoses: [cause('It is not reached.')] })).toEqual([
      '[mysqld] bind-address = 10.0.0.9',
      'It is not reached.'
    ])
  })

  it('has a cause first that names this line itself', () => {
    const [first] = bestOf({ failedFacts, differences: [address], diagnoses: [cause('bind-address is wrong.')] })
    expect(first).toBe('bind-address is wrong.')
  })

  it('has a cause before a difference that nothing else points to', () => {
    const differences = [differs('/etc/mysql/my.cnf', '[mysqld] slow_query_log = 1')]
    expect(bestOf({ failedFacts, differences, diagnoses: [cause('It is stopped.')] })[0]).toBe('It is stopped.')
  })

  it('does not take a process id in an error for the value of a setting', () => {
    const differences = [differs('/etc/haproxy/haproxy.cfg', 'maxconn 4000')]
    const findings = { differences, ownWords: [says('haproxy[4000]: no server')], diagnoses: [cause('It is down.')] }
    expect(bestOf(findings)[0]).toBe('It is down.')
  })

  it('has a masked unit of the failed service before the cause that it is stopped', () => {
    const bestWith = (line: string) =>
      bestOf({ failedFacts, differences: [differs('units', line)], diagnoses: [cause('It is stopped.')] })
    expect(bestWith('mariadb.service masked')).toEqual(['mariadb.service masked', 'It is stopped.'])
    expect(bestWith('cron.service masked')).toEqual(['It is stopped.'])
  })

  it('has a constraint on a stopped service first, unless the service complains of a file', () => {
    const line = 'rsc_location node=controller3 rsc=haproxy-clone score=-INFINITY'
    const stopped = {
      failedFacts: ['haproxy.active'],
      settings: [{ node, place: '/var/lib/pacemaker/cib/cib.xml', lines: [line], missing: [] }],
      diagnoses: [cause('It is stopped.')]
    } as const
    expect(bestOf(stopped)[0]).toBe(line)
    expect(bestOf({ ...stopped, ownWords: [says('parsing [/etc/haproxy/haproxy.cfg:3]')] }).at(-1)).toBe(line)
  })

  it('has a stopped unit that the system needs before a cause that describes the effect', () => {
    const firstWith = (line: string) =>
      bestOf({ failedFacts: ['keystone.active'], ownWords: [says(line)], diagnoses: [cause('No answer.')] })[0]
    expect(firstWith('Stopped memcached.service')).toBe('Stopped memcached.service')
    expect(firstWith('Stopped keystone.service')).toBe('No answer.')
  })

  it('shows one change once, also where each controller had its own address in the line', () => {
    const differences = (['controller1', 'controller2', 'controller3'] as const).map((name, at) => ({
      ...differs('/etc/memcached.conf', name === 'controller3' ? '-l ::' : '-l 127.0.0.1'),
      node: name,
      there: [`-l 10.77.0.1${at + 1}`]
    }))
    expect(rank({ differences }).best).toMatchObject([
      {
        title: expect.stringMatching(/controller1.*controller2/),
        lines: ['-l 127.0.0.1', 'missing: -l 10.77.0.11', 'missing: -l 10.77.0.12']
      },
      { title: expect.stringContaining('controller3'), lines: ['-l ::', 'missing: -l 10.77.0.13'] }
    ])
  })

  it('shows a cause once, also where its text differs by controller', () => {
    const diagnoses = ['controller1', 'controller2'].map((name) => ({
      code: 'one.cause',
      message: `${name} is wrong.`
    }))
    expect(bestOf({ diagnoses })).toEqual(['controller1 is wrong.'])
    expect(rank({ diagnoses }).others.map(({ title }) => title)).toEqual(['controller2 is wrong.'])
  })

  it('has an unusual fact that names a file before the settings that are missing as a result', () => {
    const unusual = [
      { node, fact: 'galera.ignoredFiles', text: 'files that nothing reads: /etc/mysql/own.conf' }
    ] as const
    const settings = [{ node, place: '/etc/mysql', lines: [], missing: ['[mysqld] bind-address'] }] as const
    expect(bestOf({ failedFacts, unusual, settings })[0]).toBe(unusual[0].text)
  })

  it.each([
    ['/etc/mysql', "grep -rn '^[^#]' /etc/mysql"],
    ['/etc/mysql/my.cnf', 'cat -n /etc/mysql/my.cnf']
  ])('has a command that can show %s', (place, look) => {
    const settings = [{ node, place, lines: [], missing: ['[mysqld] bind-address'] }] as const
    expect(rank({ failedFacts, settings }).best.map((one) => one.look)).toEqual([look])
  })

  it('has a difference before a cause if an unusual fact names its file', () => {
    const unusual = [{ node, fact: 'chrony.error', text: 'error: line 5 in file /etc/a.conf' }] as const
    const findings = { differences: [differs('/etc/a.conf', 'alow all')], diagnoses: [cause('Restart it.')] }
    expect(bestOf(findings)[0]).toBe('Restart it.')
    expect(bestOf({ ...findings, unusual })[0]).toBe('alow all')
  })

  it('has the file to which a line has moved before the file that lacks it', () => {
    const gone = { ...address, place: '/etc/mysql/old.cnf', here: [], there: address.here }
    expect(bestOf({ failedFacts, differences: [gone, address] })[0]).toBe(address.here[0])
  })

  it('has the program on a port before the error that the port is taken', () => {
    const ownWords = [says('cannot bind 10.0.0.10:3306')]
    expect(bestOf({ ownWords, differences: [differs('sockets', '*:3306 mariadbd')] })[0]).toBe('*:3306 mariadbd')
    expect(bestOf({ ownWords, differences: [differs('sockets', '*:8080 nginx')] })).toEqual(ownWords[0]?.lines)
  })

  it('has the deciding lines of a newer file once, behind the cause that it was not loaded', () => {
    const files = [{ node, kind: 'newer', path: '/etc/a.cnf', unit: 'mariadb' }] as const
    const options = [{ node, file: '/etc/a.cnf', lines: ['2: bind-address = 10.0.0.9'] }] as const
    const diagnoses = [cause('galera.bind-not-restarted'), cause('Set bind-address.')]
    expect(rank({ files, options, diagnoses })).toMatchObject({
      best: [...diagnoses.map(({ message }) => ({ title: message })), { kind: 'file', lines: options[0].lines }],
      others: []
    })
    // Without such a cause, a comment may have made the file newer.
    expect(rank({ files, options, diagnoses: diagnoses.slice(1) }).others).toMatchObject([{ kind: 'file' }])
  })

  it('does not lose both a newer file and the cause that names it', () => {
    const files = [{ node, kind: 'newer', path: '/etc/a.conf', unit: 'memcached' }] as const
    const options = [{ node, file: '/etc/a.conf', lines: ['51: -m 160'] }] as const
    const diagnoses = [{ code: 'memcached.not-restarted', message: '/etc/a.conf was changed.' }]
    expect(rank({ files, options, diagnoses }).best).toMatchObject([
      { kind: 'cause' },
      { kind: 'file', lines: options[0].lines }
    ])
  })

  it.each(['newer', 'untried'] as const)('has a wrong line before the note that its file is %s', (kind) => {
    const files = [{ node, kind, path: address.place, unit: 'mariadb' }] as const
    const options = [{ node, file: address.place, lines: ['2: bind-address = 10.0.0.9'] }] as const
    const diagnoses = [{ code: 'galera.not-restarted', message: `${address.place} was changed.` }]
    for (const more of [{}, { diagnoses }])
      expect(bestOf({ failedFacts, files, options, differences: [address], ...more })[0]).toBe(address.here[0])
  })

  it('has a difference before a newer corosync.conf, which Corosync may have reloaded by itself', () => {
    const files = [{ node, kind: 'newer', path: '/etc/corosync/corosync.conf', unit: 'corosync' }] as const
    expect(rank({ files, differences: [differs('/etc/a.conf', 'a = 1')] })).toMatchObject({
      best: [{ kind: 'difference' }],
      others: [{ kind: 'file' }]
    })
  })

  it('has a rule that drops packets before error lines', () => {
    const differences = [differs('firewall', 'dport 4369 reject')]
    expect(bestOf({ differences, ownWords: [says('nodistribution')] })).toEqual(['dport 4369 reject', 'nodistribution'])
  })

  it('has an error that names a file before a difference elsewhere, and any other error after it', () => {
    const differences = [differs('/etc/hosts', 'another line')]
    expect(bestOf({ differences, ownWords: [says('cannot read /etc/key')] })[0]).toBe('cannot read /etc/key')
    expect(bestOf({ differences, ownWords: [says('timed out')] })[0]).toBe('another line')
  })

  it('has packages among the best only where nothing else explains the failure', () => {
    const differences = [differs('packages', 'vim 9')]
    expect(bestOf({ differences })).toEqual(['vim 9'])
    expect(rank({ differences, ownWords: [says('timed out')] }).others).toMatchObject([{ lines: ['vim 9'] }])
  })
})

describe('a text', () => {
  const line = 'down.yml: line 7: did not find expected key'

  it('is not quoted again after the observed value, or after a cause', () => {
    expect(bestOf({ observed: `errors: ${line}`, ownWords: [says(line)] })).toEqual([])
    expect(bestOf({ diagnoses: [cause(`Invalid: ${line}`)], ownWords: [says(line)] })).toHaveLength(1)
  })

  it('is not quoted again with its severity before it', () => {
    expect(bestOf({ observed: line, ownWords: [says(`Fatal error : ${line}`)] })).toEqual([])
  })

  it('of several controllers is shown once, although its times differ', () => {
    const ownWords = [says('23:44:06.900 no route'), { ...says('23:44:11.538 no route'), node: 'controller1' } as const]
    expect(rank({ ownWords }).best).toMatchObject([{ title: 'The system reports on controller3, controller1:' }])
  })
})

it.each([
  ['ss -Hltunp', 'ss -Hltunp'],
  ['test -e /a || exit 1', '(test -e /a || exit 1)'],
  ['a=1\necho $a', '(\na=1\necho $a\n)'],
  ['sh find-problems.sh 2>/dev/null', undefined],
  ['mariadb -e "$(cat status.sql)"', undefined],
  ['# memcached.unit', undefined]
])('the command %j is offered for pasting as %j', (command, offered) => {
  expect(quoteEvidence([{ node, command, excerpt: '' }], en)[0]?.look).toBe(offered)
})
