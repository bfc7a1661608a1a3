import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { RunProgram } from '../../../src/base/programs/run.ts'
import { createHost, type Host } from '../../../src/engines/host.ts'
import { findArchitecture, recipeFolder } from '../../../src/engines/image/recipe.ts'
import { hashBox, nameBuiltBox } from '../../../src/engines/vagrant/box.ts'
import { Boxes } from '../../../src/engines/vagrant/boxes.ts'
import { VagrantEngine } from '../../../src/engines/vagrant/engine.ts'
import { identity } from './identity.ts'

let cache: string
let calls: string[]
beforeEach(async () => {
  cache = await mkdtemp(join(tmpdir(), 'boxes-'))
  calls = []
})
afterEach(() => rm(cache, { recursive: true }))

/** A Vagrant that chooses a provider, and has boxes for libvirt of these names. */
const vagrant =
  (provider: string, names: readonly string[]): RunProgram =>
  async (program, args) => {
    const call = args.filter((arg) => arg !== '--machine-readable').join(' ')
    calls.push(program === 'vagrant' ? call : program)
    const lines =
      call === 'status'
        ? [`1,default,provider-name,${provider}`]
        : call === 'box list'
          ? names.flatMap((name) => [`1,,box-name,${name}`, '1,,box-provider,libvirt', '1,,box-version,13.1'])
          : []
    return { kind: 'ended', exitCode: 0, stdout: lines.join('\n'), stderr: '' }
  }

const host = (runProgram: RunProgram, more: Partial<Host> = {}): Host => ({
  ...createHost(runProgram),
  platform: 'linux',
  architecture: 'x64',
  findProgram: async (name) => `/usr/bin/${name}`,
  ...more
})
const job = { report: () => undefined, signal: new AbortController().signal }

const ownBox = async (): Promise<string> => {
  const architecture = findArchitecture('x64')
  if (architecture === undefined) throw new Error('no architecture')
  return nameBuiltBox(await hashBox({ recipeFolder, target: { architecture, release: 13 } }))
}

describe('the choice of a box', () => {
  it('is the box that Quorate builds, even if Vagrant has a public one', async () => {
    const choice = await new Boxes(host(vagrant('libvirt', ['debian/trixie64'])), cache).choose(13)
    expect(choice).toEqual({ provider: 'libvirt', box: await ownBox(), isThere: false })
  })

  it('is first the box of --box, with a file for its package archive', async () => {
    const choice = await new Boxes(host(vagrant('libvirt', [await ownBox(), 'quorate/given-13'])), cache).choose(13)
    expect(choice).toMatchObject({ box: 'quorate/given-13', isThere: true, archive: expect.stringMatching(/\.tar$/) })
  })

  it('is the box that was built here from the present recipe, not from another', async () => {
    const own = await ownBox()
    const made = host(vagrant('libvirt', ['quorate/controller-0123456789ab', own]))
    expect(await new Boxes(made, cache).choose(13)).toEqual({ provider: 'libvirt', box: own, isThere: true })
    const old = host(vagrant('libvirt', ['quorate/controller-0123456789ab']))
    expect(await new Boxes(old, cache).choose(13)).toMatchObject({ box: own, isThere: false })
  })

  it('ignores boxes for libvirt if the machines run on another provider', async () => {
    const boxes = new Boxes(host(vagrant('virtualbox', ['quorate/given-13', await ownBox()])), cache)
    const choice = await boxes.choose(13)
    expect(choice).toMatchObject({ provider: 'virtualbox', box: expect.stringMatching(/controller-/), isThere: false })
    expect(choice.box).not.toBe(await ownBox())
  })

  it('fails if the provider cannot run a lab', async () => {
    await expect(new Boxes(host(vagrant('hyperv', [])), cache).choose(13)).rejects.toMatchObject({
      code: 'vagrant-provider'
    })
  })

  it.each<[string, string, Partial<Host>]>([
    ['macOS', 'virtualbox', { platform: 'darwin' }],
    ['Linux on ARM', 'libvirt', { architecture: 'arm64' }],
    ['Linux without apt', 'libvirt', { findProgram: async () => undefined }],
    ['Linux with VMware', 'vmware_desktop', {}]
  ])('is none on %s, where nothing is downloaded and one error says how to get a box', async (_, provider, more) => {
    await expect(new Boxes(host(vagrant(provider, []), more), cache).prepare(13, job)).rejects.toMatchObject({
      code: 'box-needed'
    })
    expect(calls).toEqual(['status', 'box list'])
  })
})

