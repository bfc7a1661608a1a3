import { isInDesk } from '../../base/desk.ts'
import { callError, environmentError } from '../../base/errors.ts'
import type { EngineKind } from '../../engines/engines.ts'
import type { Home } from '../../progress/store/home.ts'
import { ensureLearner } from '../../progress/store/learner.ts'
import { readManifest, type TestbedManifest } from '../../progress/store/manifest.ts'

/** Reads the manifest. @throws environment error `lab-absent`, or call error `lab-elsewhere` for another engine */
export const requireManifest = async ({
  home,
  engine
}: {
  readonly home: Home
  readonly engine: EngineKind | undefined
}): Promise<TestbedManifest> => {
  const manifest = await readManifest(home)
  if (manifest === undefined && isInDesk()) await ensureLearner(home)
  if (manifest === undefined) throw environmentError('lab-absent', {})
  if (engine !== undefined && engine !== manifest.engine) {
    throw callError('lab-elsewhere', { engine: manifest.engine, asked: engine })
  }
  return manifest
}
