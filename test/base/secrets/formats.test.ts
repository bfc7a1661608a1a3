import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { maskKeepalived, maskOsloFiles } from '../../../src/base/secrets/formats.ts'
import { commandMark } from '../../../src/probes/output.ts'
import { maskOutput, readOutput } from '../../../src/probes/read.ts'
import { listSections, nameSection, probeIds } from '../../../src/probes/registry.ts'
import { nonce, topology } from '../../probes/recorded.ts'

const script = { sections: listSections(probeIds), context: { node: 'controller1', topology }, nonce } as const

const asReply = (name: string, text: string): string =>
  `\n${nonce} begin ${name}\n${commandMark}\n${text}\n${commandMark}\n${nonce} end 0\n`

describe('the output of a controller', { timeout: 30_000 }, () => {
  it.each([
    ['oslo.file', 'memcache_secret_key = s3cret'],
    ['oslo.file', 'transport_url = rabbit://a:s3cret@one,b:s3/cret@two/'],
    ['oslo.file', 'odd = s3cret'],
    ['oslo.file', 'password =\n  s3cret'],
    ['oslo.file', 's3cret'],
    ['oslo.file', 'enabled = true # s3cret'],
    ['oslo.reader', "/etc/nova/nova.conf: at line 2, No ':' or '=' found in assignment: 'password s3cret'"],
    ['memcached.file', '-v # s3cret'],
    ['memcached.unit', 'Environment=PASSWORD=s3cret'],
    ['chrony.options', '# s3cret'],
    ['haproxy.file', '  # s3cret'],
    ['haproxy.file', '  http-check send hdr Authorization "Basic s3cret"'],
    ['corosync.file', '# s3cret'],
    ['keepalived.file', 'state BACKUP ! s3cret'],
    ['keystone.configuration', 'connection = mysql+pymysql://keystone:s3cret@vip/keystone'],
    ['keystone.configuration', 'connection = mysql+pymysql://vip/keystone?password=s3cret'],
    ['keystone.configuration', 'connection = keystone:s3cret@vip'],
    ['keystone.configuration', 'pasword = s3cret'],
    ['keystone.configuration', 'password s3cret'],
    ['keystone.configuration', '# password = s3cret'],
    ['keystone.configuration', 'host = a\n  password = s3cret'],
    ['keystone.log', 'ERROR cannot reach mysql://keystone:s3cret@vip/keystone'],
    ['rabbitmq.service', 'transport_url = rabbit://a:s3\n  cret@one/'],
    ['rabbitmq.service', 'rabbit_password = s3cret'],
    ['galera.configuration', '--wsrep_sst_auth=backup:s3cret'],
    ['galera.configuration', '--pasword=s3\ncret'],
    ['galera.validation', "[ERROR] mariadbd: unknown variable 'pasword=s3cret'"],
    ['haproxy.file', '  stats auth admin:s3cret'],
    ['corosync.file', '  key: s3cret'],
    ['keepalived.file', 'authentication { auth_pass s3cret }'],
    ['vip.keepalived', 'auth_pass s3cret'],
    ['vip.resource', '<nvpair name="passwd" value="s3cret"/>']
  ])('has no password in %s: %j', (name, text) => {
    const masked = maskOutput(script, asReply(name, text))
    expect(masked).toContain(`begin ${name}`)
    expect(masked).not.toContain('cret\n')
    expect(masked).not.toMatch(/s3|cret@/)
  })

  it.each([
    ['oslo', 'file', '==> /etc/nova/nova.conf <==\n', '/etc/nova/nova.conf', 400_000],
    [
      'oslo',
      'file',
      '==> /etc/nova/nova.conf <==\n\n==> /etc/nova/nova.conf.d/a.conf <==\n',
      '/etc/nova/nova.conf.d/a.conf',
      400_000
    ],
    ['memcached', 'file', '', '/etc/memcached.conf', 65_536]
  ] as const)(
    'names a file of %s that has reached its limit, although it has only comments',
    (probe, name, head, file, bytes) => {
      const own = { ...script, sections: listSections([probe]).filter((section) => section.name === name) }
      const factsOf = (length: number) =>
        readOutput(own, maskOutput(own, asReply(`${probe}.${name}`, head + '#'.repeat(length - 1))))[probe]?.facts
      expect(factsOf(bytes)).toEqual({ kind: 'unknown', reason: 'too-large', file, bytes })
      expect(factsOf(bytes - 1)).not.toMatchObject({ reason: 'too-large' })
    }
  )

  it('loses a section that was cut off, which nothing has masked', () => {
    expect(maskOutput(script, `\n${nonce} begin corosync.file\nkey: s3cret`)).toBe('')
  })

  it('is masked whatever it is', async () => {
    const masking = script.sections.filter(({ section }) => section.mask).map(nameSection)
    await fc.assert(
      fc.property(fc.constantFrom(...masking), fc.string({ unit: 'binary' }), (name, text) => {
        expect(maskOutput(script, asReply(name, text))).toContain(`${nonce} end 0`)
      }),
      { seed: 1 }
    )
  })
})

describe('a masked file', () => {
  it('of oslo.config keeps the numbers of its lines', () => {
    const text = '# a\n[DEFAULT]\ntransport_url = rabbit://a:b@one,\n  a:b@two/\nbroken\n'
    expect(maskOsloFiles('transport_url')(text)).toBe(
      '#\n[DEFAULT]\ntransport_url = rabbit://a:***@one,a:***@two/\n#\nbroken\n'
    )
  })

  it('of oslo.config still shows that a secret is empty', () => {
    for (const line of ['memcache_secret_key =', 'memcache_secret_key = ""'])
      expect(maskOsloFiles('enabled')(line)).toBe(line)
  })

  it('of keepalived tells passwords apart by their first eight characters', () => {
    expect(maskKeepalived('auth_pass 12345678a')).toBe(maskKeepalived('auth_pass 12345678b'))
    expect(maskKeepalived('auth_pass 1234567a')).not.toBe(maskKeepalived('auth_pass 1234567b'))
  })
})
