import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { describe, expect, it, vi } from 'vitest'
import type { RunProgram } from '../../../src/base/programs/run.ts'
import type { Controllers } from '../../../src/engines/engine.ts'
import type { EngineKind } from '../../../src/engines/engines.ts'
import { createHost } from '../../../src/engines/host.ts'
import { VagrantEngine } from '../../../src/engines/vagrant/engine.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity, writeManifest } from '../../../src/progress/store/manifest.ts'
import { canConnect } from '../../../src/testbed/machines/can-connect.ts'
import { destroyTestbed } from '../../../src/testbed/machines/destroy.ts'
import { tryNetwork } from '../../../src/testbed/machines/network.ts'
import { describeNotice } from '../../../src/testbed/machines/notice-text.ts'
import { listFirewallNotices } from '../../../src/testbed/machines/notices.ts'
import { silentJob } from '../../support/debian.ts'
import { folderWith } from '../../support/folder.ts'

vi.mock('../../../src/testbed/machines/can-connect.ts', () => ({ canConnect: vi.fn() }))

describe("Windows' prompt for an administrator", () => {
  /** A lab without machines. `events` has the announcements, and the calls that can make Windows ask. */
  const labOn = async (platform: NodeJS.Platform, provider: string) => {
    const events: string[] = []
    const runProgram: RunProgram = async (program, [, command = '']) => {
      if (program !== 'vagrant')
        return { kind: 'ended', exitCode: 1, stdout: '', stderr: 'Could not find a registered machine' }
      if (command === 'up' || command === 'destroy') events.push(`vagrant ${command}`)
      if (command === 'up' || command === 'destroy') throw new Error('stopped')
      const stdout = `1,,box-name,quorate/given-13\n1,,box-provider,${provider}`
      return { kind: 'ended', exitCode: 0, stdout, stderr: '' }
    }
    const [home, manifest] = [locateHome({ QUORATE_HOME: folderWith({}) }), createManifest('vagrant', '10.95')]
    await writeManifest(home, manifest)
    const files = { provider, Vagrantfile: '"quorate/given-13"', id_ed25519: '', 'id_ed25519.pub': '' }
    const machines = folderWith(
      Object.fromEntries(Object.entries(files).map(([name, text]) => [`${manifest.id}/${name}`, text]))
    )
    const host = { ...createHost(runProgram), platform, environment: {}, memoryBytes: () => 16 * 1024 ** 3 }
    const engine = new VagrantEngine(host, { cache: home.cache, machines })
    const job = { ...silentJob, onAdministratorPrompt: (change: string) => void events.push(change) }
    const context = { home, connect: async () => engine, program: '', courseFolder: '', command: '', engine: undefined }
    await (await engine.controllers(getTestbedIdentity(manifest))).create(job).catch(() => undefined)
    await destroyTestbed(context, job).catch(() => undefined)
    await engine.removeAll(job).catch(() => undefined)
    return events
  }

  it('is announced before VirtualBox creates or removes the controllers', async () => {
    expect(await labOn('win32', 'virtualbox')).toEqual([
      'add',
      'vagrant up',
      'remove',
      'vagrant destroy',
      'remove',
      'vagrant destroy'
    ])
  })

  it('is not announced on a Mac', async () => {
    expect(await labOn('darwin', 'virtualbox')).toEqual(['vagrant up', 'vagrant destroy', 'vagrant destroy'])
  })
})

describe('the permission "Local Network" of macOS', () => {
  const runningLab = (engine: EngineKind) => {
    const manifest = createManifest(engine, '10.95')
    const controllers: Partial<Controllers> = {
      identity: getTestbedIdentity(manifest),
      stateOf: async () => 'running',
      exec: async () => ({ exitCode: 0, stdout: '', stderr: '' })
    }
    return { home: locateHome({ QUORATE_HOME: folderWith({}) }), manifest, controllers: controllers as Controllers }
  }

  it('is named by up when the Mac does not reach the management address of a virtual machine', async () => {
    vi.mocked(canConnect).mockResolvedValue(false)
    const testbed = runningLab('vagrant')
    const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin')
    const notices = await listFirewallNotices(testbed).finally(() => platform.mockRestore())
    expect(notices.map((notice) => describeNotice(notice, en))).toEqual([expect.stringContaining('"Local Network"')])
    expect(canConnect).toHaveBeenLastCalledWith('10.95.0.11', 22, expect.any(AbortSignal))
  })

  it.each([
    ['darwin', 'vagrant', true],
    ['linux', 'vagrant', false],
    ['win32', 'vagrant', false],
    ['darwin', 'incus', false]
  ] as const)('is not blamed on %s with %s (the controller is reached: %s)', async (platform, engine, isReached) => {
    vi.mocked(canConnect).mockResolvedValue(isReached)
    expect((await tryNetwork(runningLab(engine), platform)).filter(({ level }) => level !== 'ok')).toEqual([])
  })

  it('is tried with a connection, for which a refusal counts as an answer and the end of the time does not', async () => {
    const real = await vi.importActual<{ canConnect: typeof canConnect }>(
      '../../../src/testbed/machines/can-connect.ts'
    )
    const server = createServer().listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    expect(await real.canConnect('127.0.0.1', port, silentJob.signal)).toBe(true)
    expect(await real.canConnect('127.0.0.1', port, AbortSignal.abort())).toBe(false)
    await once(server.close(), 'close')
    expect(await real.canConnect('127.0.0.1', port, silentJob.signal)).toBe(true)
  })
})
