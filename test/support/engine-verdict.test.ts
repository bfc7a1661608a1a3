import { describe, expect, it } from 'vitest'
import { engineVerdict } from './engine-verdict.ts'

const fresh = { obstacles: [], installs: ['Install lxd.'] }
const blocked = { obstacles: ['You are not root.'], installs: ['Install lxd.'] }

describe('the tests on real controllers', () => {
  it('run without permission where nothing has to be installed', () => {
    expect(engineVerdict({ obstacles: [], installs: [] }, { mayInstall: false, isCi: false })).toEqual({ kind: 'run' })
    expect(engineVerdict({ ...fresh, isUsable: true }, { mayInstall: false, isCi: false })).toEqual({ kind: 'run' })
  })

  it('install an engine only with permission, and otherwise say what is missing and how to get it', () => {
    expect(engineVerdict(fresh, { mayInstall: true, isCi: false })).toEqual({ kind: 'install' })
    expect(engineVerdict(fresh, { mayInstall: false, isCi: false })).toEqual({
      kind: 'skip',
      reason: expect.stringMatching(/Install lxd\..*npm test -- --yes/s)
    })
  })

  it('are skipped with the reason, and install nothing, where no engine can run', () => {
    expect(engineVerdict(blocked, { mayInstall: true, isCi: false })).toEqual({
      kind: 'skip',
      reason: expect.stringContaining('You are not root.')
    })
  })

  it('fail there in CI, which must not be green for not having looked', () => {
    expect(engineVerdict(blocked, { mayInstall: true, isCi: true })).toMatchObject({ kind: 'fail' })
  })
})
