import type { EventEmitter } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough, Writable } from 'node:stream'
import type { ReadStream, WriteStream } from 'node:tty'
import { fileURLToPath } from 'node:url'
import xterm from '@xterm/headless'
import { onTestFinished, vi } from 'vitest'
import type { QuorateError } from '../../src/base/errors.ts'
import type { Job, Report } from '../../src/base/job.ts'
import { copyToClipboard } from '../../src/base/programs/clipboard.ts'
import { loadMessages } from '../../src/i18n/locale.ts'
import type { Locale } from '../../src/i18n/messages.ts'
import type { SnapshotAct } from '../../src/progress/snapshots/snapshot-names.ts'
import { type Home, locateHome } from '../../src/progress/store/home.ts'
import { writeLearner } from '../../src/progress/store/learner.ts'
import { readPlaces } from '../../src/progress/store/places.ts'
import { openStudy } from '../../src/progress/study/study.ts'
import { createPaint, type PaintOptions } from '../../src/render/terminal/paint.ts'
import type { TestbedConnection } from '../../src/testbed/connection/connection.ts'
import type { TestbedNotice } from '../../src/testbed/machines/notices.ts'
import type { Survey } from '../../src/testbed/machines/setup-plan.ts'
import { planChange } from '../../src/testbed/rollback/plan.ts'
import type { Size } from '../../src/tui/frame/layout.ts'
import type { ChallengeAccess, DrillAccess, HandInAccess, UiStart } from '../../src/tui/frame/ui.ts'
import { openUi, type UiTerminal } from '../../src/tui/open.tsx'
import { createBackgroundWork } from '../../src/tui/work/background-work.ts'
import { PreparedMachines } from './prepared.ts'

const folderOf = (course: string): string =>
  fileURLToPath(new URL(course === 'shipped' ? '../../labs' : `../fixtures/courses/${course}`, import.meta.url))

/** Longer than the pause between two runs of the checks, and shorter than what a test may take. */
const timeout = { timeout: 20_000, interval: 10 }

/** A terminal as a program sees it from inside: keys come in, and what is written shows on a screen that can be read. */
export class Screen {
  readonly #emulator: xterm.Terminal
  readonly keys = new PassThrough()
  readonly stdin: ReadStream
  readonly stdout: WriteStream
  isRaw = false
  /** Whether the terminal showed no keys itself when something was drawn first. */
  wasRawAtFirst: boolean | undefined
  /** How often the content moved up: it does when more is drawn than there is room for. */
  scrolled = 0
  written = 0
  /** All that was written, as it came. */
  raw = ''

