import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { ProgramResult, RunProgram } from '../../../src/base/programs/run.ts'
import type { CourseBox } from '../../../src/engines/engine.ts'
import { createHost, type Host } from '../../../src/engines/host.ts'
import { VagrantEngine } from '../../../src/engines/vagrant/engine.ts'
import { explainFailure } from '../../../src/engines/vagrant/failure.ts'
import { silentJob } from '../../support/debian.ts'
import { folderWith } from '../../support/folder.ts'
import { recorded } from './recorded.ts'

const answer = (...lines: readonly string[]): ProgramResult => ({
  kind: 'ended',
  exitCode: 0,
  stdout: lines.join('\n'),
  stderr: ''
})

const engineOn = (runProgram: RunProgram, more: Partial<Host>): VagrantEngine => {
  const cache = folderWith({})
  const host: Host = {
    ...createHost(runProgram),
    platform: 'linux',
    architecture: 'x64',
    environment: {},
    findProgram: async (name) => `/usr/bin/${name}`,
    freeDiskBytes: async () => 100 * 1024 ** 3,
    ...more
  }
  return new VagrantEngine(host, { cache, machines: join(cache, 'machines') })
}

/** The ids of the doctor's errors about providers and boxes. */
const errorsOf = async (engine: VagrantEngine, boxes: readonly CourseBox[] = []): Promise<readonly string[]> =>
  (await engine.examine(13, boxes))
    .filter(({ id, level }) => level === 'error' && !/range|memory|keyring|box-tools/.test(id))
    .map(({ id }) => id)

describe('a VirtualBox that Vagrant cannot use', () => {
  /** Vagrant finds no provider by itself, and gives the recorded answer when it has to use VirtualBox. */
  const engineWith = (reason: string, environment: NodeJS.ProcessEnv = {}): VagrantEngine =>
    engineOn(
      async (_, args, options) => {
        if (!args.includes('status')) return answer()
        const forced = { ...environment, ...options?.environment }['VAGRANT_DEFAULT_PROVIDER']
        const name =
          forced === undefined ? 'no-default-provider' : forced === 'virtualbox' ? reason : 'unknown-provider'
        return { kind: 'ended', ...recorded(name) }
      },
      { environment }
    )

  describe.each([{}, { VAGRANT_DEFAULT_PROVIDER: 'virtualbox' }])('with the variables %j', (environment) => {
    it.each([
      ['virtualbox-no-module', 'vagrant.module', 'vagrant-module'],
      ['virtualbox-too-new', 'vagrant.too-old', 'vagrant-too-old']
    ])('has its reason (%s) named by doctor and up, which do not ask for libvirt', async (reason, finding, code) => {
      const engine = engineWith(reason, environment)
      expect(await errorsOf(engine)).toEqual([finding])
      await expect(engine.requireBox(13, [], silentJob)).rejects.toThrow(code)
    })
  })

  it('is not blamed where it is not installed', async () => {
    const engine = engineWith('provider-not-usable')
    expect(await errorsOf(engine)).toEqual(['vagrant.provider', 'vagrant.packages'])
    await expect(engine.requireBox(13, [], silentJob)).rejects.toThrow('vagrant-no-provider')
  })

  it('is not blamed where the user has asked for libvirt', async () => {
    const engine = engineWith('virtualbox-no-module', { VAGRANT_DEFAULT_PROVIDER: 'libvirt' })
    expect(await errorsOf(engine)).toEqual(['vagrant.provider', 'vagrant.packages'])
  })
})

describe('a box for another processor', () => {
  const url = 'https://boxes.example/course.box'
  const ofCourse = { provider: 'virtualbox', architecture: 'amd64', url, sha256: 'a'.repeat(64) }

  /** A machine whose Vagrant has one box, with this metadata.json. By default, the machine is a Mac with Apple silicon. */
  const engineWith = (name: string, metadata: object, more: Partial<Host> = {}): VagrantEngine => {
    const file = `boxes/${name.replace('/', '-VAGRANTSLASH-')}/0/virtualbox/metadata.json`
    const home = folderWith({ [file]: JSON.stringify({ provider: 'virtualbox', ...metadata }) })
    return engineOn(
      async () => answer('1,default,provider-name,virtualbox', `1,,box-name,${name}`, '1,,box-provider,virtualbox'),
      { platform: 'darwin', architecture: 'arm64', environment: { VAGRANT_HOME: home }, ...more }
    )
  }

  it('is named by doctor and up where the course has no other box', async () => {
    const engine = engineWith('of/another-project', {})
    expect(await errorsOf(engine, [ofCourse])).toEqual(['vagrant.box-processor'])
    await expect(engine.requireBox(13, [ofCourse], silentJob)).rejects.toThrow('box-processor')
  })

  it('is not blamed where the course has a box only for another provider', async () => {
    const [engine, boxes] = [engineWith('of/another-project', {}), [{ ...ofCourse, provider: 'libvirt' }]]
    expect(await errorsOf(engine, boxes)).toEqual(['vagrant.box-source'])
    await expect(engine.requireBox(13, boxes, silentJob)).rejects.toThrow('box-needed')
  })

  it('is refused by --box, and is then named by doctor', async () => {
    const engine = engineWith('quorate/given-13', { architecture: 'amd64' })
    await expect(engine.takeBox(url, 13, silentJob)).rejects.toThrow('box-processor')
    expect(await errorsOf(engine)).toEqual(['vagrant.box-processor'])
  })

  it('is refused although the course lists it for this processor', async () => {
    const engine = engineWith('quorate/course-aaaaaaaaaaaa', { architecture: 'amd64' })
    const boxes = [{ ...ofCourse, architecture: 'arm64' }]
    await expect(engine.requireBox(13, boxes, silentJob)).rejects.toThrow('box-processor')
    expect(await errorsOf(engine, boxes)).toEqual(['vagrant.box-processor'])
  })

  it('does not keep a machine from building its own box', async () => {
    const engine = engineWith('quorate/given-13', { architecture: 'arm64' }, { platform: 'linux', architecture: 'x64' })
    await engine.requireBox(13, [{ ...ofCourse, architecture: 'arm64' }], silentJob)
    expect(await engine.isPrepared(13)).toBe(false)
  })

  it.each([{}, { architecture: 'unknown' }, { architecture: 'arm64' }])(
    'is not suspected in a box with %j',
    async (metadata) => {
      const engine = engineWith('quorate/given-13', metadata)
      await engine.takeBox(url, 13, silentJob)
      expect(await errorsOf(engine, [ofCourse])).toEqual([])
    }
  )

  it('is recognised when VirtualBox refuses to start its machine', () => {
    expect(explainFailure({ type: '', text: recorded('virtualbox-other-processor').stderr }).code).toBe('box-processor')
  })
})
