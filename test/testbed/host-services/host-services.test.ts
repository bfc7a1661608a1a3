import { spawn } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises'
import { get } from 'node:http'
import { request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { rootFolder } from '../../../src/base/root.ts'
import { hostPorts } from '../../../src/base/topology.ts'
import { getSparePath } from '../../../src/progress/store/files.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import { findHolder } from '../../../src/progress/store/lock.ts'
import { createManifest, removeManifest, writeManifest } from '../../../src/progress/store/manifest.ts'
import {
  ensureHostServices,
  readHostServices,
  removeHostServices,
  requestHostServices,
  stopHostServices
} from '../../../src/testbed/host-services/host-services.ts'
import { getServicePaths } from '../../../src/testbed/host-services/paths.ts'

/**
 * A lab whose lab host has an address that this machine always has: the services really run, in a process of their own.
 * Only the machines are missing, and nobody asks for those here.
 */
const prefix = `127.${1 + (process.pid % 250)}`
const address = `${prefix}.0.1`

let home: Home
let lab: string
let program: string
beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-services-')) })
  const manifest = createManifest('lxd', prefix)
  lab = manifest.id
  await writeManifest(home, manifest)
  program = await programNamed('program.js')
})
afterEach(async () => {
  await stopHostServices(home)
  // A process that was started before the stop may still write its log.
  await rm(home.folder, { recursive: true, force: true, maxRetries: 5 })
})

/** Quorate, run from a file that is built at this moment. */
const programNamed = async (name: string): Promise<string> => {
  const entry = join(home.folder, name)
  await writeFile(entry, `import ${JSON.stringify(join(rootFolder, 'src', 'bin.ts'))}\n`)
  return entry
}

/** As `up` does it. */
const begin = async (): Promise<void> => {
  await requestHostServices(home, lab)
  await ensureHostServices(home, lab, program)
}

const patiently = { timeout: 30_000, interval: 50 }
const holder = () => findHolder(getServicePaths(home).lock)
const pidOf = async (): Promise<number | undefined> => (await holder())?.pid
const untilRunning = () =>
  expect
    .poll(() => readHostServices(home), patiently)
    .toEqual({ time: 'running', bmc: 'running', pager: 'running', store: 'running', strip: 'running' })
const untilGone = () => expect.poll(pidOf, patiently).toBeUndefined()

/** Runs `quorate serve` to its end. */
const serve = async (by: string): Promise<number | null> => {
  const child = spawn(process.execPath, [by, 'serve'], {
    env: { ...process.env, QUORATE_HOME: home.folder },
    stdio: 'ignore'
  })
  await once(child, 'exit')
  return child.exitCode
}

