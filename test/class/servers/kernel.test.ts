import { execSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { QuorateError } from '../../../src/base/errors.ts'
import { judgeKernel, limitsScript } from '../../../src/class/servers/kernel.ts'
import { getLimitFile, kernelLimits } from '../../../src/engines/lxd/kernel-limits.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'

const debian = '128\n200\n20000\n212992\n212992\n'

const refusal = async (printed: string, seats: number) => {
  try {
    judgeKernel('big1', printed, seats)
  } catch (error) {
    if (error instanceof QuorateError) return error.render(await loadMessages('en'))
    throw error
  }
  return undefined
}

describe('the kernel of a server', () => {
  it('holds one learner with the settings of Debian, but not two', async () => {
    expect(await refusal(debian, 1)).toBeUndefined()
    expect((await refusal(debian, 2))?.message).toMatch(/big1 .* 2 learners \(kernel\.keys\.maxkeys=200, net/)
  })

  it('holds a class after the command that the refusal gives', async () => {
    const values = [...((await refusal(debian, 30))?.fix ?? '').matchAll(/=(\d+)/g)].map(([, value]) => value)
    expect(values).toHaveLength(5)
    expect(judgeKernel('big1', values.join('\n'), 200)).toBeUndefined()
  })

  it('gets a command, and no refusal, where only Corosync would fail', () => {
    expect(judgeKernel('big1', debian, 1)).toContain('sysctl -w net.core.rmem_max=4194304 net.core.wmem_max=4194304 |')
  })

  const files = kernelLimits.map(getLimitFile)
  it.runIf(files.every(existsSync))('tells the script the same limits as its files have', () => {
    const values = (text: string) =>
      text
        .trim()
        .split('\n')
        .map((line) => Math.min(Number(line), 2 ** 29))
    expect(values(execSync(limitsScript, { encoding: 'utf8' }))).toEqual(
      files.flatMap((file) => values(readFileSync(file, 'utf8')))
    )
  })

  it('is refused where AppArmor denies signals in a container, with the switch and what it protects', async () => {
    const { message, fix } = (await refusal(`${debian}signals denied\n`, 1)) ?? {}
    expect(message).toContain('the server big1')
    expect(fix).toMatch(/whole machine.*apparmor_restrict_unprivileged_unconfined=0/)
  })

  it('keeps a limit that is high enough, and one that it does not have', async () => {
    expect((await refusal('1048576\n200\n\n', 30))?.fix).toMatch(/sysctl -w kernel\.keys\.maxkeys=\d+ \| /)
  })
})
