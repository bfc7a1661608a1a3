import { once } from 'node:events'
import { existsSync, readdirSync } from 'node:fs'
import { request } from 'node:http'
import { type AddressInfo, createServer } from 'node:net'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { getBackupPaths, snapshotBackups } from '../../../../src/progress/store/backups.ts'
import { type Home, locateHome } from '../../../../src/progress/store/home.ts'
import { listenForBackups } from '../../../../src/testbed/host-services/servers/backup-server.ts'
import type { Listener } from '../../../../src/testbed/host-services/servers/service.ts'
import { folderWith } from '../../../support/folder.ts'

let home: Home
let listener: Listener
let port: number

beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: folderWith({}) })
  const free = createServer().listen(0, '127.0.0.1')
  await once(free, 'listening')
  port = (free.address() as AddressInfo).port
  await once(free.close(), 'close')
  listener = await listenForBackups(
    { ...getBackupPaths(home), maxBytes: 100, maxFiles: 3, accepts: () => true },
    '127.0.0.1',
    port
  )
})
afterEach(() => listener.close())

const ask = async (name: string, init?: RequestInit) => {
  const response = await fetch(`http://127.0.0.1:${port}/${name}`, init)
  return { status: response.status, text: await response.text() }
}
const put = (name: string, body: string) => ask(name, { method: 'PUT', body })
const uploads = () => (existsSync(getBackupPaths(home).uploads) ? readdirSync(getBackupPaths(home).uploads) : [])

describe('the backup store', () => {
  it('keeps, lists and deletes a file', async () => {
    expect(await ask('')).toEqual({ status: 200, text: '' })
    expect((await put('db-1.gz', 'rows')).status).toBe(201)
    expect((await ask('')).text).toBe('db-1.gz\n')
    expect((await ask('db-1.gz')).text).toBe('rows')
    await ask('db-1.gz', { method: 'DELETE' })
    expect((await ask('db-1.gz')).status).toBe(404)
  })

  it('says what to do when it is full, and keeps the file that would have been replaced', async () => {
    await put('one', 'x'.repeat(60))
    await put('two', 'old')
    expect(await put('two', 'x'.repeat(41))).toEqual({ status: 507, text: expect.stringContaining('-X DELETE') })
    expect((await ask('two')).text).toBe('old')
    expect((await put('one', 'x'.repeat(97))).status).toBe(201)
    await put('three', '')
    expect((await put('four', '')).status).toBe(507)
  })

  it('keeps nothing of an upload that was cut off', async () => {
    const upload = request({ host: '127.0.0.1', port, path: '/db', method: 'PUT' }).on('error', () => undefined)
    upload.write('half')
    await expect.poll(uploads, { timeout: 10_000 }).toHaveLength(1)
    upload.destroy()
    await expect.poll(uploads, { timeout: 10_000 }).toEqual([])
    expect((await ask('')).text).toBe('')
  })

  it.each(['', 'a/b', '..%2Flab.json', '.hidden', 'x'.repeat(101)])('refuses the name «%s»', async (name) => {
    expect((await put(name, 'x')).status).toBe(400)
  })

  it('goes back and forth with snapshots', async () => {
    const snapshot = (act: Parameters<typeof snapshotBackups>[1], key: string) => snapshotBackups(home, act, key)
    await put('db', 'early')
    await snapshot('save', 's-1')
    await put('db', 'late')
    await snapshot('restore', 'from-an-earlier-release')
    expect((await ask('')).text).toBe('')
    await snapshot('restore', 's-1')
    await snapshot('delete', 's-1')
    expect((await ask('db')).text).toBe('early')
    expect(existsSync(getBackupPaths(home).savedIn('s-1'))).toBe(false)
  })
})
