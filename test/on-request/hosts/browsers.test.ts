// The page of `class web` in the engines of Firefox and Safari, with tmux behind it as on a desk. Chromium and real desks are in
// the end-to-end tests.

import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { execa } from 'execa'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { makeLink, writeLogins } from '../../../src/class/web/links.ts'
import { readLogins } from '../../../src/class/web/logins.ts'
import { openRoom } from '../../../src/class/web/room.ts'
import { startWebServer } from '../../../src/class/web/server.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { makeCertificate } from '../../../src/testbed/host-services/servers/certificate.ts'
import { findFreePort } from '../../class/web/client.ts'
import { need } from '../../support/debian.ts'
import { type Browser, browsers, patiently } from './webdriver.ts'

const ada = { id: 'ada', student: 'ada', password: 'unused', seat: { host: 'server', port: 2201, hostKey: 'SHA256:x' } }
const record = { key: 'the key to the servers', learners: [ada] }
const [control, enter] = ['\uE009', '\uE007']

describe.each(Object.entries(browsers))('the page in %s', (_name, open) => {
  const endings: (() => unknown)[] = []
  let browser: Browser
  let env: NodeJS.ProcessEnv
  let origin: string

  const evaluate = (script: string) => browser.send('ExecuteScript', { script, args: [] })
  const textOf = async (selector: string): Promise<string> =>
    String(await evaluate(`return document.querySelector('${selector}').innerText`)).replaceAll('\u00a0', ' ')
  const see = (text: string) => expect.poll(() => textOf('.xterm-rows'), patiently).toContain(text)
  const act = (type: 'key' | 'pointer', actions: readonly object[]) =>
    browser.send('PerformActions', { actions: [{ id: type, type, actions }] })
  const stroke = (value: string, ...meanwhile: readonly object[]) => [
    { type: 'keyDown', value },
    ...meanwhile,
    { type: 'keyUp', value }
  ]
  const type = (text: string) =>
    act(
      'key',
      [...text].flatMap((key) => stroke(key))
    )
  const pressControl = (key: string) => act('key', stroke(control, ...stroke(key)))
  /** Presses the mouse near the left top of an element, and lets it go so many pixels to the right. */
  const click = async (selector: string, dragged = 0): Promise<void> => {
    const place = `const { x, y } = document.querySelector('${selector}').getBoundingClientRect(); return [x, y]`
    const [x = 0, y = 0] = (await evaluate(place)) as number[]
    const to = (right: number) => ({ type: 'pointerMove', x: Math.ceil(x + 3 + right), y: Math.ceil(y + 6) })
    const moves = dragged === 0 ? [] : [to(dragged / 2), to(dragged)]
    await act('pointer', [to(0), { type: 'pointerDown', button: 0 }, ...moves, { type: 'pointerUp', button: 0 }])
  }
  const clipboard = async () => (await execa('xclip', ['-o', '-selection', 'clipboard'], { env, reject: false })).stdout

  beforeAll(async () => {
    await need({
      'firefox-esr': 'firefox-esr',
      WebKitWebDriver: 'webkit2gtk-driver',
      Xvfb: 'xvfb',
      xclip: 'xclip',
      tmux: 'tmux'
    })
    const folder = mkdtempSync(join(tmpdir(), 'quorate-browser-'))
    endings.push(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }))
    const display = execa('Xvfb', ['-displayfd', '1', '-noreset', '-screen', '0', '1366x768x24'], { reject: false })
    endings.push(() => display.kill())
    env = { HOME: folder, DISPLAY: `:${String(await once(display.stdout, 'data')).trim()}` }

    const settings = join(folder, 'tmux.conf')
    writeFileSync(settings, readFileSync('src/class/seats/session.tmux.conf', 'utf8').replace(/^run-shell.*/m, ''))
    const tmux = ['-S', join(folder, 'tmux'), '-f', settings]
    endings.push(() => execa('tmux', [...tmux, 'kill-server'], { reject: false }))
    const desk = ['sh', '-c', `exec tmux -u ${tmux.join(' ')} new -A -s desk 'PS1=desk: HISTFILE= bash --norc'`]
    const home = locateHome({ QUORATE_HOME: folder })
    await writeLogins(home, record)
    const port = await findFreePort()
    origin = `https://127.0.0.1:${port}`
    const server = await startWebServer({
      ...{ host: '127.0.0.1', port, origin, secret: 'secret', assetFolder: 'dist/web' },
      certificate: await makeCertificate('127.0.0.1'),
      readLogins: () => readLogins(home),
      onTerminal: () => undefined,
      openTerminal: (_login, options) => openRoom(desk, options)
    })
    endings.push(server[Symbol.dispose])
    browser = await open(folder, env)
    endings.push(browser.close)
  })

  afterAll(async () => {
    for (const end of endings.toReversed()) await end()
  })

  it('gets from the link to a shell, and takes the link out of the address', async () => {
    await browser.send('Navigate', { url: makeLink(origin, record, ada) })
    await see('desk:')
    expect(await evaluate('return location.href')).toBe(`${origin}/`)
    await type('expr 84 / 2 unwanted')
    await click('[data-key="Ctrl-W"]')
    await type(enter)
    await see('42')
  })

  it('copies what the mouse selects in a shell, at once or with the button that it names', async () => {
    await type(`clear; seq -s - 100 104${enter}`)
    await see('100-101-102-103-104')
    await click('.xterm-rows', 400)
    await expect.poll(async () => (await clipboard()) + (await textOf('#notice-text')), patiently).not.toBe('')
    const notice = await textOf('#notice-text')
    if (notice !== '') {
      expect(notice).toContain('Copy')
      await click('#copy')
    }
    await expect.poll(clipboard, patiently).toContain('101-102-103-104')
    await expect.poll(() => textOf('#notice-text'), patiently).toBe('')
  })

  it('pastes with Ctrl-V, also Chinese', async () => {
    await execa('xclip', ['-selection', 'clipboard'], {
      env,
      input: 'echo 高可用$((6 * 8))',
      stdout: 'ignore',
      stderr: 'ignore'
    })
    await pressControl('v')
    await see('高可用$')
    await type(enter)
    await see('高可用48')
  })

  it('gives Ctrl-V to the program on a Mac, where Cmd-V pastes', async () => {
    await evaluate("Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })")
    await type(`clear; stty -iexten; expr 98 / 2; cat -v${enter}`)
    await see('49')
    await pressControl('v')
    await type(`end${enter}`)
    await see('end')
    expect(await textOf('.xterm-rows')).toContain('^Vend')
  })
})
