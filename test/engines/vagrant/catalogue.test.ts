import { describe, expect, it } from 'vitest'
import type { RunProgram } from '../../../src/base/programs/run.ts'
import { createHost } from '../../../src/engines/host.ts'
import { Boxes } from '../../../src/engines/vagrant/boxes.ts'
import { examineVagrant } from '../../../src/engines/vagrant/doctor.ts'
import { explainFailure } from '../../../src/engines/vagrant/failure.ts'
import { silentJob } from '../../support/debian.ts'
import { folderWith } from '../../support/folder.ts'

const sha256 = 'a'.repeat(64)

/** Boxes on a Mac with VirtualBox. As the real Vagrant does, it refuses another name for a box of a catalogue, and a second copy. */
const onMac = () => {
  const names = new Set<string>()
  const vagrant: RunProgram = async (_, [, command, action, ...args]) => {
    const ended = (exitCode: number, ...lines: string[]) =>
      ({ kind: 'ended', exitCode, stdout: lines.join('\n'), stderr: '' }) as const
    if (command === 'status') return ended(0, '1,default,provider-name,virtualbox')
    if (action === 'list')
      return ended(
        0,
        ...[...names].flatMap((name) => [`1,,box-name,${name}`, '1,,box-provider,virtualbox', '1,,box-version,1'])
      )
    if (action !== 'add') return ended(0)
    const source = args.at(-1) ?? ''
    const isMetadata = source.endsWith('.json')
    if (isMetadata && args.includes('--name'))
      return ended(1, '1,,error-exit,Vagrant::Errors::BoxAddNameMismatch,Requested name: x\\nActual name: a/b')
    if (args.includes('--checksum') && !args.includes(sha256))
      return ended(1, '1,,error-exit,Vagrant::Errors::BoxChecksumMismatch,No match')
    const name = args.includes('--name') ? (args[args.indexOf('--name') + 1] ?? '') : isMetadata ? 'a/b' : source
    if (names.has(name) && !args.includes('--force')) return ended(1)
    if (!source.includes('://') && (name !== source || names.has(name))) return ended(1)
    names.add(name)
    return ended(0)
  }
  return new Boxes(
    { ...createHost(vagrant), platform: 'darwin', architecture: 'x64', findProgram: async () => undefined },
    folderWith({})
  )
}

describe('a box from a catalogue', () => {
  it('is downloaded once, and used for new labs with a package archive of its own', async () => {
    const boxes = onMac()
    await boxes.take('bento/debian-13', 13, silentJob)
    await boxes.take('bento/debian-13', 13, silentJob)
    expect(await boxes.require(13)).toMatchObject({ box: 'bento/debian-13', archive: expect.stringMatching(/\.tar$/) })
    await expect(boxes.require(12)).rejects.toThrow('box-needed')
  })

  it('gives way to the next box that is named', async () => {
    const boxes = onMac()
    await boxes.take('bento/debian-13', 13, silentJob)
    await boxes.take('https://boxes.example/course.box', 13, silentJob)
    expect(await boxes.require(13)).toMatchObject({ box: 'quorate/given-13' })
  })

  it.each(['Downloads/course.box', './course', '--force/x'])(
    'is not looked for under the missing path %s',
    async (path) => {
      await expect(onMac().take(path, 13, silentJob)).rejects.toThrow('box-not-added')
    }
  )
})

it('a box of a metadata.json is used under its own name', async () => {
  const boxes = onMac()
  await boxes.take('https://boxes.example/metadata.json', 13, silentJob)
  expect(await boxes.require(13)).toMatchObject({ box: 'a/b' })
})

describe('the box of a course', () => {
  const box = { provider: 'virtualbox', architecture: 'amd64', url: 'https://boxes.example/course.box', sha256 }

  it('is downloaded once, for this provider', async () => {
    const boxes = onMac()
    const all = [{ ...box, provider: 'libvirt', sha256: 'b'.repeat(64) }, box]
    await boxes.takeFromCourse(all, 13, silentJob)
    await boxes.takeFromCourse(all, 13, silentJob)
    expect(await boxes.require(13)).toMatchObject({ box: 'quorate/course-aaaaaaaaaaaa' })
  })

  it('is refused with another checksum', async () => {
    await expect(onMac().takeFromCourse([{ ...box, sha256: 'b'.repeat(64) }], 13, silentJob)).rejects.toThrow(
      'box-not-added'
    )
  })

  it('is refused before Vagrant is installed, if it is for another processor', async () => {
    await expect(onMac().takeFromCourse([{ ...box, architecture: 'arm64' }], 13, silentJob)).rejects.toThrow(
      'box-processor'
    )
  })
})

describe('the known failures of Vagrant', () => {
  const ofUserName = "process_builder.rb:44:in `encode!': from ASCII-8BIT to UTF-8 (Encoding::UndefinedConversionError)"

  it.each([
    ["VirtualBox can't operate in VMX root mode (VERR_VMX_IN_VMX_ROOT_MODE)", 'vagrant-kvm-loaded'],
    ["VirtualBox can't enable the AMD-V extension (VERR_SVM_IN_USE)", 'vagrant-kvm-loaded'],
    ['AMD-V is disabled in the BIOS (VERR_SVM_DISABLED)', 'vagrant-virtualisation'],
    [ofUserName, 'vagrant-encoding']
  ])('include «%s»', (text, code) => {
    expect(explainFailure({ type: '', text }).code).toBe(code)
  })

  it('do not make doctor advise another installation, where the user name is the cause', async () => {
    const host = createHost(async () => ({ kind: 'ended', exitCode: 1, stdout: '', stderr: ofUserName }))
    const findings = await examineVagrant(host, {
      choose: () => Promise.reject(new Error('no Vagrant')),
      hasLab: false
    })
    expect(findings).toMatchObject([{ id: 'vagrant.encoding', level: 'error' }])
  })
})
