// This module connects the WebSocket of a page with a terminal.

import type { WebSocket } from 'ws'
import * as z from 'zod'
import { readJsonAs } from '../../probes/json.ts'
import { createBudget } from '../gate/budget.ts'
import { limits } from './limits.ts'
import { type Ending, heartbeatInterval, type Notice } from './protocol.ts'
import type { RemoteTerminal } from './terminal.ts'

export const terminalSide = z.int().min(2).max(1000)

const noticeSchema: z.ZodType<Notice> = z.union([
  z.object({ resize: z.tuple([terminalSide, terminalSide]) }),
  z.object({ drawn: z.int().min(0) })
])

/** Each message counts as at least this many bytes, because a flood of tiny messages is expensive, too. */
const minCost = 1000

/** This code is the first that the WebSocket protocol leaves to applications. */
const closeCode = 4000

export const closeSocket = (socket: WebSocket, ending: Ending): void => socket.close(closeCode, ending)

/** @returns a function that ends the socket and the terminal, and tells the page why */
export const relayTerminal = (
  socket: WebSocket,
  open: (onOutput: (chunk: Buffer) => void) => RemoteTerminal
): ((ending: Ending) => void) => {
  let undrawn = 0
  let isAlive = true
  const terminal = open((chunk) => {
    undrawn += chunk.length
    if (undrawn > limits.undrawnBytes) terminal.hold(true)
    if (socket.bufferedAmount > limits.waitingBytes) end('too-much')
    else socket.send(chunk)
  })
  const end = (ending: Ending): void => {
    closeSocket(socket, ending)
    terminal.close()
  }
  void terminal.ended.then(end)
  const spend = createBudget(limits.traffic)
  socket.on('message', (data: Buffer, isBinary) => {
    if (socket.readyState !== socket.OPEN) return
    const wait = spend(Math.max(minCost, data.length))
    if (wait > 0 && !socket.isPaused) {
      socket.pause()
      setTimeout(() => socket.resume(), wait).unref()
    }
    if (isBinary) return terminal.write(data)
    const notice = readJsonAs(noticeSchema, data.toString())
    if (notice === undefined) return
    if ('resize' in notice) return terminal.resize(...notice.resize)
    undrawn = Math.max(0, undrawn - notice.drawn)
    terminal.hold(undrawn > limits.undrawnBytes)
  })
  const heartbeat = setInterval(() => {
    if (!isAlive) return socket.terminate()
    isAlive = false
    socket.ping()
    socket.send('')
  }, heartbeatInterval)
  socket.on('pong', () => {
    isAlive = true
  })
  socket.on('close', () => {
    clearInterval(heartbeat)
    terminal.close()
  })
  return end
}
