import { once } from 'node:events'
import type { ReadStream, WriteStream } from 'node:tty'
import { render } from 'ink'
import type { Job, Report } from '../base/job.ts'
import { getWindowSize } from '../base/own-process/window-size.ts'
import { canCopy, copyToClipboard } from '../base/programs/clipboard.ts'
import { attachShell, stopAsJob } from '../base/programs/terminal.ts'
import type { Locale } from '../i18n/messages.ts'
import type { SnapshotAct } from '../progress/snapshots/snapshot-names.ts'
import { noteUiDrawing } from '../progress/store/classroom.ts'
import type { Home } from '../progress/store/home.ts'
import { mouseReports } from '../render/terminal/mouse.ts'
import type { Paint } from '../render/terminal/paint.ts'
import type { TestbedConnection } from '../testbed/connection/connection.ts'
import { App } from './App.tsx'
import { runHostBlock } from './frame/host-block.ts'
import { openKeyboard } from './frame/keyboard.ts'
import { createAccess } from './frame/machines.ts'
import { createKeeper } from './frame/place-keeper.ts'
import type { SwitchRequest } from './frame/switch-request.ts'
import { makeTrigger } from './frame/trigger.ts'
import type {
  ChallengeAccess,
  ChangeAccess,
  DrillAccess,
  HandInAccess,
  SetupAccess,
  Suspend,
  UiServices,
  UiStart
} from './frame/ui.ts'
import { detectDepth } from './shell/colors.ts'
import { interruptedCode } from './shell/useHandOver.ts'
import type { BackgroundWork } from './work/background-work.ts'

export interface UiOptions {
  readonly home: Home
  readonly courseFolder: string
  readonly paint: Paint
  readonly start: UiStart
  /** Connects to the testbed. The UI calls this when a lab or a shell is opened, not before. */
  readonly openMachines: (report: Report) => Promise<TestbedConnection>
  readonly actOnSnapshot: (act: SnapshotAct<'save' | 'delete'>, job: Job) => Promise<void>
  readonly backgroundWork: BackgroundWork
  readonly changes: ChangeAccess
  readonly challenges: ChallengeAccess
  /** Runs Quorate with these arguments in this terminal. @returns the exit code */
  readonly runCall: (call: readonly string[], locale: Locale) => Promise<number>
  readonly handIn: () => Promise<HandInAccess>
  readonly setup: SetupAccess
  readonly drills: DrillAccess
  /** The UI ends when this signal aborts, as it does on SIGINT, SIGTERM and SIGHUP. */
  readonly signal: AbortSignal
  /** This callback runs after the UI, if the learner does not want to wait for work that is still stopping. */
  readonly forceEnd?: (exitCode: number) => void
  /** Two runs of the checks are this many milliseconds apart when nothing happens. */
  readonly pause?: number
  /** If true, the UI reads the mouse. The terminal then no longer selects text with the mouse. */
  readonly mouse?: boolean
}

export interface UiTerminal {
  readonly stdin: ReadStream
  readonly stdout: WriteStream
  readonly attachShell: typeof attachShell
  readonly stop: typeof stopAsJob
  readonly copy: typeof copyToClipboard
}

/** Two runs of the checks are this many milliseconds apart when nothing happens. */
const pause = 10_000

const ownTerminal = (): UiTerminal => ({
  stdin: process.stdin,
  stdout: process.stdout,
  attachShell,
  stop: stopAsJob,
  copy: copyToClipboard
})

const isSwitchRequest = (end: unknown): end is SwitchRequest =>
  typeof end === 'object' && end !== null && 'target' in end

