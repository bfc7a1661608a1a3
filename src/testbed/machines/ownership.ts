// A copy of a home names the controllers of the original. Only one of the two homes may use them.

import * as z from 'zod'
import { isInDesk } from '../../base/desk.ts'
import { environmentError } from '../../base/errors.ts'
import { isSameFile, readJson, writeJson } from '../../progress/store/files.ts'
import { locateHome } from '../../progress/store/home.ts'
import type { TestbedManifest } from '../../progress/store/manifest.ts'
import { type EngineAccess, findNote, noteOwner } from './lost.ts'

const ownerSchema = z.object({ folder: z.string(), lab: z.string() })

/** A manifest that cannot be read may still belong to these controllers. */
const namesLab = async (folder: string, id: string): Promise<boolean> => {
  const { manifest } = locateHome({ QUORATE_HOME: folder })
  const found = await readJson(manifest, z.object({ id: z.string() })).catch(() => ({ id }))
  return found?.id === id
}

/**
 * A moved home becomes the owner. A class moves homes between desks, and its gate decides which has the controllers.
 * @throws environment error `home-copied`
 */
export const requireOwnTestbed = async (context: EngineAccess, manifest: TestbedManifest): Promise<void> => {
  if (isInDesk()) return
  const { home } = context
  const known = await readJson(home.owner, ownerSchema).catch(() => undefined)
  if (known?.folder === home.folder && known.lab === manifest.id) return
  // The engine's note also knows the home of an earlier version, and another copy that has become the owner.
  for (const folder of [(await findNote(context, manifest))?.home, known?.folder]) {
    if (folder === undefined || folder === home.folder || (await isSameFile(folder, home.folder))) continue
    if (await namesLab(folder, manifest.id))
      throw environmentError('home-copied', { folder: home.folder, original: folder, manifest: home.manifest })
  }
  await noteOwner(context)
  // A home that cannot be written is only examined again by the next command.
  await writeJson(home.owner, { folder: home.folder, lab: manifest.id }).catch(() => undefined)
}
