import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { redact, redactCommand } from '../../src/secrets/redact.ts'

const variables = { dbPassword: { kind: 'password', length: 16 }, vipName: { kind: 'choice', of: ['a', 'b'] } } as const
const values = { dbPassword: 'kT9xQ2mWvB7cRzPa', bmcPassword: 'bM5bM5bM5bM5bM5b', vipName: 'a' }
const redacted = (text: string): string => redact(text, { ...variables, vipName: { kind: 'choice' } }, values)

const redactedCommand = (text: string): string => redactCommand(text, { dbPassword: variables.dbPassword }, values)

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
    ['  user admin insecure-password hunter2 groups ops', '  user admin insecure-password *** groups ops'],
    ['listen = 10.0.0.1:80 # a', 'listen = 10.0.0.1:80 # a'],
    ['wsrep_cluster_size = 3', 'wsrep_cluster_size = 3']
  ])('%s shows as %s', (before, after) => {
    expect(redacted(`[a]\n${before}\n[b]`)).toBe(`[a]\n${after}\n[b]`)
  })

  it.each([
    '\ttoken: 3000',
    'token: 10000 # slow network',
    'token_retransmits_before_loss_const: 10',
    'token_cache_time = -1',
    'PrivateTmp=true',
    'service_token_roles_required = True',
    "Access denied for user 'nova'@'controller1' (using password: YES)",
    '[TOTEM ] Token has not been received in 2250 ms'
  ])('keeps %s, which is no secret', (line) => {
    expect(redacted(line)).toBe(line)
  })

  it('never shows a password of the lab, wherever it stands', () => {
    fc.assert(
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
      '='.repeat(16_000)
    ]
    for (const text of texts) {
      const began = process.cpuUsage()
      redacted(text)
      redactedCommand(text)
      // Quadratic would be minutes of processor time.
      expect(process.cpuUsage(began).user).toBeLessThan(5_000_000)
    }
  })
})

it('the short hash of a cookie stays, so that two controllers can be compared', () => {
  const line = '/var/lib/rabbitmq/.erlang.cookie [hash a6e5]'
  expect([redacted(line), redacted('cookie [a6e5]')]).toEqual([line, 'cookie ***'])
})

describe('a command that a learner types during a drill', () => {
  it.each([
    'grep -i token /var/log/keystone/keystone.log',
    'ls -l /etc/keystone/credential-keys /etc/keystone/fernet-keys',
    'grep password /etc/nova/nova.conf',
    'md5sum /var/lib/rabbitmq/.erlang.cookie /etc/rabbitmq/rabbitmq.conf',
    'curl -H "X-Auth-Token: $token" -H "X-Subject-Token: $token" http://10.77.0.10:5000/v3/auth/tokens',
    'mariadb -u nova -p -e "show status" | grep -p wsrep',
    'openstack token issue -f value',
    'corosync-cmapctl runtime.config.totem.token'
  ])('stays whole as evidence: %s', (command) => {
    expect(redactedCommand(command)).toBe(command)
  })

  it.each([
    ['mariadb -u nova -pkT9xQ2mWvB7cRzPa nova', 'mariadb -u nova -p{{dbPassword}} nova'],
    ['mariadb -u nova -p1234 -e "show processlist"', 'mariadb -u nova -p*** -e "show processlist"'],
    ['OS_PASSWORD=hunter2 openstack token issue', 'OS_PASSWORD=*** openstack token issue'],
    ["openstack --os-password 'two words' token issue", 'openstack --os-password *** token issue'],
    ['curl -H "X-Subject-Token: gAAAAAB" vip:5000', 'curl -H "X-Subject-Token: ***" vip:5000'],
    [`curl -d '{"password": "hunter2"}' vip:5000`, `curl -d '{"password": ***}' vip:5000`],
    ['curl -su admin:hunter2 vip:8404', 'curl -su admin:*** vip:8404'],
    [`mariadb -e "alter user nova identified by 'x y'"`, 'mariadb -e "alter user nova identified by ***"'],
    ['rabbitmqctl change_password openstack hunter2', 'rabbitmqctl change_password openstack ***'],
    ['pcs host auth c1 -u hacluster -p hunter2', 'pcs host auth c1 -u hacluster -p ***'],
    ['echo hacluster:hunter2 | chpasswd', 'echo hacluster:*** | chpasswd'],
    ['check rabbit://nova:hunter2@c1/ /var/log/rabbitmq', 'check rabbit://nova:***@c1/ /var/log/rabbitmq']
  ])('loses only its secret: %s', (before, after) => {
    expect(redactedCommand(before)).toBe(after)
  })
})
