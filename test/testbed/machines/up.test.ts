import { expect, it } from 'vitest'
import { Interrupted } from '../../../src/base/errors.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { ensureLearner } from '../../../src/progress/store/learner.ts'
import { createManifest, getTestbedIdentity, writeManifest } from '../../../src/progress/store/manifest.ts'
import type { TestbedContext } from '../../../src/testbed/machines/session.ts'
import { bringUpTestbed } from '../../../src/testbed/machines/up.ts'
import { folderWith } from '../../support/folder.ts'
import { Machines } from '../refusing.ts'

it('a repeated `up` completes a controller that exists but was never set up, before it starts the lab', async () => {
  const [home, manifest, machines] = [
    locateHome({ QUORATE_HOME: folderWith({}) }),
    createManifest('vagrant', '10.77'),
    new Machines()
  ]
  await ensureLearner(home)
  await writeManifest(home, manifest)
  const controllers = {
    ...machines.bound(getTestbedIdentity(manifest)),
    belongings: async () => [{ kind: 'controller', name: 'controller3' }],
    hasUnfinished: async () => true,
    create: () => Promise.reject(new Interrupted()),
    thaw: () => Promise.reject(new Error('the lab was started'))
  }
  const engine = { controllers: async () => controllers, isPrepared: async () => true, prepare: async () => undefined }
  const context = { home, command: 'up', connect: async () => engine } as unknown as TestbedContext
  const job = { report: () => undefined, signal: new AbortController().signal }
  await expect(bringUpTestbed(context, async () => 'vagrant', {}, job)).rejects.toThrow(Interrupted)
})