describe('the services of the lab host', { timeout: 60_000 }, () => {
  it("serve NTP and Redfish on the lab host's address, in a process in the background", async () => {
    expect(await readHostServices(home)).toEqual({
      time: 'stopped',
      bmc: 'stopped',
      pager: 'stopped',
      store: 'stopped',
      strip: 'stopped'
    })
    await begin()
    await untilRunning()
    const client = createSocket('udp4')
    const answered = once(client, 'message')
    client.send(Buffer.alloc(48, 0x23), hostPorts.time, address)
    const [answer] = await answered
    expect(answer[0]).toBe(0x24)
    client.close()
    const ca = await readFile(getServicePaths(home).certificate)
    const asked = request({ host: address, port: hostPorts.bmc, path: '/redfish', ca, agent: false }).end()
    const [response] = await once(asked, 'response')
    expect(await json(response)).toEqual({ v1: '/redfish/v1/' })
  })

  it("refuse the lab host's users and other labs at the pager and the backup store", async () => {
    await begin()
    await untilRunning()
    const statusFor = async (localAddress: string, port: number, path: string): Promise<number | undefined> => {
      const [response] = await once(get({ host: address, port, path, localAddress, agent: false }), 'response')
      return response.resume().statusCode
    }
    const expected = { '0.11': 200, '0.10': 200, '1.13': 200, '0.99': 200, '0.1': 403, '2.11': 403, '10.11': 403 }
    const senders = Object.entries(expected).map(([end, status]) => [`${prefix}.${end}`, status] as const)
    for (const [sender, status] of [...senders, ['127.0.0.11', 403] as const])
      expect(
        [await statusFor(sender, hostPorts.pager, '/pages'), await statusFor(sender, hostPorts.store, '/')],
        sender
      ).toEqual([status, status])
  })

  it('run only once, however often they are started', async () => {
    await begin()
    const [, , ...codes] = await Promise.all([
      ensureHostServices(home, lab, program),
      ensureHostServices(home, lab, program),
      ensureHostServices(home, lab, program)
    ])
    expect(codes).toEqual([undefined])
    await untilRunning()
    const pid = await pidOf()
    expect(await serve(program)).toBe(0)
    expect(await pidOf()).toBe(pid)
  })

  it('are started again after a kill, with the certificate that controllers trust', async () => {
    await begin()
    await untilRunning()
    const pid = (await pidOf()) ?? 0
    const { certificate } = getServicePaths(home)
    const trusted = await readFile(certificate, 'utf8')
    process.kill(pid, 'SIGKILL')
    await untilGone()
    await utimes(getServicePaths(home).wanted, 0, 0)
    expect(await readHostServices(home)).toEqual({
      time: 'stopped',
      bmc: 'stopped',
      pager: 'stopped',
      store: 'stopped',
      strip: 'stopped'
    })
    await ensureHostServices(home, lab, program)
    expect(await readHostServices(home)).not.toMatchObject({ time: 'stopped' })
    await untilRunning()
    expect(await pidOf()).not.toBe(pid)
    expect(await readFile(certificate, 'utf8')).toBe(trusted)
  })

  it('do not count as running because another process has their number', async () => {
    await begin()
    await untilRunning()
    const { lock } = getServicePaths(home)
    const left = JSON.parse(await readFile(lock, 'utf8'))
    process.kill(left.pid, 'SIGKILL')
    await untilGone()
    await writeFile(lock, JSON.stringify({ ...left, pid: process.pid }))
    await ensureHostServices(home, lab, program)
    await untilRunning()
  })

  it('are replaced by those of a newer version', async () => {
    await begin()
    await untilRunning()
    const earlier = await pidOf()
    const later = await programNamed('later.js')
    await ensureHostServices(home, lab, later)
    await expect
      .poll(async () => (await pidOf()) !== earlier && (await readHostServices(home)).bmc, patiently)
      .toBe('running')
  })

  it('end when they are stopped, and start again only when they are wanted', async () => {
    await begin()
    await untilRunning()
    await stopHostServices(home)
    expect(await pidOf()).toBeUndefined()
    await ensureHostServices(home, lab, program)
    // One that had been started before the stop and comes too late.
    expect(await serve(program)).toBe(0)
    expect(await pidOf()).toBeUndefined()
    await begin()
    await untilRunning()
  })

  it.each([
    ['is removed', () => removeManifest(home)],
    ['is another', () => writeManifest(home, createManifest('lxd', prefix))],
    [
      'cannot be read any more',
      () => Promise.all([getSparePath(home.manifest), home.manifest].map((path) => writeFile(path, '{')))
    ],
    ['has gone with its whole home', () => rm(home.folder, { recursive: true, maxRetries: 5 })]
  ])('end by themselves when the lab %s', async (_, remove) => {
    await begin()
    await untilRunning()
    const pid = (await pidOf()) ?? 0
    await remove()
    const isAlive = (): boolean => {
      try {
        return process.kill(pid, 0)
      } catch {
        return false
      }
    }
    await expect.poll(isAlive, patiently).toBe(false)
  })

  it('leave no files when the lab is removed, and only the user can read them until then', async () => {
    await begin()
    await untilRunning()
    expect((await stat(getServicePaths(home).key)).mode & 0o077).toBe(0)
    expect((await stat(home.hostServices)).mode & 0o077).toBe(0)
    await removeHostServices(home)
    await expect(stat(home.hostServices)).rejects.toMatchObject({ code: 'ENOENT' })
  })

  it('wait for an address that does not exist yet', async () => {
    // A block for documentation, which no machine has (RFC 5737).
    const manifest = createManifest('lxd', '192.0')
    await writeManifest(home, manifest)
    await requestHostServices(home, manifest.id)
    await ensureHostServices(home, manifest.id, program)
    await expect
      .poll(() => readHostServices(home), patiently)
      .toEqual({ time: 'waiting', bmc: 'waiting', pager: 'waiting', store: 'waiting', strip: 'waiting' })
  })
})
