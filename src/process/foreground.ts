export interface ForegroundOptions {
  readonly environment?: Readonly<Record<string, string>>
  /** Files in place of the terminal. */
  readonly from?: string
  readonly to?: string
  /** A text in place of the terminal's input. */
  readonly input?: string
  /** Its output is progress, and goes to standard error. */
  readonly isAside?: boolean
}

/** Runs a program in this terminal, where it may ask questions and gets Ctrl-C itself. */
export type RunInForeground = (file: string, args: readonly string[], options?: ForegroundOptions) => Promise<number>

/** @returns its exit code as a shell gives it: 127 where it cannot be started, 130 after a signal */
export const runInForeground: RunInForeground = async (file, args, { environment, from, input, to, isAside } = {}) => {
  // Loaded late, as in `runProgram`.
  const { execa } = await import('execa')
  const { exitCode, isTerminated } = await execa(file, args, {
    env: { ...environment },
    reject: false,
    ...(input === undefined ? { stdin: from === undefined ? 'inherit' : { file: from } } : { input }),
    stdout: to !== undefined ? { file: to } : isAside ? 2 : 'inherit',
    stderr: 'inherit',
    encoding: 'buffer',
    buffer: false
  })
  return exitCode ?? (isTerminated ? 130 : 127)
}

/** A call as one would type it into a shell of POSIX. */
export const quoteCommand = (words: readonly string[]): string =>
  words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`)).join(' ')

/** While the work runs, Ctrl-C interrupts only the programs that it has started, as it does in a shell. */
export const shieldFromCtrlC = async <T>(work: () => Promise<T>): Promise<T> => {
  const listeners = process.listeners('SIGINT')
  const ignore = (): void => undefined
  // Without any listener, the signal would end this process.
  process.on('SIGINT', ignore)
  for (const listener of listeners) process.off('SIGINT', listener)
  try {
    return await work()
  } finally {
    for (const listener of listeners) process.on('SIGINT', listener)
    process.off('SIGINT', ignore)
  }
}
