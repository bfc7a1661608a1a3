import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { type Browser, chromium, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import {
  allowSeats,
  type Desk,
  type Instructor,
  listenOnLoopback,
  newInstructor,
  newToken
} from '../class/instructor.ts'
import { clientOf, findFreePort } from '../class/web/client.ts'
import { browserProgram } from '../grading/report/browser.ts'

let instructor: Instructor
let desk: Desk
let stopListening: () => Promise<unknown>
let web: ReturnType<Instructor['start']>
let browser: Browser
let page: Page
let origin: string

/** The browser's network, which a test can cut. */
const cables = new Set<Socket>()
const network = createServer()
/** Everything that the page has asked for, and its errors. */
const [requests, errors]: [string[], string[]] = [[], []]

const patiently = { timeout: 120_000, interval: 300 }
const linkOf = async (...args: readonly string[]): Promise<string> =>
  (await instructor.json('class', 'link', ...args)).links[0].link
const readScreen = async (on = page): Promise<string> =>
  (await on.locator('.xterm-rows').innerText()).replaceAll('\u00a0', ' ')
const see = (text: string | RegExp, on = page) =>
  vi.waitFor(async () => expect(await readScreen(on)).toMatch(text), patiently)
const seeNotice = (text: string, on = page) =>
  vi.waitFor(async () => expect(await on.innerText('#notice')).toContain(text), patiently)
const enter = async (line: string): Promise<void> => {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}
const newPage = async (): Promise<Page> => {
  const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: { width: 1366, height: 680 } })
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  return (await context.newPage()).on('dialog', (dialog) => void dialog.accept())
}