  constructor({ columns, rows }: Size) {
    this.#emulator = new xterm.Terminal({ cols: columns, rows, allowProposedApi: true, convertEol: true })
    this.#emulator.onScroll(() => {
      this.scrolled += 1
    })
    const emulator = this.#emulator
    const output = new Writable({
      write: (chunk: Buffer, _encoding, done) => {
        this.wasRawAtFirst ??= this.isRaw
        this.written += chunk.length
        this.raw += chunk.toString()
        emulator.write(chunk)
        // A terminal takes what is written at once.
        done()
      }
    })
    this.stdout = Object.assign(output, {
      isTTY: true,
      columns,
      rows,
      getColorDepth: () => 8
    }) as unknown as WriteStream
    this.stdin = Object.assign(this.keys, {
      isTTY: true,
      ref: () => this.stdin,
      unref: () => undefined,
      setRawMode: (isRaw: boolean) => {
        this.isRaw = isRaw
        return this.stdin
      }
    }) as unknown as ReadStream
  }

  /** Pending output is drawn first: later it would be drawn larger than the window. */
  async resize({ columns, rows }: Size): Promise<void> {
    await new Promise<void>((resolve) => this.#emulator.write('', resolve))
    this.#emulator.resize(columns, rows)
    Object.assign(this.stdout, { columns, rows })
    ;(this.stdout as unknown as EventEmitter).emit('resize')
  }

  get rows(): string[] {
    const { active } = this.#emulator.buffer
    // Cells that a smaller window no longer has stay in memory for a while.
    return Array.from({ length: this.#emulator.rows }, (_, row) =>
      (active.getLine(active.baseY + row)?.translateToString(true, 0, this.#emulator.cols) ?? '').trimEnd()
    )
  }

  get text(): string {
    return this.rows.join('\n')
  }

  /** Whether a row went on in the next one: it was wider than the window. */
  get overflows(): boolean {
    const { active } = this.#emulator.buffer
    return Array.from({ length: this.#emulator.rows }, (_, row) => active.getLine(active.baseY + row)).some(
      (line) => line?.isWrapped === true
    )
  }

  get size(): Size {
    return { columns: this.#emulator.cols, rows: this.#emulator.rows }
  }

  /** Rows in which half of a wide character shows, or one that could not be read. */
  get brokenCells(): readonly string[] {
    const { active } = this.#emulator.buffer
    return this.rows.filter((text, row) => {
      const line = active.getLine(active.baseY + row)
      const widths = Array.from({ length: this.#emulator.cols }, (_, cell) => line?.getCell(cell)?.getWidth())
      const isCut = widths.some((width, cell) => (width === 0) !== (widths[cell - 1] === 2))
      return isCut || widths.at(-1) === 2 || text.includes('\ufffd')
    })
  }

  /** The cells of each row that show a character. */
  cellsWith(character: string): number[][] {
    const { active } = this.#emulator.buffer
    return Array.from({ length: this.#emulator.rows }, (_, row) => {
      const line = active.getLine(active.baseY + row)
      return Array.from({ length: this.#emulator.cols }, (_, cell) => cell).filter(
        (cell) => line?.getCell(cell)?.getChars() === character
      )
    })
  }

  get isAlternate(): boolean {
    return this.#emulator.buffer.active.type === 'alternate'
  }

  get cursor(): { x: number; y: number } {
    const { cursorX, cursorY } = this.#emulator.buffer.active
    return { x: cursorX, y: cursorY }
  }

  get isMouseTaken(): boolean {
    return this.#emulator.modes.mouseTrackingMode !== 'none'
  }

  get isCursorHidden(): boolean {
    // Not in the public interface of the emulator, and the only way to ask.
    const { _core } = this.#emulator as unknown as { _core: { coreService: { isCursorHidden: boolean } } }
    return _core.coreService.isCursorHidden
  }
}

export interface WindowOptions {
  readonly size?: Size
  readonly locale?: Locale
  readonly lab?: string
  readonly color?: boolean
  readonly unicode?: boolean
  readonly looks?: PaintOptions
  readonly course?: string
  /** Whether the setup comes first. */
  readonly setup?: UiStart['setup']
  /** Fills the home before the UI opens. */
  readonly prepare?: (home: Home) => Promise<void>
  /** Between two runs of the checks when nothing happens, in milliseconds. */
  readonly pause?: number
  readonly mouse?: boolean
}

/** An open UI. */
export class Window {
  readonly screen: Screen
  readonly home: Home
  readonly machines: PreparedMachines
  readonly exited: ReturnType<typeof openUi>
  readonly interruption: AbortController
  /** Runs before the machines are reached. */
  reach: (report: Report) => Promise<void> = async () => undefined
  /** Why the machines cannot be reached, if they cannot. */
  unreachable: unknown
  /** Continues the program after it was stopped. */
  readonly stopped = Promise.withResolvers<void>()
  /** The actions on snapshots so far. */
  readonly acts: SnapshotAct[] = []
  /** Runs during each of them. */
  actOnSnapshot: (act: SnapshotAct, job: Job) => Promise<void> = async () => undefined
  /** Why the present state cannot be saved before a restore, if it cannot. */
  whyUnsaved: QuorateError | undefined
  handIn: HandInAccess | undefined
  /** The calls of Quorate that blocks for the lab host have made. */
  readonly calls: (readonly string[])[] = []
  isEndForced = false
  readonly #survey = Promise.withResolvers<Survey>()
  /** The survey of the machine. By default it waits for the test's answer. */
  survey: () => Promise<Survey> = () => this.#survey.promise
  readonly answer = this.#survey.resolve
  readonly fail = this.#survey.reject
  /** Runs while the machine is set up. */
  asRoot: (show: (call: string) => void) => Promise<void> = async () => undefined
  setUp: (survey: Survey, job: Job) => Promise<readonly TestbedNotice[] | undefined> = async () => undefined

  /** Runs when a challenge is opened or left. */
  challenges: ChallengeAccess = { open: async () => undefined, leave: async () => undefined }

  /** Runs when a drill is begun or ended. */
  drills: DrillAccess = { begin: async () => undefined, end: () => Promise.reject(new Error('no drill runs')) }

  private constructor(
    screen: Screen,
    home: Home,
    machines: PreparedMachines,
    interruption: AbortController,
    open: (reach: (report: Report) => Promise<TestbedConnection>) => ReturnType<typeof openUi>
  ) {
    this.screen = screen
    this.home = home
    this.machines = machines
    this.interruption = interruption
    this.exited = open(async (report) => {
      await this.reach(report)
      if (this.unreachable !== undefined) throw this.unreachable
      return this.machines
    })
  }

  static async open({
    size = { columns: 120, rows: 36 },
    locale = 'en',
    lab,
    color = false,
    unicode = true,
    looks = {},
    course = 'screens',
    setup,
    prepare = async () => undefined,
    pause = 500,
    mouse = false
  }: WindowOptions = {}): Promise<Window> {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-ui-'))
    const home = locateHome({ QUORATE_HOME: folder })
    const courseFolder = folderOf(course)
    // Choices of questions keep the order of the course for this seed.
    await writeLearner(home, { version: 1, seed: 'seed-2' })
    await prepare(home)
    const [study, places] = await Promise.all([openStudy(home, courseFolder), readPlaces(home)])
    const screen = new Screen(size)
    const interruption = new AbortController()
    const terminal: UiTerminal = {
      stdin: screen.stdin,
      stdout: screen.stdout,
      attachShell: async (open, signal) => {
        const shell = await open({ ...size, term: 'xterm' })
        signal.addEventListener('abort', () => shell.close())
        const forward = (chunk: Buffer): void => shell.write(chunk)
        screen.keys.on('data', forward)
        screen.keys.resume()
        const code = await shell.exited
        screen.keys.off('data', forward)
        screen.keys.pause()
        return code
      },
      stop: () => window.stopped.promise,
      copy: (text, output) => copyToClipboard(text, output, {})
    }
    const messages = await loadMessages(locale)
    const backgroundWork = createBackgroundWork()
    const window = new Window(screen, home, new PreparedMachines(home), interruption, (openMachines) =>
      openUi(
        {
          home,
          courseFolder,
          paint: createPaint(color, unicode, looks),
          start: { study, language: { locale, messages }, lab, setup, places },
          openMachines,
          actOnSnapshot: async (act, job) => {
            window.acts.push(act)
            await window.actOnSnapshot(act, job)
          },
          backgroundWork,
          changes: {
            preview: async (request) => {
              const now = await openStudy(home, courseFolder)
              return planChange({ study: now, holds: now.timeline.present }, request)
            },
            perform: async ({ base }, job, { onUnsaved }) => {
              if (window.whyUnsaved) await onUnsaved(window.whyUnsaved)
              const act = { kind: 'restore', name: base?.name ?? '' } as const
              window.acts.push(act)
              await window.actOnSnapshot(act, job)
              return { saved: undefined, solved: [], broken: [] }
            }
          },
          challenges: {
            open: (...call) => window.challenges.open(...call),
            leave: (job) => window.challenges.leave(job)
          },
          runCall: async (call) => {
            window.calls.push(call)
            return 0
          },
          forceEnd: () => {
            window.isEndForced = true
          },
          handIn: async () => window.handIn ?? Promise.reject(new Error('nothing to hand in')),
          drills: { begin: (...call) => window.drills.begin(...call), end: (...call) => window.drills.end(...call) },
          setup: {
            survey: async () => {
              // Asked while the window is being opened.
              await Promise.resolve()
              return window.survey()
            },
            asRoot: (_survey, _locale, show) => window.asRoot(show),
            perform: async (survey, job) => (await window.setUp(survey, job)) ?? []
          },
          signal: interruption.signal,
          pause,
          mouse
        },
        terminal
      )
    )
    onTestFinished(async () => {
      interruption.abort()
      await window.exited
      backgroundWork[Symbol.dispose]()
      // Background writes, such as the cache of the course, may still be under way.
      await rm(folder, { recursive: true, force: true, maxRetries: 5 })
    })
    return window
  }

  /** Presses keys, as fast as a terminal can send them. */
  press(...keys: readonly string[]): void {
    for (const key of keys) this.screen.keys.write(key)
  }

  async shows(...texts: readonly (string | RegExp)[]): Promise<void> {
    await vi.waitFor(() => {
      for (const text of texts) {
        const isThere = typeof text === 'string' ? this.screen.text.includes(text) : text.test(this.screen.text)
        if (!isThere) throw new Error(`no «${text}» in:\n${this.screen.text}`)
      }
    }, timeout)
  }

  async waitFor(condition: () => boolean): Promise<void> {
    await vi.waitFor(() => {
      if (!condition()) throw new Error(`not so; the screen:\n${this.screen.text}`)
    }, timeout)
  }
}

export const key = {
  up: '\u001b[A',
  down: '\u001b[B',
  right: '\u001b[C',
  left: '\u001b[D',
  pageDown: '\u001b[6~',
  end: '\u001b[F',
  enter: '\r',
  escape: '\u001b',
  tab: '\t',
  shiftTab: '\u001b[Z',
  leaveShell: '\u001d',
  ctrlC: '\u0003'
}
