// Finds the labs of this user whose home is gone. `up` leaves a note on the engine; a lab without one is never touched.

import * as z from 'zod'
import { isInDesk } from '../../common/desk.ts'
import { callError, QuorateError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { mapNodes } from '../../common/topology.ts'
import type { Engine } from '../../engine/engine.ts'
import type { EngineKind } from '../../engine/engines.ts'
import { chooseEngine } from '../../engine/open.ts'
import { adoptedPrefix, untouched } from '../snapshots/snapshot-names.ts'
import { type Home, homeOf } from '../store/home.ts'
import { readLearner } from '../store/learner.ts'
import {
  identityOf,
  type LabRecord,
  listAllSnapshots,
  readRecord,
  recordSchema,
  type SnapshotRecord
} from '../store/record.ts'

/** The part of `LabContext` that finds the engine. */
export interface EngineAccess {
  readonly home: Home
  readonly connect: (kind: EngineKind) => Promise<Engine>
  readonly engine: EngineKind | undefined
}

/** Only users of the engine can read a note, and they can read the passwords on the controllers anyway. */
const noteSchema = z.object({ user: z.int(), home: z.string(), seed: z.string().min(1), record: recordSchema })
export type LostLab = z.infer<typeof noteSchema>

/** Other commands explain an engine that does not answer, and a damaged record. */
const ignoreTrouble = (error: unknown): undefined => {
  if (!(error instanceof QuorateError)) throw error
}

const unknownMachines = mapNodes((hostName) => ({ machineId: '', hostName, services: [], health: {} }))

const withoutDetails = ({ name, key, createdAt, lab }: SnapshotRecord): SnapshotRecord => ({
  name,
  key,
  createdAt,
  lab,
  machines: unknownMachines
})

/** Tells the engine whose lab this is, and which workspace is open. The instructor's record has that for a class. */
export const noteOwner = async ({ home, connect }: EngineAccess): Promise<void> => {
  const [record, user] = [await readRecord(home), process.getuid?.()]
  if (record === undefined || user === undefined || isInDesk()) return
  const { seed } = await readLearner(home)
  const lasting: LabRecord = {
    ...record,
    slowness: 1,
    snapshots: record.snapshots.slice(0, 1).map(withoutDetails),
    parked: record.parked.map(({ id, snapshots }) => ({ id, snapshots: snapshots.map(withoutDetails) })),
    solvedForRepairs: undefined
  }
  const note: LostLab = { user, home: home.folder, seed, record: lasting }
  await (await connect(record.engine)).notes?.write(record.id, JSON.stringify(note)).catch(ignoreTrouble)
}

/** The note about the controllers of this home, if their engine keeps notes. */
export const findNote = async ({ connect }: EngineAccess, { engine, id }: LabRecord): Promise<LostLab | undefined> => {
  const notes = await (await connect(engine)).notes?.list().catch(ignoreTrouble)
  try {
    return noteSchema.parse(JSON.parse(notes?.get(id) ?? ''))
  } catch {
    return undefined
  }
}

const asLostLab = async (id: string, text: string): Promise<readonly LostLab[]> => {
  try {
    const note = noteSchema.parse(JSON.parse(text))
    if (note.user !== process.getuid?.() || note.record.id !== id) return []
    return (await readRecord(homeOf({ QUORATE_HOME: note.home })))?.id === id ? [] : [note]
  } catch {
    // A home that cannot be read is not gone.
    return []
  }
}

export const findLostLabs = async ({ home, connect, engine }: EngineAccess): Promise<readonly LostLab[]> => {
  if (isInDesk()) return []
  const own = await readRecord(home).catch(ignoreTrouble)
  const { notes } = await connect(own?.engine ?? (await chooseEngine(engine)))
  // The note of a home that was moved has its old path until the next command that uses the controllers.
  const others = [...((await notes?.list().catch(ignoreTrouble)) ?? [])].filter(([id]) => id !== own?.id)
  return (await Promise.all(others.map(([id, text]) => asLostLab(id, text)))).flat()
}

/** @throws call error `lab-not-lost` */
export const requireLostLab = async (context: EngineAccess, id: string): Promise<LostLab> => {
  const lost = await findLostLabs(context)
  const found = lost.find(({ record }) => record.id === id)
  if (found === undefined)
    throw callError('lab-not-lost', { id: id.slice(0, 80), known: lost.map(({ record }) => record.id) })
  return found
}

/**
 * The note has the snapshots of the parked workspaces. The names of the other snapshots were in the home, and they all join the
 * open workspace. The oldest of them is its start, which cannot be deleted.
 */
export const recoverRecord = async ({ connect }: EngineAccess, { record }: LostLab): Promise<LabRecord> => {
  const { generations, snapshots } = (await (await connect(record.engine)).notes?.findRemains(record.id)) ?? record
  const exists = ({ key }: SnapshotRecord): boolean => snapshots.some((found) => found.key === key)
  const parked = record.parked
    .map((workspace) => ({ ...workspace, snapshots: workspace.snapshots.filter(exists) }))
    .filter((workspace) => workspace.snapshots.length > 0)
  const named = listAllSnapshots({ ...record, parked })
  const start = record.snapshots.filter(exists)
  const others = snapshots.filter(({ key }) => !named.some((snapshot) => snapshot.key === key))
  const adopted = others.map((found, index) => ({
    ...found,
    name: index + start.length === 0 ? untouched : `${adoptedPrefix}${index + start.length}`,
    machines: unknownMachines
  }))
  return { ...record, generations, snapshots: [...start, ...adopted], parked }
}

/** Looks again whether the lab is lost, because its home may have come back while the question was open. */
export const removeLostLab = async (context: EngineAccess, id: string, job: Job): Promise<void> => {
  const { record } = await requireLostLab(context, id)
  const controllers = await (await context.connect(record.engine)).controllers(identityOf(record))
  await controllers.remove(job).finally(() => controllers.close())
}
