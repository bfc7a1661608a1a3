// `npm run captures [-- PART…]` makes the pictures and the sample submissions of README and docs. It runs the real
// program on testbeds of its own, and draws what the terminal shows.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { preventDeadlockAtExit } from '../../src/base/own-process/garbage.ts'
import { rootFolder } from '../../src/base/root.ts'
import { loadMessages } from '../../src/i18n/locale.ts'
import { locales } from '../../src/i18n/messages.ts'
import { makeToolEnvironment, programFile, runProgram } from './program.ts'
import { drawFrame, drawMovingSvg, drawSvg } from './svg.ts'
import { openTerminal } from './terminal.ts'

preventDeadlockAtExit()

const folder = join(rootFolder, 'docs', 'captures')
const size = { columns: 120, rows: 36 }
/** The script waits this many milliseconds for each screen. */
const limit = 180_000
const home = 'captures-home'
const environment = makeToolEnvironment(home, { NO_COLOR: undefined, COLORFGBG: '15;0' })

const quorate = (...argv: readonly string[]): Promise<void> => runProgram(environment, ...argv)

/** @param seed gives the same values in every run */
const withLab = async (seed: string, use: () => Promise<void>): Promise<void> => {
  await quorate('up', '--seed', seed)
  try {
    await use()
  } finally {
    await quorate('destroy')
    // The next testbed has to begin without progress.
    rmSync(join(rootFolder, '.cache', home), { recursive: true, force: true })
  }
}

/** These commands install memcached, and make it listen on the management address, as the lesson asks. */
const install = 'apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq memcached'
const listen = 'sed -i "/^-l ::1/d; s/^-l .*/-l $(hostname)/" /etc/memcached.conf && systemctl restart memcached'

/** Captures a drill in which one broker has an alarm, with a first look at the alarm. */
const captureDrill = async (): Promise<void> => {
  await quorate('solve', 'rabbitmq')
  await quorate('drill', 'stuck-messages', '--seed', 'b')
  for (const locale of locales) {
    const terminal = openTerminal([programFile, 'drill', '--lang', locale], size, environment)
    await terminal.until((screen) => screen.includes('xxx'), limit)
    terminal.press('1')
    await terminal.until((screen) => screen.includes('controller1:~#'), limit)
    terminal.press('rabbitmq-diagnostics -q alarms\r')
    await terminal.until(
      (screen) => /disk space alarm[^$]*controller1:~#/i.test(screen) && screen.includes('$.'),
      limit
    )
    writeFileSync(join(folder, `drill.${locale}.svg`), drawSvg(terminal.buffer, size))
    terminal.kill('SIGTERM')
    await terminal.ended
  }
}

/** Plays the recording of a real drill, and keeps two frames a second. */
const captureReplay = async (): Promise<void> => {
  const window = { columns: 100, rows: 24 }
  const seconds = 0.5
  for (const locale of locales) {
    const replay = ['drill', 'replay', 'docs/captures/replay.json', '--lang', locale]
    const terminal = openTerminal([programFile, ...replay], window, environment)
    await terminal.until((screen) => screen.trim() !== '', limit)
    const frames: (readonly string[])[] = []
    const timer = setInterval(() => frames.push(drawFrame(terminal.buffer, window)), seconds * 1000)
    await terminal.ended
    clearInterval(timer)
    // The result stays for five seconds.
    const last = Array.from({ length: 5 / seconds }, () => drawFrame(terminal.buffer, window))
    writeFileSync(join(folder, `replay.${locale}.svg`), drawMovingSvg([...frames, ...last], seconds, window))
  }
}

/** Cuts the holder of the VIP off, and keeps each step of the failover as a frame. */
const captureFailover = async (): Promise<void> => {
  await quorate('goto', 'keystone')
  const window = { columns: 100, rows: 28 }
  for (const locale of locales) {
    const { faults: words, picture } = await loadMessages(locale)
    const terminal = openTerminal([programFile, 'haproxy', '--lang', locale], window, environment)
    const shows = (text: string): Promise<void> => terminal.until((screen) => screen.includes(text), limit)
    await shows('HAProxy')
    terminal.press('F')
    await shows(words.prompts.idle)
    terminal.press('\r')
    const holderEntry = words.victim({ node: '', holdsVip: true, isWriter: false })
    await shows(holderEntry)
    const readRows = (): readonly string[] => terminal.text().split('\n')
    const entries = readRows().filter((row) => /^[ ›] controller\d/.test(row))
    terminal.press(...Array<string>(entries.findIndex((row) => row.includes(holderEntry))).fill('j'), '\r')
    await shows(words.prompts.faulty)
    // The title counts the steps, and a step has its last frame when the next step begins.
    const frames = new Map<string, readonly string[]>()
    const keepFrame = (): void => void frames.set(readRows()[0] ?? '', drawFrame(terminal.buffer, window))
    const timer = setInterval(keepFrame, 100)
    await shows(picture.users.unserved)
    await shows(words.states.databasesReady)
    clearInterval(timer)
    keepFrame()
    writeFileSync(join(folder, `failover.${locale}.svg`), drawMovingSvg([...frames.values()], 2.5, window))
    terminal.press('q')
    await terminal.until((screen) => !screen.includes(words.title), limit)
    terminal.kill('SIGTERM')
    await terminal.ended
  }
}

