import { setTimeout } from 'node:timers/promises'
import { getWindowSize } from '../own-process/window-size.ts'

export interface AttachableShell {
  onOutput(listener: (chunk: Buffer) => void): void
  write(data: Buffer): void
  resize(columns: number, rows: number): void
  /** Holds back further output until `resume`. Output that was sent already still comes. */
  pause(): void
  resume(): void
  readonly exited: Promise<number>
  close(): void
}

export interface TerminalSize {
  readonly columns: number
  readonly rows: number
  /** This value is for TERM. */
  readonly term: string
}

/**
 * Connects this process's terminal to a shell until the shell ends. All keys go to the shell, also Ctrl-C. Afterwards
 * the terminal has its old mode again.
 * @param signal closes the shell, which would otherwise outlive a closed window
 * @returns the shell's exit code
 */
export const attachShell = async (
  open: (size: TerminalSize) => Promise<AttachableShell>,
  signal: AbortSignal
): Promise<number> => {
  const { stdin, stdout } = process
  const shell = await open({ ...getWindowSize(stdout), term: process.env['TERM'] ?? 'xterm' })
  const onInput = (chunk: Buffer): void => shell.write(chunk)
  const onResize = (): void => {
    const { columns, rows } = getWindowSize(stdout)
    shell.resize(columns, rows)
  }
  const wasRaw = stdin.isRaw
  shell.onOutput((chunk) => stdout.write(chunk))
  stdin.setRawMode(true)
  stdin.on('data', onInput)
  stdin.resume()
  stdout.on('resize', onResize)
  const close = (): void => shell.close()
  signal.addEventListener('abort', close)
  if (signal.aborted) close()
  try {
    return await shell.exited
  } finally {
    signal.removeEventListener('abort', close)
    stdin.off('data', onInput)
    stdout.off('resize', onResize)
    stdin.setRawMode(wasRaw)
    stdin.pause()
    shell.close()
  }
}

/**
 * Suspends this process and its job, as Ctrl-Z does, until a shell continues the job. If no shell could do that,
 * the system ignores the signal.
 */
export const stopAsJob = async (): Promise<void> => {
  // Windows has no jobs.
  if (process.platform === 'win32') return
  process.kill(0, 'SIGTSTP')
  // The signal may take a moment. A suspended process does not count this time.
  await setTimeout(100)
}
