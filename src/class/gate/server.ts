// A learner's gate is a socket in the desk that looks like the engine's socket, and passes what `rules.ts` allows.

import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import http from 'node:http'
import https from 'node:https'
import type { Duplex } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { setTimeout as pause } from 'node:timers/promises'
import * as z from 'zod'
import { maxSeatSnapshots } from '../../base/desk.ts'
import { addProjectQuery, LxdClient } from '../../engines/lxd/client.ts'
import { EngineRefusal } from '../../engines/lxd/errors.ts'
import { getTlsOptions, parseEndpoint, remoteSchema } from '../../engines/lxd/remote.ts'
import { waitForSnapshots } from '../../engines/lxd/tasks.ts'
import { createBudget, engineCalls } from './budget.ts'
import { maxOperations, OwnOperations } from './operations.ts'
import { type Call, decideCall } from './rules.ts'

export const gateSchema = z.object({
  /** The certificate of this remote is restricted to the project. */
  remote: remoteSchema,
  project: z.string(),
  member: z.string().optional(),
  template: z.string(),
  networks: z.string()
})
export type GateSettings = z.infer<typeof gateSchema>

/** A terminal UI with all its shells and a drill needs about 80 connections. */
const maxConnections = 256
const maxBodyBytes = 1024 ** 2

/** The reasons are in English, like an engine's errors, because the desk shows them as the engine's reason. */
const reasons = {
  notAllowed: 'the gate of this desk passes only the calls of its own lab',
  revoked: 'the server no longer trusts the gate of this desk; your instructor can mend that with `class add`',
  snapshots: `a controller of a class has at most ${maxSeatSnapshots} snapshots; delete some`,
  operations: `a desk runs at most ${maxOperations} commands at once; end some`,
  unreachable: 'the gate of this desk does not reach the engine; tell your instructor'
} as const

/** The engine gives this answer to a call whose work continues in the background. */
const startedSchema = z.object({ metadata: z.object({ id: z.string() }) })

const operationIn = ({ path }: Call): string | undefined => /^\/1\.0\/operations\/([^/]+)/.exec(path)?.[1]

const reply = (response: http.ServerResponse, status: number, document: object): void => {
  if (response.headersSent) response.destroy()
  else response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(document))
}

const refuse = (response: http.ServerResponse, status: number, error: string): void =>
  reply(response, status, { type: 'error', error, error_code: status, metadata: null })

/** Returns undefined if the body is missing or no JSON. A body that is too large ends the connection. */
const bodyOf = async (request: http.IncomingMessage, largest = maxBodyBytes): Promise<unknown> => {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of request) {
    size += chunk.length
    if (size > largest) throw new RangeError('the body is too large')
    chunks.push(chunk)
  }
  try {
    return JSON.parse(Buffer.concat(chunks).toString())
  } catch {
    return undefined
  }
}

