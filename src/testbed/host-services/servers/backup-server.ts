import { randomUUID } from 'node:crypto'
import { open, readdir, rename, rm, stat } from 'node:fs/promises'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { makePrivateFolder, privateFileMode } from '../../../base/files/private-file.ts'
import { clientLimits, restrictToTestbed, serveHttp, type TestbedService } from './http.ts'
import type { Listener } from './service.ts'

export interface BackupStore extends TestbedService {
  /** This folder has the stored files. No file is ever changed in place, so snapshots can share the files. */
  readonly folder: string
  /** This folder has the unfinished uploads, and is on the same file system. */
  readonly uploads: string
  readonly maxBytes: number
  readonly maxFiles: number
}

/** The limit is in ms. A backup is sent while it is made, which takes long on a slow machine. */
const uploadLimit = 600_000

const usage = 'GET / lists the files, the oldest first. PUT, GET and DELETE /NAME store, fetch and delete one.'

type Answer = readonly [status: number, text: string]

const listFiles = async (folder: string): Promise<readonly { readonly name: string; readonly size: number }[]> => {
  const names = await readdir(folder).catch(() => [])
  const found = await Promise.all(
    names.map((name) =>
      stat(join(folder, name)).then(
        ({ size, mtimeMs }) => [{ name, size, mtimeMs }],
        () => []
      )
    )
  )
  return found.flat().sort((one, other) => one.mtimeMs - other.mtimeMs)
}

/** Serves files over HTTP, and does not look into them. @throws the system's error if the port cannot be bound */
export const listenForBackups = async (store: BackupStore, address: string, port: number): Promise<Listener> => {
  const { folder, uploads, maxBytes, maxFiles } = store
  const full: Answer = [
    507,
    `The store is full. It holds ${maxFiles} files or ${maxBytes / 1e6} MB. Delete old files with: curl -X DELETE URL`
  ]
  /** The counters have the bytes of the unfinished uploads, and of all uploads that were stored since the start. */
  const bytes = { underWay: 0, stored: 0 }

  const receive = async (request: IncomingMessage, name: string): Promise<Answer> => {
    const storedBefore = bytes.stored
    const others = (await listFiles(folder)).filter((file) => file.name !== name)
    if (others.length >= maxFiles) return full
    const free = others.reduce((left, { size }) => left - size, maxBytes)
    await makePrivateFolder(uploads)
    const path = join(uploads, randomUUID())
    const file = await open(path, 'wx', privateFileMode)
    let size = 0
    try {
      for await (const chunk of request.iterator({ destroyOnReturn: false })) {
        size += chunk.length
        bytes.underWay += chunk.length
        if (bytes.underWay + bytes.stored - storedBefore > free) return full
        await file.appendFile(chunk)
      }
      await file.close()
      await makePrivateFolder(folder)
      await rename(path, join(folder, name))
      bytes.stored += size
      return [201, `Stored ${name}, ${size} bytes.`]
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && /^(?:ENOSPC|EDQUOT)$/.test(String(error.code)))) throw error
      return [507, 'The disk of the lab host is full. Delete old files or snapshots.']
    } finally {
      bytes.underWay -= size
      await file.close()
      await rm(path, { force: true })
    }
  }

  /** @returns undefined if the function has sent a file */
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<Answer | undefined> => {
    const { method, url = '' } = request
    const name = url.slice(1)
    const reads = method === 'GET' || method === 'HEAD'
    if (name === '' && reads) return [200, (await listFiles(folder)).map((file) => file.name).join('\n')]
    if (!/^\w[\w.+-]{0,99}$/.test(name)) return [400, `A name has up to 100 letters, digits and _ . + -\n${usage}`]
    if (method === 'PUT') return receive(request, name)
    if (!reads && method !== 'DELETE') return [405, usage]
    const file = await open(join(folder, name)).catch(() => undefined)
    if (file === undefined) return [404, `There is no file ${name}. ${usage}`]
    if (!reads) {
      await file.close()
      await rm(join(folder, name), { force: true })
      return [200, `Deleted ${name}.`]
    }
    const { size, mtime } = await file.stat()
    response.writeHead(200, {
      'Content-Type': 'application/octet-stream',
      'Content-Length': size,
      'Last-Modified': mtime.toUTCString()
    })
    await pipeline(file.createReadStream(), response)
    return undefined
  }

  // A killed process may have left unfinished uploads.
  await rm(uploads, { recursive: true, force: true })
  const server = createServer({ ...clientLimits, requestTimeout: uploadLimit })
  return serveHttp(
    server,
    address,
    port,
    restrictToTestbed(store, async (request, response) => {
      const [status, text] = (await answer(request, response)) ?? []
      if (status === undefined) return
      // The sender of a refused upload reads the answer only if the connection stays open.
      request.resume()
      response.writeHead(status, { 'Content-Type': 'text/plain' }).end(text && `${text}\n`)
    })
  )
}
