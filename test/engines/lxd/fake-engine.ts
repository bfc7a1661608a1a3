import { mkdtemp, rm } from 'node:fs/promises'
import http from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import { FakeInstances, type Instance, Refusal } from './fake-instances.ts'

/**
 * The part of LXD's API that Quorate uses, kept in memory. It passes the contract of the real daemons (`contract.ts`), and can
 * lose its client at any request.
 */

/** Loses the client at the n-th changing request, before the request took effect or after. */
export interface Loss {
  readonly request: number
  readonly when: 'before' | 'after'
}

/** The answer to a request whose work goes on. */
class Started {
  readonly operation: string
  readonly metadata: object
  constructor(id: string, metadata: object) {
    this.operation = id
    this.metadata = { id, status_code: 103, metadata }
  }
}

const recipeOf = (properties: Record<string, string> | undefined): string | undefined => properties?.['quorate.recipe']

/** The operation in a path such as `/1.0/operations/ID/websocket`. */
const operationIn = (path: string): string => path.split('/')[3] ?? ''

export class FakeEngine {
  readonly socketPath: string
  server = { auth: 'trusted', kind: 'lxd', drivers: ['btrfs', 'dir'] }
  /** Drivers that are said to be there and then fail, as btrfs does where there are no loop devices. */
  brokenDrivers: string[] = []
  readonly projects = new Map<string, { config: Record<string, string> }>()
  readonly pools = new Map<string, { driver: string; config: Record<string, string> }>()
  readonly images = new Map<string, string>()
  readonly volumes = new Map<string, Map<string, number>>()
  readonly networks = new Map<string, object>()
  readonly #store = new FakeInstances()
  /** Those of other projects than `quorate` have the key `PROJECT/NAME`. */
  readonly instances = this.#store.all
  readonly version = this.#store.version
  /** The output of the commands that contain one of these texts. */
  outputs: Record<string, string> = { 'Usage: self-test.sh': 'end\n' }
  changes = 0
  /** How many changes are refused because something else is still under way. */
  busy = 0
  busyWords = 'Failed to create instance delete operation: Instance is busy running a "create" operation'
  /** The streams of commands, in the order in which they were connected. */
  readonly connected: string[] = []
  /** So many commands are cancelled before their streams are connected, as a busy daemon does. */
  cancelled = 0
  /** The results of operations are forgotten before anybody asks for them, as after some seconds; events report them. */
  isForgetful = false
  /** It refuses to send events. */
  isSilent = false
  /** Answers to the ping on the socket of events. A real daemon closes that socket after 30 seconds without one. */
  eventPongs = 0
  /** Answers to the pings by which the daemon greets each stream. */
  pongs = 0
  loss: Loss | undefined
  readonly #http: http.Server
  readonly #sockets = new Set<Duplex>()
  readonly #operations = new Map<string, { error?: string; metadata: object }>()
  readonly #execs = new Map<string, { script: string; sockets: Map<string, WebSocket> }>()
  readonly #events = new Set<WebSocket>()
  readonly #websockets = new WebSocketServer({ noServer: true })
  #nextId = 1

