import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createFineClock, systemSources } from './clock.ts'
import { encodeResponse, parseRequest } from './ntp.ts'
import { createRateLimiter } from './rate.ts'
import type { Listener } from './service.ts'

/** chrony sends a packet every two seconds with `iburst`. Its shortest poll interval, 1/64 s, exceeds this limit. */
const rateLimit = { burst: 32, perSecond: 8 }

/** Serves the lab host's time over NTP. @throws the system's error if the port cannot be bound */
export const listenForTime = async (address: string, port: number): Promise<Listener> => {
  const now = createFineClock(systemSources)
  const isAllowed = createRateLimiter(rateLimit)
  const socket = createSocket('udp4')
  const ended = new Promise<void>((resolve) => socket.once('close', () => resolve()))
  socket.on('message', (packet, peer) => {
    const receivedAt = now()
    const request = parseRequest(packet)
    if (request === undefined || !isAllowed(peer.address, performance.now())) return
    // If sending fails, the client asks again.
    socket.send(encodeResponse(request, { receivedAt, sentAt: now() }), peer.port, peer.address, () => undefined)
  })
  let isOpen = true
  void ended.then(() => {
    isOpen = false
  })
  const close = async (): Promise<void> => {
    if (isOpen) socket.close()
    isOpen = false
    await ended
  }
  try {
    socket.bind({ address, port })
    await once(socket, 'listening')
  } catch (error) {
    await close()
    throw error
  }
  socket.on('error', () => void close())
  return { ended, close }
}
