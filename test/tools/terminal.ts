import pty from '@lydell/node-pty'
import xterm from '@xterm/headless'

export interface TerminalSize {
  readonly columns: number
  readonly rows: number
}

export interface Terminal {
  readonly pid: number
  readonly buffer: xterm.IBuffer
  readonly size: TerminalSize
  readonly resize: (size: TerminalSize) => void
  readonly text: () => string
  readonly press: (...keys: readonly string[]) => void
  /** Resolves as soon as the text on the screen fits, and rejects when the program ends or the time is up. */
  readonly until: (fits: (text: string) => boolean, milliseconds: number) => Promise<void>
  /** Tells whether the program uses the alternate screen. */
  readonly isFullScreen: () => boolean
  readonly written: () => string
  /** Resolves to the exit code. */
  readonly ended: Promise<number>
  readonly kill: (signal: NodeJS.Signals) => void
}

/** Runs a program, Node by default, in an emulated terminal. Removes the variable CI, with which Ink draws nothing. */
export const openTerminal = (
  argv: readonly string[],
  size: TerminalSize,
  env: NodeJS.ProcessEnv,
  program = process.execPath
): Terminal => {
  // node-pty would pass undefined values on as the text `undefined`.
  const { CI: _, ...environment } = Object.fromEntries(Object.entries(env).filter(([, value]) => value !== undefined))
  const { columns, rows } = size
  let shown = size
  const child = pty.spawn(program, [...argv], {
    name: 'xterm-256color',
    cols: columns,
    rows,
    env: environment
  })
  const screen = new xterm.Terminal({ cols: columns, rows, allowProposedApi: true })
  const listeners = new Set<() => void>()
  let raw = ''
  let isOver = false
  let isAllDrawn = false
  child.onData((data) => {
    raw += data
    screen.write(data, () => {
      for (const listener of listeners) listener()
    })
  })
  // The emulator answers queries, such as for the cursor position.
  screen.onData((data) => child.write(data))
  const ended = new Promise<number>((resolve) =>
    child.onExit(({ exitCode }) => {
      isOver = true
      // The emulator parses later than it is written to: the last output may not be on the screen yet.
      screen.write('', () => {
        isAllDrawn = true
        resolve(exitCode)
        for (const listener of listeners) listener()
      })
    })
  )
  const text = (): string => {
    const { active } = screen.buffer
    return Array.from(
      { length: shown.rows },
      (_row, row) => active.getLine(active.baseY + row)?.translateToString(true, 0, shown.columns) ?? ''
    ).join('\n')
  }
  return {
    pid: child.pid,
    get buffer() {
      return screen.buffer.active
    },
    get size() {
      return shown
    },
    resize: (wanted) => {
      shown = wanted
      screen.resize(wanted.columns, wanted.rows)
      if (!isOver) child.resize(wanted.columns, wanted.rows)
    },
    text,
    press: (...keys) => {
      for (const key of keys) child.write(key)
    },
    until: (fits, milliseconds) =>
      new Promise((resolve, reject) => {
        const stop = (): void => {
          clearTimeout(timer)
          listeners.delete(test)
        }
        const test = (): void => {
          if (fits(text())) resolve()
          else if (isAllDrawn) reject(new Error(`it ended; the screen:\n${text()}`))
          else return
          stop()
        }
        const timer = setTimeout(() => {
          stop()
          reject(new Error(`not so within ${milliseconds} ms; the screen:\n${text()}`))
        }, milliseconds)
        listeners.add(test)
        test()
      }),
    isFullScreen: () => screen.buffer.active.type === 'alternate',
    written: () => raw,
    ended,
    kill: (signal) => {
      if (!isOver) child.kill(signal)
    }
  }
}
