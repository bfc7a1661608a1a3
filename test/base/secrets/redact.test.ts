import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { redact } from '../../../src/base/secrets/redact.ts'

const variables = { dbPassword: { kind: 'password', length: 16 }, vipName: { kind: 'choice', of: ['a', 'b'] } } as const
const values = { dbPassword: 'kT9xQ2mWvB7cRzPa', bmcPassword: 'bM5bM5bM5bM5bM5b', vipName: 'a' }
const redacted = (text: string): string => redact(text, { ...variables, vipName: { kind: 'choice' } }, values)

describe('a configuration file that is handed in', () => {
  it.each([
    ['wsrep_sst_auth = sst:kT9xQ2mWvB7cRzPa', 'wsrep_sst_auth = sst:{{dbPassword}}'],
    ['password = other', 'password = ***'],
    ['  auth_pass hunter2', '  auth_pass ***'],
    ['transport_url = rabbit://nova:hunter2@controller1:5672/', 'transport_url = rabbit://nova:***@controller1:5672/'],
    ['<nvpair id="x" name="password" value="hunter2"/>', '<nvpair id="x" name="password" value="***"/>'],
    [
      '<nvpair id="x" name="password" value="bM5bM5bM5bM5bM5b"/>',
      '<nvpair id="x" name="password" value="{{bmcPassword}}"/>'
    ],
    ['url = rabbit://a:one@c1:5672,a:two@c2:5672/', 'url = rabbit://a:***@c1:5672,a:***@c2:5672/'],
    ['wsrep_sst_auth = "sst:hunter2"', 'wsrep_sst_auth = "sst:***"'],
    ['  stats auth admin:hunter2', '  stats auth admin:***'],
    ['erlang_cookie = ABC', 'erlang_cookie = ***'],
    ['password = 123456', 'password = ***'],
    ['  auth_pass 1111', '  auth_pass ***'],
    ['admin_token = 12345', 'admin_token = ***'],
    ['token = gAAAAABn', 'token = ***'],
    ['<nvpair name="password" value="1234"/>', '<nvpair name="password" value="***"/>'],
    ['url = rabbit://token:1234@c1/', 'url = rabbit://token:***@c1/'],
    ['  user admin insecure-password hunter2 groups ops', '  user admin insecure-password ***'],
    ['listen = 10.0.0.1:80 # a', 'listen = 10.0.0.1:80 # …'],
    ['#password = hunter2', '#'],
    ['connection = mysql+pymysql://nova:hunter/2@db/nova', 'connection = mysql+pymysql://nova:***@db/nova'],
    ['url = rabbit://a:p@ss@c1,controller2:5672,a:b,c@c3/', 'url = rabbit://a:***@c1,controller2:5672,a:***,***@c3/'],
    ['password: |\n  hunter2', 'password: ***\n  ***'],
    ['wsrep_cluster_size = 3', 'wsrep_cluster_size = 3']
  ])('%s shows as %s', (before, after) => {
    expect(redacted(`[a]\n${before}\n[b]`)).toBe(`[a]\n${after}\n[b]`)
  })

  it.each([
    '\ttoken: 3000',
    'token: 10000',
    'token_retransmits_before_loss_const: 10',
    'token_cache_time = -1',
    'PrivateTmp=true',
    'ssl_key = /etc/mysql/server.key',
    'auth_url = http://api:5000/v3',
    'no answer of http://controller1:15672/api for rabbit@controller1',
    'service_token_roles_required = True',
    "Access denied for user 'nova'@'controller1' (using password: YES)",
    '[TOTEM ] Token has not been received in 2250 ms'
  ])('keeps %s, which is no secret', (line) => {
    expect(redacted(line)).toBe(line)
  })

  it('never shows a password of the lab, wherever it stands', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.string(), (before, after) => {
        expect(redacted(`${before}${values.dbPassword}${after}`)).not.toContain(values.dbPassword)
      })
    )
  })

  it('is looked through in a moment, however it is made', () => {
    const texts = [
      'pass'.repeat(4000),
      `name="${'pass'.repeat(4000)}`,
      `a://${'x:'.repeat(8000)}`,
      `${'password '.repeat(2000)}`,
      '='.repeat(16_000),
      '://a:'.repeat(4000),
      `password =${'\n a'.repeat(8000)}`
    ]
    for (const text of texts) {
      const began = process.cpuUsage()
      redacted(text)
      // Quadratic would be minutes of processor time.
      expect(process.cpuUsage(began).user).toBeLessThan(5_000_000)
    }
  })
})

it('the short hash of a cookie stays, so that two controllers can be compared', () => {
  const line = '/var/lib/rabbitmq/.erlang.cookie [hash a6e5]'
  expect([redacted(line), redacted('cookie [a6e5]')]).toEqual([line, 'cookie ***'])
})