/** Serves until the signal aborts. */
export const runGate = async (settings: GateSettings, socketPath: string, signal: AbortSignal): Promise<void> => {
  const engine = new LxdClient(settings)
  // Only queries reuse a connection, because the engine may just have closed it, and a change cannot be repeated.
  const agents = [true, false].map(
    (keepAlive) => new https.Agent({ ...getTlsOptions(settings.remote), keepAlive, timeout: keepAlive ? 5000 : 0 })
  )
  const delayOf = createBudget(engineCalls)
  const operations = new OwnOperations((id) => engine.waitForOperation(id))

  const send = ({ method, path, body }: Call, headers: http.OutgoingHttpHeaders = {}): http.ClientRequest =>
    https
      .request({
        ...parseEndpoint(settings.remote.address),
        agent: agents[method === 'GET' ? 0 : 1],
        method,
        path: addProjectQuery(path, settings),
        headers: { 'Content-Type': 'application/json', ...headers }
      })
      .end(body === undefined ? undefined : JSON.stringify(body))

  /** Passes a call on, and its answer back. `begun` gets the call's operation, even if the desk hangs up. */
  const pass = async (call: Call, response: http.ServerResponse, begun?: (id: string) => void): Promise<void> => {
    const sent = send(call)
    if (begun === undefined) response.on('close', () => response.writableFinished || sent.destroy())
    const [answer] = (await once(sent, 'response')) as [http.IncomingMessage]
    sent.on('error', () => response.destroy())
    const status = answer.statusCode ?? 502
    if (status === 403 || status === 401) {
      answer.resume()
      return refuse(response, 403, reasons.revoked)
    }
    if (begun === undefined) return pipeline(answer, response.writeHead(status, { 'Content-Type': 'application/json' }))
    const body = await bodyOf(answer, 4 * maxBodyBytes)
    const started = startedSchema.safeParse(body).data
    if (started !== undefined) begun(started.metadata.id)
    reply(response, status, Object(body))
  }

  /** Passes on a call that changes something. @returns when the engine has finished it */
  const change = async (call: Call, response: http.ServerResponse): Promise<void> =>
    operations.isFull && call.path.endsWith('/exec')
      ? refuse(response, 429, reasons.operations)
      : operations.during((begun) => waitForSnapshots(engine, call).then(() => pass(call, response, begun)))

  /** This map has the last call for a snapshot of each controller. */
  const saving = new Map<string, Promise<unknown>>()

  /** Counts a controller's snapshots only after the previous save, so that parallel calls cannot exceed the limit. */
  const saveInTurn = async (instance: string, call: Call, response: http.ServerResponse): Promise<void> => {
    const save = async (): Promise<void> => {
      if (response.destroyed) return
      const snapshots = z.array(z.string()).parse(await engine.get(`${instance}/snapshots`))
      if (snapshots.length >= maxSeatSnapshots) return refuse(response, 403, reasons.snapshots)
      await change(call, response)
    }
    const turn = (saving.get(instance) ?? Promise.resolve()).then(save, save)
    saving.set(instance, turn)
    await turn.finally(() => saving.get(instance) === turn && saving.delete(instance))
  }

  const serve = async (request: http.IncomingMessage, response: http.ServerResponse): Promise<void> => {
    const decision = decideCall(settings, {
      method: request.method ?? '',
      path: request.url ?? '',
      body: await bodyOf(request)
    })
    if (decision.kind === 'refuse') return refuse(response, 403, reasons.notAllowed)
    if (decision.kind === 'answer') return reply(response, 200, { type: 'sync', metadata: decision.metadata })
    await pause(delayOf(decision.cost))
    const { call, snapshotOf } = decision
    const operation = operationIn(call)
    if (operation !== undefined) {
      const result = operations.resultOf(operation)
      if (result === undefined) return refuse(response, 403, reasons.notAllowed)
      return reply(response, 200, { type: 'sync', metadata: await result })
    }
    if (snapshotOf !== undefined) await saveInTurn(snapshotOf, call, response)
    else if (!request.socket.destroyed) await (call.method === 'GET' ? pass(call, response) : change(call, response))
  }

  /** Bytes pass only after the engine has switched to the stream. Earlier bytes would be read as calls. */
  const stream = async (request: http.IncomingMessage, desk: Duplex): Promise<void> => {
    const deny = (status: number): void =>
      void desk.resume().end(`HTTP/1.1 ${status} Refused\r\nConnection: close\r\n\r\n`)
    const decision = decideCall(settings, { method: request.method ?? '', path: request.url ?? '' })
    const key = request.headers['sec-websocket-key']
    if (decision.kind !== 'pass' || request.method !== 'GET' || key === undefined) return deny(403)
    if (operations.resultOf(operationIn(decision.call) ?? '') === undefined) return deny(403)
    await pause(delayOf(decision.cost))
    send(decision.call, {
      Connection: 'Upgrade',
      Upgrade: 'websocket',
      'Sec-WebSocket-Version': '13',
      'Sec-WebSocket-Key': key
    })
      .on('error', () => deny(502))
      .on('response', (answer) => deny(answer.resume().statusCode ?? 502))
      .on('upgrade', ({ headers }, socket, head) => {
        const accept = `Sec-WebSocket-Accept: ${headers['sec-websocket-accept']}`
        desk.write(`HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n${accept}\r\n\r\n`)
        socket.unshift(head)
        // The engine's last output reaches the desk, even if the engine closes first.
        socket
          .setNoDelay()
          .setTimeout(0)
          .on('error', () => undefined)
          // Unread bytes would keep the desk's side open for ever.
          .on('close', () => desk.unpipe().resume().end())
        desk.on('close', () => socket.destroy())
        if (desk.destroyed) socket.destroy()
        socket.pipe(desk).pipe(socket)
      })
  }

  const server = http.createServer((request, response) => {
    serve(request, response).catch((error: unknown) => {
      if (!(error instanceof EngineRefusal)) refuse(response, 502, reasons.unreachable)
      else refuse(response, error.status, error.status === 403 ? reasons.revoked : error.message)
    })
  })
  const streams = new Set<Duplex>()
  server.maxConnections = maxConnections
  server.on('upgrade', (request, desk) => {
    streams.add(desk.on('error', () => undefined).on('close', () => streams.delete(desk)))
    stream(request, desk).catch(() => desk.destroy())
  })
  await rm(socketPath, { force: true })
  await once(server.listen(socketPath), 'listening')
  if (!signal.aborted) await once(signal, 'abort')
  server.close().closeAllConnections()
  for (const one of [...streams, ...agents]) one.destroy()
  engine[Symbol.dispose]()
}
