import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { execaSync } from 'execa'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { startPiped } from '../../../src/base/programs/piped.ts'
import { parseScreen, type ScreenWatch, watchScreen } from '../../../src/class/room/screen.ts'
import { tellTerminals } from '../../../src/class/seats/briefing.ts'
import { openChannelOver } from '../../../src/engines/channel.ts'
import type { Channel } from '../../../src/engines/engine.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { ScreenCopy } from '../../../src/tui/class/screen-copy.ts'
import { openWatchView } from '../../../src/tui/class/watch-view.ts'
import { folderWith } from '../../support/folder.ts'
import { needsLinux } from '../../support/programs.ts'
import { colorful, openLocalShell, plain, shows, textOf, type } from '../../tui/shell/pty.ts'
import { Screen } from '../../tui/window.ts'

const messages = await loadMessages('en')
const notices = messages.class.watch.notices('Ms #[Li]')
const ctrlG = '\u0007'
const patiently = { timeout: 30_000 }

const scriptFolder = resolve('src/class/seats')

/** The tmux of a desk on this machine, with its learner in a window of 80x24. */
const openDesk = async (change = (settings: string): string => settings) => {
  const settings = readFileSync('src/class/seats/session.tmux.conf', 'utf8').replace(/^run-shell.*/m, '')
  const folder = folderWith({ 'tmux.conf': change(settings) })
  const env = { TMUX_TMPDIR: folder }
  const tmux = (...args: string[]) => execaSync('tmux', ['-L', 'quorate', ...args], { env, reject: false })
  const session = [
    '-f',
    join(folder, 'tmux.conf'),
    'new',
    '-s',
    'desk',
    '-c',
    folder,
    'PS1=desk: HISTFILE= bash --norc'
  ]
  const { shell: learner } = openLocalShell({ command: ['tmux', '-u', '-L', 'quorate', ...session], environment: env })
  onTestFinished(() => void tmux('kill-server'))
  await shows(learner, 'desk:')
  const connect = (): Channel => {
    const channel = openChannelOver(startPiped('sh', [], env))
    onTestFinished(channel[Symbol.dispose])
    return channel
  }
  /** Runs a command as the learner, and waits for its end. Keys that came before it have arrived by then. */
  const run = async (command: string): Promise<void> => {
    type(learner, `\r${command}; echo end$((6 * 7))\r`)
    await shows(learner, 'end42')
  }
  const watch = watchScreen(connect(), notices, { typedFile: join(folder, 'typed'), scriptFolder })
  return { folder, learner, tmux, connect, run, watch }
}

const openView = (watch: ScreenWatch, size = { columns: 80, rows: 24 }) => {
  const [screen, stop] = [new Screen(size), new AbortController()]
  const options = { watch, student: 'ada', messages, paint: createPaint(true, true), signal: stop.signal }
  const closed = openWatchView(options, screen)
  onTestFinished(() => {
    stop.abort()
    return closed.then(() => undefined)
  })
  const see = (text: string) => vi.waitFor(() => expect(screen.text).toContain(text), patiently)
  return { screen, closed, see, press: (keys: string) => screen.keys.write(keys) }
}

