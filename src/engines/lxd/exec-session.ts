import WebSocket from 'ws'
import * as z from 'zod'
import { getHostSlowness } from '../host-slowness.ts'
import { EngineRefusal, EngineUnreachable } from './errors.ts'

type OutputStream = 'stdout' | 'stderr'
type OutputListener = (stream: OutputStream, chunk: Buffer) => void

/** A session is a command that runs in an instance, with its streams. */
export interface ExecSession {
  /** The first listener also gets the earlier output. A terminal has only `stdout`. */
  onData(listener: OutputListener): void
  write(data: string | Buffer): void
  /** Closes the command's standard input. */
  end(): void
  resize(columns: number, rows: number): void
  /** Takes no more output until `resume`, so that the command has to wait. */
  pause(): void
  resume(): void
  signal(number: number): void
  /** Resolves with the exit code, after the command has ended and all its output was handed on. */
  readonly ended: Promise<number>
  /** Asks the command to end. The daemon kills a command that does not end soon. */
  close(): void
}

export const operationSchema = z.object({
  id: z.string(),
  status_code: z.number(),
  err: z.string().nullish(),
  metadata: z.unknown()
})
export type Operation = z.infer<typeof operationSchema>

const exitSchema = z.object({ return: z.number() })

/** The daemon runs a prepared command as soon as its streams are connected. */
export interface PreparedCommand {
  /** The keys are the number of each stream, and `control`. */
  readonly secrets: Readonly<Record<string, string>>
  readonly hasTerminal: boolean
  /** The daemon was asked for the command at this time of `performance.now`. */
  readonly askedAt: number
  readonly connect: (secret: string) => WebSocket
  /** Resolves when the command has ended. The signal ends the waiting. */
  readonly result: (signal: AbortSignal) => Promise<Operation>
}

/** A terminal sends SIGHUP when it closes. POSIX gives the signal this number. */
const hangUp = 1

/** A command has this time to end after it was asked to, and again after it was killed, in milliseconds. */
const endLimit = 500

/** The timer does not keep the program alive. The open sockets do that for as long as the timer is needed. */
const after = (milliseconds: number, act: () => void): void =>
  void setTimeout(act, milliseconds * getHostSlowness()).unref()

const bytesOf = (data: WebSocket.RawData): Buffer =>
  Buffer.isBuffer(data) ? data : Array.isArray(data) ? Buffer.concat(data) : Buffer.from(data)

/**
 * The daemon cancels a command whose streams are not connected within seconds, which happens on a busy machine. The
 * command has not begun, and can be sent again.
 */
export const notConnectedInTime = 'The streams of the command were not connected in time.'

/** This time, in ms, is half of the daemon's limit for the streams, because the daemon notices them later. */
const connectLimit = 2500

/** Within this time, in milliseconds, the daemon reports that it has cancelled a command. */
const cancelLimit = 2000

/** A busy daemon may accept the streams of a command and still cancel the command. Only the result shows that. */
const refuseIfCancelled = async (result: Promise<Operation>): Promise<void> => {
  const silence = new Promise<undefined>((resolve) => after(cancelLimit, () => resolve(undefined)))
  const done = await Promise.race([result, silence])
  if (done?.err?.includes('Timed out waiting for websockets'))
    throw new EngineRefusal(done.status_code, notConnectedInTime)
}

const opened = (socket: WebSocket): Promise<void> =>
  new Promise((resolve, reject) => {
    socket.on('open', resolve)
    socket.on('error', (error) => reject(new EngineUnreachable(error)))
    socket.on('unexpected-response', (request, { statusCode = 0 }) => {
      request.destroy()
      reject(new EngineRefusal(statusCode, notConnectedInTime))
    })
  })

/** Hands on the chunks of an output stream. @returns when the stream has ended */
const drain = (socket: WebSocket, onChunk: (chunk: Buffer) => void): Promise<void> =>
  new Promise((resolve) => {
    socket.on('message', (data, isBinary) => {
      if (isBinary) return onChunk(bytesOf(data))
      // An empty text frame marks the end of the stream. The command's own output is never text.
      socket.close()
      resolve()
    })
    socket.on('close', () => resolve())
    socket.on('error', () => resolve())
  })

