// The relay connects this process with the testbed's network through a controller. An instructor has no route to it.

import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { rootFolder } from '../../base/root.ts'
import type { NodeName } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'

/** The path is relative to the root of the project. */
const relayFile = 'src/testbed/experiment/relay.py'

export const loopback = '127.0.0.1'

/** The controller is not trusted. The limit is above any line of the script, and what a client leaves unread. */
const maxBuffered = 1024 ** 2

export interface Relay {
  /** Opens a port on `loopback`. Its connections go to these hosts in turn. */
  readonly forward: (hosts: readonly string[], port: number) => Promise<number>
  /** Tells why the last connection could not be opened. */
  readonly refusal: () => string | undefined
  readonly hasEnded: () => boolean
}

/** The relay and its ports are closed when the signal aborts. */
export const openRelay = async (
  controllers: Pick<Controllers, 'exec' | 'identity'>,
  node: NodeName,
  signal: AbortSignal
): Promise<Relay> => {
  const script = await readFile(join(rootFolder, relayFile), 'utf8')
  const stdin = new PassThrough()
  const sockets = new Map<string, Socket>()
  let [opened, unread, hasEnded] = [0, '', false]
  let refusal: string | undefined
  const send = (line: string): void => void (hasEnded || stdin.write(`${line}\n`))
  const end = (): void => {
    hasEnded = true
    stdin.end()
    for (const socket of sockets.values()) socket.destroy()
  }
  const onOutput = (stream: string, chunk: Buffer): void => {
    if (stream !== 'stdout') return
    const lines = (unread + chunk.toString('latin1')).split('\n')
    unread = (lines.pop() ?? '').slice(0, maxBuffered)
    for (const [id = '', verb, ...words] of lines.map((line) => line.split(' '))) {
      const [socket, rest] = [sockets.get(id), words.join(' ')]
      if (socket === undefined) continue
      if (socket.writableLength > maxBuffered) socket.destroy()
      else if (verb === 'data') socket.write(Buffer.from(rest, 'base64'))
      else socket.end()
      if (verb === 'close' && rest !== '') refusal = rest.slice(0, 100)
    }
  }
  const command = ['python3', '-c', script, controllers.identity.topology.nodes[node].management]
  controllers.exec(node, command, { stdin, signal, onOutput }).then(end, end)
  signal.addEventListener('abort', end, { once: true })

  const forward: Relay['forward'] = async (hosts, port) => {
    let turn = 0
    const server = createServer({ noDelay: true }, (socket) => {
      if (hasEnded) return void socket.destroy()
      const id = String(opened++)
      sockets.set(id, socket)
      send(`${id} open ${hosts[turn++ % hosts.length]}:${port}`)
      socket.on('data', (data) => send(`${id} data ${data.toString('base64')}`))
      socket.on('error', () => undefined)
      socket.on('close', () => sockets.delete(id) && send(`${id} close `))
    })
    await once(server.listen({ host: loopback, port: 0, signal }), 'listening', { signal })
    return (server.address() as AddressInfo).port
  }
  return { forward, refusal: () => refusal, hasEnded: () => hasEnded }
}
