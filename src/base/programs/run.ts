import { Interrupted } from '../errors.ts'

export interface ProgramOptions {
  readonly environment?: Readonly<Record<string, string>>
  readonly stdin?: string
  readonly signal?: AbortSignal
  /** Gets the lines of standard output and standard error as they come. */
  readonly onLine?: (line: string) => void
  /** The program is ended after so many milliseconds. */
  readonly limit?: number
}

export type ProgramResult =
  | { readonly kind: 'ended'; readonly exitCode: number; readonly stdout: string; readonly stderr: string }
  | { readonly kind: 'missing' }
  | { readonly kind: 'time-out' }

/** Runs a program on this machine. Code that starts programs takes this function as an argument, for tests. */
export type RunProgram = (file: string, args: readonly string[], options?: ProgramOptions) => Promise<ProgramResult>

/** Longer output keeps only its end, because the end explains a failure. */
const keptCharacters = 200_000

const tail = (text: string): string => (text.length > keptCharacters ? text.slice(-keptCharacters) : text)

/** @throws Interrupted when the signal aborts, after the program was told to end */
export const runProgram: RunProgram = async (file, args, options = {}) => {
  // execa is loaded late, because it is large, and a check starts no program.
  const { ExecaError, execa } = await import('execa')
  const onLine = options.onLine
  const watch =
    onLine === undefined
      ? undefined
      : function* (line: unknown) {
          onLine(String(line))
          yield line
        }
  try {
    const result = await execa(file, args, {
      env: { ...options.environment },
      reject: false,
      ...(options.stdin === undefined ? { stdin: 'ignore' as const } : { input: options.stdin }),
      ...(options.limit === undefined ? {} : { timeout: options.limit }),
      ...(options.signal === undefined ? {} : { cancelSignal: options.signal, forceKillAfterDelay: 5000 }),
      ...(watch === undefined ? {} : { stdout: watch, stderr: watch })
    })
    if (result.isCanceled) throw new Interrupted()
    if (result.timedOut) return { kind: 'time-out' }
    if (result.code === 'ENOENT') return { kind: 'missing' }
    return { kind: 'ended', exitCode: result.exitCode ?? 1, stdout: tail(result.stdout), stderr: tail(result.stderr) }
  } catch (error) {
    if (error instanceof ExecaError && error.code === 'ENOENT') return { kind: 'missing' }
    throw error
  }
}
