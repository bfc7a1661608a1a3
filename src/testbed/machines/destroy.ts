import { rm } from 'node:fs/promises'
import type { Job } from '../../base/job.ts'
import type { Belonging } from '../../engines/engine.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import { acquireLock } from '../../progress/store/lock.ts'
import {
  getTestbedIdentity,
  readManifest,
  removeManifest,
  type TestbedManifest
} from '../../progress/store/manifest.ts'
import { clearPending, writePending } from '../../progress/store/pending.ts'
import { removeHostServices } from '../host-services/host-services.ts'
import { requireOwnTestbed } from './ownership.ts'
import { requireManifest } from './require-manifest.ts'
import type { TestbedContext } from './session.ts'

/** Lists the machines and networks that `destroy` would remove. */
export const fetchBelongings = async (context: TestbedContext, of?: TestbedManifest): Promise<readonly Belonging[]> => {
  const manifest = of ?? (await requireManifest(context))
  if (of === undefined) await requireOwnTestbed(context, manifest)
  using controllers = await (await context.connect(manifest.engine)).controllers(getTestbedIdentity(manifest))
  return await controllers.belongings()
}

/** Removes what is left of a testbed whose removal has begun. */
export const finishDestroy = async (context: TestbedContext, job: Job): Promise<void> => {
  const { home } = context
  const manifest = await readManifest(home)
  if (manifest !== undefined) await requireOwnTestbed(context, manifest)
  await removeHostServices(home)
  if (manifest !== undefined) {
    const engine = await context.connect(manifest.engine)
    using controllers = await engine.controllers(getTestbedIdentity(manifest))
    await engine.announcePrompt?.(controllers.identity, 'remove', job)
    await controllers.remove(job)
    await removeManifest(home)
    await rm(home.passedSetups, { recursive: true, force: true })
    await appendJournal(home, { event: 'lab-destroyed', id: manifest.id })
  }
  await clearPending(home)
}

/** Removes the testbed's machines and networks. The learner's progress stays in the journal. */
export const destroyTestbed = async (context: TestbedContext, job: Job): Promise<void> => {
  await using _lock = await acquireLock(context.home.lock, context.command)
  await requireOwnTestbed(context, await requireManifest(context))
  await writePending(context.home, { action: 'destroy' })
  await finishDestroy(context, job)
}
