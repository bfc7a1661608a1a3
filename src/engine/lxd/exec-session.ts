import WebSocket from 'ws'
import * as z from 'zod'
import { getHostSlowness } from '../host-slowness.ts'
import { EngineRefusal, EngineUnreachable } from './errors.ts'

type OutputStream = 'stdout' | 'stderr'
type OutputListener = (stream: OutputStream, chunk: Buffer) => void

/** A command that runs in an instance, with its streams. */
export interface ExecSession {
  /** Output that came before the first listener is handed to it. A terminal has only `stdout`. */
  onData(listener: OutputListener): void
  write(data: string | Buffer): void
  /** Closes the command's standard input. */
  end(): void
  resize(columns: number, rows: number): void
  /** Takes no more output until `resume`, so that the command has to wait. */
  pause(): void
  resume(): void
  signal(number: number): void
  /** The exit code, once the command has ended and all its output was handed on. */
  readonly ended: Promise<number>
  /** Asks the command to end. The daemon kills one that does not end soon. */
  close(): void
}

/** The state of an operation of the daemon. */
export const operationSchema = z.object({
  id: z.string(),
  status_code: z.number(),
  err: z.string().nullish(),
  metadata: z.unknown()
})
export type Operation = z.infer<typeof operationSchema>

const exitSchema = z.object({ return: z.number() })

/** A command that the daemon runs as soon as its streams are connected. */
export interface PreparedCommand {
  /** The secret of each stream, by its number, and that of `control`. */
  readonly secrets: Readonly<Record<string, string>>
  readonly hasTerminal: boolean
  /** When the daemon was asked for it, by `performance.now`. */
  readonly askedAt: number
  readonly connect: (secret: string) => WebSocket
  /** Resolves when the command has ended. The signal ends the waiting. */
  readonly result: (signal: AbortSignal) => Promise<Operation>
}

/** SIGHUP of POSIX: a terminal sends it when it closes. */
const hangUp = 1

/** Milliseconds for a command to end after it was asked to, and again after it was killed. */
const endLimit = 500

/** The timer does not keep the program alive: the open sockets do that, for as long as it is needed. */
const after = (milliseconds: number, act: () => void): void =>
  void setTimeout(act, milliseconds * getHostSlowness()).unref()

const bytesOf = (data: WebSocket.RawData): Buffer =>
  Buffer.isBuffer(data) ? data : Array.isArray(data) ? Buffer.concat(data) : Buffer.from(data)

/**
 * The daemon cancels a command whose streams are not connected within seconds, which happens on a busy machine. The command
 * has not begun, and can be sent again.
 */
export const notConnectedInTime = 'The streams of the command were not connected in time.'

/** Half of the time that the daemon gives the streams, because it notices them later than we do. In milliseconds. */
const connectLimit = 2500

/** The time in which the daemon tells that it has cancelled a command, in milliseconds. */
const cancelLimit = 2000

/** A busy daemon may accept the streams of a command and cancel it all the same. Only the result tells that. */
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

/** Hands on what comes from a stream of output. @returns when the stream has ended */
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
  // Asked before the command can start: the daemon forgets a result after five seconds, which a busy machine may need to ask.
  const waiting = new AbortController()
  const result = command.result(waiting.signal).catch((error: unknown) => {
    throw waiting.signal.aborted ? new EngineUnreachable(error) : error
  })
  result.catch(() => undefined)
  const { control: controlSecret, ...streamSecrets } = command.secrets
  // LXD 5.0.2 crashes where a socket connects at the moment in which the command ends. The command waits for its streams but
  // not for this one, which therefore comes first.
  const control = controlSecret === undefined ? undefined : command.connect(controlSecret)
  // Without it the command runs as well, and cannot be controlled.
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
  // The order matters. The daemon kills a command whose control socket closes. It also answers a request for the result whose
  // connection closes, and LXD 5.0 crashes if it writes that answer while it stores the exit code.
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
