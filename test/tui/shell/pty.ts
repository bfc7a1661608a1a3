import pty from '@lydell/node-pty'
import { onTestFinished, vi } from 'vitest'
import type { AttachableShell, TerminalSize } from '../../../src/base/programs/terminal.ts'
import type { SeenCommand } from '../../../src/render/terminal/command-reader.ts'
import { buildShellVariables } from '../../../src/render/terminal/shell-integration.ts'
import type { Capabilities } from '../../../src/tui/frame/capabilities.ts'
import type { Size } from '../../../src/tui/frame/layout.ts'
import { EmbeddedShell } from '../../../src/tui/shell/EmbeddedShell.ts'

const environment = {
  PATH: process.env['PATH'],
  HOME: '/',
  LANG: 'C.UTF-8',
  LC_ALL: 'C.UTF-8',
  PS1: '$ ',
  INPUTRC: '/dev/null',
  LESSHISTFILE: '-'
}

/** A shell on this machine, as a controller's is: what it says and takes goes through a terminal. */
export const localShell = (
  { columns, rows, term }: TerminalSize,
  command: readonly [string, ...string[]] = ['bash', '--norc', '--noprofile'],
  more: Readonly<Record<string, string>> = buildShellVariables('Stopped at:')
): AttachableShell => {
  const [file, ...argv] = command
  const child = pty.spawn(file, argv, {
    cols: columns,
    rows,
    name: term,
    encoding: null,
    env: { ...environment, ...more }
  })
  const exited = Promise.withResolvers<number>()
  let hasEnded = false
  child.onExit(({ exitCode }) => {
    hasEnded = true
    exited.resolve(exitCode)
  })
  return {
    // Without an encoding the terminal gives bytes.
    onOutput: (listener) => void child.onData((data) => listener(Buffer.from(data))),
    write: (data) => child.write(data.toString()),
    resize: (width, height) => {
      if (!hasEnded) child.resize(width, height)
    },
    pause: () => child.pause(),
    resume: () => child.resume(),
    exited: exited.promise,
    close: () => {
      if (!hasEnded) child.kill('SIGKILL')
    }
  }
}

export const colorful: Capabilities = { depth: 24, unicode: true }

export interface LocalShellOptions {
  readonly size?: Size
  readonly capabilities?: Capabilities
  readonly command?: readonly [string, ...string[]]
  readonly environment?: Readonly<Record<string, string>>
}

/** An embedded shell on this machine, and how often a command ended in it. */
export const openLocalShell = (options: LocalShellOptions = {}) => {
  const { size = { columns: 80, rows: 24 }, capabilities = colorful } = options
  const onCommandEnd = vi.fn<() => void>()
  const seen: SeenCommand[] = []
  const shell = new EmbeddedShell({
    open: async (terminal) => localShell(terminal, options.command, options.environment),
    size,
    capabilities,
    onCommandEnd,
    onSeen: (command) => seen.push(command)
  })
  onTestFinished(() => shell.close())
  return { shell, onCommandEnd, seen }
}

/** The visible text, without colours. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: colours are taken out
export const plain = (row: string): string => row.replace(/\u001b\[[0-9;]*m/g, '')

export const textOf = (shell: EmbeddedShell): string =>
  shell
    .getState()
    .rows.map((row) => plain(row).trimEnd())
    .join('\n')
    .trimEnd()

export const shows = (shell: EmbeddedShell, text: string | RegExp): Promise<void> =>
  vi.waitFor(
    () => {
      const screen = textOf(shell)
      const isThere = typeof text === 'string' ? screen.includes(text) : text.test(screen)
      if (!isThere) throw new Error(`no «${text}» in:\n${screen}`)
    },
    { timeout: 10_000, interval: 5 }
  )

export const type = (shell: EmbeddedShell, keys: string): void => shell.write(Buffer.from(keys))
