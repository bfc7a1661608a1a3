import { describe, expect, it } from 'vitest'
import { findNamedLines, findOptionLines } from '../../../src/checks/causes/option-lines.ts'
import { formatWithContext } from '../../../src/checks/judge/finding.ts'

const find = (fact: string, path: string, ...lines: readonly string[]) =>
  findOptionLines('controller1', [fact], [{ path, text: lines.join('\n') }]).map(({ lines: found, ...finding }) => [
    'absent' in finding ? finding.absent : undefined,
    ...found.map((line) => `${line.number}: ${formatWithContext(line)}`)
  ])

describe('the lines that decide a fact', () => {
  it('are found with their numbers, whether a name has hyphens or underscores', () => {
    const lines = ['[mysqld]', '# bind-address = 10.0.0.1', 'bind_address = 0.0.0.0', 'bind-address-other = 1']
    expect(find('galera.bound', '/etc/mysql/conf.d/a.cnf', ...lines)).toEqual([
      [undefined, '3: [mysqld] bind_address = 0.0.0.0']
    ])
  })

  it('are those of the proxy that the check is about', () => {
    const lines = [
      'defaults',
      '  mode http',
      'listen api',
      '  bind :8774',
      '  mode http',
      'listen db',
      '  bind :3306',
      '  mode tcp'
    ]
    expect(find('haproxy.databaseMode', '/etc/haproxy/haproxy.cfg', ...lines)).toEqual([
      [undefined, '2: mode http', '8: mode tcp']
    ])
  })

  it('include the address to which Alertmanager sends, when no heartbeat arrives', () => {
    const lines = ['    webhook_configs:', '      - url: http://localhost:5001/']
    expect(find('pager.heartbeatAge', '/etc/prometheus/alertmanager.yml', ...lines)).toEqual([
      [undefined, '2: - url: http://localhost:5001/']
    ])
  })

  it('are not taken from the file of another system', () => {
    expect(find('galera.bound', '/etc/memcached.conf', 'bind-address = 0.0.0.0')).toEqual([])
  })
})

describe('an option that is not set', () => {
  it.each([
    ['a misspelt name', '[cache]', 'memcache_dead_retyr = 5'],
    ['a name in other case', '[cache]', 'Memcache_Dead_Retry = 5'],
    ['another section', '[DEFAULT]', 'memcache_dead_retry = 5'],
    ['a misspelt section', '[cahce]', 'memcache_dead_retry = 5']
  ])('is shown with a line that has %s', (_what, section, line) => {
    expect(find('oslo.cacheDeadRetry', '/etc/nova/nova.conf', section, line)).toEqual([
      ['[cache] memcache_dead_retry', `2: ${section} ${line}`]
    ])
  })

  it('is not confused with a right option of a similar name', () => {
    expect(find('galera.configuredName', '/etc/mysql/conf.d/a.cnf', '[galera]', 'wsrep_node_name = one')).toEqual([])
  })
})

it.each([
  ['Parsing [/etc/a.cfg:2]: unknown keyword', ['2: two']],
  ['Invalid directive at line 3 in file /etc/a.cfg.', ['3: three']],
  ['error in /etc/a.cfg at line: 1', ['1: one']],
  ['/etc/a.cfg:20 and /etc/b.cfg:2', []]
])('the error %j points to the lines %j', (error, lines) => {
  const found = findNamedLines('controller1', error, [{ path: '/etc/a.cfg', text: 'one\ntwo\nthree' }])
  expect(found.flatMap((finding) => finding.lines.map(({ number, text }) => `${number}: ${text}`))).toEqual(lines)
})
