import { randomInt } from 'node:crypto'
import { execa } from 'execa'
import { describe, expect, it } from 'vitest'
import { needsLinux } from '../../support/programs.ts'

describe('the trial of the network between two controllers', needsLinux('perl'), () => {
  const trial = (role: string, seconds: number, port: number, ...addresses: string[]) =>
    execa('perl', ['src/testbed/machines/network-trial.pl', role, String(seconds), String(port), ...addresses])

  it('names nothing where both protocols are answered on both addresses, and both sides end by themselves', async () => {
    const port = randomInt(61_000, 65_000)
    const sides = ['ask', 'answer'].map((role) => trial(role, 600, port, '127.0.0.1', '127.0.0.2'))
    expect((await Promise.all(sides)).map(({ stdout, stderr }) => stdout + stderr)).toEqual(['', ''])
  })

  it('names each protocol and address without an answer', async () => {
    const { stdout } = await trial('ask', 1, randomInt(61_000, 65_000), '127.0.0.3', '127.0.0.4')
    expect(stdout.split('\n')).toEqual(['TCP 127.0.0.3', 'UDP 127.0.0.3', 'TCP 127.0.0.4', 'UDP 127.0.0.4'])
  })
})
