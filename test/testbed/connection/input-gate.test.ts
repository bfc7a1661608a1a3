import { expect, it } from 'vitest'
import { InputGate } from '../../../src/testbed/connection/input-gate.ts'

it('keys wait until all work has ended, also by a failure, and keep their order', async () => {
  const [gate, sent] = [new InputGate(), [] as string[]]
  const [first, second] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  gate.pass(() => sent.push('a'))
  for (const { promise } of [first, second]) gate.holdUntil(promise)
  for (const key of ['b', 'c']) gate.pass(() => sent.push(key))
  first.resolve()
  await first.promise
  expect(sent).toEqual(['a'])
  second.reject(new Error('no snapshot'))
  await second.promise.catch(() => undefined)
  expect(sent).toEqual(['a', 'b', 'c'])
})
