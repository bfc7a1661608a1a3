import { once } from 'node:events'
import http from 'node:http'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { type WebSocket, WebSocketServer } from 'ws'
import { LxdClient } from '../../../src/engines/lxd/client.ts'
import { folderWith } from '../../support/folder.ts'

/**
 * Starts a command on a daemon that treats it as LXD does, and closes the client.
 * @param endsAt what ends the command
 * @returns what the daemon saw, when the request for the result is over
 */
const closeWhileRunning = async (endsAt: 'hang-up' | 'kill' | 'nothing'): Promise<readonly string[]> => {
  const socketPath = join(folderWith({}), 'unix.socket')
  const seen: string[] = []
  const sockets: WebSocket[] = []
  const asked = Promise.withResolvers<http.ServerResponse>()
  const answer = (response: http.ServerResponse, metadata: object): void =>
    void response.end(JSON.stringify({ type: 'sync', metadata: { id: 'op', status_code: 200, metadata } }))
  const server = http.createServer((request, response) => {
    if (request.method === 'GET') asked.resolve(response)
    else answer(response, { fds: { 0: '0', 1: '1', 2: '2', control: 'control' } })
  })
  const happen = async (event: typeof endsAt): Promise<void> => {
    if (seen.includes('end')) return
    seen.push(event)
    if (event !== endsAt) return
    seen.push('end')
    for (const socket of sockets) socket.close()
    answer(await asked.promise, { return: 129 })
  }
  new WebSocketServer({ server }).on('connection', (socket, { url }) => {
    sockets.push(socket)
    if (url?.includes('secret=control')) socket.on('message', () => happen('hang-up')).on('close', () => happen('kill'))
  })
  await once(server.listen(socketPath), 'listening')
  onTestFinished(() => void server.close())

  const client = new LxdClient({ socketPath, project: 'quorate' })
  const { ended } = await client.startSession('one', ['sh'])
  const response = await asked.promise
  client[Symbol.dispose]()
  const [exitCode] = await Promise.all([ended.catch(() => undefined), once(response, 'close')])
  return [...seen, exitCode === undefined ? 'result given up' : 'result read']
}

describe('a client that is closed', () => {
  it('lets a command end by itself, and reads its result', async () => {
    expect(await closeWhileRunning('hang-up')).toEqual(['hang-up', 'end', 'result read'])
  })

  it('has a command killed that ignores the request, and still reads its result', async () => {
    expect(await closeWhileRunning('kill')).toEqual(['hang-up', 'kill', 'end', 'result read'])
  })

  it('does not wait for ever for a command that cannot be killed', async () => {
    expect(await closeWhileRunning('nothing')).toEqual(['hang-up', 'kill', 'result given up'])
  })
})

it('a command that a slow daemon has cancelled, although it accepted the streams, is sent again', async () => {
  const socketPath = join(folderWith({}), 'unix.socket')
  const now = vi.spyOn(performance, 'now').mockReturnValue(0)
  onTestFinished(() => now.mockRestore())
  let sent = 0
  const server = http.createServer((request, response) => {
    const cancelled = { status_code: 400, err: 'Timed out waiting for websockets to connect', metadata: {} }
    const result = sent === 1 ? cancelled : { status_code: 200, metadata: { return: 7 } }
    const started = { status_code: 103, metadata: { fds: { 0: '0', 1: '1', 2: '2' } } }
    if (request.method === 'POST') sent += 1
    now.mockReturnValue(6000)
    response.end(
      JSON.stringify({ type: 'sync', metadata: { id: 'op', ...(request.method === 'POST' ? started : result) } })
    )
  })
  new WebSocketServer({ server }).on('connection', (socket) => socket.send(''))
  await once(server.listen(socketPath), 'listening')
  const client = new LxdClient({ socketPath, project: 'quorate' })
  onTestFinished(() => {
    client[Symbol.dispose]()
    server.close()
  })
  const { ended } = await client.startSession('one', ['true'])
  expect([await ended, sent]).toEqual([7, 2])
})
