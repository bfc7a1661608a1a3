import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readHaproxyConfiguration, splitHaproxyLine } from '../../../../src/probes/systems/haproxy/configuration.ts'

const proxy = (text: string, name = 'galera') => {
  const found = readHaproxyConfiguration(text).proxies.find((one) => one.name === name)
  if (found === undefined) throw new Error(`no proxy ${name}`)
  return found
}

const server = (options: string, more = '') =>
  proxy(`listen galera\n  ${more}\n  server one 10.99.0.11:3306 ${options}`).servers[0]

describe('a line of haproxy.cfg', () => {
  it.each([
    ['server one  10.99.0.11:3306\tcheck', ['server', 'one', '10.99.0.11:3306', 'check']],
    ['# server one', []],
    ['bind *:3306 # all', ['bind', '*:3306']],
    ['bind *:3306#all', ['bind', '*:3306']],
    ['acl path\\ x a\\#b', ['acl', 'path x', 'a#b']],
    [`http-check send uri '/a b#' hdr "x \\"y\\""`, ['http-check', 'send', 'uri', '/a b#', 'hdr', 'x "y"']],
    [`option ""`, ['option', '']],
    ['bind "10.99.0.10":3306', ['bind', '10.99.0.10:3306']],
    [`server 'one`, ['server', 'one']],
    ['server one\\', ['server', 'one']]
  ])('%s', (line, words) => {
    expect(splitHaproxyLine(line)).toEqual(words)
  })
})

describe('the addresses of a proxy', () => {
  it.each([
    ['10.99.0.10:3306', [['10.99.0.10', 3306]]],
    [':3306', [['*', 3306]]],
    ['*:3306', [['*', 3306]]],
    ['ipv4@10.99.0.10:3306', [['10.99.0.10', 3306]]],
    ['[::]:3306', [['::', 3306]]],
    [':::3306', [['::', 3306]]],
    [
      '10.99.0.10:3306,10.99.0.10:3307 tfo',
      [
        ['10.99.0.10', 3306],
        ['10.99.0.10', 3307]
      ]
    ],
    ['/run/haproxy/galera.sock', []],
    ['unix@/run/galera.sock', []],
    ['10.99.0.10', []]
  ])('are those of bind %s', (written, expected) => {
    const binds = proxy(`listen galera\n  bind ${written}`).binds
    expect(binds.map(({ host, port }) => [host, port])).toEqual(expected)
  })

  it('are transparent with that option', () => {
    expect(proxy('listen galera\nbind 10.99.0.10:3306 transparent').binds[0]?.transparent).toBe(true)
    expect(proxy('listen galera\nbind 10.99.0.10:3306').binds[0]?.transparent).toBe(false)
  })
})

describe('a server', () => {
  it('has neither a health check nor backup by default', () => {
    expect(server('')).toMatchObject({ checked: false, backup: false, disabled: false, cutsWhenDown: false })
    expect(server('check backup port 9200 on-marked-down shutdown-sessions')).toMatchObject({
      checked: true,
      backup: true,
      checkPort: 9200,
      cutsWhenDown: true
    })
  })

  it('does not take the argument of an option for another option', () => {
    expect(server('cookie backup check')).toMatchObject({ backup: false, checked: true })
    expect(server('check inter 2s weight 100 backup')).toMatchObject({ backup: true, checked: true })
  })

  it('has the options of default-server, unless it negates them', () => {
    expect(server('', 'default-server check port 9200 backup')).toMatchObject({
      checked: true,
      checkPort: 9200,
      backup: true
    })
    expect(server('no-check no-backup port 9201', 'default-server check port 9200 backup')).toMatchObject({
      checked: false,
      backup: false,
      checkPort: 9201
    })
    const inherited = 'defaults\n  default-server check\nlisten galera\n  server one controller1:3306'
    expect(proxy(inherited).servers[0]).toMatchObject({ host: 'controller1', port: 3306, checked: true })
  })
})

