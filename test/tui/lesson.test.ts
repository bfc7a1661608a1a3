import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { listBlocks } from '../../src/course/lesson/blocks.ts'
import { key, Window, type WindowOptions } from './window.ts'

const longLine = `listen = ${'10.77.0.11,'.repeat(9)}end`
const filler = 'More.\n\n'.repeat(30)
const lesson = `# Quorum

A **majority** is more than half.

## Look around {#look}

\`\`\`sh controller2 controller3
install [?secret?] --to [?there?] now
\`\`\`

\`\`\`sh controller3
bootstrap
\`\`\`

\`\`\`sh
demote
\`\`\`

\`\`\`file
${longLine}
\tend
\`\`\`

\`\`\`sh controller1
install [?secret?] --to [?there?] now
server controller2 check [?backup?]
server controller3 check [?backup?]
\`\`\`

## Serve the others {#serve}

${filler}Only a majority serves.

${filler}The end.
`

const courses = 'test/fixtures/courses'
const folder = mkdtempSync(join(tmpdir(), 'quorate-lesson-'))
cpSync(join(courses, 'screens'), folder, { recursive: true })
writeFileSync(join(folder, '01-quorum', 'lesson.en.md'), lesson)
afterAll(() => rmSync(folder, { recursive: true }))

/** The lab at the page with the blocks. Its shells show a prompt at once. */
const open = async (options: WindowOptions = {}) => {
  const size = { columns: 80, rows: 24 }
  const window = await Window.open({ lab: 'quorum', course: relative(courses, folder), size, ...options })
  const { machines } = window
  const openShell = machines.openShell.bind(machines)
  machines.openShell = async (node) => {
    const shell = await openShell(node)
    const onOutput = shell.onOutput.bind(shell)
    return Object.assign(shell, {
      onOutput: (listener: (chunk: Buffer) => void) => {
        onOutput(listener)
        listener(Buffer.from('\u001b[?2004h# '))
      }
    })
  }
  await window.shows('more than half')
  window.press(key.right)
  await window.shows('install ____')
  const received = (node: string): string | undefined =>
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the marks around a paste
    machines.shells.find((shell) => shell.node === node)?.received.replace(/\u001b\[20[01]~/g, '')
  return { window, received }
}

const runOf = (index: number) => ({ at: 1, lab: 'quorum', block: listBlocks(lesson, {})[index]?.id })
const failure = { command: 'install a', errorOutput: ['refused'] }

describe('a block of the lesson', () => {
  it('is marked where it has failed, and is typed there again without a question', async () => {
    const { window, received } = await open()
    window.machines.commandLog.set({ controller2: [runOf(0)], controller3: [{ ...runOf(0), failure }] })
    await window.shows('controller2, controller3 ✖ failed on 3 ─')
    window.press('t', 'a', key.enter, 'b', key.enter)
    await window.waitFor(() => received('controller3') === 'install a --to b now')
  })

  it('is reached with one key from a check that lacks it, and is then typed on that controller', async () => {
    const { window, received } = await open({ size: { columns: 120, rows: 36 } })
    const block = { id: runOf(0).block ?? '', page: 2 }
    const missing = { source: 'missing-block', task: 'look', block, place: '', lines: [], facts: [] } as const
    window.machines.more = { findings: [{ ...missing, ranOn: ['controller2'], nodes: ['controller3'] }] }
    window.machines.outcomes = new Proxy({}, { get: () => 'fail' })
    window.press(key.right)
    await window.shows('why is it red?')
    window.press(key.enter)
    await window.shows('was run on controller2, but not on controller3', 'c go to that block')
    window.press('c')
    await window.shows('controller2, controller3 ←')
    window.press('t', 'a', key.enter, 'b', key.enter)
    await window.waitFor(() => received('controller3') === 'install a --to b now')
  })

  it('is not typed any more when it was discarded at the prompt', async () => {
    const { window, received } = await open({ size: { columns: 120, rows: 36 } })
    window.press('c', 'c', 't')
    await window.waitFor(() => received('controller3') === 'bootstrap')
    await window.shows('(typed on 3)')
    window.press('\u0003')
    window.machines.shells[0]?.print('^C\r\n\u001b]133;A\u0007# ')
    await window.shows('^C')
    window.press(key.leaveShell)
    await window.shows('── controller3 ← ─')
  })

  it('is no longer typed when the record has lost it, as after a restore', async () => {
    const { window, received } = await open()
    window.press('c', 'c', 't')
    await window.waitFor(() => received('controller3') === 'bootstrap')
    window.press(key.leaveShell)
    await window.shows('(typed on 3)')
    window.machines.commandLog.set({ controller3: [{ ...runOf(1), failure }] })
    await window.shows('failed on 3')
    window.machines.commandLog.set({ controller3: [] })
    await window.shows('── controller3 ← ─')
  })

  it('is typed only when each gap has an answer, and offers the answers on the next controller', async () => {
    const { window, received } = await open()
    window.press('T', key.enter, ' ', key.enter)
    await window.shows('The gap is still empty', 'install ____ --to ____ now')
    expect(window.machines.shells).toEqual([])
    window.press('\u007f', 'q1', key.enter)
    await window.shows('gap 2 of 2 for controller2')
    window.press('\u001b[200~/srv\n\u001b[201~')
    await window.shows('› install q1 --to /srv')
    window.press(key.enter)
    await window.waitFor(() => received('controller2') === 'install q1 --to /srv now')
    await window.shows('Ctrl-], then T types it on controller3')
    window.press(key.leaveShell, 'T', key.enter, '/opt', key.enter)
    await window.waitFor(() => received('controller3') === 'install q1 --to /opt now')
  })

  it('offers the answer that the same line has got, in another block or in this one', async () => {
    const { window, received } = await open()
    window.press('T', 'a', key.enter, 'b', key.enter)
    await window.waitFor(() => received('controller2') === 'install a --to b now')
    window.press(key.leaveShell, 'c', 'c', 'c', 'c', 't', key.enter, key.enter, 'x', key.enter)
    await window.shows('gap 4 of 4', '› server controller3 check x')
    window.press(key.enter)
    await window.waitFor(() => /install a --to b now\s.*check x\s.*check x/.test(received('controller1') ?? ''))
  })

  it('is not left without a warning while one of its controllers is missing', async () => {
    const { window, received } = await open()
    window.press('T', 'a', key.enter, 'b', key.enter)
    await window.waitFor(() => received('controller2') === 'install a --to b now')
    window.press(key.leaveShell, 't')
    await window.shows('already typed on controller2', /again,\s+T\s+types\s+it\s+on\s+controller3/)
    window.press('c')
    await window.shows('was not typed on controller3')
  })

  it('goes to no other controller than the named one, and a second time only after another t', async () => {
    const { window, received } = await open()
    window.press('c', 'c', 'T')
    await window.waitFor(() => received('controller3') === 'bootstrap')
    window.press(key.enter, key.leaveShell, 'c', 'C', 'T')
    await window.shows('typed wherever the lesson says')
    window.press('t')
    await window.shows('already typed on controller3')
    expect(window.machines.shells).toMatchObject([{ node: 'controller3' }])
    expect(received('controller3')).toBe('bootstrap\r')
    window.press('t')
    await window.waitFor(() => received('controller3') === 'bootstrap\rbootstrap')
  })

  it('asks for a controller where the lesson names none, and is not joined to a block that has not run', async () => {
    const { window, received } = await open()
    window.press('c', 'c', 'c', 't', key.enter)
    await window.shows('On which controller?')
    window.press('3')
    await window.waitFor(() => received('controller3') === 'demote')
    window.press(key.leaveShell, 'C', 't')
    await window.shows('has a command that has not run')
    expect(received('controller3')).toBe('demote')
  })

  it('is copied as it was written, although the screen cuts it', async () => {
    const { window } = await open()
    const text = `${longLine}\n\tend`
    window.press('c', 'c', 'c', 'c', 'y')
    await window.shows(/^listen = .*↩$/m, 'Sent to the clipboard')
    expect(window.screen.raw).toContain(`\u001b]52;c;${Buffer.from(text).toString('base64')}\u0007`)
    window.press('Y')
    await window.shows('Select the text with the mouse')
    expect(window.screen.raw).toContain(text)
    window.press(key.enter)
    await window.shows('page 2/3')
  })

  it('is not pasted with a gap without a warning', async () => {
    const { window } = await open()
    window.press('1\u001b[200~install ____\u001b[201~')
    await window.shows('Paste 1 line', 'still has a gap')
  })
})

describe('the search', () => {
  it('shows the definition first, goes to a place on another page, and comes back', async () => {
    const { window } = await open()
    window.press('/majority')
    await window.shows(/› page 1 +A majority is more/, 'Defined in quorum, page 1')
    window.press(key.down, key.enter)
    await window.shows('page 3/3', 'Only a majority serves.')
    window.press('q')
    await window.shows('page 2/3', 'install ____')
  })

  it('does not find the answer to a gap', async () => {
    const { window } = await open()
    window.press('/secret')
    await window.shows('/secret', 'does not have this text')
  })
})

it('a task whose checks pass is shown as passed, although its page was not read', async () => {
  const { window } = await open({ size: { columns: 120, rows: 36 } })
  await window.shows('○ Debian')
  window.machines.outcomes = { debian: 'pass', bound: 'pass', memory: 'pass', running: 'pass', port: 'pass' }
  await window.shows('✔▸Look around', '✔ Serve the others')
  window.press('w')
  await window.shows('Still to do', '○ 1 question (a)')
  expect(window.screen.text).not.toContain('○ Serve the others')
})
