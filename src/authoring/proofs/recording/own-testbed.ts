import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import type { Job } from '../../../base/job.ts'
import type { Release } from '../../../base/release.ts'
import { chooseEngine, openEngine } from '../../../engines/open.ts'
import { readJson, writeJson } from '../../../progress/store/files.ts'
import { locateHome } from '../../../progress/store/home.ts'
import { acquireLock } from '../../../progress/store/lock.ts'
import { readManifest } from '../../../progress/store/manifest.ts'
import { openStudy, type Study } from '../../../progress/study/study.ts'
import { destroyTestbed } from '../../../testbed/machines/destroy.ts'
import type { TestbedContext } from '../../../testbed/machines/session.ts'
import { bringUpTestbed } from '../../../testbed/machines/up.ts'
import { hashImage } from './digests.ts'

/**
 * Creates controllers for a recording, and removes them afterwards. Recordings are published with all that the
 * controllers print, so they must not come from the author's own testbed, whose passwords and keys are in use. Besides,
 * that testbed may have been made from an older image.
 */
export const withOwnTestbed = async (
  author: TestbedContext,
  { release, keeps }: { readonly release: Release; readonly keeps: boolean },
  job: Job,
  use: (context: TestbedContext, study: Study) => Promise<void>
): Promise<void> => {
  const folder = join(author.home.folder, 'recording')
  const home = { ...locateHome({ QUORATE_HOME: folder }), cache: author.home.cache }
  const context: TestbedContext = { ...author, home, connect: (kind) => openEngine(kind, home) }
  const remove = async (): Promise<void> => {
    // The new signal lets the removal run after Ctrl-C, too.
    if (await readManifest(home)) await destroyTestbed(context, { ...job, signal: new AbortController().signal })
    await rm(folder, { recursive: true, force: true })
  }
  await using _lock = await acquireLock(`${folder}.lock`, author.command)
  const image = await hashImage(release)
  const imageFile = join(folder, 'image.json')
  // An earlier run may have kept its controllers, or was killed.
  const isKept = (await readJson(imageFile, z.string())) === image
  const engine = author.engine ?? (await readManifest(author.home))?.engine
  const start = (): Promise<unknown> => bringUpTestbed(context, () => chooseEngine(engine), { release }, job)
  const create = async (): Promise<void> => {
    job.signal.throwIfAborted()
    await remove()
    await writeJson(imageFile, image)
    await start()
  }
  try {
    // A run that was interrupted during a mistake may have left controllers that do not come up.
    await (isKept ? start().catch(create) : create())
    await use(context, await openStudy(home, author.courseFolder))
  } finally {
    if (!keeps) await remove()
  }
}
