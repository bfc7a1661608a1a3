import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { describe, expect, it, onTestFinished } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import type { Controllers } from '../../../src/engines/engine.ts'
import { startClient } from '../../../src/testbed/experiment/client.ts'
import { needsLinux } from '../../support/programs.ts'

/** The real relay runs on this machine, in front of a web server that fails on request. */
const start = async () => {
  const api = { failures: 0 }
  const server = createServer((_request, response) => response.writeHead(api.failures-- > 0 ? 503 : 200).end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const [end, power] = [new AbortController(), new AbortController()]
  onTestFinished(() => {
    end.abort()
    server.close()
  })
  const exec: Controllers['exec'] = async (_node, [program = '', ...args], { stdin = '', onOutput } = {}) => {
    const child = spawn(program, args, { signal: power.signal })
    Readable.from(stdin).pipe(child.stdin.on('error', () => undefined))
    child.stdout.on('data', (chunk) => onOutput?.('stdout', chunk))
    const [exitCode] = await once(child, 'close')
    return { exitCode, stdout: '', stderr: '' }
  }
  const nodes = Object.fromEntries(nodeNames.map((name) => [name, { management: '127.0.0.1' }]))
  const controllers = { exec, identity: { topology: { vip: '127.0.0.1', nodes } } } as unknown as Controllers
  const values = { port: (server.address() as AddressInfo).port }
  const context = { controllers, values, slowness: 3, signal: end.signal }
  const client = await startClient(context, 'controller1', { api: { port: '{{port}}', path: '/' } }, end.signal)
  if ('exitCode' in client) throw new Error(client.printed)
  return { api, client, power }
}

describe('the client of an experiment', { ...needsLinux('python3'), timeout: 100_000 }, () => {
  it('measures failed requests, and names their error', async () => {
    const { api, client } = await start()
    api.failures = 10
    expect(await client.measure()).toMatchObject({
      outageMs: expect.toSatisfy((ms: number) => ms >= 500),
      errors: expect.stringContaining('api: HTTP 503')
    })
  })

  it('gives no verdict when its own controller is gone', async () => {
    const { client, power } = await start()
    power.abort()
    expect(await client.measure()).toMatchObject({ exitCode: 3 })
  })
})