describe('building a box', () => {
  it('works only on Linux, on Intel and AMD', async () => {
    const mac = host(vagrant('parallels', []), { platform: 'darwin', architecture: 'arm64' })
    await expect(new Boxes(mac, cache).build(13, 'libvirt', job)).rejects.toMatchObject({ code: 'box-unsupported' })
  })

  it('happens only once', async () => {
    await new Boxes(host(vagrant('libvirt', [await ownBox()])), cache).prepare(13, job)
    expect(calls).toEqual(['status', 'box list'])
  })

  it('is left to root where users may not create namespaces', async () => {
    const refusing: RunProgram = async (program, args) =>
      program === 'setpriv'
        ? { kind: 'ended', exitCode: 1, stdout: '', stderr: 'unshare: Operation not permitted' }
        : vagrant('libvirt', [])(program, args)
    await expect(new Boxes(host(refusing, { user: 'other' }), cache).prepare(13, job)).rejects.toMatchObject({
      code: 'box-not-as-user'
    })
  })

  it('does not begin while programs are missing, which only root can install', async () => {
    const findProgram = async (name: string) => (name === 'sfdisk' ? undefined : `/usr/bin/${name}`)
    const bare = host(vagrant('libvirt', []), { findProgram, user: 'other' })
    await expect(new Boxes(bare, cache).build(13, 'libvirt', job)).rejects.toMatchObject({ code: 'box-tools-missing' })
    expect(calls).toEqual(['box list'])
  })

  it('creates a box that belongs to Quorate, as the archives do and public boxes do not', async () => {
    const own = 'quorate/controller-0123456789ab'
    const boxes = new Boxes(host(vagrant('libvirt', ['debian/trixie64', own])), cache)
    await mkdir(join(cache, 'archives'))
    await writeFile(join(cache, 'archives', 'a.tar'), '')
    expect(await boxes.belongings()).toEqual([
      { kind: 'image', name: own },
      { kind: 'archive', name: 'a.tar' }
    ])
    await boxes.remove()
    expect(calls.filter((call) => call.startsWith('box remove'))).toEqual([`box remove --all --force ${own}`])
    expect((await boxes.belongings()).map(({ kind }) => kind)).toEqual(['image'])
  })
})

describe('a lab of a public box', () => {
  const labWith = async (boxes: readonly string[], more: Partial<Host> = {}) => {
    const folder = join(cache, 'machines', identity.id)
    await mkdir(folder, { recursive: true })
    const files = { provider: 'libvirt', Vagrantfile: '"box": "debian/trixie64"', id_ed25519: '', 'id_ed25519.pub': '' }
    for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text)
    const runProgram: RunProgram = (program, args) =>
      args.includes('up') ? Promise.reject(new Error('vagrant up')) : vagrant('libvirt', boxes)(program, args)
    const machine = host(runProgram, { memoryBytes: () => 16 * 1024 ** 3, ...more })
    return new VagrantEngine(machine, { cache, machines: join(cache, 'machines') }).controllers(identity)
  }

  it('opens without a look at boxes, also where none can be built', async () => {
    await (await labWith([], { platform: 'darwin' })).belongings()
    expect(new Set(calls)).toEqual(new Set(['virsh']))
  })

  it('loses its machines only if it was never finished, and goes on with another box', async () => {
    const lab = await labWith([await ownBox()])
    for (const _ of ['first', 'again']) await expect(lab.create(job)).rejects.toThrow('vagrant up')
    expect(calls.filter((call) => call === 'destroy --force')).toHaveLength(1)
  })
})

describe('machines of full size', () => {
  it('are refused before anything is created if this host has too little memory for three', async () => {
    const engine = new VagrantEngine(
      host(vagrant('libvirt', ['debian/trixie64']), { memoryBytes: () => 35 * 1024 ** 3 }),
      { cache, machines: join(cache, 'machines') }
    )
    const lab = await engine.controllers({ ...identity, size: 'full' })
    await expect(lab.create(job)).rejects.toMatchObject({ code: 'vagrant-memory' })
    expect(calls.filter((call) => call.startsWith('up'))).toEqual([])
  })
})
