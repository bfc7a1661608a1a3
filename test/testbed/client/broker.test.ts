import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { createCallOperation } from '../../../src/testbed/client/call.ts'
import { createMessageOperation } from '../../../src/testbed/client/messages.ts'
import { createKeySource } from '../../../src/testbed/client/operation.ts'

const host = '127.0.0.1'

/** A frame of AMQP with a method of the class Connection. */
const frame = (method: number, fields: readonly number[]): Buffer =>
  Buffer.from([1, 0, 0, 0, 0, 0, 4 + fields.length, 0, 10, 0, method, ...fields, 0xce])
const text = (value: string): number[] => [0, 0, 0, value.length, ...Buffer.from(value)]

const start = frame(10, [0, 9, ...text(''), ...text('PLAIN'), ...text('en_US')])
/** Proposes a heartbeat of 60 s, as RabbitMQ does. */
const tune = frame(30, [0, 9, 0, 2, 0, 0, 0, 60])
const heartbeatInAnswer = 17

it.each([
  ['message', 60],
  ['call', 3]
])('a %s agrees with the broker on a heartbeat of %i s', async (name, seconds) => {
  const agreed = Promise.withResolvers<number>()
  const server = createServer((socket) => {
    const steps = [start, tune]
    socket.on('error', () => undefined)
    socket.on('data', (data: Buffer) => {
      const next = steps.shift()
      if (next === undefined) agreed.resolve(data.readUInt16BE(heartbeatInAnswer))
      else socket.write(next)
    })
  })
  await once(server.listen(0, host), 'listening')
  const settings = { user: 'user', password: 'secret', port: (server.address() as AddressInfo).port }
  const operation =
    name === 'call'
      ? createCallOperation(settings, [host], createKeySource())
      : createMessageOperation(settings, [host], createKeySource(), () => {})
  onTestFinished(() => {
    operation.drop()
    server.close()
  })
  operation.perform().catch(() => undefined)
  expect(await agreed.promise).toBe(seconds)
})
