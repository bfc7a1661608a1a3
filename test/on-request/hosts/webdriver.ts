// Debian's Firefox and WebKitGTK on an X display. Playwright drives only its own builds of them; both take WebDriver's commands.

import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { execa } from 'execa'
import { vi } from 'vitest'
import { findFreePort } from '../../class/web/client.ts'

const paths = { Navigate: 'url', ExecuteScript: 'execute/sync', PerformActions: 'actions' } as const

export interface Browser {
  send(command: keyof typeof paths, parameters: object): Promise<unknown>
  close(): Promise<unknown>
}

export const patiently = { timeout: 180_000, interval: 500 }

/** Starts a program with all that it starts in a process group. @returns a function that ends them */
const start = (program: string, args: readonly string[], env: NodeJS.ProcessEnv) => {
  const child = execa(program, args, { env, detached: true, reject: false, stdio: 'ignore' })
  return async (): Promise<void> => {
    if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
    await child
  }
}

/** Debian has no geckodriver, so this speaks to Firefox itself: each message is its length, a colon, and JSON. */
const firefox = async (folder: string, env: NodeJS.ProcessEnv): Promise<Browser> => {
  const port = await findFreePort()
  const preferences = Object.entries({ 'marionette.port': port, 'network.dns.disabled': true })
  writeFileSync(join(folder, 'user.js'), preferences.map(([name, to]) => `user_pref("${name}", ${to});\n`).join(''))
  const close = start('firefox-esr', ['--marionette', '--no-remote', '--profile', folder], env)
  const socket = await vi.waitFor(async () => {
    const tried = connect(port, '127.0.0.1')
    await once(tried, 'data')
    return tried.on('error', () => undefined)
  }, patiently)
  const chunks = socket[Symbol.asyncIterator]()
  const send = async (command: string, parameters: object): Promise<unknown> => {
    const message = JSON.stringify([0, 1, `WebDriver:${command}`, parameters])
    socket.write(`${Buffer.byteLength(message)}:${message}`)
    for (let received = Buffer.alloc(0); ;) {
      received = Buffer.concat([received, (await chunks.next()).value])
      const body = received.subarray(received.indexOf(':') + 1)
      if (body.length !== Number.parseInt(received.toString(), 10)) continue
      const [, , error, result] = JSON.parse(body.toString())
      if (error) throw new Error(error.message)
      return result.value
    }
  }
  await send('NewSession', { acceptInsecureCerts: true })
  return { send, close }
}

const webkit = async (_folder: string, env: NodeJS.ProcessEnv): Promise<Browser> => {
  const port = await findFreePort()
  const close = start('WebKitWebDriver', [`--port=${port}`], { ...env, WEBKIT_DISABLE_COMPOSITING_MODE: '1' })
  const post = async (path: string, body: object): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method: 'POST', body: JSON.stringify(body) })
    const { value } = (await response.json()) as { value: unknown }
    if (!response.ok) throw new Error(JSON.stringify(value))
    return value
  }
  await vi.waitFor(() => fetch(`http://127.0.0.1:${port}/status`), patiently)
  const capabilities = { alwaysMatch: { acceptInsecureCerts: true } }
  const { sessionId } = (await post('session', { capabilities })) as { sessionId: string }
  return { send: (command, parameters) => post(`session/${sessionId}/${paths[command]}`, parameters), close }
}

export const browsers = { Firefox: firefox, WebKitGTK: webkit }
