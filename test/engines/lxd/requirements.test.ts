import { describe, expect, it } from 'vitest'
import { makeUnfitError } from '../../../src/cli/machines/unfit.ts'
import { createHost, type Host } from '../../../src/engines/host.ts'
import { keyring } from '../../../src/engines/image/sources.ts'
import { examineLxd } from '../../../src/engines/lxd/doctor.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { chooseNextStep, findBlockers, planSetup } from '../../../src/testbed/machines/setup-plan.ts'
import { folderWith } from '../../support/folder.ts'

const gibibyte = 1024 ** 3

interface Machine extends Partial<Host> {
  readonly files?: Readonly<Record<string, string>>
  /** The exit code and the output of calls that contain a text. All others succeed. */
  readonly answers?: Readonly<Record<string, readonly [exitCode: number, stdout?: string]>>
}

/** The findings on a machine that has apt, and nothing of Quorate's. */
const examineNew = ({ files = {}, answers = {}, ...more }: Machine) => {
  const host: Host = {
    ...createHost(async (program, args) => {
      const call = [program, ...args].join(' ')
      const [exitCode = 0, stdout = ''] = Object.entries(answers).find(([text]) => call.includes(text))?.[1] ?? []
      return { kind: 'ended', exitCode, stdout, stderr: '' }
    }),
    platform: 'linux',
    user: 'other',
    environment: { LXD_DIR: folderWith({}) },
    findProgram: async (name) => (name === 'apt-get' ? name : undefined),
    readText: async (path) => files[path],
    exists: async (path) => path in files,
    freeDiskBytes: async () => 50 * gibibyte,
    freeMemoryBytes: () => 8 * gibibyte,
    ...more
  }
  return examineLxd({ kind: 'lxd', host, release: 13, hash: '0123456789ab' })
}

const keysOf = (...releases: readonly string[]) => ({
  [keyring]: releases.map((name) => `\0Debian Archive Automatic Signing Key (${name}) <ftpmaster>\0`).join('')
})

const capabilities = (bounding: string) => ({
  '/proc/self/status': `CapEff:\t0000000000000000\nCapBnd:\t${bounding}\n`
})

describe('the setup', () => {
  it.each<[string, Machine, string]>([
    ["a user in Docker's usual container", { files: capabilities('00000000a80425fb') }, 'lxd.rights'],
    ['a root who may not create namespaces', { user: 'root', answers: { unshare: [1] } }, 'lxd.rights'],
    ['keys that end with Debian 11', { files: keysOf('10/buster', '11/bullseye') }, 'lxd.keyring'],
    [
      'a system that offers only old keys',
      { answers: { 'apt-cache': [0, 'Version: 2021.1.1ubuntu2\n'] } },
      'lxd.keyring'
    ],
    ['too little memory', { freeMemoryBytes: () => gibibyte / 2 }, 'lxd.memory'],
    ['too little disk', { freeDiskBytes: async () => gibibyte }, 'lxd.disk']
  ])('installs nothing for %s, and gives one reason', async (_, machine, id) => {
    const findings = await examineNew(machine)
    const blockers = findBlockers('lxd', findings)
    expect(blockers).toMatchObject([{ id }])
    expect(chooseNextStep({ engine: 'lxd', findings, plan: planSetup('lxd', findings, 'absent') })).toBe('blocked')
    expect(makeUnfitError(en, blockers).render(en).fix).toMatch(/\. Lessons and questions work without controllers/)
  })

  it.each<[string, Machine]>([
    ['all capabilities', { files: capabilities('000001ffffffffff') }],
    ['keys that end with Debian 12', { files: keysOf('11/bullseye', '12/bookworm') }],
    ['an offer of the keys of Debian 12', { answers: { 'apt-cache': [0, 'Version: 2023.4ubuntu1\n'] } }]
  ])('goes on with %s', async (_, machine) => {
    expect(findBlockers('lxd', await examineNew(machine))).toEqual([])
  })

  it('still starts an installed engine whose disk is full, so that snapshots can be deleted', async () => {
    const findings = await examineNew({
      files: keysOf('13/trixie'),
      findProgram: async (name) => name,
      freeDiskBytes: async () => gibibyte
    })
    expect(findings).toContainEqual(expect.objectContaining({ id: 'lxd.disk', level: 'error' }))
    expect(findBlockers('lxd', findings)).toEqual([])
  })
})

describe('doctor', () => {
  it.each<[string, Machine]>([
    ['read-only', { files: { '/proc/sys/net/core/rmem_max': '212992\n' }, answers: { rmem_max: [1] } }],
    ['hidden', { answers: { SO_RCVBUF: [0, '212992\n'], rmem_max: [1] } }]
  ])(
    'names the command for the outer host where a low limit is %s, and does not offer to fix it',
    async (_, machine) => {
      const findings = await examineNew(machine)
      expect(findings.filter(({ id }) => ['lxd.buffers', 'lxd.outer-limits'].includes(id))).toEqual([
        { id: 'lxd.outer-limits', level: 'warn', fixable: false, detail: expect.stringContaining('rmem_max=4194304') }
      ])
    }
  )

  it("warns in Lima's machine of a computer with 8 GB", async () => {
    const files = { '/proc/sys/kernel/hostname': 'lima-quorate\n' }
    const findings = await examineNew({ files, memoryBytes: () => 3.8 * gibibyte })
    expect(findings.at(-1)).toMatchObject({ id: 'lima.memory', level: 'warn' })
  })
})