describe('a watched learner', needsLinux('tmux'), () => {
  it('sees who watches until the watcher leaves, and keeps the size of the screen', async () => {
    const { learner, watch, run, tmux } = await openDesk()
    type(learner, 'echo before $(stty size)\r')
    await shows(learner, 'before 23 80')
    const view = openView(watch, { columns: 60, rows: 10 })
    await shows(learner, 'Ms #[Li] is watching')
    await run('seq 15; echo 高可用 $(stty size)')
    await view.see('高可用 23 80')
    expect(tmux('list-clients').stdout.split('\n')).toHaveLength(1)
    view.press('\u001b[A\u001b[A\u001b[A')
    await view.see('before 23 80')
    view.press('q')
    expect(await view.closed).toBe(true)
    await vi.waitFor(() => expect(textOf(learner)).not.toContain('is watching'), patiently)
  })

  it('gets keys only between the key that agrees and the key that ends it', async () => {
    const { folder, learner, watch, run } = await openDesk()
    const view = openView(watch)
    await view.see('desk:')
    view.press('touch unasked\r')
    // The desk refuses them, too, and a key of the learner agrees to nothing in advance.
    type(learner, ctrlG)
    await watch.type(Buffer.from('touch forced\r'))
    view.press(ctrlG)
    await shows(learner, 'Ctrl-G lets them type')
    await watch.type(Buffer.from('touch early\r'))
    expect(existsSync(join(folder, 'typed'))).toBe(false)
    type(learner, ctrlG)
    await view.see('You are typing')
    view.press('echo 好$((1 + 1)); touch allowed\r')
    await shows(learner, '好2')
    type(learner, ctrlG)
    await view.see('has ended your typing')
    view.press('quorate; touch late\r')
    await watch.type(Buffer.from('touch late\r'))
    await run('true')
    const files = ['unasked', 'forced', 'early', 'allowed', 'late'].filter((name) => existsSync(join(folder, name)))
    expect(files).toEqual(['allowed'])
    await expect.poll(() => existsSync(join(folder, 'typed')), patiently).toBe(true)
    view.press(ctrlG)
    await view.see('read-only')
  })

  it('has one watcher at a time, and the next one needs a new consent', async () => {
    const { learner, watch, connect, tmux } = await openDesk()
    const second = watchScreen(connect(), messages.class.watch.notices('Mr Wu'), { scriptFolder })
    await watch.read()
    await watch.askToType()
    type(learner, ctrlG)
    await shows(learner, 'can type here')
    expect(await second.read()).toBe('taken')
    // As when the first watcher's connection has been lost for some time.
    tmux('set-environment', '-gh', 'WATCHED_UNTIL', '1')
    await vi.waitFor(() => expect(textOf(learner)).not.toContain('can type here'), patiently)
    expect(await second.read()).toMatchObject({ typing: 'off' })
    await shows(learner, 'Mr Wu is watching')
  })

  it('ends the typing by leaving', async () => {
    const { learner, watch } = await openDesk()
    await watch.read()
    await watch.askToType()
    type(learner, ctrlG)
    await shows(learner, 'can type here')
    learner.close()
    await vi.waitFor(
      async () => expect(await watch.read()).toMatchObject({ isLoggedIn: false, typing: 'off' }),
      patiently
    )
  })

  it('is seen where the wheel has scrolled to', async () => {
    const { watch, run, tmux } = await openDesk()
    await run('seq 1001 1100')
    tmux('copy-mode', '-t', 'desk', ';', 'send-keys', '-t', 'desk', '-X', '-N', '50', 'scroll-up')
    expect(await watch.read()).toMatchObject({ untrustedText: expect.stringContaining('1040') })
  })

  it.each(['emacs', 'vi'])('ends the typing with Ctrl-G after scrolling back, with the keys of %s', async (keys) => {
    const { learner, watch, tmux } = await openDesk()
    tmux('set', '-g', 'mode-keys', keys)
    const typing = (state: string) =>
      vi.waitFor(async () => expect(await watch.read()).toMatchObject({ typing: state }), patiently)
    await watch.read()
    await watch.askToType()
    type(learner, ctrlG)
    await typing('allowed')
    tmux('copy-mode', '-t', 'desk')
    type(learner, ctrlG)
    await typing('off')
  })

  it('has no key of tmux but Ctrl-G on the desk of an exam', async () => {
    const ofExam = readFileSync('src/class/seats/session.exam.tmux.conf', 'utf8')
    const { tmux } = await openDesk((settings) => ofExam.replace(/^source-file.*/m, () => settings))
    const keys = String(tmux('list-keys').stdout).split('\n')
    expect(keys.map((line) => line.split(/ +/)[3])).toEqual(['C-g', 'C-g', 'C-g'])
  })

  it('is not shown where the screen has no row for the notice', async () => {
    const { watch, tmux } = await openDesk(() => 'set -g status off')
    expect(await watch.read()).toBe('absent')
    tmux('kill-server')
    expect(await watch.read()).toBe('absent')
  })
})

