import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadVmManager, redirectOutputs, routeCommand } from '../../../src/cli/vm/route.ts'
import { folderWith } from '../../support/folder.ts'

describe('the virtual machine', () => {
  it('is one of Lima on macOS and of WSL on Windows, and there is none on a Linux with apt', async () => {
    const folder = folderWith({})
    for (const name of ['apt-get', 'apt-config']) writeFileSync(join(folder, name), '', { mode: 0o755 })
    const environment = { PATH: folder, QUORATE_HOME: folder }
    const managers = (['darwin', 'win32', 'linux'] as const).map((platform) => loadVmManager(platform, environment))
    expect((await Promise.all(managers)).map((manager) => manager?.kind)).toEqual(['lima', 'wsl', undefined])
  })

  it.each([
    ['gradebook work --out grades.csv', 'here'],
    ['verify --replay', 'here'],
    ['up --box course.box', 'here'],
    ['drill replay package.json', 'here'],
    ['drill replay', 'prefers-vm'],
    ['exec all -- ls --box', 'prefers-vm'],
    ['doctor', 'prefers-vm'],
    ['doctor --fix', 'needs-vm']
  ])('is for "%s": %s', (call, place) => {
    const words = call.split(' ')
    expect(routeCommand(words[0] ?? '', words)).toBe(place)
  })

  it('leaves the options of a command for a controller alone', () => {
    const call = ['exec', 'all', 'sort', '--out', '/root/sorted']
    expect(redirectOutputs(call)).toEqual({ args: call, outputs: [] })
  })
})
