import { mkdtemp, rm } from 'node:fs/promises'
import http from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { LxdClient } from '../../../src/engines/lxd/client.ts'
import { LxdControllers } from '../../../src/engines/lxd/controllers.ts'
import { EngineUnreachable } from '../../../src/engines/lxd/errors.ts'
import { nameInstance } from '../../../src/engines/lxd/names.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'
import { FakeEngine } from './fake-engine.ts'

let engine: FakeEngine
let client: LxdClient
beforeEach(async () => {
  engine = await FakeEngine.start()
  engine.projects.set('quorate', { config: {} })
  engine.instances.set('one', { status: 'Running', config: {}, devices: {}, snapshots: new Set() })
  client = new LxdClient({ socketPath: engine.socketPath, project: 'quorate' })
})
afterEach(async () => {
  client[Symbol.dispose]()
  await engine.stop()
})

it('a command returns its exit code and all its output, and no pong is sent', async () => {
  for (const printed of ['starting\n', 'running\n']) {
    engine.outputs = { 'is-system-running': printed }
    const output: Buffer[] = []
    const session = await client.startSession('one', ['sh', '-c', 'systemctl is-system-running'])
    session.onData((_stream, chunk) => output.push(chunk))
    expect(await session.ended).toBe(0)
    expect(Buffer.concat(output).toString()).toBe(printed)
  }
  expect(engine.pongs).toBe(0)
})

it('a command is sent again if the busy daemon cancels it before its streams are connected', async () => {
  engine.cancelled = 2
  const session = await client.startSession('one', ['sh', '-c', 'systemctl is-system-running'])
  expect(await session.ended).toBe(0)
  expect(engine.cancelled).toBe(0)
})

it('a change has its result even if the busy daemon has forgotten the operation', async () => {
  engine.isForgetful = true
  await client.change('PUT', '/1.0/instances/one/state', { action: 'stop', force: true, timeout: -1 })
  expect(engine.instances.get('one')?.status).toBe('Stopped')
  const again = client.change('PUT', '/1.0/instances/one/state', { action: 'stop', force: true, timeout: -1 })
  await expect(again).rejects.toThrow('already Stopped')
})

it('a change answers the pings among the events, which would otherwise end during a long operation', async () => {
  await client.change('PUT', '/1.0/instances/one/state', { action: 'stop', force: true, timeout: -1 })
  await expect.poll(() => engine.eventPongs).toBe(1)
})

it('a controller counts as started if it runs, also where the result of its start is lost', async () => {
  Object.assign(engine, { isForgetful: true, isSilent: true })
  const identity = getTestbedIdentity(createManifest('lxd', '10.77'))
  const name = nameInstance(identity, 'controller1')
  engine.instances.set(name, { status: 'Stopped', config: {}, devices: {}, snapshots: new Set() })
  await new LxdControllers(client, identity, () => Promise.reject()).start(['controller1'])
  expect(engine.instances.get(name)?.status).toBe('Running')
})

it('a change is repeated if the NIC of another container disappeared meanwhile', async () => {
  engine.busy = 1
  engine.busyWords =
    'Failed to delete bridge children interfaces: Failed to run: ip -d -j link show veth1: exit status 1 (Device "veth1" does not exist.)'
  await client.change('PUT', '/1.0/instances/one/state', { action: 'stop', force: true, timeout: -1 })
  expect(engine.instances.get('one')?.status).toBe('Stopped')
})

it('the control socket is connected before the streams, with which the command starts', async () => {
  const session = await client.startSession('one', ['sh', '-c', 'systemctl is-system-running'])
  await session.ended
  expect(engine.connected).toHaveLength(4)
  expect(engine.connected[0]).toBe('control')
})

it('a change waits for the operation of an interrupted client', async () => {
  engine.busy = 2
  await client.change('PUT', '/1.0/instances/one/state', { action: 'stop', force: true, timeout: -1 })
  expect(engine.instances.get('one')?.status).toBe('Stopped')
})

/** A daemon that lets go of a connection, as after a time of idleness, just when the second request comes on it. */
const impatientDaemon = async () => {
  const folder = await mkdtemp(join(tmpdir(), 'engine-'))
  const socketPath = join(folder, 'unix.socket')
  const answered: string[] = []
  const used = new WeakSet<object>()
  const server = http.createServer((request, response) => {
    if (used.has(request.socket)) return void request.socket.destroy()
    used.add(request.socket)
    answered.push(`${request.method} ${request.url?.split('?')[0]}`)
    response.end(JSON.stringify({ type: 'sync', metadata: answered.length }))
  })
  server.on('upgrade', (_request, socket) => socket.destroy())
  await new Promise<void>((resolve) => server.listen(socketPath, resolve))
  const stop = async (): Promise<void> => {
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
    await rm(folder, { recursive: true })
  }
  return { socketPath, answered, stop }
}

it('a connection that the daemon has closed causes no failure, and no change is sent twice', async () => {
  const daemon = await impatientDaemon()
  const own = new LxdClient({ socketPath: daemon.socketPath, project: 'quorate' })
  try {
    for (const count of [1, 2, 3]) expect(await own.get('/1.0')).toBe(count)
    expect(await own.change('POST', '/1.0/instances', {})).toBe(4)
    expect(await own.change('PUT', '/1.0/projects/one', {})).toBe(5)
    expect(daemon.answered).toEqual([
      'GET /1.0',
      'GET /1.0',
      'GET /1.0',
      'POST /1.0/instances',
      'PUT /1.0/projects/one'
    ])
  } finally {
    own[Symbol.dispose]()
    await daemon.stop()
  }
})

it('a change is not repeated if the connection broke off: it may have been made', async () => {
  engine.loss = { request: 1, when: 'after' }
  await expect(client.change('POST', '/1.0/projects', { name: 'other', config: {} })).rejects.toBeInstanceOf(
    EngineUnreachable
  )
  expect(engine.changes).toBe(1)
})
