// A lab host whose apt has no mirror of Debian, such as Ubuntu. Only that answer of apt is replaced.

import { describe, expect, it } from 'vitest'
import { type RunProgram, runProgram } from '../../src/base/programs/run.ts'
import { fetchMirror } from '../../src/engines/image/mirror.ts'
import { fetchPackages } from '../../src/engines/packages/fetch.ts'
import { ownArchitecture, silentJob } from '../support/debian.ts'
import { folderWith } from '../support/folder.ts'

const ubuntu = `Ubuntu\tnoble\thttp://mirror.example/ubuntu/\tnoble\tmain\t${ownArchitecture.debian}\n`

const onUbuntu: RunProgram = async (program, args, options) =>
  args.includes('indextargets')
    ? { kind: 'ended', exitCode: 0, stdout: ubuntu, stderr: '' }
    : runProgram(program, args, options)

const target = { architecture: ownArchitecture, release: 13 } as const

describe('the packages of a lab, on a host without a mirror of Debian', () => {
  it('come from the public mirror that the real mmdebstrap names, with the updates', async () => {
    const mirror = await fetchMirror({ runProgram: onUbuntu, target }, folderWith({}), silentJob.signal)
    expect(mirror).toMatchObject({ kind: 'public', location: expect.stringMatching(/\.org$/) })
    expect(mirror.sources.map((source) => source.split(' ').at(-2))).toEqual([
      'trixie',
      'trixie-updates',
      'trixie-security'
    ])
  })

  it('need a named mirror if mmdebstrap is missing, too', async () => {
    const withoutMmdebstrap: RunProgram = async (program, ...rest) =>
      program === 'mmdebstrap' ? { kind: 'missing' } : onUbuntu(program, ...rest)
    const order = { target, packages: ['netbase'], installed: '', folder: folderWith({}) }
    await expect(fetchPackages(order, silentJob, withoutMmdebstrap)).rejects.toMatchObject({
      code: 'lab-packages-need-mirror'
    })
  })
})
