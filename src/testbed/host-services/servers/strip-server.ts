// This module has the HTTP interface of the power strip, as the fence agent fence_eps uses it.

import { createServer, type IncomingMessage } from 'node:http'
import { setTimeout as pause } from 'node:timers/promises'
import { type NodeName, nodeNames } from '../../../base/topology.ts'
import { type Bmc, createAuthoriser } from './bmc-server.ts'
import { clientLimits, serveHttp } from './http.ts'
import type { Outlets } from './outlets.ts'
import type { Listener } from './service.ts'

export interface PowerStrip extends Pick<Bmc, 'user' | 'password' | 'nameOf' | 'onUnauthorised'> {
  readonly outlets: Outlets
}

const outletOf = (node: NodeName): string => `P0${nodeNames.indexOf(node) + 1}`

const usage = 'GET /hidden.htm shows the outlets P01 to P03. ?P01=0 switches one off, and ?P01=1 switches it on.'

/** An answer waits this time for the machine, in ms. A fence agent then asks until the state has changed. */
const switchWait = 2000

/** @throws the system's error if the port cannot be bound */
export const listenForOutlets = (strip: PowerStrip, address: string, port: number): Promise<Listener> => {
  const isAuthorised = createAuthoriser(strip.user, strip.password)

  const answer = async (request: IncomingMessage): Promise<readonly [status: number, text: string]> => {
    const by = strip.nameOf(request.socket.remoteAddress ?? '')
    if (!isAuthorised(request.headers.authorization)) {
      strip.onUnauthorised(by)
      return [401, 'The user or the password is wrong.']
    }
    const [path, query = ''] = (request.url ?? '').split('?')
    if (request.method !== 'GET' || path !== '/hidden.htm') return [404, usage]
    if (query !== '') {
      const node = nodeNames.find((name) => [`${outletOf(name)}=0`, `${outletOf(name)}=1`].includes(query))
      if (node === undefined) return [400, usage]
      const switched = strip.outlets.switchTo(node, query.endsWith('1') ? 'on' : 'off', by)
      await Promise.race([switched, pause(switchWait, undefined, { ref: false })])
    }
    const off = await strip.outlets.listOff().catch(() => undefined)
    if (off === undefined) return [503, 'The state of the machines is not known. Try again.']
    return [200, nodeNames.map((node) => `${outletOf(node)}=${off.includes(node) ? 0 : 1}<br>`).join('\n')]
  }

  return serveHttp(createServer(clientLimits), address, port, async (request, response) => {
    const [status, text] = await answer(request)
    const challenge = status === 401 && { 'WWW-Authenticate': 'Basic realm="power strip"' }
    response.writeHead(status, { 'Content-Type': 'text/html', Connection: 'close', ...challenge })
    response.end(`${text}\n`)
  })
}
