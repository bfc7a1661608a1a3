import type { ExecOptions, ExecResult } from './engine.ts'

export interface RunningCommand {
  /** The first listener also gets the earlier output. */
  onData(listener: (stream: 'stdout' | 'stderr', chunk: Buffer) => void): void
  write(data: string | Buffer): void
  /** Closes the standard input of the command. */
  end(): void
  /** Resolves with the exit code, after all output was handed over. */
  readonly ended: Promise<number>
}

const feed = async (command: RunningCommand, input: ExecOptions['stdin']): Promise<void> => {
  if (typeof input === 'string') command.write(input)
  else if (input !== undefined) for await (const chunk of input) command.write(chunk)
  command.end()
}

/** Gives a running command its input, collects its output, and waits for its end. @param abort ends the command */
export const execOver = async (
  command: RunningCommand,
  abort: () => void,
  { stdin, signal, onOutput }: ExecOptions
): Promise<ExecResult> => {
  const collected = { stdout: [] as Buffer[], stderr: [] as Buffer[] }
  command.onData(onOutput ?? ((stream, chunk) => void collected[stream].push(chunk)))
  signal?.addEventListener('abort', abort, { once: true })
  try {
    if (signal?.aborted) abort()
    // The call is not awaited, because a command may end without reading all its input.
    feed(command, stdin).catch(() => command.end())
    const exitCode = await command.ended
    return {
      exitCode,
      stdout: Buffer.concat(collected.stdout).toString('utf8'),
      stderr: Buffer.concat(collected.stderr).toString('utf8')
    }
  } finally {
    signal?.removeEventListener('abort', abort)
  }
}
