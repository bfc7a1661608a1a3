import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { planAddress } from '../../../src/class/web/address.ts'
import { makeCookie, readCookie } from '../../../src/class/web/cookie.ts'
import { limits } from '../../../src/class/web/limits.ts'
import { getRoomOwner, makeLink, writeLogins } from '../../../src/class/web/links.ts'
import { getWebFiles, hashSecret, readLogins } from '../../../src/class/web/logins.ts'
import { startWebServer } from '../../../src/class/web/server.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { clientOf, findFreePort } from './client.ts'

const origin = 'https://lab.example.edu'
const learner = (id: string) => ({
  id,
  student: id,
  password: `of-${id}`,
  seat: { host: 'server', port: 2201, hostKey: 'SHA256:x' }
})
const [ada, bob] = [learner('ada'), learner('bob')]
const record = { key: 'the key to the servers', learners: [ada, bob] }
const linkOf = (owner: Parameters<typeof makeLink>[2]): string => makeLink(origin, record, owner) ?? ''

/** The server behind a proxy. Its terminals only note what they are told: desks are in the end-to-end test. */
const serve = async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-web-'))
  for (const name of ['main.js', 'main.css']) writeFileSync(join(folder, name), '')
  const home = locateHome({ QUORATE_HOME: folder })
  const terminals: {
    name: string
    typed: string
    size: number[]
    isHeld: boolean
    isClosed: boolean
    print(chunk: Buffer): void
  }[] = []
  const port = await findFreePort()
  const server = await startWebServer({
    host: '127.0.0.1',
    port,
    origin,
    secret: 'secret',
    certificate: undefined,
    assetFolder: folder,
    readLogins: () => readLogins(home),
    onTerminal: () => undefined,
    openTerminal: ({ name }, { columns, rows, onOutput }) => {
      const seen = { name, typed: '', size: [columns, rows], isHeld: false, isClosed: false, print: onOutput }
      terminals.push(seen)
      return {
        write: (data) => Object.assign(seen, { typed: seen.typed + data }),
        resize: (...size) => Object.assign(seen, { size }),
        hold: (isHeld) => Object.assign(seen, { isHeld }),
        close: () => Object.assign(seen, { isClosed: true }),
        ended: new Promise(() => undefined)
      }
    }
  })
  onTestFinished(() => {
    server[Symbol.dispose]()
    rmSync(folder, { recursive: true })
  })
  const publish = async (changed: Parameters<typeof writeLogins>[1]) => {
    await writeLogins(home, changed)
    await server.reloadLogins()
  }
  await publish(record)
  return { ...clientOf(origin, `http://127.0.0.1:${port}`), terminals, publish, home }
}

describe('a link', () => {
  it('is exchanged for a cookie that scripts and other sites cannot use, and opens only the own desk', async () => {
    const { exchange, logIn, openTerminal, terminals } = await serve()
    expect((await exchange(linkOf(ada))).headers['set-cookie']?.[0]).toMatch(
      /^__Host-.*Secure; HttpOnly; SameSite=Strict$/
    )
    const terminal = await openTerminal(await logIn(linkOf(bob)))
    terminal.type('ls')
    await vi.waitFor(() => expect(terminals).toMatchObject([{ name: 'bob', typed: 'ls', size: [120, 36] }]))
  })

  it('works as soon as it is written, before the server has noticed that its file has changed', async () => {
    const { exchange, home } = await serve()
    const eve = learner('eve')
    await writeLogins(home, { ...record, learners: [eve] })
    expect((await exchange(linkOf(eve))).status).toBe(204)
  })

  it('is in no file of the web server, and neither is the key to the servers', async () => {
    const stored = readFileSync(getWebFiles((await serve()).home).logins, 'utf8')
    expect(stored).toContain('ada')
    for (const secret of [new URL(linkOf(ada)).hash.slice(1), record.key]) expect(stored).not.toContain(secret)
  })

  it.each([
    { renewals: 1, isRevoked: false },
    { renewals: 0, isRevoked: true }
  ])('stops working with its cookie and its terminal after %o, and no other does', async (link) => {
    const { exchange, logIn, openTerminal, publish } = await serve()
    const cookie = await logIn(linkOf(ada))
    const [own, other] = [await openTerminal(cookie), await openTerminal(await logIn(linkOf(bob)))]
    await publish({ ...record, learners: [{ ...ada, link }, bob] })
    expect(await own.closed).toBe('revoked')
    expect((await exchange(linkOf(ada))).status).toBe(401)
    await expect(openTerminal(cookie)).rejects.toThrow('401')
    expect(other.socket.readyState).toBe(other.socket.OPEN)
  })

  it('does not exist for the room until the instructor asks for one', async () => {
    const roomLink = { renewals: 0, isRevoked: false }
    const { exchange, publish } = await serve()
    const link = linkOf(getRoomOwner({ ...record, roomLink }))
    expect((await exchange(link)).status).toBe(401)
    await publish({ ...record, roomLink })
    expect((await exchange(link)).status).toBe(204)
  })

  it('works although a neighbour with the same address has tried too many wrong ones', async () => {
    const { exchange } = await serve()
    const statuses = []
    for (let count = 0; count <= limits.wrongLinks.burst; count += 1)
      statuses.push((await exchange(`${origin}/#wrong`)).status)
    expect(statuses.slice(-2)).toEqual([401, 429])
    expect((await exchange(`${origin}/#wrong`, { 'x-forwarded-for': '192.0.2.7' })).status).toBe(401)
    expect((await exchange(linkOf(ada))).status).toBe(204)
  })
})