  private constructor(socketPath: string) {
    this.socketPath = socketPath
    this.#http = http.createServer((request, response) => {
      const chunks: Buffer[] = []
      request.on('data', (chunk: Buffer) => chunks.push(chunk))
      request.on('end', () => this.#answer(request, Buffer.concat(chunks), response))
    })
    this.#http.on('connection', (socket) => {
      this.#sockets.add(socket)
      socket.on('close', () => this.#sockets.delete(socket))
    })
    this.#http.on('upgrade', (request, socket, head) => {
      if (request.url?.startsWith('/1.0/events') === true && !this.isSilent) {
        this.#websockets.handleUpgrade(request, socket, head, (websocket) => {
          this.#events.add(websocket)
          websocket.on('pong', () => {
            this.eventPongs += 1
          })
          websocket.ping('keepalive')
          websocket.on('close', () => this.#events.delete(websocket))
        })
        return
      }
      if (!this.#execs.has(operationIn(request.url ?? ''))) {
        socket.on('error', () => undefined)
        socket.end('HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n')
        return
      }
      this.#websockets.handleUpgrade(request, socket, head, (websocket) => this.#attach(request.url ?? '', websocket))
    })
  }

  /** One that answers; its socket is in a folder of its own, which `stop` removes. */
  static async start(): Promise<FakeEngine> {
    const folder = await mkdtemp(join(tmpdir(), 'engine-'))
    const engine = new FakeEngine(join(folder, 'unix.socket'))
    await new Promise<void>((resolve) => engine.#http.listen(engine.socketPath, resolve))
    return engine
  }

  async stop(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy()
    await new Promise((resolve) => this.#http.close(resolve))
    await rm(join(this.socketPath, '..'), { recursive: true, force: true })
  }

  #answer(request: http.IncomingMessage, body: Buffer, response: http.ServerResponse): void {
    const method = request.method ?? 'GET'
    const url = new URL(request.url ?? '/', 'http://engine')
    const isChange = method !== 'GET'
    if (isChange) this.changes += 1
    const isLost = isChange && this.loss?.request === this.changes
    if (isLost && this.loss?.when === 'before') return void request.socket.destroy()
    const send = (status: number, content: object): void => {
      if (isLost) return void request.socket.destroy()
      response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(content))
    }
    try {
      if (isChange && this.busy > 0) {
        this.busy -= 1
        throw new Refusal(400, this.busyWords)
      }
      const result = this.#handle(method, url, body, request.headers['content-type'] ?? '')
      if (result instanceof Started)
        send(202, { type: 'async', operation: `/1.0/operations/${result.operation}`, metadata: result.metadata })
      else send(200, { type: 'sync', metadata: result })
    } catch (error) {
      const status = error instanceof Refusal ? error.status : 500
      send(status, { type: 'error', error_code: status, error: (error as Error).message, metadata: null })
    }
  }

  #operation(change: () => void): Started {
    const id = `op${this.#nextId++}`
    try {
      change()
      this.#operations.set(id, { metadata: {} })
    } catch (error) {
      this.#operations.set(id, { error: (error as Error).message, metadata: {} })
    }
    const ended = this.#getOperation([id])
    for (const events of this.#events) events.send(JSON.stringify({ type: 'operation', metadata: ended }))
    if (this.isForgetful) this.#operations.delete(id)
    return new Started(id, {})
  }

  #usersOf(volume: string, project: string): string[] {
    return this.#store
      .of(project)
      .filter(({ devices }) => Object.values(devices).some(({ source }) => source === volume))
      .map(({ name }) => `/1.0/instances/${name}`)
  }

  #handle(method: string, url: URL, body: Buffer, type: string): unknown {
    const [, , kind = '', ...rest] = url.pathname.split('/')
    const json = () => JSON.parse(body.toString()) as never
    const call = `${method} ${kind}`
    const found = <T>(value: T | undefined): T => {
      if (value === undefined) throw new Refusal(404, 'not found')
      return value
    }
    const fresh = (map: ReadonlyMap<string, unknown>, name: string): void => {
      if (map.has(name)) throw new Refusal(409, `${name} already exists`)
    }
    const project = url.searchParams.get('project')
    if (
      kind !== '' &&
      kind !== 'projects' &&
      kind !== 'storage-pools' &&
      kind !== 'networks' &&
      !this.projects.has(project ?? '')
    )
      throw new Refusal(404, `no project ${project}`)

    switch (call) {
      case 'GET ':
        return {
          auth: this.server.auth,
          environment: {
            server: this.server.kind,
            server_version: '5.0.2',
            server_pid: 1,
            storage_supported_drivers: this.server.drivers.map((Name) => ({ Name }))
          }
        }
      case 'GET projects':
        return { description: '', ...found(this.projects.get(rest[0] ?? '')) }
      case 'PUT projects':
        found(this.projects.get(rest[0] ?? '')).config = (json() as { config: Record<string, string> }).config
        return {}
      case 'DELETE projects':
        if (this.#store.of(rest[0] ?? '').length > 0) throw new Refusal(500, 'Only empty projects can be removed')
        return found(this.projects.delete(rest[0] ?? '') || undefined)
      case 'GET networks':
        return [...this.networks.values()]
      case 'POST networks': {
        const network = json() as { name: string }
        fresh(this.networks, network.name)
        this.networks.set(network.name, { ...network, managed: true })
        return {}
      }
      case 'DELETE networks':
        return found(this.networks.delete(rest[0] ?? '') || undefined)
      case 'POST projects': {
        const { name, config } = json() as { name: string; config: Record<string, string> }
        fresh(this.projects, name)
        this.projects.set(name, { config })
        return {}
      }
      case 'GET operations':
        return this.#getOperation(rest)
      case 'GET images':
        return [...this.images].map(([recipe, fingerprint]) => ({
          fingerprint,
          properties: { 'quorate.recipe': recipe }
        }))
      case 'POST images':
        return this.#operation(() => {
          const boundary = /boundary=(.*)/.exec(type)?.[1] ?? 'none'
          const metadata = body.toString('latin1').split(`--${boundary}`)[1]?.split('\r\n\r\n')[1]?.trim() ?? ''
          fresh(this.images, metadata)
          this.images.set(metadata, `fingerprint-${metadata}`)
        })
      case 'DELETE images':
        return this.#operation(() => {
          for (const [recipe, fingerprint] of this.images) if (fingerprint === rest[0]) this.images.delete(recipe)
        })
    }
    if (kind === 'storage-pools') return this.#pools(method, rest, json, project ?? '')
    if (kind === 'instances') return this.#instances(method, rest, json, project ?? '')
    throw new Refusal(404, `nothing at ${url.pathname}`)
  }

  #getOperation([id, part]: string[]): unknown {
    if (id === undefined) return {}
    const operation = this.#operations.get(id)
    if (operation === undefined) throw new Refusal(404, 'Operation not found')
    if (part === 'wait' && operation.error !== undefined && this.version.waitsWithError)
      throw new Refusal(500, operation.error)
    return {
      id,
      status_code: operation.error === undefined ? 200 : 400,
      err: operation.error,
      metadata: operation.metadata
    }
  }

  #pools(method: string, [pool, part, , volume]: string[], json: () => never, project: string): unknown {
    if (method === 'POST' && pool === undefined) {
      const { name, driver, config } = json() as { name: string; driver: string; config: Record<string, string> }
      if (this.pools.has(name)) throw new Refusal(409, 'already exists')
      if (this.brokenDrivers.includes(driver)) throw new Refusal(500, `no ${driver} here`)
      this.pools.set(name, { driver, config })
      this.volumes.set(name, new Map())
      return {}
    }
    const volumes = this.volumes.get(pool ?? '')
    const found = this.pools.get(pool ?? '')
    if (found === undefined || volumes === undefined)
      throw new Refusal(part === 'resources' ? 500 : 404, 'Storage pool not found')
    if (part === undefined && method === 'DELETE')
      return this.pools.delete(pool ?? '') && this.volumes.delete(pool ?? '')
    if (part === undefined) return { ...found, name: pool }
    const keyOf = (name: string): string => (project === 'quorate' ? name : `${project}/${name}`)
    if (part === 'resources') return { space: { used: 1024 ** 3, total: 30 * 1024 ** 3 } }
    if (method === 'POST') {
      const { name } = json() as { name: string }
      if (volumes.has(keyOf(name))) throw new Refusal(409, 'already exists')
      volumes.set(keyOf(name), 0)
      return {}
    }
    if (volume === undefined) {
      const own = [...volumes.keys()].filter((name) => !name.includes('/'))
      return own.map((name) => ({ name, type: 'custom', used_by: this.#usersOf(name, project) }))
    }
    if (!volumes.has(keyOf(volume))) throw new Refusal(404, 'no volume')
    if (method === 'GET') return { name: volume, used_by: this.#usersOf(volume, project) }
    if (this.#usersOf(volume, project).length > 0) throw new Refusal(400, 'the volume is in use')
    volumes.delete(keyOf(volume))
    return {}
  }

  #instances(method: string, [name, part, snapshot]: string[], json: () => never, project: string): unknown {
    const store = this.#store
    if (name === undefined) {
      if (method === 'GET') return store.of(project)
      const imageOf = (properties?: Record<string, string>) => this.images.get(recipeOf(properties) ?? '')
      return this.#operation(() => store.create(project, json(), imageOf))
    }
    const instance = store.get(project, name)
    switch (`${method} ${part ?? ''}`) {
      case 'GET ':
        return { name, ...instance }
      case 'PATCH ':
        Object.assign(instance.config, (json() as { config?: object }).config)
        return {}
      case 'DELETE ':
        return this.#operation(() => store.remove(project, name))
      case 'PUT ': {
        const settings = this.projects.get(project)?.config ?? {}
        return this.#operation(() => store.restore(instance, (json() as { restore: string }).restore, settings))
      }
      case 'PUT state':
        return this.#operation(() => store.switch(instance, (json() as { action: string }).action))
      case 'GET snapshots':
        if (snapshot === undefined)
          return [...instance.snapshots].map((one) => `/1.0/instances/${name}/snapshots/${one}`)
        if (!instance.snapshots.has(snapshot)) throw new Refusal(404, 'no snapshot')
        return { ...instance, name: snapshot }
      case 'DELETE snapshots':
        return this.#operation(() => instance.snapshots.delete(snapshot ?? ''))
      case 'POST snapshots': {
        const wanted = json() as { name: string }
        return this.#operation(() => {
          if (instance.snapshots.has(wanted.name)) throw new Refusal(400, 'already exists')
          instance.snapshots.add(wanted.name)
        })
      }
      case 'POST files': {
        const volume = instance.devices['archive']?.['source'] ?? ''
        const volumes = [...this.volumes.values()].find((map) => map.has(volume))
        volumes?.set(volume, (volumes.get(volume) ?? 0) + 1)
        return {}
      }
      case 'POST exec':
        return this.#exec(instance, (json() as { command: string[] }).command.join(' '))
    }
    throw new Refusal(404, `nothing at ${method} ${part}`)
  }

  #exec(instance: Instance, script: string): Started {
    if (instance.status !== 'Running') throw new Refusal(400, 'Instance is not running')
    const id = `op${this.#nextId++}`
    if (this.cancelled > 0) this.cancelled -= 1
    else this.#execs.set(id, { script, sockets: new Map() })
    const exitCode = Number(/ exit (\d+)$/.exec(script)?.[1] ?? 0)
    const error = { 126: 'Command not executable', 127: 'Command not found' }[exitCode]
    this.#operations.set(id, { ...(error && { error }), metadata: { return: exitCode } })
    const fds = { '0': '0', '1': '1', '2': '2', control: 'control' }
    return new Started(id, { fds })
  }

  #attach(path: string, websocket: WebSocket): void {
    const url = new URL(path, 'http://engine')
    const exec = this.#execs.get(operationIn(path))
    if (exec === undefined) {
      websocket.close()
      return
    }
    websocket.on('pong', () => {
      this.pongs += 1
    })
    websocket.ping('keepalive')
    const secret = url.searchParams.get('secret') ?? ''
    this.connected.push(secret)
    exec.sockets.set(secret, websocket)
    if (exec.sockets.size < 4) return
    const output = Object.entries(this.outputs).find(([text]) => exec.script.includes(text))?.[1]
    if (output) exec.sockets.get('1')?.send(Buffer.from(output))
    for (const fd of ['1', '2']) exec.sockets.get(fd)?.send('')
  }
}
