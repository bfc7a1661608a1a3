import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { createCredentials } from '../../../src/class/enrol.ts'
import { maxOperations } from '../../../src/class/gate/operations.ts'
import { runGate } from '../../../src/class/gate/server.ts'
import { makeCertificate } from '../../../src/testbed/host-services/servers/certificate.ts'
import { folderWith } from '../../support/folder.ts'

/** A gate before an engine that lists a snapshot only when its operation has ended. */
const gateWith = async (existing: number, commandsGoOn = false) => {
  const snapshots = Array.from({ length: existing }, (_, index) => `old-${index}`)
  const engine = { snapshots, begun: 0, id: '', waiting: [] as http.ServerResponse[], running: [] as object[] }
  const { key, certificate } = await makeCertificate('127.0.0.1')
  const server = https.createServer({ key, cert: certificate }, ({ method, url = '' }, response) => {
    if (url.startsWith('/1.0/operations?'))
      return void response.end(JSON.stringify({ type: 'sync', metadata: { running: engine.running } }))
    if (method !== 'GET') Object.assign(engine, { begun: engine.begun + 1, id: randomUUID() })
    if (url.includes('/wait?') && commandsGoOn) return void engine.waiting.push(response)
    if (url.includes('/wait?')) snapshots.push('new')
    const metadata = url.includes('/wait?') ? { id: engine.id, status_code: 200, metadata: {} } : snapshots
    const answer = method === 'POST' ? { type: 'async', metadata: { id: engine.id } } : { type: 'sync', metadata }
    response.end(JSON.stringify(answer))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const remote = { address, pinned: certificate, ...(await createCredentials()) }
  const socketPath = join(folderWith({}), 'gate')
  const stop = new AbortController()
  const gate = runGate({ remote, project: 'seat', template: 't', networks: 'n' }, socketPath, stop.signal)
  onTestFinished(async () => {
    stop.abort()
    await gate
    server.close().closeAllConnections()
  })
  await vi.waitUntil(() => existsSync(socketPath), 10_000)
  const call = async (path: string, body?: object, headers = {}, method = body ? 'POST' : 'GET'): Promise<number> => {
    const sent = http.request({ socketPath, method, path, headers }).end(JSON.stringify(body))
    const [answer] = await once(sent, 'response')
    return answer.resume().statusCode
  }
  const controller = '/1.0/instances/q-0123abcd-g1-controller1'
  const command = { command: ['sleep', 'inf'], 'wait-for-websocket': true, interactive: false, environment: {} }
  return {
    engine,
    call,
    controller,
    save: (name: string) => call(`${controller}/snapshots`, { name, stateful: false }),
    exec: () => call(`${controller}/exec`, command)
  }
}

describe('the gate of a desk', () => {
  it("gives the result of the desk's own operations, and neither results, streams nor events of others", async () => {
    const { engine, call, exec } = await gateWith(0)
    await exec()
    expect(await call(`/1.0/operations/${engine.id}/wait?timeout=-1`)).toBe(200)
    const other = `/1.0/operations/${randomUUID()}`
    expect(await call(`${other}/wait?timeout=-1`)).toBe(403)
    const upgrade = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Key': 'a' }
    for (const path of [`${other}/websocket?secret=ab`, '/1.0/events?type=operation'])
      expect(await call(path, undefined, upgrade)).toBe(403)
  })

  it('counts commands that outlive their connections, until they end', async () => {
    const { engine, exec } = await gateWith(0, true)
    const statuses = await Promise.all(Array.from({ length: maxOperations + 2 }, exec))
    expect(statuses.filter((status) => status === 429)).toHaveLength(2)
    engine.waiting.shift()?.end('{"type":"sync","metadata":{}}')
    await expect.poll(exec, { timeout: 20_000 }).toBe(200)
  })

  it('thaws a controller only when its unfinished snapshot has ended', async () => {
    const { engine, call, controller } = await gateWith(0, true)
    const resources = { instances: [controller] }
    engine.running.push({ id: randomUUID(), class: 'task', description: 'Snapshotting instance', resources })
    const thawing = call(`${controller}/state`, { action: 'unfreeze', timeout: -1 }, {}, 'PUT')
    await vi.waitUntil(() => engine.waiting.length > 0, 10_000)
    expect(engine.begun).toBe(0)
    engine.waiting.shift()?.end('{"type":"sync","metadata":{}}')
    expect([await thawing, engine.begun]).toEqual([200, 1])
  })

  it('keeps the limit of 48 snapshots, also against calls that come at once', async () => {
    const { engine, save } = await gateWith(45)
    const statuses = await Promise.all(Array.from({ length: 20 }, (_, index) => save(`s-${index}`)))
    expect(statuses.filter((status) => status === 200)).toHaveLength(3)
    expect(statuses.filter((status) => status === 403)).toHaveLength(17)
    expect(engine.begun).toBe(3)
  })

  it('passes the next snapshot after one was deleted', async () => {
    const { engine, save } = await gateWith(48)
    expect(await save('refused')).toBe(403)
    engine.snapshots.pop()
    expect(await save('accepted')).toBe(200)
  })
})
