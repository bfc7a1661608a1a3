// These tests open the site and the page of a desk in a real browser, on the screen of a phone.

import { appendFileSync, cpSync, mkdtempDisposableSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { renderPage } from '../../../src/class/web/page.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { bundlePage } from '../../../src/launch/bundle.ts'
import { browserProgram } from '../../grading/report/browser.ts'
import { quorate } from '../../support/program.ts'
import { needs } from '../../support/programs.ts'

const markup = '<img src=x onerror=alert(1)></script>'

const ownPart = `
## Own ${markup}

<!-- optional -->

Zebra ${markup}

<!-- variant crmsh -->
First way.
<!-- variant pcs -->
Second way.
<!-- end variants -->

<!-- scene nodes=7 fencing=off until=two-quorums: Let both sides act. ${markup} -->
`

describe('the site in a browser', needs('chromium'), () => {
  let [folder, browser] = ['', undefined as Browser | undefined]
  /** Has the errors, the dialogs, and the requests that leave the folder. */
  const troubles: string[] = []

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-site-'))
    const course = join(folder, 'course')
    cpSync('labs/01-concepts', join(course, '01-concepts'), { recursive: true })
    appendFileSync(
      join(course, 'course.yaml'),
      'extends: built-in\nid: own\ntitle: Own\nlabs: [concepts, ntp, galera]\n'
    )
    appendFileSync(join(course, '01-concepts/lesson.en.md'), ownPart)
    const call = ['--course', course, 'read', '--all', '--html', join(folder, 'site')]
    expect(await quorate(call, { QUORATE_HOME: join(folder, 'home') })).toMatchObject({ code: 0 })
    browser = await chromium.launch({ executablePath: browserProgram ?? '' })
  }, 120_000)
  afterEach(() => expect(troubles.splice(0)).toEqual([]))
  afterAll(async () => {
    await browser?.close()
    rmSync(folder, { recursive: true })
  })

  const open = async (path: string, options: BrowserContextOptions = {}): Promise<Page> => {
    const page = (await browser?.newPage({ viewport: { width: 390, height: 800 }, ...options })) ?? expect.unreachable()
    const site = pathToFileURL(join(folder, 'site')).href
    page.on('pageerror', (error) => troubles.push(error.message))
    page.on('console', (message) => troubles.push(message.text()))
    page.on('dialog', (dialog) => troubles.push(dialog.type()))
    page.on('request', (request) => request.url().startsWith(site) || troubles.push(request.url()))
    await page.goto(`${site}/${path}`)
    return page
  }
  const press = async (page: Page, ...labels: readonly string[]): Promise<void> => {
    for (const name of labels) await page.getByRole('button', { name }).first().click()
  }
  const playToEnd = async (page: Page): Promise<string> => {
    while (await page.getByRole('button', { name: 'Next step' }).isEnabled()) await press(page, 'Next step')
    return page.locator('.scene').innerText()
  }
  const search = async (page: Page, query: string): Promise<void> => {
    await page.getByRole('searchbox').fill(query)
    await page.keyboard.press('Enter')
    await page.locator('#results li').first().waitFor()
  }
  const openOwnPart = async (): Promise<Page> => {
    const page = await open('en/search.html?q=zebra')
    await page.locator('#results a').click()
    await page.locator('.menu').waitFor()
    return page
  }

  it('plays seven nodes: only four act, but with a quorum of three both sides act', async () => {
    const page = await openOwnPart()
    const cut = ['Cut the network', 'between controller3 and controller4']
    await press(page, ...cut)
    expect(await playToEnd(page)).toMatch(/Goal:.*3\/7 votes\s+NO quorum.*cut.*4\/7 votes\s+quorum.*VIP/s)
    await press(page, 'Quorum: 4')
    await page.keyboard.press('Escape')
    expect(await page.locator('.menu > div').count()).toBe(0)
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: '3', exact: true }).click()
    expect(await playToEnd(page)).toMatch(/Reached:.*2 CONTROLLERS HOLD THE VIP/s)
    expect((await page.locator('.goal').boundingBox())?.y).toBeGreaterThan(0)
    expect(await page.locator(':focus').innerText()).toContain('Next step')
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
  })

  it('without scripts shows each variant below its name, and says that a topic is optional', async () => {
    const page = await open(relative(pathToFileURL(join(folder, 'site')).href, (await openOwnPart()).url()), {
      javaScriptEnabled: false
    })
    expect(await page.locator('main').innerText()).toMatch(
      /Optional\..*With crmsh:\s+First way\.\s+With pcs:\s+Second way/s
    )
  })

  it('keeps the chosen variant for the next visit', async () => {
    const page = await openOwnPart()
    await press(page, 'pcs')
    await page.reload()
    expect((await page.locator('.variants').innerText()).match(/\w+ way/g)).toEqual(['Second way'])
  })

  it('finds a word from the first page, and Chinese without spaces', async () => {
    const page = await open('index.html')
    await search(page, 'gcache')
    expect(await page.locator('#results').innerText()).toMatch(/^gcache\s+Glossary.*Galera: one database/s)
    const chinese = await open('zh-CN/index.html')
    await search(chinese, '法定票数')
    expect(await chinese.locator('#results a').first().innerText()).toContain('法定票数')
  })

  it('shows markup from a lesson as text in the results of a search', async () => {
    const page = await open(`en/search.html?q=${encodeURIComponent(`zebra ${markup}`)}`)
    expect(await page.locator('#results').innerText()).toContain(`Zebra ${markup}`)
    expect(await page.locator('img').count()).toBe(0)
  })

  it('copies a block with its lines, and keeps the place in the other language', async () => {
    const page = await open('en/galera.lesson.configure.html#block-3', {
      permissions: ['clipboard-read', 'clipboard-write']
    })
    await page.locator('#block-3 button').click()
    await page.getByText('Copied').waitFor()
    expect(await page.evaluate('navigator.clipboard.readText()')).toMatch(
      /^cat > .*\n\[mysqld\]\nbind-address = ____\n.*CONF$/s
    )
    await page.locator('[hreflang]').click()
    await page.waitForURL(/zh-CN\/galera.lesson.configure.html#block-3$/)
  })

  it('without scripts has its contents, and diagrams that can be read', async () => {
    const page = await open('en/galera.lesson.html', { javaScriptEnabled: false })
    await press(page, 'Contents')
    await page.locator('#contents').getByText('Configure all three nodes').click()
    const size = await page
      .locator('.diagram')
      .first()
      .evaluate((diagram) => diagram.ownerDocument.defaultView?.getComputedStyle(diagram).fontSize)
    expect(Number.parseFloat(size ?? '')).toBeGreaterThan(11)
  })
})