describe.skipIf(browserProgram === undefined)('a learner of a class, with nothing but a browser', () => {
  beforeAll(async () => {
    await allowSeats(2)
    stopListening = await listenOnLoopback()
    instructor = await newInstructor('e2e-class-web')
    const small = ['--memory', '1', '--first-port', '22251']
    await instructor.succeed('class', 'create', 'ada', ...small, '--server', await newToken())
    await instructor.succeed('class', 'open')
    desk = await instructor.deskOf('ada')
    const [port, outerPort] = [await findFreePort(), await findFreePort()]
    origin = `https://127.0.0.1:${outerPort}`
    network.on('connection', (outer) => {
      const inner = connect(port, '127.0.0.1')
      for (const socket of [outer, inner]) cables.add(socket.on('error', () => undefined))
      outer.pipe(inner).pipe(outer)
    })
    await once(network.listen(outerPort, '127.0.0.1'), 'listening')
    web = instructor.start('class', 'web', '--listen', String(port), '--url', origin)
    await vi.waitFor(async () => expect(await linkOf('ada')).toContain(origin), patiently)
    browser = await chromium.launch({ executablePath: browserProgram ?? '' })
    page = await newPage()
    page.on('request', (request) => requests.push(request.url()))
    page.on('pageerror', ({ message }) => errors.push(message))
    page.on('console', (message) => message.text().includes('Content Security Policy') && errors.push(message.text()))
  })

  afterAll(async () => {
    await browser?.close()
    web?.child.kill('SIGINT')
    await web?.done
    for (const socket of cables) socket.destroy()
    network.close()
    await instructor?.remove()
    await stopListening?.()
  })

  it('gets from the link to a green check, and scrolls a shell with the wheel on the way', async () => {
    await page.goto(await linkOf('ada'))
    await see('A new course')
    expect(page.url()).toBe(`${origin}/`)
    await page.keyboard.press('Enter')
    await see('Press 1, 2 or 3')
    await page.keyboard.press('1')
    await see('controller1:~#')
    await enter('seq 1001 1200')
    await see('1200')
    await page.mouse.move(300, 450)
    await vi.waitFor(async () => {
      await page.mouse.wheel(0, -300)
      expect(await readScreen()).toContain('1170')
    }, patiently)
    await page.keyboard.press('Control+]')
    await page.keyboard.press('q')
    await see('A new course')
    await page.keyboard.press('q')
    await see('This is your desk')
    await enter(
      "quorate exec all -- sh -c 'apt-get update -qq; apt-get install -y -qq memcached' >/dev/null; quorate check first; echo result $?"
    )
    await see('result 0')
  })

  it('finds the same screen and the same shell after a reload, and after a cut connection', async () => {
    await enter('clear; kept=$((6 * 7)); echo before $kept')
    await see('before 42')
    await page.reload()
    await see('before 42')
    for (const socket of cables) socket.destroy()
    await vi.waitFor(async () => {
      await enter('echo after $kept')
      expect(await readScreen()).toContain('after 42')
    }, patiently)
  })

  it('resizes, pastes, types Chinese, and has Ctrl-W on a button', async () => {
    await enter('clear; echo "wide $(stty size)"')
    await see(/wide \d+ 1[3-9]\d/)
    await page.setViewportSize({ width: 820, height: 1100 })
    await vi.waitFor(async () => {
      await enter('echo "narrow $(stty size)"')
      expect(await readScreen()).toMatch(/narrow \d+ [89]\d\b/)
    }, patiently)
    await page.evaluate("navigator.clipboard.writeText('echo pasted$kept')")
    await page.keyboard.press('Control+v')
    await see('echo pasted')
    await page.keyboard.insertText(' 高可用 unwanted')
    await page.click('[data-key="Ctrl-W"]')
    await enter('end')
    await see('pasted42 高可用 end')
  })

  it('asks before the tab closes', async () => {
    const asked = page.waitForEvent('dialog')
    await page.reload()
    expect((await asked).type()).toBe('beforeunload')
    await see('pasted42')
  })

  it('downloads a submission, and a report only as a file', async () => {
    await enter(
      `clear; quorate submit first --student ada --out work.quorate --yes; echo '<script>' > "it's.html"; echo made $?`
    )
    await see('made 0')
    await page.click('#files')
    const downloading = page.waitForEvent('download')
    await page.click('#file-list li >> text=work.quorate')
    const file = await (await downloading).path()
    expect(readFileSync(file).toString('base64')).toBe((await desk('base64 -w 0 work.quorate')).stdout)
    const client = clientOf(origin)
    const cookie = await client.logIn(await linkOf('ada'))
    expect(await client.request('GET', "/files?name=it's.html", { cookie })).toMatchObject({
      body: '<script>\n',
      headers: { 'content-type': 'application/octet-stream' }
    })
    expect((await client.request('GET', '/files?name=$(touch%20run)', { cookie })).status).toBe(404)
    expect((await desk('ls run')).code).not.toBe(0)
  })

  it('stays in control during a flood of output', async () => {
    await enter('clear; yes flood')
    await see(/flood\s+flood/)
    await page.keyboard.press('Control+c')
    await enter('clear; echo calm $kept')
    await see('calm 42')
  })

  it('finds the same shell with ssh, also after that connection was lost', async () => {
    await desk.logIn(async ({ type, see: seen }) => {
      await seen('another window')
      type('\r')
      await seen('calm 42')
      type('over_ssh=$((kept + 1)); echo set $over_ssh\r')
      await seen('set 43')
    })
    await seeNotice('opened with ssh')
    await page.click('#again')
    await see('set 43')
  })

  it('loads nothing from elsewhere, and sends the link in no address', async () => {
    const secret = new URL(await linkOf('ada')).hash.slice(1)
    expect(requests.filter((url) => !url.startsWith(origin) || url.replace(/#.*/, '').includes(secret))).toEqual([])
    expect(errors).toEqual([])
  })

  it('is told that a wrong link is wrong, and a page of another origin gets no terminal', async () => {
    const other = await newPage()
    await other.goto(`${origin}/#${'x'.repeat(43)}`)
    await seeNotice('not valid', other)
    // In the browser that is logged in.
    const foreign = await page.context().newPage()
    await foreign.route('https://127.0.0.1:1443/', (route) =>
      route.fulfill({ contentType: 'text/html', body: 'other' })
    )
    await foreign.goto('https://127.0.0.1:1443/')
    const attempt = `new Promise((end) => Object.assign(new WebSocket('${origin.replace('https', 'wss')}/terminal'), { onopen: () => end('open'), onerror: () => end('refused') }))`
    expect(await foreign.evaluate(attempt)).toBe('refused')
    await foreign.close()
  })

  it('is shown and watched in the room, which has a link of its own, and lets the instructor type', async () => {
    const room = await newPage()
    await desk('quorate ask is this right')
    await room.goto(await linkOf('--room'))
    await see(/ada.*HAND/, room)
    await room.keyboard.press('w')
    await see('set 43', room)
    await room.keyboard.press('Control+g')
    await see('Your instructor is watching. Ctrl-G')
    await page.keyboard.press('Control+g')
    await see('You are typing', room)
    await room.keyboard.type('echo helped $kept\r')
    await see('helped 42')
    await page.keyboard.press('Control+g')
    await see('has ended your typing', room)
    await room.close()
  })

  it('loses the terminal when the link is revoked, and gets the screen back with a new one', async () => {
    const old = await linkOf('ada')
    await instructor.succeed('class', 'link', 'ada', '--revoke')
    await seeNotice('revoked')
    await page.goto(old)
    await seeNotice('not valid')
    await page.goto(await linkOf('ada', '--renew'))
    await see('set 43')
  })

  it('sends no password to a machine with another host key', async () => {
    await desk(
      "key=/etc/ssh/ssh_host_ed25519_key; rm $key; ssh-keygen -q -t ed25519 -N '' -f $key; systemctl try-restart ssh"
    )
    await page.reload()
    await seeNotice('does not have the ssh key')
  })
})