/** Connects the streams of a command, which then starts. */
export const connectSession = async (command: PreparedCommand): Promise<ExecSession> => {
  // The result is requested before the command starts. The daemon forgets it after five seconds, too soon for a busy
  // machine.
  const waiting = new AbortController()
  const result = command.result(waiting.signal).catch((error: unknown) => {
    throw waiting.signal.aborted ? new EngineUnreachable(error) : error
  })
  result.catch(() => undefined)
  const { control: controlSecret, ...streamSecrets } = command.secrets
  // LXD 5.0.2 crashes if a socket connects at the moment when the command ends. The command waits for its streams
  // but not for the control socket, which is therefore connected first.
  const control = controlSecret === undefined ? undefined : command.connect(controlSecret)
  // Without the control socket, the command still runs, but cannot be controlled.
  if (control !== undefined) await opened(control).catch(() => undefined)

  const listeners: OutputListener[] = []
  const early: [OutputStream, Buffer][] = []
  const handOn: OutputListener = (stream, chunk) => {
    if (listeners.length === 0) early.push([stream, chunk])
    for (const listener of listeners) listener(stream, chunk)
  }

  const streams = new Map(Object.entries(streamSecrets).map(([fd, secret]) => [fd, command.connect(secret)]))
  const input = streams.get('0')
  // A terminal has one stream for both directions.
  const outputs: readonly (readonly [fd: string, stream: OutputStream])[] = command.hasTerminal
    ? [['0', 'stdout']]
    : [
        ['1', 'stdout'],
        ['2', 'stderr']
      ]
  const drained = outputs.flatMap(([fd, stream]) => {
    const socket = streams.get(fd)
    return socket === undefined ? [] : [drain(socket, (chunk) => handOn(stream, chunk))]
  })
  const tell = (message: object): void => {
    if (control?.readyState === WebSocket.OPEN) control.send(JSON.stringify(message))
  }
  const closeStreams = (): void => {
    for (const socket of streams.values()) socket.close()
  }
  const closeAll = (): void => {
    control?.close()
    closeStreams()
  }
  // The order matters. The daemon kills a command whose control socket closes. It also answers a request for the result
  // whose connection closes, and LXD 5.0 crashes if it writes that answer while it stores the exit code.
  const close = (): void => {
    tell({ command: 'signal', signal: hangUp })
    closeStreams()
    after(endLimit, () => {
      closeAll()
      after(endLimit, () => waiting.abort())
    })
  }
  try {
    await Promise.all([...streams.values()].map(opened))
    if (performance.now() - command.askedAt >= connectLimit) await refuseIfCancelled(result)
  } catch (error) {
    close()
    throw error
  }

  const exitCode = async (): Promise<number> => {
    // The operation of a terminal goes on until its stream is closed, which happens at the end mark.
    if (command.hasTerminal) await Promise.all(drained)
    const done = await result
    await Promise.all(drained)
    closeAll()
    // A command that does not exist makes the operation fail, but has an exit code, too.
    const code = exitSchema.safeParse(done.metadata).data?.return
    if (code === undefined) throw new EngineRefusal(done.status_code, done.err ?? '')
    return code
  }
  const ended = exitCode()
  ended.catch(closeAll)
  result.catch(closeAll)

  const outputSockets = outputs.flatMap(([fd]) => streams.get(fd) ?? [])
  return {
    onData: (listener) => {
      listeners.push(listener)
      for (const [stream, chunk] of early.splice(0)) listener(stream, chunk)
    },
    write: (data) => {
      if (input?.readyState === WebSocket.OPEN) input.send(Buffer.from(data))
    },
    end: () => {
      // An empty text frame is the end of standard input.
      if (input?.readyState === WebSocket.OPEN) input.send('')
    },
    resize: (columns, rows) => {
      tell({ command: 'window-resize', args: { width: String(columns), height: String(rows) } })
    },
    pause: () => {
      for (const socket of outputSockets) socket.pause()
    },
    resume: () => {
      for (const socket of outputSockets) socket.resume()
    },
    signal: (number) => tell({ command: 'signal', signal: number }),
    ended,
    close
  }
}
