import { quoteShellWord } from '../text/shell-word.ts'

export interface ForegroundOptions {
  readonly environment?: Readonly<Record<string, string>>
  /** These files replace the terminal. */
  readonly from?: string
  readonly to?: string
  /** This text replaces the terminal's input. */
  readonly input?: string
  /** If this flag is set, the output is progress, and goes to standard error. */
  readonly isAside?: boolean
}

/** Runs a program in this terminal, where it may ask questions and gets Ctrl-C itself. */
export type RunInForeground = (file: string, args: readonly string[], options?: ForegroundOptions) => Promise<number>

/** @returns the exit code as a shell gives it: 127 if the program cannot be started, 130 after a signal */
export const runInForeground: RunInForeground = async (file, args, { environment, from, input, to, isAside } = {}) => {
  // execa is loaded late, as in `runProgram`.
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

/** Writes a call as a person would type it into a POSIX shell. */
export const quoteCommand = (words: readonly string[]): string => words.map(quoteShellWord).join(' ')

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
