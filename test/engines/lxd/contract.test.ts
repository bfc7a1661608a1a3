import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe } from 'vitest'
import { runProgram } from '../../../src/base/programs/run.ts'
import { ownArchitecture } from '../../support/debian.ts'
import { engineContract } from './contract.ts'
import { FakeEngine } from './fake-engine.ts'

const hash = '0123456789ab'

// Debian has no LXD 5.21 and 6: these two follow their source.
describe.each([
  { name: 'LXD of Debian 12', checksRestore: false, copiesBare: false, waitsWithError: false },
  { name: 'LXD 5.21.7', checksRestore: true, copiesBare: false, waitsWithError: true },
  { name: 'LXD 6.9', checksRestore: true, copiesBare: true, waitsWithError: true }
])('the fake engine as $name', ({ checksRestore, copiesBare, waitsWithError }) => {
  const imagesFolder = mkdtempSync(join(tmpdir(), 'images-'))
  let engine: FakeEngine
  afterAll(async () => {
    await engine.stop()
    rmSync(imagesFolder, { recursive: true })
  })
  const open = async () => {
    engine = await FakeEngine.start()
    Object.assign(engine.version, { checksRestore, copiesBare, waitsWithError })
    mkdirSync(join(imagesFolder, hash, 'archive'), { recursive: true })
    for (const file of ['metadata.tar', 'rootfs.squashfs']) writeFileSync(join(imagesFolder, hash, file), hash)
    const target = { architecture: ownArchitecture, release: 13 } as const
    const build = { runProgram, recipeFolder: imagesFolder, imagesFolder, target, user: 'root' } as const
    return { kind: 'lxd', socketPath: engine.socketPath, build, hash } as const
  }
  engineContract(open, checksRestore ? 'allow' : 'block')
})