/** Makes the submissions for the first gradebook of the docs, each on its own testbed. */
const makeSamples = async (): Promise<void> => {
  const samples = join(rootFolder, 'docs', 'samples', 'submissions')
  rmSync(samples, { recursive: true, force: true })
  mkdirSync(samples, { recursive: true })
  for (const [student, work] of Object.entries({ s1: `${install} && ${listen}`, s2: install })) {
    await withLab(student, async () => {
      await quorate('exec', 'all', '--', 'bash', '-c', work)
      await quorate('submit', 'memcached', '--student', student, '--out', join(samples, `${student}.quorate`))
    })
  }
}

/** Captures a lab with a failed check, and the details of that check. */
const captureLab = async (): Promise<void> => {
  await quorate('goto', 'memcached')
  await quorate('exec', 'all', '--', 'bash', '-c', install)
  await quorate('exec', 'all', '--', 'bash', '-c', listen)
  // A check is red only if it has passed before, or if the UI has seen the work on it.
  await quorate('check', 'memcached')
  const breakIt = "sed -i 's/^-l .*/-l 127.0.0.1/' /etc/memcached.conf && systemctl restart memcached"
  await quorate('exec', 'controller2', '--', 'bash', '-c', breakIt)
  for (const locale of locales) {
    const terminal = openTerminal([programFile, 'memcached', '--lang', locale], size, environment)
    const capture = (name: string): void =>
      writeFileSync(join(folder, `${name}.${locale}.svg`), drawSvg(terminal.buffer, size))
    const shows = (text: string): Promise<void> => terminal.until((screen) => screen.includes(text), limit)
    const { looking } = (await loadMessages(locale)).tui.lab
    const isJudged = (screen: string): boolean =>
      screen.includes('✖') && screen.includes('✔') && !screen.includes(looking)
    /** After a start, the cluster warns until the clocks are synchronized. */
    const isHealthy = (screen: string): boolean => !screen.includes(' ! ')
    const showsPage = (page: RegExp): Promise<void> =>
      terminal.until((screen) => page.test(screen.split('\n')[0] ?? ''), limit)
    await showsPage(/\/6 /)
    // The lab opens where it was left in the other language.
    terminal.press('p', 'p')
    await showsPage(/ 1\/6 /)
    // The first task was done without the UI, so it looks done only after its page was read.
    terminal.press('n', 'G')
    await terminal.until((screen) => /[│┃] ✔[ ▸]/.test(screen), limit)
    terminal.press('n', '2')
    await shows('controller2:~#')
    terminal.press("ss -Hltn 'sport = :11211'\r")
    await shows('LISTEN')
    terminal.press('\u001d')
    // The points in the header fall only when the failure is in the journal.
    await showsPage(/ 6\/32 /)
    await terminal.until((screen) => isJudged(screen) && isHealthy(screen) && !screen.includes('Ctrl-]'), limit)
    capture('lab')
    terminal.press('\r')
    // A frame may arrive in pieces, and the row of keys comes last.
    await terminal.until((screen) => screen.includes('| -l 127.0.0.1') && /(^| {2})h .*\? /m.test(screen), limit)
    capture('check')
    terminal.kill('SIGTERM')
    await terminal.ended
  }
}

const parts: Readonly<Record<string, () => Promise<void>>> = {
  replay: captureReplay,
  failover: () => withLab('captures', captureFailover),
  lab: () => withLab('captures', captureLab),
  drill: () => withLab('captures', captureDrill),
  samples: makeSamples
}
const asked = process.argv.slice(2)
if (asked.some((name) => !(name in parts))) {
  console.error(`The parts are: ${Object.keys(parts).join(', ')}.`)
  process.exit(2)
}
for (const [name, make] of Object.entries(parts)) if (asked.length === 0 || asked.includes(name)) await make()
