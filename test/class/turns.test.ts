import { expect, it } from 'vitest'
import { Turns } from '../../src/class/turns.ts'

it('a task waits for a turn on its own machine, and gets that of one that has ended, also with an error', async () => {
  const turns = new Turns()
  const [first, second] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const own = async (turn: number) => turn
  const running = [first, second].map(({ promise }) => turns.take('a', 2, () => promise))
  const third = turns.take('a', 2, own)
  expect(await Promise.race([third, turns.take('b', 2, own).then(() => 'the other machine')])).toBe('the other machine')
  second.reject(new Error('failed'))
  await expect(running[1]).rejects.toThrow('failed')
  expect(await third).toBe(1)
})
