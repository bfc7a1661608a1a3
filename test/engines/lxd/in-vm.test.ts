import { describe, expect, it } from 'vitest'
import { runProgram } from '../../../src/base/programs/run.ts'
import { createHost } from '../../../src/engines/host.ts'
import { examineWsl } from '../../../src/engines/lxd/in-vm.ts'

const levelsOn = async (kernel: string, gibibytes: number, environment: NodeJS.ProcessEnv = {}) => {
  const own = { readText: async () => kernel, exists: async () => true, memoryBytes: () => gibibytes * 1024 ** 3 }
  const findings = await examineWsl({ ...createHost(runProgram), ...own, environment })
  return Object.fromEntries(findings.map(({ id, level }) => [id, level]))
}

describe('doctor in WSL', () => {
  const wsl2 = '6.6.87.2-microsoft-standard-WSL2\n'

  it('names half the memory of a small laptop, and the stop with the last window', async () => {
    expect(await levelsOn(wsl2, 3.8)).toEqual({ 'wsl.systemd': 'ok', 'wsl.memory': 'warn', 'wsl.stops': 'warn' })
  })

  it('has no complaint behind the launcher, with enough memory', async () => {
    expect(Object.values(await levelsOn(wsl2, 7.7, { QUORATE_LAUNCHER: 'quorate' }))).toEqual(['ok', 'ok', 'ok'])
  })

  it('refuses WSL 1, and says nothing on another Linux', async () => {
    expect(await levelsOn('4.4.0-19041-Microsoft\n', 8)).toEqual({ 'wsl.version': 'error' })
    expect(await levelsOn('6.12.48+deb13-amd64\n', 2)).toEqual({})
  })
})
