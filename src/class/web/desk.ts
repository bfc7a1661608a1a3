// This module reaches a desk over ssh, as its learner does. The learner is root there, so no answer is trusted.

import { hash } from 'node:crypto'
import { connect } from 'node:net'
import type { ClientChannel, ExecOptions } from 'ssh2'
import ssh from 'ssh2'
import { createBudget } from '../gate/budget.ts'
import { inside } from '../names.ts'
import { limits } from './limits.ts'
import type { DeskLogin } from './logins.ts'
import type { Ending } from './protocol.ts'
import type { RemoteTerminal, TerminalOptions } from './terminal.ts'

const fingerprintOf = (key: Buffer): string => `SHA256:${hash('sha256', key, 'base64').replace(/=+$/, '')}`

export interface DeskCommand extends Pick<RemoteTerminal, 'hold' | 'close' | 'ended'> {
  /** The promise never settles if the command does not start. `ended` then says why. */
  readonly started: Promise<ClientChannel>
}

/** Runs a command over a separate connection. */
export const runOnDesk = (
  { host, port, hostKey, password }: DeskLogin,
  command: string,
  options: ExecOptions,
  onOutput: (chunk: Buffer) => void
): DeskCommand => {
  const socket = connect({ host, port, noDelay: true, keepAlive: true, keepAliveInitialDelay: 15_000 })
  const client = new ssh.Client()
  const started = Promise.withResolvers<ClientChannel>()
  const ended = Promise.withResolvers<Ending>()
  const end = (ending: Ending): void => {
    ended.resolve(ending)
    socket.destroy()
  }
  const holds = new Set<'browser' | 'budget'>()
  const setHold = (reason: 'browser' | 'budget', isHeld: boolean): void => {
    holds[isHeld ? 'add' : 'delete'](reason)
    socket[holds.size > 0 ? 'pause' : 'resume']()
  }
  client.on('error', (error) => end(error.level === 'client-authentication' ? 'other-password' : 'unreachable'))
  socket.on('error', () => end('unreachable')).on('close', () => end('unreachable'))
  client.on('ready', () =>
    client.exec(command, options, (error, channel) => {
      if (error) return end('unreachable')
      channel.on('data', onOutput).stderr.resume()
      // Without an exit status, the desk was stopped under the command.
      channel.on('exit', () => channel.on('close', () => end('ended')))
      started.resolve(channel)
    })
  )
  const hostVerifier = (key: Buffer): boolean => {
    if (fingerprintOf(key) !== hostKey) end('other-key')
    return fingerprintOf(key) === hostKey
  }
  const algorithms = { serverHostKey: ['ssh-ed25519' as const], compress: ['none' as const] }
  client.connect({ sock: socket, username: 'root', password, hostVerifier, algorithms })
  // All bytes count, not only the command's output, because a desk could flood with any kind of packet.
  const spend = createBudget(limits.traffic)
  socket.on('data', ({ length }: Buffer) => {
    const wait = spend(length)
    if (wait === 0) return
    setHold('budget', true)
    setTimeout(() => setHold('budget', false), wait).unref()
  })
  return {
    started: started.promise,
    ended: ended.promise,
    hold: (isHeld) => setHold('browser', isHeld),
    close: () => end('ended')
  }
}

/** Opens the learner's session. A new session starts Quorate. */
export const openDesk = (
  login: DeskLogin,
  { columns, rows, locale, isSpoken, onOutput }: TerminalOptions
): RemoteTerminal => {
  const options = `--lang ${locale} learn${isSpoken ? ' --screen-reader' : ''}`
  const command = `export LANG=C.UTF-8; exec sh ${inside.session} browser ${options}`
  const running = runOnDesk(login, command, { pty: { term: 'xterm-256color', cols: columns, rows } }, onOutput)
  const overflow = Promise.withResolvers<Ending>()
  let channel: ClientChannel | undefined
  let size = [columns, rows] as const
  const resize: RemoteTerminal['resize'] = (...next) => {
    size = next
    channel?.setWindow(size[1], size[0], 0, 0)
  }
  void running.started.then((opened) => {
    channel = opened
    resize(...size)
  })
  return {
    ...running,
    ended: Promise.race([running.ended, overflow.promise]),
    resize,
    write: (data) => {
      if ((channel?.writableLength ?? 0) > limits.waitingBytes) overflow.resolve('too-much')
      else channel?.write(data)
    }
  }
}