/** Runs the terminal UI. Returns its exit code, or the reason why the UI is to be opened again. */
export const openUi = async (
  options: UiOptions,
  terminal: UiTerminal = ownTerminal()
): Promise<number | SwitchRequest> => {
  const { home, courseFolder, paint, start, signal } = options
  const { stdin, stdout } = terminal
  const machines = createAccess(options.openMachines)
  const keyboard = openKeyboard(stdin)
  const places = createKeeper(home)
  const takeMouse = (): void => {
    if (options.mouse === true) stdout.write(mouseReports.on)
  }
  const leaveMouse = (): void => {
    if (options.mouse === true) stdout.write(mouseReports.off)
  }
  const handOver = (suspend: Suspend, use: () => Promise<void>): Promise<void> =>
    suspend(async () => {
      keyboard.release()
      leaveMouse()
      try {
        await noteUiDrawing(home, false)
        await use()
      } finally {
        await noteUiDrawing(home, true)
        takeMouse()
        keyboard.regain()
      }
    })
  let isWorkLeft = false
  const services: UiServices = {
    home,
    courseFolder,
    paint,
    capabilities: { depth: detectDepth(paint, stdout), unicode: paint.unicode },
    machines,
    keyboard,
    places,
    recheck: makeTrigger(),
    pause: options.pause ?? pause,
    signal,
    actOnSnapshot: options.actOnSnapshot,
    backgroundWork: options.backgroundWork,
    changes: options.changes,
    challenges: options.challenges,
    handIn: options.handIn,
    setup: options.setup,
    drills: options.drills,
    leaveWork: () => {
      isWorkLeft = true
    },
    stop: (suspend) => handOver(suspend, terminal.stop),
    copy: canCopy() ? (text) => terminal.copy(text, stdout) : undefined,
    showPlain: (suspend, text) =>
      handOver(suspend, async () => {
        stdout.write(text)
        // The wait fails if the UI is ending.
        await once(stdin.resume(), 'data', { signal }).catch(() => undefined)
      }),
    runOnHost: (suspend, calls, language) =>
      handOver(suspend, () =>
        runHostBlock(calls, language, { stdin, stdout, paint, signal, runCall: options.runCall })
      ),
    setUpAsRoot: (suspend, survey, locale) =>
      handOver(suspend, () =>
        options.setup.asRoot(survey, locale, (call) => stdout.write(`${paint('quiet', `$ ${call}`)}\n`))
      ),
    visitShell: async (suspend, node, intro) => {
      const reached = await machines.get()
      await handOver(suspend, async () => {
        stdout.write(`${paint('quiet', intro)}\n`)
        await terminal.attachShell((size) => reached.openShell(node, size), signal)
      })
    }
  }
  const app = () => <App services={services} start={start} size={getWindowSize(stdout)} />

  // Ink redraws when the window is resized. The UI has to know the new size by then, or it would draw one frame larger
  // than the window. That is why this listener is added before Ink's.
  const onResize = (): void => {
    // Ink does not redraw unchanged rows. Some terminals keep text that a narrower window has hidden, and show it there
    // when the window grows again.
    instance.clear()
    instance.rerender(app())
  }
  stdout.on('resize', onResize)
  // Ink sets the raw mode only after its first frame. Until then, the terminal would echo keys into the frame.
  stdin.setRawMode(true)
  const instance = render(app(), {
    stdin: keyboard.stream,
    stdout,
    // Ink would not draw frames where the variable CI is set.
    interactive: true,
    alternateScreen: true,
    incrementalRendering: true,
    exitOnCtrlC: false,
    // The code does not log, because the linter forbids logging.
    patchConsole: false,
    isScreenReaderEnabled: paint.spoken,
    maxFps: 60
  })
  takeMouse()
  // Ink has a hook of its own for a crash, but each atomic write of a file removes that hook: the two libraries use
  // different versions of signal-exit, which replace each other's `process.emit`.
  const leaveAfterCrash = (): void => {
    instance.unmount()
    leaveMouse()
  }
  process.on('exit', leaveAfterCrash)
  await Promise.all([instance.waitUntilRenderFlush(), noteUiDrawing(home, true)])
  try {
    const code = await instance.waitUntilExit()
    return typeof code === 'number' || isSwitchRequest(code) ? code : 0
  } finally {
    stdout.off('resize', onResize)
    process.off('exit', leaveAfterCrash)
    leaveMouse()
    keyboard.close()
    await Promise.all([places.close(), noteUiDrawing(home, false)])
    if (isWorkLeft) options.forceEnd?.(interruptedCode)
    await machines.drop().catch(() => undefined)
  }
}
