import http from 'node:http'
import https from 'node:https'
import WebSocket from 'ws'
import * as z from 'zod'
import { Interrupted } from '../../base/errors.ts'
import { getHostSlowness } from '../host-slowness.ts'
import { EngineRefusal, EngineUnreachable, getSystemCode, retryWhileRefused } from './errors.ts'
import {
  connectSession,
  type ExecSession,
  notConnectedInTime,
  type Operation,
  operationSchema
} from './exec-session.ts'
import { getTlsOptions, parseEndpoint, type Remote } from './remote.ts'
import { collectResults } from './results.ts'
import { waitForSnapshots } from './tasks.ts'

/** A client works with this daemon and this project. */
export interface LxdTarget {
  readonly socketPath: string
  /** The project holds all objects of Quorate. */
  readonly project: string
}

export interface RemoteTarget {
  readonly remote: Remote
  readonly project: string
  /** Objects are created and looked for on this member of a cluster. */
  readonly member?: string | undefined
}

export type EngineTarget = LxdTarget | RemoteTarget

/** Adds the project and the member of a target to a path of the API. */
export const addProjectQuery = (path: string, { project, member }: Pick<RemoteTarget, 'project' | 'member'>): string =>
  `${path}${path.includes('?') ? '&' : '?'}${new URLSearchParams({ project, ...(member && { target: member }) })}`

const agentFor = (target: EngineTarget, options: http.AgentOptions): http.Agent =>
  'remote' in target ? new https.Agent({ ...options, ...getTlsOptions(target.remote) }) : new http.Agent(options)

const responseSchema = z.object({
  type: z.enum(['sync', 'async', 'error']),
  error: z.string().optional(),
  error_code: z.number().optional(),
  operation: z.string().optional(),
  metadata: z.unknown().optional()
})

const execMetadataSchema = z.object({ fds: z.record(z.string(), z.string()) })

/** An object is sent as JSON. */
type Body = undefined | object | Buffer

interface Request {
  readonly method: string
  readonly path: string
  readonly body: Body
  readonly headers: Record<string, string>
  readonly signal: AbortSignal | undefined
}

interface RawResponse {
  readonly status: number
  readonly body: Buffer
}

export interface ExecSessionOptions {
  readonly environment?: Readonly<Record<string, string>>
  /** With a size, the command gets a terminal. */
  readonly terminal?: { readonly columns: number; readonly rows: number }
}

/** Returns the identifier in a path such as `/1.0/operations/ID?project=quorate`. */
const idOf = (operation: string): string => /([^/?]+)(?:\?.*)?$/.exec(operation)?.[1] ?? ''

/** A request fails with these codes on a connection that the daemon has closed already. */
const closedCodes = new Set(['ECONNRESET', 'EPIPE'])

/** The daemon has this time to answer, in ms. It answers only when it has started. Operations have no limit. */
const responseLimit = (): number => Math.round(60_000 * getHostSlowness())

/**
 * These refusals soon pass. Either another action on the instance still runs, perhaps for a program that was killed,
 * or the NIC of some other container disappeared while a network was created.
 */
const busyMessage = /instance is busy running|bridge children interfaces: .*device "?\S+"? does not exist/i

/** A snapshot keeps an instance busy for a while on storage that cannot share blocks. */
const busyRetry = { limit: 60_000, interval: 100 }

/**
 * This client speaks the REST API of LXD and Incus, over the daemon's unix socket or HTTPS.
 * The client uses only calls that both daemons understand. `test/on-request/engines` has the contract.
 */
export class LxdClient<Target extends EngineTarget = EngineTarget> {
  readonly target: Target
  /**
   * Daemons close connections that were idle for half a minute, maybe just when the next request is sent. A request
   * that only reads is then repeated. A request that changes something must not be sent twice, so it gets a new
   * connection.
   */
  readonly #kept: http.Agent
  readonly #fresh: http.Agent
  /** This agent waits for the results of commands. Each session closes its connection after its command has ended. */
  readonly #ofSessions: http.Agent
  readonly #sessions = new Set<ExecSession>()
  #isClosed = false

  constructor(target: Target) {
    this.target = target
    // The room of a class asks many desks at once.
    const maxSockets = 'remote' in target ? 1024 : 32
    this.#kept = agentFor(target, { keepAlive: true, maxSockets })
    this.#fresh = agentFor(target, { maxSockets })
    this.#ofSessions = agentFor(target, {})
  }

