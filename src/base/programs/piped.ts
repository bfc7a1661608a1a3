import { spawn } from 'node:child_process'

export interface PipedProgram {
  /** Replaces the listener. The first listener also gets the earlier output. */
  onData(listener: (stream: 'stdout' | 'stderr', chunk: Buffer) => void): void
  write(data: string | Buffer): void
  /** Closes the standard input of the program. */
  end(): void
  pause(): void
  resume(): void
  /** Resolves with the exit code after all output was handed over, or with 127 if the program could not be started. */
  readonly ended: Promise<number>
  /** Sends SIGTERM. */
  close(): void
}

export const startPiped = (
  file: string,
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {}
): PipedProgram => {
  const child = spawn(file, args, {
    env: { ...process.env, ...environment },
    stdio: ['pipe', 'pipe', 'pipe'],
    windowsHide: true
  })
  const early: ['stdout' | 'stderr', Buffer][] = []
  let listener = (stream: 'stdout' | 'stderr', chunk: Buffer): void => void early.push([stream, chunk])
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream].on('data', (chunk: Buffer) => listener(stream, chunk))
  }
  // A program that ends stops reading. `ended` reports that.
  child.stdin.on('error', () => undefined)
  return {
    onData: (next) => {
      listener = next
      for (const [stream, chunk] of early.splice(0)) next(stream, chunk)
    },
    write: (data) => void child.stdin.write(data),
    end: () => void child.stdin.end(),
    pause: () => void child.stdout.pause(),
    resume: () => void child.stdout.resume(),
    ended: new Promise((resolve) => {
      child.once('error', () => resolve(127))
      child.once('close', (code) => resolve(code ?? 255))
    }),
    close: () => void child.kill()
  }
}
