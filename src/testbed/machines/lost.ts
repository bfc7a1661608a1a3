// This module finds this user's testbeds whose home is gone, by the note that `up` leaves on the engine. A testbed
// without a note is never touched.

import * as z from 'zod'
import { isInDesk } from '../../base/desk.ts'
import { callError, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { mapNodes } from '../../base/topology.ts'
import type { Engine } from '../../engines/engine.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { chooseEngine } from '../../engines/open.ts'
import { adoptedPrefix, untouched } from '../../progress/snapshots/snapshot-names.ts'
import { type Home, locateHome } from '../../progress/store/home.ts'
import { readLearner } from '../../progress/store/learner.ts'
import {
  getTestbedIdentity,
  listAllSnapshots,
  manifestSchema,
  readManifest,
  type SavedSnapshot,
  type TestbedManifest
} from '../../progress/store/manifest.ts'

/** This part of `TestbedContext` is enough to find the engine. */
export interface EngineAccess {
  readonly home: Home
  readonly connect: (kind: EngineKind) => Promise<Engine>
  readonly engine: EngineKind | undefined
}

/** Only users of the engine can read a note, and they can read the passwords on the controllers anyway. */
const noteSchema = z
  .object({ user: z.int(), home: z.string(), seed: z.string().min(1), record: manifestSchema })
  .transform(({ record, ...owner }) => ({ ...owner, manifest: record }))
export type LostTestbed = z.infer<typeof noteSchema>

/** Other commands explain an engine that does not answer, and a damaged manifest. */
const ignoreTrouble = (error: unknown): undefined => {
  if (!(error instanceof QuorateError)) throw error
}

const unknownMachines = mapNodes((hostName) => ({ machineId: '', hostName, services: [], health: {} }))

const withoutDetails = ({ name, key, createdAt, lab }: SavedSnapshot): SavedSnapshot => ({
  name,
  key,
  createdAt,
  lab,
  machines: unknownMachines
})

/** Tells the engine whose testbed this is, and which workspace is open. In a class, the register has that. */
export const noteOwner = async ({ home, connect }: EngineAccess): Promise<void> => {
  const [manifest, user] = [await readManifest(home), process.getuid?.()]
  if (manifest === undefined || user === undefined || isInDesk()) return
  const { seed } = await readLearner(home)
  const lasting: TestbedManifest = {
    ...manifest,
    slowness: 1,
    snapshots: manifest.snapshots.slice(0, 1).map(withoutDetails),
    parked: manifest.parked.map(({ id, snapshots }) => ({ id, snapshots: snapshots.map(withoutDetails) })),
    solvedStarts: undefined
  }
  const note: z.input<typeof noteSchema> = { user, home: home.folder, seed, record: lasting }
  await (await connect(manifest.engine)).notes?.write(manifest.id, JSON.stringify(note)).catch(ignoreTrouble)
}

/** Finds the note about the controllers of this home, if their engine keeps notes. */
export const findNote = async (
  { connect }: EngineAccess,
  { engine, id }: TestbedManifest
): Promise<LostTestbed | undefined> => {
  const notes = await (await connect(engine)).notes?.list().catch(ignoreTrouble)
  try {
    return noteSchema.parse(JSON.parse(notes?.get(id) ?? ''))
  } catch {
    return undefined
  }
}

const asLostTestbed = async (id: string, text: string): Promise<readonly LostTestbed[]> => {
  try {
    const note = noteSchema.parse(JSON.parse(text))
    if (note.user !== process.getuid?.() || note.manifest.id !== id) return []
    return (await readManifest(locateHome({ QUORATE_HOME: note.home })))?.id === id ? [] : [note]
  } catch {
    // A home that cannot be read is not gone.
    return []
  }
}

export const findLostTestbeds = async ({ home, connect, engine }: EngineAccess): Promise<readonly LostTestbed[]> => {
  if (isInDesk()) return []
  const own = await readManifest(home).catch(ignoreTrouble)
  const { notes } = await connect(own?.engine ?? (await chooseEngine(engine)))
  // The note of a home that was moved has its old path until the next command that uses the controllers.
  const others = [...((await notes?.list().catch(ignoreTrouble)) ?? [])].filter(([id]) => id !== own?.id)
  return (await Promise.all(others.map(([id, text]) => asLostTestbed(id, text)))).flat()
}

/** @throws call error `lab-not-lost` */
export const requireLostTestbed = async (context: EngineAccess, id: string): Promise<LostTestbed> => {
  const lost = await findLostTestbeds(context)
  const found = lost.find(({ manifest }) => manifest.id === id)
  if (found === undefined)
    throw callError('lab-not-lost', { id: id.slice(0, 80), known: lost.map(({ manifest }) => manifest.id) })
  return found
}

/**
 * Rebuilds the manifest from the note, which has the snapshots of the parked workspaces. The other snapshots lost their
 * names with the home, and join the open workspace. The oldest becomes its start, which cannot be deleted.
 */
export const recoverManifest = async (
  { connect }: EngineAccess,
  { manifest }: LostTestbed
): Promise<TestbedManifest> => {
  const { generations, snapshots } =
    (await (await connect(manifest.engine)).notes?.findRemains(manifest.id)) ?? manifest
  const exists = ({ key }: SavedSnapshot): boolean => snapshots.some((found) => found.key === key)
  const parked = manifest.parked
    .map((workspace) => ({ ...workspace, snapshots: workspace.snapshots.filter(exists) }))
    .filter((workspace) => workspace.snapshots.length > 0)
  const named = listAllSnapshots({ ...manifest, parked })
  const start = manifest.snapshots.filter(exists)
  const others = snapshots.filter(({ key }) => !named.some((snapshot) => snapshot.key === key))
  const adopted = others.map((found, index) => ({
    ...found,
    name: index + start.length === 0 ? untouched : `${adoptedPrefix}${index + start.length}`,
    machines: unknownMachines
  }))
  return { ...manifest, generations, snapshots: [...start, ...adopted], parked }
}

/** Looks again whether the testbed is lost, because its home may have come back while the question was open. */
export const removeLostTestbed = async (context: EngineAccess, id: string, job: Job): Promise<void> => {
  const { manifest } = await requireLostTestbed(context, id)
  using controllers = await (await context.connect(manifest.engine)).controllers(getTestbedIdentity(manifest))
  await controllers.remove(job)
}