  /** Closes all sessions, even those that are just starting, because an open session would keep the program alive. */
  [Symbol.dispose](): void {
    this.#isClosed = true
    for (const session of this.#sessions) session.close()
    this.#kept.destroy()
    this.#fresh.destroy()
  }

  async #send(request: Request, agent = request.method === 'GET' ? this.#kept : this.#fresh): Promise<RawResponse> {
    const { method, path, body, headers, signal } = request
    const bytes = body === undefined ? undefined : Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body))
    const type = Buffer.isBuffer(body) ? 'application/octet-stream' : 'application/json'
    const target: EngineTarget = this.target
    return new Promise((resolve, reject) => {
      const sent = ('remote' in target ? https : http).request(
        {
          ...('remote' in target ? parseEndpoint(target.remote.address) : { socketPath: target.socketPath }),
          path: addProjectQuery(path, target),
          method,
          agent,
          ...(path.includes('/wait?') ? {} : { timeout: responseLimit() }),
          ...(signal === undefined ? {} : { signal }),
          headers: {
            Host: 'engine',
            ...(bytes === undefined ? {} : { 'Content-Type': type, 'Content-Length': String(bytes.length) }),
            ...headers
          }
        },
        (response) => {
          const chunks: Buffer[] = []
          response.on('data', (chunk: Buffer) => chunks.push(chunk))
          response.on('error', (error) => reject(new EngineUnreachable(error)))
          response.on('end', () => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks) }))
        }
      )
      sent.on('timeout', () => sent.destroy(Object.assign(new Error('no answer'), { code: 'ETIMEDOUT' })))
      sent.on('error', (error) => {
        const isStale = agent === this.#kept && sent.reusedSocket && closedCodes.has(getSystemCode(error))
        if (signal?.aborted) reject(new Interrupted())
        else if (isStale && !this.#isClosed) resolve(this.#send(request, this.#fresh))
        else reject(new EngineUnreachable(error))
      })
      sent.end(bytes)
    })
  }

  async #request(
    method: string,
    path: string,
    body?: Body,
    headers: Record<string, string> = {},
    signal?: AbortSignal,
    agent?: http.Agent
  ) {
    const raw = await this.#send({ method, path, body, headers, signal }, agent)
    const response = responseSchema.parse(JSON.parse(raw.body.toString()))
    if (response.type === 'error') throw new EngineRefusal(response.error_code ?? raw.status, response.error ?? '')
    return response
  }

  /** Waits until an operation has succeeded or failed. @param operation its path or its id */
  async waitForOperation(operation: string, signal?: AbortSignal, agent?: http.Agent): Promise<Operation> {
    const path = `/1.0/operations/${idOf(operation)}`
    const read = (suffix: string) => this.#request('GET', `${path}${suffix}`, undefined, undefined, signal, agent)
    // Incus up to 6.0.4 and LXD 5.21 to 6.9 answer the wait for a failed operation with its error alone. A command that
    // ends with 126 or 127 is a failed operation, and its exit code is only in the operation itself.
    const answer = await read('/wait?timeout=-1').catch(async (error: unknown) => {
      const stored = error instanceof EngineRefusal ? await read('').catch(() => undefined) : undefined
      if (stored === undefined || operationSchema.parse(stored.metadata).status_code < 400) throw error
      return stored
    })
    return operationSchema.parse(answer.metadata)
  }

  /** Sends a request that changes something. @returns its result, once the operation that it began is complete */
  async #complete(
    method: string,
    path: string,
    body: Body,
    headers: Record<string, string> | undefined,
    signal: AbortSignal | undefined
  ): Promise<unknown> {
    using results = await collectResults(this.#socket('/1.0/events?type=operation'))
    const { type, operation, metadata } = await this.#request(method, path, body, headers, signal)
    if (type !== 'async' || operation === undefined) return metadata
    const done = await this.waitForOperation(operation, signal).catch(async (error: unknown) => {
      const isForgotten = error instanceof EngineRefusal && error.status === 404
      const result = isForgotten ? await results.resultOf(idOf(operation)) : undefined
      if (result === undefined) throw error
      return result
    })
    if (done.status_code >= 400) throw new EngineRefusal(done.status_code, done.err ?? '')
    return done.metadata
  }

  /** Reads something. @returns the `metadata` of the response, for the caller's schema */
  async get(path: string, signal?: AbortSignal): Promise<unknown> {
    return (await this.#request('GET', path, undefined, undefined, signal)).metadata
  }

  /** Calls `use` with a client for another project of the same daemon. */
  async inProject<T>(project: string, use: (client: LxdClient) => Promise<T>): Promise<T> {
    using client = new LxdClient({ ...this.target, project })
    return await use(client)
  }

  /** Reads an object. @returns undefined if the object does not exist */
  async find(path: string, signal?: AbortSignal): Promise<unknown> {
    try {
      return await this.get(path, signal)
    } catch (error) {
      if (error instanceof EngineRefusal && error.status === 404) return undefined
      throw error
    }
  }

  /**
   * Changes something as soon as the daemon is free, and waits until the change is complete.
   * The signal ends the waiting, not the change.
   */
  async change(
    method: 'POST' | 'PUT' | 'PATCH' | 'DELETE',
    path: string,
    body?: object,
    signal?: AbortSignal
  ): Promise<unknown> {
    await waitForSnapshots(this, { method, path }, signal)
    return retryWhileRefused(busyMessage, busyRetry, async () => this.#complete(method, path, body, undefined, signal))
  }

  /** Uploads bytes, such as an image, and waits until the daemon has imported them. */
  async upload(path: string, body: Buffer, headers: Record<string, string>, signal?: AbortSignal): Promise<unknown> {
    return this.#complete('POST', path, body, headers, signal)
  }

  /** Writes a file in an instance, owned by root. The instance may also be stopped or frozen. */
  async writeFile(instance: string, path: string, content: Buffer, mode: number): Promise<void> {
    const meta = { type: 'file', uid: '0', gid: '0', mode: `0${mode.toString(8)}`, write: 'overwrite' }
    // Each engine ignores the headers of the other engine without an error. Incus does so since 7.0.1.
    const headers = Object.fromEntries(
      ['LXD', 'Incus'].flatMap((engine) => Object.entries(meta).map(([key, value]) => [`X-${engine}-${key}`, value]))
    )
    await this.#request('POST', `/1.0/instances/${instance}/files?path=${encodeURIComponent(path)}`, content, headers)
  }

  #socket(path: string): WebSocket {
    const target: EngineTarget = this.target
    const origin = 'remote' in target ? `wss://${target.remote.address}` : `ws+unix://${target.socketPath}:`
    return new WebSocket(`${origin}${addProjectQuery(path, target)}`, {
      ...('remote' in target && { agent: this.#fresh }),
      headers: { Host: 'engine' },
      perMessageDeflate: false,
      // The daemon sends a ping on each stream of a command, and closes the stream as soon as the command has ended.
      // A pong that fails then makes Node drop the connection together with the output that waits in it.
      // LXD and Incus need no pongs there, but they stop sending events to a client that sends no pongs.
      autoPong: path.startsWith('/1.0/events'),
      handshakeTimeout: responseLimit()
    })
  }

  /** Starts a command in a running instance. */
  async startSession(
    instance: string,
    command: readonly string[],
    options: ExecSessionOptions = {}
  ): Promise<ExecSession> {
    const session = await retryWhileRefused(new RegExp(notConnectedInTime), busyRetry, () =>
      this.#startCommand(instance, command, options)
    )
    this.#sessions.add(session)
    const forget = (): boolean => this.#sessions.delete(session)
    session.ended.then(forget, forget)
    if (this.#isClosed) session.close()
    return session
  }

  async #startCommand(
    instance: string,
    command: readonly string[],
    { environment = {}, terminal }: ExecSessionOptions
  ): Promise<ExecSession> {
    const askedAt = performance.now()
    const response = await this.#request('POST', `/1.0/instances/${instance}/exec`, {
      command,
      'wait-for-websocket': true,
      interactive: terminal !== undefined,
      environment,
      ...(terminal === undefined ? {} : { width: terminal.columns, height: terminal.rows })
    })
    const { id, metadata } = operationSchema.parse(response.metadata)
    const operation = `/1.0/operations/${id}`
    return connectSession({
      secrets: execMetadataSchema.parse(metadata).fds,
      hasTerminal: terminal !== undefined,
      askedAt,
      connect: (secret) => this.#socket(`${operation}/websocket?secret=${secret}`),
      result: (signal) => this.waitForOperation(operation, signal, this.#ofSessions)
    })
  }
}
