import { describe, expect, it } from 'vitest'
import { keepAtBestChecks } from '../../../src/checks/causes/rank.ts'
import type { Failed } from '../../../src/checks/causes/relevance.ts'
import type { Finding } from '../../../src/checks/judge/finding.ts'
import { toPastedCommand } from '../../../src/checks/wording/commands.ts'
import { deviates, differs, hasNoEffect, inEffect, linked, logs, rank } from '../wording/plain.ts'

const node = 'controller3'
const bestOf = (check: Failed) => rank(linked(check)).best.map(({ title, lines }) => lines[0] ?? title)
const causes = (...messages: string[]) => messages.map((message) => ({ code: message, message }))
const address = differs(node, '/etc/mysql/my.cnf', ['[mysqld] bind-address = 10.0.0.9'])
const failedFacts = ['galera.bound']

describe('the order of findings', () => {
  it('has a line that decides the failed fact before a cause that describes its effect', () => {
    expect(bestOf({ failedFacts, findings: [address], diagnoses: causes('It is not reached.') })).toEqual([
      '[mysqld] bind-address = 10.0.0.9',
      'It is not reached.'
    ])
  })

  it('has a cause first that names this line itself', () => {
    const [first] = bestOf({ failedFacts, findings: [address], diagnoses: causes('bind-address is wrong.') })
    expect(first).toBe('bind-address is wrong.')
  })

  it('has a cause before a difference that nothing else points to', () => {
    const findings = [differs(node, '/etc/mysql/my.cnf', ['[mysqld] slow_query_log = 1'])]
    expect(bestOf({ failedFacts, findings, diagnoses: causes('It is stopped.') })[0]).toBe('It is stopped.')
  })

  it('does not take a process id in an error for the value of a setting', () => {
    const findings = [
      differs(node, '/etc/haproxy/haproxy.cfg', ['maxconn 4000']),
      logs(node, 'haproxy[4000]: no server')
    ]
    expect(bestOf({ findings, diagnoses: causes('It is down.') })[0]).toBe('It is down.')
  })

  it('has a masked unit of the failed service before the cause that it is stopped', () => {
    const bestWith = (line: string) =>
      bestOf({ failedFacts, findings: [differs(node, 'units', [line])], diagnoses: causes('It is stopped.') })
    expect(bestWith('mariadb.service masked')).toEqual(['mariadb.service masked', 'It is stopped.'])
    expect(bestWith('cron.service masked')).toEqual(['It is stopped.'])
  })

  it('has a constraint on a stopped service first, unless the service complains of a file', () => {
    const line = 'rsc_location node=controller3 rsc=haproxy-clone score=-INFINITY'
    const constraint = deviates(node, '/var/lib/pacemaker/cib/cib.xml', [line])
    const bestWith = (...more: Finding[]) =>
      bestOf({ failedFacts: ['haproxy.active'], findings: [constraint, ...more], diagnoses: causes('It is stopped.') })
    expect(bestWith()[0]).toBe(line)
    expect(bestWith(logs(node, 'parsing [/etc/haproxy/haproxy.cfg:3]')).at(-1)).toBe(line)
  })

  it('has a stopped unit that the system needs before a cause that describes the effect', () => {
    const firstWith = (line: string) =>
      bestOf({ failedFacts: ['keystone.active'], findings: [logs(node, line)], diagnoses: causes('No answer.') })[0]
    expect(firstWith('Stopped memcached.service')).toBe('Stopped memcached.service')
    expect(firstWith('Stopped keystone.service')).toBe('No answer.')
  })

  it('shows one change once, also where each controller had its own address in the line', () => {
    const findings = (['controller1', 'controller2', 'controller3'] as const).map((name, at) =>
      differs(
        name,
        '/etc/memcached.conf',
        [name === 'controller3' ? '-l ::' : '-l 127.0.0.1'],
        [`-l 10.77.0.1${at + 1}`]
      )
    )
    expect(rank({ findings }).best).toMatchObject([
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

  it.each([
    ['/etc/mysql', "grep -rn '^[^#]' /etc/mysql"],
    ['/etc/mysql/my.cnf', 'cat -n /etc/mysql/my.cnf']
  ])('has a command that can show %s', (place, command) => {
    const findings = [deviates(node, place, [], ['[mysqld] bind-address'])]
    expect(rank({ findings }).best.map(({ look }) => look)).toEqual([command])
  })

  it('has the file to which a line has moved before the file that lacks it', () => {
    const line = '[mysqld] bind-address = 10.0.0.9'
    expect(bestOf({ failedFacts, findings: [differs(node, '/etc/mysql/old.cnf', [], [line]), address] })[0]).toBe(line)
  })

  it('has the program on a port before the error that the port is taken', () => {
    const error = 'cannot bind 10.0.0.10:3306'
    const bestWith = (socket: string) => bestOf({ findings: [logs(node, error), differs(node, 'sockets', [socket])] })
    expect(bestWith('*:3306 mariadbd')[0]).toBe('*:3306 mariadbd')
    expect(bestWith('*:8080 nginx')).toEqual([error])
  })

  it('has the deciding lines of a file before the note that it is newer, which a comment makes it, too', () => {
    const findings = [
      hasNoEffect(node, '/etc/a.cnf', 'newer'),
      inEffect(node, '/etc/a.cnf', { 2: 'bind-address = ::' })
    ]
    expect(rank({ findings }).best).toMatchObject([{ kind: 'options' }, { kind: 'file' }])
  })

  it.each(['newer', 'untried'] as const)('has a wrong line before the note that its file is %s', (problem) => {
    const findings = [hasNoEffect(node, address.place, problem), address]
    expect(bestOf({ failedFacts, findings })).toEqual(['[mysqld] bind-address = 10.0.0.9'])
  })

  it('has a rule that drops packets before error lines', () => {
    const findings = [logs(node, 'nodistribution'), differs(node, 'firewall', ['dport 4369 reject'])]
    expect(bestOf({ findings })).toEqual(['dport 4369 reject', 'nodistribution'])
  })

  it('has an error that names a file before a difference elsewhere, and any other error after it', () => {
    const firstWith = (error: string) =>
      bestOf({ findings: [logs(node, error), differs(node, '/etc/hosts', ['another line'])] })[0]
    expect(firstWith('cannot read /etc/key')).toBe('cannot read /etc/key')
    expect(firstWith('timed out')).toBe('another line')
  })

  it('has packages among the best only where nothing else explains the failure', () => {
    const packages = differs(node, 'packages', ['vim 9'])
    expect(bestOf({ findings: [packages] })).toEqual(['vim 9'])
    expect(rank({ findings: [packages, logs(node, 'timed out')] }).others).toMatchObject([{ lines: ['vim 9'] }])
  })
})

describe('a finding of several failed checks', () => {
  /** The lines that each check keeps, if each fails on one fact. */
  const share = (finding: Finding, ...facts: string[]) => {
    const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1, task: '', title: '' } as const
    const checks = facts.map((fact) => linked({ ...score, id: fact, failedFacts: [fact], findings: [finding] }))
    return keepAtBestChecks(checks).map(({ findings = [] }) =>
      findings.flatMap(({ lines }) => lines.map(({ text }) => text))
    )
  }

  it.each([differs, deviates])('gives each of two wrong lines of one file to its own check (%#)', (find) => {
    const wrong = find(node, '/etc/memcached.conf', ['-l 127.0.0.1', '-m 6'])
    expect(share(wrong, 'memcached.bound', 'memcached.memory')).toEqual([['-l 127.0.0.1'], ['-m 6']])
  })

  it('goes to the first of them if nothing points to it', () => {
    expect(share(differs(node, '/etc/hosts', ['a']), 'memcached.bound', 'memcached.memory')).toEqual([['a'], []])
  })

  it('goes to the check of the block in which its option stands', () => {
    const lines = ['listen api: bind 10.0.0.10:8774', 'listen api: server controller2 10.0.0.12:8774']
    const wrong = differs(node, '/etc/haproxy/haproxy.cfg', lines)
    expect(share(wrong, 'haproxy.upServers', 'haproxy.apiUncheckedServers')).toEqual([[], lines])
  })
})

describe('a text', () => {
  const line = 'down.yml: line 7: did not find expected key'

  it('is not quoted again after the observed value, or after a cause', () => {
    expect(bestOf({ observed: `errors: ${line}`, findings: [logs(node, line)] })).toEqual([])
    expect(bestOf({ diagnoses: causes(`Invalid: ${line}`), findings: [logs(node, line)] })).toHaveLength(1)
  })

  it('is not quoted again with its severity before it', () => {
    expect(bestOf({ observed: line, findings: [logs(node, `Fatal error : ${line}`)] })).toEqual([])
  })

  it('of several controllers is shown once, although its times differ', () => {
    const findings = [logs(node, '23:44:06.900 no route'), logs('controller1', '23:44:11.538 no route')]
    expect(rank({ findings }).best).toMatchObject([{ title: 'The system reports on controller3, controller1:' }])
  })
})

it.each([
  ['ss -Hltunp', 'ss -Hltunp'],
  ['test -e /a || exit 1', '(test -e /a || exit 1)'],
  ['a=1\necho $a', '(\na=1\necho $a\n)'],
  ['sh find-problems.sh 2>/dev/null', undefined],
  ['mariadb -e "$(cat status.sql)"', undefined],
  ['# memcached.unit', undefined]
])('the command %j is offered for pasting as %j', (command, offered) => expect(toPastedCommand(command)).toBe(offered))
