import { once } from 'node:events'
import { existsSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { newCredentials } from '../../../src/class/enrol.ts'
import { runGate } from '../../../src/class/gate/server.ts'
import { makeCertificate } from '../../../src/host-services/certificate.ts'
import { folderWith } from '../../dev/folder.ts'

/** A gate before an engine that lists a snapshot only when its operation has ended. */
const gateWith = async (existing: number) => {
  const snapshots = Array.from({ length: existing }, (_, index) => `old-${index}`)
  const engine = { snapshots, begun: 0 }
  const { key, certificate } = await makeCertificate('127.0.0.1')
  const server = https.createServer({ key, cert: certificate }, ({ method, url = '' }, response) => {
    if (method === 'POST') engine.begun += 1
    if (url.includes('/wait?')) snapshots.push('new')
    const answer = method === 'POST' ? { type: 'async', metadata: { id: 'a' } } : { type: 'sync', metadata: snapshots }
    response.end(JSON.stringify(answer))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const remote = { address, pinned: certificate, ...(await newCredentials()) }
  const socketPath = join(folderWith({}), 'gate')
  const stop = new AbortController()
  const gate = runGate({ remote, project: 'seat', template: 't', networks: 'n' }, socketPath, stop.signal)
  onTestFinished(async () => {
    stop.abort()
    await gate
    server.close().closeAllConnections()
  })
  await vi.waitUntil(() => existsSync(socketPath), 10_000)
  const save = async (name: string): Promise<number> => {
    const path = '/1.0/instances/q-0123abcd-g1-controller1/snapshots'
    const sent = http.request({ socketPath, method: 'POST', path }).end(JSON.stringify({ name, stateful: false }))
    const [answer] = await once(sent, 'response')
    return answer.resume().statusCode
  }
  return { engine, save }
}

describe('the gate of a desk', () => {
  it('keeps the limit of 40 snapshots, also against calls that come at once', async () => {
    const { engine, save } = await gateWith(37)
    const statuses = await Promise.all(Array.from({ length: 20 }, (_, index) => save(`s-${index}`)))
    expect(statuses.filter((status) => status === 200)).toHaveLength(3)
    expect(statuses.filter((status) => status === 403)).toHaveLength(17)
    expect(engine.begun).toBe(3)
  })

  it('passes the next snapshot after one was deleted', async () => {
    const { engine, save } = await gateWith(40)
    expect(await save('refused')).toBe(403)
    engine.snapshots.pop()
    expect(await save('accepted')).toBe(200)
  })
})
