import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { LogEntry } from '../../../src/checks/outages/log.ts'
import type { OperationName } from '../../../src/course/drills/schema.ts'
import { createCallOperation } from '../../../src/testbed/client/call.ts'
import { runClient } from '../../../src/testbed/client/client.ts'
import { createRowOperation, readStoredRows } from '../../../src/testbed/client/database.ts'
import { createApiOperation } from '../../../src/testbed/client/http.ts'
import { createMessageOperation } from '../../../src/testbed/client/messages.ts'
import { createKeySource, type Operation } from '../../../src/testbed/client/operation.ts'

const host = '127.0.0.1'
const account = { user: 'user', password: 'secret', name: 'openstack' }
const timeout = { timeout: 20_000 }

const listening = async (server: Server) => {
  const sockets = new Set<Socket>()
  server.on('connection', (socket) => {
    sockets.add(socket)
    socket.on('error', () => undefined).on('close', () => sockets.delete(socket))
  })
  await once(server.listen(0, host), 'listening')
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  return { port: (server.address() as AddressInfo).port, sockets }
}

/** Runs the client with one operation until the test ends. */
const running = (name: OperationName, make: (log: (entry: LogEntry) => void) => Operation, slowness = 1) => {
  const entries: LogEntry[] = []
  const log = (entry: LogEntry): void => void entries.push(entry)
  const stop = new AbortController()
  const ended = runClient(new Map([[name, make(log)]]), { log, slowness, signal: stop.signal })
  const end = async (): Promise<void> => {
    stop.abort()
    await ended
  }
  onTestFinished(end)
  const sees = (entry: object) =>
    vi.waitFor(() => expect(entries).toContainEqual(expect.objectContaining(entry)), timeout)
  return { entries, sees, end }
}

describe('the client', () => {
  it('records answers, and an error with its status', async () => {
    let status = 200
    const { port } = await listening(createHttpServer((_, response) => response.writeHead(status).end()))
    const client = running('api', () => createApiOperation({ port, path: '/' }, host))
    await client.sees({ result: 'answered' })
    status = 503
    await client.sees({ result: 'failed', error: 'HTTP 503' })
  })

  it.each([
    [
      'row',
      (port: number, log: (entry: LogEntry) => void) =>
        createRowOperation({ ...account, port }, host, { isPooled: true, nextKey: createKeySource(), log })
    ],
    [
      'message',
      (port: number, log: (entry: LogEntry) => void) =>
        createMessageOperation({ ...account, port }, [host], createKeySource(), log)
    ],
    ['call', (port: number) => createCallOperation({ ...account, port }, [host], createKeySource())],
    ['api', (port: number) => createApiOperation({ port, path: '/' }, host)]
  ] as const)(
    'gives up a %s on a server that accepts and is silent, and leaves no connection behind',
    async (name, make) => {
      const { port, sockets } = await listening(createServer((socket) => socket.resume()))
      const client = running(name, (log) => make(port, log), 0.05)
      await client.sees({ result: 'failed', error: expect.stringMatching(/^no answer within/) })
      await client.end()
      await vi.waitFor(() => expect(sockets.size).toBe(0), timeout)
      expect(client.entries.filter(({ entry }) => entry === 'acknowledged')).toEqual([])
    }
  )

  it('tells its own pause from an outage', async () => {
    vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true })
    onTestFinished(() => void vi.useRealTimers())
    let hasSlept = false
    const sleeping: Operation = {
      period: 100,
      drop: () => undefined,
      perform: async () => {
        if (hasSlept) return
        hasSlept = true
        vi.setSystemTime(Date.now() + 3_600_000)
        throw new Error('connection lost')
      }
    }
    const client = running('api', () => sleeping)
    await client.sees({ entry: 'pause' })
    expect(client.entries).not.toContainEqual(expect.objectContaining({ result: 'failed' }))
  })
})

it('a database that cannot be asked is not taken for one without rows', async () => {
  const { port } = await listening(createServer((socket) => socket.destroy()))
  expect(await readStoredRows({ ...account, port }, host)).toBeUndefined()
})
