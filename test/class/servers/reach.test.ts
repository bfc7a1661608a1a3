import { once } from 'node:events'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createCredentials } from '../../../src/class/enrol.ts'
import { joinServer, resolveNumericAddress } from '../../../src/class/servers/reach.ts'
import { readToken } from '../../../src/class/servers/token.ts'
import { LxdClient } from '../../../src/engines/lxd/client.ts'
import { getFingerprint } from '../../../src/engines/lxd/remote.ts'
import { makeCertificate } from '../../../src/testbed/host-services/servers/certificate.ts'

const content = {
  client_name: 'quorate',
  fingerprint: 'a'.repeat(64),
  addresses: ['192.0.2.1:8444', '[2001:db8::1]:8444'],
  secret: 's'
}
const tokenOf = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64')

describe('a token', () => {
  it('is read although a mail program has broken it into lines', () => {
    const text = tokenOf(content)
    expect(readToken(` ${text.replace(/.{40}/g, '$&\r\n')} `)).toEqual({
      fingerprint: content.fingerprint,
      addresses: content.addresses,
      text
    })
  })

  it('may come after the address at which its server is reached', () => {
    expect(readToken(`lab.example:443=${tokenOf(content)}`)).toMatchObject({
      addresses: ['lab.example:443'],
      text: tokenOf(content)
    })
  })

  it.each([
    ['a name', 'ada'],
    ['half of one', tokenOf(content).slice(0, 80)],
    ['one for a new member', tokenOf({ ...content, client_name: undefined, server_name: 'm2' })],
    ['one with a path for an address', tokenOf({ ...content, addresses: ['host/x?:1'] })]
  ])('is not %s', (_, text) => {
    expect(() => readToken(text)).toThrow('class-token')
  })
})

describe('a server with another certificate than the pinned one', () => {
  const impostor = async () => {
    const { key, certificate } = await makeCertificate('127.0.0.1')
    const calls: unknown[] = []
    const server = https.createServer({ key, cert: certificate }, (request, response) => {
      calls.push(request.url)
      response.end('{"type":"sync","metadata":"hello"}')
    })
    onTestFinished(() => void server.close().closeAllConnections())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    return { calls, certificate, address: `127.0.0.1:${(server.address() as AddressInfo).port}` }
  }

  it('does not get the secret of a token', async () => {
    const { calls, address } = await impostor()
    const token = readToken(tokenOf({ ...content, addresses: [address] }))
    await expect(joinServer(await createCredentials(), token)).rejects.toThrow('class-server-other')
    expect(calls).toEqual([])
  })

  it('gets no call', async () => {
    const { calls, address, certificate } = await impostor()
    const other = (await makeCertificate('127.0.0.1')).certificate
    expect(getFingerprint(other)).not.toBe(getFingerprint(certificate))
    const ask = async (pinned: string): Promise<unknown> => {
      const client = new LxdClient({
        remote: { address, pinned, ...(await createCredentials()) },
        project: 'p',
        member: 'm1'
      })
      return client.get('/1.0').finally(() => client[Symbol.dispose]())
    }
    await expect(ask(other)).rejects.toThrow()
    expect(await ask(certificate)).toBe('hello')
    expect(calls).toEqual(['/1.0?project=p&target=m1'])
  })
})

describe('a server that is given a token', () => {
  /** @returns the fields of the request, and the code of the error. The server refuses with this answer. */
  const joinWith = async (extensions: readonly string[], status: number, error: string) => {
    const { key, certificate } = await makeCertificate('127.0.0.1')
    let fields: string[] = []
    const server = https.createServer({ key, cert: certificate }, async (request, response) => {
      if (request.method === 'POST') fields = Object.keys((await json(request)) as object)
      const about = { type: 'sync', metadata: { auth: 'untrusted', api_extensions: extensions } }
      response.end(JSON.stringify(request.method === 'POST' ? { type: 'error', error_code: status, error } : about))
    })
    onTestFinished(() => void server.close().closeAllConnections())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const addresses = [`127.0.0.1:${(server.address() as AddressInfo).port}`]
    const token = readToken(tokenOf({ ...content, fingerprint: getFingerprint(certificate), addresses }))
    const code = await joinServer(await createCredentials(), token).catch((refusal) => refusal.code)
    return { fields, code }
  }

  it('gets it as a password only if it is an LXD without a field for it', async () => {
    expect((await joinWith([], 403, '')).fields).toContain('password')
    expect((await joinWith(['explicit_trust_token'], 403, '')).fields).toEqual(['type', 'trust_token'])
  })

  it('is quoted where the token is not the reason of its refusal', async () => {
    expect((await joinWith([], 403, 'not authorized')).code).toBe('class-token-refused')
    expect((await joinWith([], 500, 'database is locked')).code).toBe('class-server-refused')
  })
})

describe('a member of a cluster', () => {
  it('is reached by its gates at a number, also if it has a name', async () => {
    expect(await resolveNumericAddress('localhost:8443')).toBe('127.0.0.1:8443')
    expect(await resolveNumericAddress('[2001:db8::1]:8443')).toBe('[2001:db8::1]:8443')
  })
})
