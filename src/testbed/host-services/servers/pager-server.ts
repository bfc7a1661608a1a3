import { createServer, type IncomingMessage } from 'node:http'
import { performance } from 'node:perf_hooks'
import { clientLimits, readBody, restrictToTestbed, serveHttp, type TestbedService } from './http.ts'
import { applyRing, flattenText, type Pager, readRings } from './pages.ts'
import { createRateLimiter } from './rate.ts'
import type { Listener } from './service.ts'

export interface PagerStore extends TestbedService {
  readonly read: () => Promise<Pager>
  /** Changes are made one after another. */
  readonly change: (change: (pager: Pager) => Pager) => Promise<void>
  /** Returns the name of the controller that has an address, or else the address. */
  readonly nameOf: (address: string) => string
}

/** The limit is enough for some hundred alerts of Alertmanager. */
const maxBodyBytes = 256 * 1024

const usage = 'POST /page with what, severity and resolved, as a form or as JSON; or a webhook of Alertmanager'

/** Serves `POST /page`, `GET /pages` and `GET /heartbeat`. @throws the system's error if the port cannot be bound */
export const listenForPages = (store: PagerStore, address: string, port: number): Promise<Listener> => {
  // Each ring is written to the disk of the lab host.
  const isAllowed = createRateLimiter({ burst: 100, perSecond: 10 })

  const answer = async (request: IncomingMessage): Promise<readonly [status: number, body: object]> => {
    const by = store.nameOf(request.socket.remoteAddress ?? '')
    const path = request.url?.replace(/\/?(?:\?.*)?$/, '') ?? ''
    const refuse = async (status: number, error: string): Promise<readonly [number, object]> => {
      await store.change((pager) => ({ ...pager, refusal: `${by}: ${error}` }))
      return [status, { error, usage }]
    }
    if (request.method !== 'POST') {
      const { pages, ...rest } = await store.read()
      const now = Date.now()
      if (path === '/pages') return [200, { now, pages }]
      return path === '/heartbeat' ? [200, { now, ...rest }] : [404, { error: 'no such path', usage }]
    }
    if (!isAllowed(by, performance.now())) return [429, { error: 'more than 10 requests a second' }]
    if (path !== '/page') return refuse(404, `the path is /page, not ${flattenText(path, 60) || '/'}`)
    const body = await readBody(request, maxBodyBytes)
    if (body === undefined) return refuse(413, `the body is longer than ${maxBodyBytes} bytes`)
    const rings = readRings(body)
    if (typeof rings === 'string') return refuse(400, rings)
    await store.change(({ refusal: _, ...before }) =>
      rings.reduce((pager: Pager, ring) => applyRing(pager, ring, by, Date.now()), before)
    )
    return [200, { accepted: rings.length }]
  }

  return serveHttp(
    createServer(clientLimits),
    address,
    port,
    restrictToTestbed(store, async (request, response) => {
      const [status, body] = await answer(request)
      response.writeHead(status, { 'Content-Type': 'application/json', Connection: 'close' })
      response.end(`${JSON.stringify(body)}\n`)
    })
  )
}