describe('a cookie', () => {
  const link = hashSecret('link')
  const [cookie = ''] = makeCookie(link, 'secret', 0).split(';')

  it('names its link until it expires', () => {
    expect(readCookie(`other=1; ${cookie}`, 'secret', 1000)).toBe(link)
    expect(readCookie(cookie, 'secret', limits.cookieDays * 86_400_000 + 1)).toBeUndefined()
  })

  it('cannot be changed into that of another link', () => {
    expect(readCookie(cookie.replace(link, hashSecret('other')), 'secret', 0)).toBeUndefined()
  })
})

describe('the server', () => {
  it('refuses logins, files and terminals for a page of another origin', async () => {
    const { exchange, logIn, openTerminal, request } = await serve()
    const cookie = await logIn(linkOf(ada))
    expect((await exchange(linkOf(ada), { origin: 'https://other.example.edu' })).status).toBe(403)
    expect((await request('GET', '/files', { cookie, 'sec-fetch-site': 'same-site' })).status).toBe(403)
    await expect(openTerminal(cookie, 'https://other.example.edu')).rejects.toThrow('403')
  })

  it('serves its page in the language of the browser, with a policy that allows only its own script', async () => {
    const { body, headers } = await (await serve()).request('GET', '/', { 'accept-language': 'zh-CN,en;q=0.5' })
    expect(body).toContain('<html lang="zh-CN">')
    expect(headers['content-security-policy']).toMatch(
      /^default-src 'none'; script-src 'self';.*frame-ancestors 'none'$/
    )
  })

  it('gives a link one terminal, and says so to the earlier window', async () => {
    const { logIn, openTerminal, terminals } = await serve()
    const cookie = await logIn(linkOf(ada))
    const first = await openTerminal(cookie)
    await openTerminal(cookie)
    expect(await first.closed).toBe('replaced')
    expect(terminals.map(({ isClosed }) => isClosed)).toEqual([true, false])
  })

  it('refuses a flood of terminals with a reason, and goes on serving others', async () => {
    const { logIn, openTerminal, terminals } = await serve()
    const cookie = await logIn(linkOf(ada))
    const flood = await Promise.all(Array.from({ length: 3 * limits.openings.burst }, () => openTerminal(cookie)))
    expect(
      await Promise.race(
        flood.map(async ({ closed }) => ((await closed) === 'too-often' ? true : new Promise(() => {})))
      )
    ).toBe(true)
    await openTerminal(await logIn(linkOf(bob)))
    expect(terminals.at(-1)?.name).toBe('bob')
  })

  it('stops reading a desk until the browser has drawn its output', async () => {
    const { logIn, openTerminal, terminals } = await serve()
    const terminal = await openTerminal(await logIn(linkOf(ada)))
    terminal.draws = false
    terminals[0]?.print(Buffer.alloc(limits.undrawnBytes + 1))
    expect(terminals[0]?.isHeld).toBe(true)
    terminal.socket.send(JSON.stringify({ drawn: 16_384 }))
    await vi.waitFor(() => expect(terminals[0]?.isHeld).toBe(false))
  })

  it('ignores sizes that no terminal has', async () => {
    const { logIn, openTerminal, terminals } = await serve()
    const { socket, type } = await openTerminal(await logIn(linkOf(ada)))
    for (const resize of [
      [90, 30],
      [1e9, 1],
      ['; reboot', 2]
    ])
      socket.send(JSON.stringify({ resize }))
    type('.')
    await vi.waitFor(() => expect(terminals[0]).toMatchObject({ typed: '.', size: [90, 30] }))
  })
})

describe('the address of a class', () => {
  it('is the loopback address unless the instructor says otherwise', () => {
    expect(planAddress({})).toEqual({
      host: '127.0.0.1',
      port: 8440,
      origin: 'https://127.0.0.1:8440',
      tls: 'self-signed'
    })
  })

  it('is written as browsers write an origin', () => {
    expect(planAddress({ behindProxy: true, url: 'https://Lab.Example.edu:443/' }).origin).toBe(origin)
  })

  it.each([
    [{ listen: '0.0.0.0:443', url: origin }, 'web-needs-certificate'],
    [{ listen: '0.0.0.0:443', cert: 'c', key: 'k' }, 'web-needs-url'],
    [{ cert: 'c' }, 'web-needs-key'],
    [{ listen: '70000' }, 'web-listen-form'],
    [{ url: 'http://lab.example.edu' }, 'web-url'],
    [{ url: `${origin}/class` }, 'web-url']
  ])('is refused for %o', (options, code) => {
    expect(() => planAddress(options)).toThrow(expect.objectContaining({ code }))
  })
})
