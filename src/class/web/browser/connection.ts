// This module keeps the terminal connected. The desk keeps the screen, so a new connection only has to ask for it.

import type { Terminal } from '@xterm/xterm'
import { type Ending, heartbeatInterval, type Notice } from '../protocol.ts'
import { getElement, showNotice, translateNotice } from './elements.ts'

/** After these endings, an automatic retry would not help, or would take the desk away from another window. */
const finalEndings: readonly string[] = [
  'ended',
  'replaced',
  'revoked',
  'other-key',
  'other-password',
  'too-much'
] satisfies Ending[]

/** This many bytes are less than the server takes in one message, and less than it sends without an answer. */
const pieceLength = 16_384

/** The pauses are in milliseconds. */
const pauses = [300, 1000, 2000, 4000, 8000]

export class Connection {
  readonly #terminal: Terminal
  #socket: WebSocket | undefined
  #failures = 0
  /** The timer waits for the next try, or for a heartbeat that does not come. */
  #timer: number | undefined
  #isWanted = false
  /** This number identifies the last try. The answers to earlier tries are ignored. */
  #attempt = 0

  constructor(terminal: Terminal) {
    this.#terminal = terminal
    terminal.onResize(({ cols, rows }) => this.#notify({ resize: [cols, rows] }))
    // After a change of the network, the old connection would stay silent for a long time.
    addEventListener('online', () => this.#isWanted && void this.open())
  }

  get isOpen(): boolean {
    return this.#socket?.readyState === WebSocket.OPEN
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    for (let at = 0; this.isOpen && at < bytes.length; at += pieceLength)
      this.#socket?.send(bytes.subarray(at, at + pieceLength))
  }

  close(text: string, offersRetry = false): void {
    this.#drop()
    this.#isWanted = false
    showNotice(text, offersRetry)
  }

  async open(): Promise<void> {
    this.#drop()
    this.#isWanted = true
    const attempt = this.#attempt
    // A page cannot see why a WebSocket was refused.
    const response = await fetch('/login', { signal: AbortSignal.timeout(10_000) }).catch(() => undefined)
    const body = await response?.text().catch(() => undefined)
    if (attempt !== this.#attempt) return
    if (response?.status === 401 || response?.status === 403) return this.close(body ?? '')
    if (!response?.ok || body === undefined) return this.#retry('lost')
    const { name, hasFiles }: { name: string; hasFiles: boolean } = JSON.parse(body)
    getElement('name').textContent = name
    getElement('files').hidden = !hasFiles
    this.#connect()
  }

  #connect(): void {
    const terminal = this.#terminal
    const spoken = terminal.options.screenReaderMode ? '&spoken' : ''
    const socket = new WebSocket(
      `wss://${location.host}/terminal?columns=${terminal.cols}&rows=${terminal.rows}${spoken}`
    )
    this.#socket = socket
    socket.binaryType = 'arraybuffer'
    let isFirst = true
    let drawn = 0
    const expectHeartbeat = (): void => this.#later(() => this.#retry('lost'), 2.5 * heartbeatInterval)
    expectHeartbeat()
    socket.onopen = () => this.#notify({ resize: [terminal.cols, terminal.rows] })
    socket.onclose = ({ reason }) =>
      finalEndings.includes(reason)
        ? this.close(translateNotice(reason), reason !== 'revoked')
        : this.#retry(reason || 'lost')
    socket.onmessage = ({ data }: MessageEvent<ArrayBuffer | string>) => {
      expectHeartbeat()
      if (typeof data === 'string') return
      if (isFirst) {
        // The old screen stays until the new screen comes.
        terminal.write('\x1bc')
        showNotice('')
        this.#failures = 0
        isFirst = false
      }
      terminal.write(new Uint8Array(data), () => {
        drawn += data.byteLength
        if (drawn < pieceLength || socket !== this.#socket) return
        this.#notify({ drawn })
        drawn = 0
      })
    }
  }

  #notify(notice: Notice): void {
    if (this.isOpen) this.#socket?.send(JSON.stringify(notice))
  }

  #retry(reason: string): void {
    this.#drop()
    showNotice(translateNotice(reason), true)
    // The random part keeps all learners from reconnecting at the same instant after a restart of the server.
    this.#later(() => void this.open(), (pauses[this.#failures] ?? 10_000) * (1 + Math.random() / 2))
    this.#failures += 1
  }

  #later(act: () => void, milliseconds: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(act, milliseconds)
  }

  #drop(): void {
    this.#attempt += 1
    clearTimeout(this.#timer)
    if (this.#socket) Object.assign(this.#socket, { onopen: null, onclose: null, onmessage: null }).close()
    this.#socket = undefined
  }
}
