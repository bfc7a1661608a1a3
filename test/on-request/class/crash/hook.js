// Loaded into the program by the crash tests. At one call that changes something on the engine, it kills the process or cuts the
// connection, after the engine has got the call.

import { subscribe } from 'node:diagnostics_channel'
import { writeSync } from 'node:fs'

const { at, way, from } = JSON.parse(process.env['QUORATE_CRASH'] ?? '{}')
// Programs that this one starts, such as the services of the lab host, go on.
delete process.env['NODE_OPTIONS']

let count = 0

subscribe('http.client.request.start', (message) => {
  const { request } = /** @type {{ request: import('node:http').ClientRequest }} */ (message)
  const call = `${request.method} ${request.path}`
  if (/^GET |\/exec\?/.test(call) || (count === 0 && !new RegExp(from ?? '').test(call))) return
  count += 1
  if (count !== at) return
  writeSync(2, `crash: ${way} at ${call}\n`)
  request.prependOnceListener('response', () => {
    if (way === 'kill') process.kill(process.pid, 'SIGKILL')
    else request.emit('error', Object.assign(new Error('cut'), { code: 'ECONNRESET' }))
  })
})