describe('the page of a desk in a browser', needs('chromium'), () => {
  it('keeps the 60 columns of the UI in a narrowed window, and gets its font back in a wide window', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-desk-'))
    await bundlePage(folder.path)
    await using browser = await chromium.launch({ executablePath: browserProgram ?? '' })
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
    await page.route('**/', (route) => route.fulfill({ contentType: 'text/html', body: renderPage(en, 'en') }))
    await page.route('**/main.*', (route) =>
      route.fulfill({ path: join(folder.path, basename(route.request().url())) })
    )
    await page.route('**/login', (route) => route.fulfill({ json: { name: 'ada', hasFiles: true } }))
    let columns = 0
    await page.routeWebSocket(/terminal/, (socket) =>
      socket.onMessage((notice) => {
        columns = JSON.parse(String(notice)).resize[0]
      })
    )
    await page.goto('https://desk.invalid/')
    const patiently = { timeout: 10_000 }
    await vi.waitFor(() => expect(columns).toBeGreaterThan(120), patiently)
    const wide = columns
    await page.setViewportSize({ width: 390, height: 800 })
    await vi.waitFor(() => expect(columns).toSatisfy((count: number) => count >= 60 && count < 80), patiently)
    await page.setViewportSize({ width: 1280, height: 800 })
    await vi.waitFor(() => expect(columns).toBe(wide), patiently)
  })
})