describe('a desk', () => {
  const head = 'shown 80 23 0 0 1 0 1'
  const sequences = [
    '\u001b]52;c;cm0gLXJmCg==\u0007',
    '\u001b]0;title\u0007\u001b[21t',
    '\u001b]8;;file:///etc\u001b\\',
    '\u001bP$q"p\u001b\\',
    '\u001b[6n\u001b[c\u0005',
    '\u001b[?1049l\u001b[?1000h\u001bc',
    '\u009b5i\u009d0;x\u009c',
    '\u001b[999999999b',
    '\u202e\u0007\r\b'
  ]

  it("sends nothing but text and colours to the watcher's terminal", async () => {
    const copy = new ScreenCopy()
    const parts = fc.oneof(fc.constantFrom(...sequences, '\u001b[31m', '\u001b]', '\n'), fc.string({ unit: 'binary' }))
    await fc.assert(
      fc.property(fc.array(parts), async (texts) => {
        const screen = parseScreen(`${head} off\n${texts.join('')}`)
        if (typeof screen === 'string') throw new Error(screen)
        await copy.load(screen)
        const rows = copy.rowsIn({ columns: 80, rows: 23, left: 0, top: 0 }, colorful)
        expect(plain(rows.join(''))).not.toMatch(/[\p{Cc}\p{Cf}]/u)
      })
    )
  })

  it("gets no answer from the watcher's terminal, and cannot take its keyboard", async () => {
    const scripts: string[] = []
    const ask: Channel['ask'] = async (script) => {
      scripts.push(script.split('\n').find((line) => line.startsWith('set --')) ?? '')
      return { kind: 'output', text: `${head} allowed\n${sequences.join('')}\nstill text` }
    }
    const view = openView(watchScreen({ ask }, notices, { scriptFolder }))
    await view.see('still text')
    view.press('my password')
    view.press('q')
    await view.closed
    expect(scripts.filter((call) => !/'(show|leave)'/.test(call))).toEqual([])
    const ownSequences = /^\[(\?25[hl]|\?1049[hl]|[\d;]*[Hm]|2K)/
    expect(view.screen.raw.split('\u001b').filter((rest) => rest !== '' && !ownSequences.test(rest))).toEqual([])
    expect(view.screen.raw.split('\u001b[?1049l')).toHaveLength(2)
  })

  it('cannot fill the memory with the size of its screen', () => {
    expect(parseScreen('shown 99999999 99999999 0 0 1 0 1 off\n')).toMatchObject({ columns: 500, rows: 200 })
    expect(parseScreen('shown -1 x 0 0 1 0 1 off\n')).toBe('absent')
  })
})

// The script writes to all terminals that it finds, so the test gives it only those of its own tmux.
describe('a desk with the scripts of another release', needsLinux('tmux'), () => {
  it.each([{}, { 'session.watch.sh': 'echo taken' }])('is not watched: %j', async (files) => {
    const { connect } = await openDesk()
    expect(await watchScreen(connect(), notices, { scriptFolder: folderWith(files) }).read()).toBe('outdated')
  })

  it('gets no message, and the instructor is told to update it', async () => {
    const run = async (script: string) =>
      execaSync('sh', ['-ec', script.replaceAll('/opt/quorate/current', folderWith({}))]).stdout
    await expect(tellTerminals({ run }, 'five minutes')).rejects.toThrow('class-desk-outdated')
  })
})

describe('a message to a learner', needsLinux('tmux'), () => {
  const tell = async ({ tmux, folder, connect }: Awaited<ReturnType<typeof openDesk>>, text: string) => {
    const terminals = tmux('list-clients', '-F', '#{client_tty} #{pane_tty}').stdout
    const script = readFileSync(join(scriptFolder, 'session.tell.sh'), 'utf8').split('/dev/pts/[0-9]*')
    expect(script).toHaveLength(2)
    writeFileSync(join(folder, 'text'), text)
    await connect().ask(`set -e -- ${folder}/ui; exec <${folder}/text\n${script.join(terminals)}`, {
      milliseconds: 30_000,
      bytes: 1000
    })
  }

  it('appears once in a shell', async () => {
    const desk = await openDesk()
    await tell(desk, 'five minutes')
    await desk.run('true')
    expect(textOf(desk.learner).split('five minutes')).toHaveLength(2)
  })

  it('appears in the last row while a program has the full screen', async () => {
    const desk = await openDesk()
    await desk.run("printf '\\033[?1049h'")
    await tell(desk, '100% #[hidden] #(true) over;')
    await shows(desk.learner, /^ 100% #\[hidden\] #\(true\) over;$/m)
    expect(desk.tmux('capture-pane', '-p', '-t', 'desk').stdout).not.toContain('over')
  })
})