describe('the health check of a proxy', () => {
  it.each([
    ['', 'tcp'],
    ['option httpchk', 'http'],
    ['option httpchk GET /ready', 'http'],
    ['option httpchk /ready', 'http'],
    ['option httpchk\n http-check send meth GET uri /ready', 'http'],
    ['option httpchk\n no option httpchk', 'tcp'],
    ['option httpchk\n option tcp-check', 'tcp'],
    ['option mysql-check user haproxy', 'mysql'],
    ['option external-check', 'other'],
    ['option tcpka', 'tcp']
  ])('with «%s» is %s', (lines, kind) => {
    const found = proxy(`listen galera\n ${lines}\n server one controller1:3306 check`)
    expect(found.healthCheck).toBe(kind)
  })

  it('uses the port of http-check connect', () => {
    const text = 'listen galera\n option httpchk\n http-check connect port 9200\n server one controller1:3306 check'
    expect(proxy(text).servers[0]?.checkPort).toBe(9200)
  })

  it('comes from the defaults that apply to the section', () => {
    const text = `
defaults
  option httpchk
  mode http
defaults plain
  mode tcp
listen galera from plain
  server one controller1:3306
listen other
  server one controller1:3306`
    expect(proxy(text)).toMatchObject({ healthCheck: 'tcp', mode: 'tcp' })
    expect(proxy(text, 'other')).toMatchObject({ healthCheck: 'tcp', mode: 'tcp' })
    expect(
      proxy(text.replace('listen other', 'defaults again from plain\n mode http\nlisten other'), 'other').mode
    ).toBe('http')
  })
})

describe('haproxy.cfg', () => {
  it('has statistics sockets', () => {
    const sockets = (line: string) => readHaproxyConfiguration(`global\n ${line}`).statsSockets
    expect(sockets('stats socket /run/haproxy/admin.sock mode 660 level admin')).toEqual(['/run/haproxy/admin.sock'])
    expect(sockets('stats socket unix@/run/a.sock')).toEqual(['/run/a.sock'])
    expect(sockets('stats socket ipv4@127.0.0.1:9999')).toEqual([])
    expect(sockets('stats timeout 30s')).toEqual([])
  })

  it('may have a statistics page with or without a password', () => {
    expect(proxy('listen galera\n stats enable\n stats auth admin:***')).toMatchObject({
      statistics: true,
      statisticsProtected: true
    })
    expect(proxy('listen galera\n stats uri /')).toMatchObject({ statistics: true, statisticsProtected: false })
    expect(proxy('listen galera\n mode tcp')).toMatchObject({ statistics: false })
  })

  it('never makes the parser throw, or find a healthy proxy in random text', async () => {
    const word = fc.oneof(
      fc.constantFrom(
        'listen',
        'bind',
        'server',
        'defaults',
        'from',
        'backup',
        'check',
        '"',
        "'",
        '\\',
        '#',
        '\n',
        ' ',
        ':3306'
      ),
      fc.string({ unit: 'binary', maxLength: 20 })
    )
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 60 }), (words) => {
        const { proxies } = readHaproxyConfiguration(words.join(' '))
        for (const { binds, servers } of proxies) {
          for (const { port } of binds) expect(port > 0 && port < 65536).toBe(true)
          expect(servers.every(({ name, host }) => name !== undefined && host !== '')).toBe(true)
        }
      })
    )
  })

  // A parser whose time grows with the square of the length would not end within the limit of a test.
  it('is read even if it is very long', () => {
    readHaproxyConfiguration('\\"'.repeat(100_000))
    readHaproxyConfiguration('a '.repeat(100_000))
    readHaproxyConfiguration('listen x\n'.repeat(20_000))
    expect(proxy(`listen galera\n${'server a b:1 check\n'.repeat(100_000)}`).servers).toHaveLength(100_000)
  })
})

it('default-server applies only to the servers below it', () => {
  const [above, below] = proxy(
    'listen galera\n  server a 10.99.0.11:3306\n  default-server backup\n  server b 10.99.0.12:3306'
  ).servers
  expect([above, below]).toMatchObject([{ backup: false }, { backup: true }])
})

it('only a section in the mode http inherits a statistics page', () => {
  const text = 'defaults\n  stats enable\nlisten galera\n  mode tcp\nlisten api\n  mode http'
  expect([proxy(text).statistics, proxy(text, 'api').statistics]).toEqual([false, true])
})
