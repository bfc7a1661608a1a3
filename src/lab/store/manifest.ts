import { randomBytes } from 'node:crypto'
import * as z from 'zod'
import { defaultRelease, type Release, releases } from '../../common/release.ts'
import { type MachineSize, machineSizeNames, topologyOf } from '../../common/topology.ts'
import type { TestbedIdentity } from '../../engine/engine.ts'
import { type EngineKind, engineKinds } from '../../engine/engines.ts'
import { contentsSchema } from './contents.ts'
import { readJson, removeFile, writeJson } from './files.ts'
import type { Home } from './home.ts'
import { keepSpare, readWithSpare } from './spare.ts'
import { courseWorkspace, workspaceIdPattern } from './workspace-id.ts'

const perNode = <T extends z.ZodType>(value: T) =>
  z.object({ controller1: value, controller2: value, controller3: value })

const factScalar = z.union([z.string(), z.number(), z.boolean()])
const factValue = z.union([factScalar, z.array(factScalar).readonly()])

/** The identity and the services of the three controllers at one moment. */
export const machinesSchema = perNode(
  z.object({
    /** The machine id proves the identity of a machine after a restore. It is empty where it is not known. */
    machineId: z.string(),
    hostName: z.string(),
    /** The running services. A restore waits for them. */
    services: z.array(z.string()),
    /** Facts about services that can run without working, by service. */
    health: z.record(z.string(), z.record(z.string(), factValue)).default({})
  })
)
export type SavedMachines = z.infer<typeof machinesSchema>

const snapshotSchema = z.object({
  /** The learner's name for it, or Quorate's own, such as `<lab>/start`. */
  name: z.string(),
  /** The engine's name for it, the same on all three machines. */
  key: z.string(),
  createdAt: z.string(),
  /** The lab of the course that it belongs to. */
  lab: z.string().optional(),
  /** Snapshots of earlier versions lack it, and so do those that were saved while the checks could not run. */
  holds: contentsSchema.optional(),
  /** For a point that `undo` can bring back: the command that replaced this state, such as `reset galera`. */
  before: z.string().optional(),
  machines: machinesSchema
})
/** A snapshot of all three controllers. */
export type SavedSnapshot = z.infer<typeof snapshotSchema>

const workspaceId = z.string().regex(workspaceIdPattern)

export const manifestSchema = z.object({
  /** `upgradeHome` turns version 1 into version 2. */
  version: z.literal([1, 2]),
  id: z.string().regex(/^[0-9a-f]{8}$/),
  engine: z.enum(engineKinds),
  prefix: z.string(),
  size: z.enum(machineSizeNames).default('small'),
  /** Labs from before there was a choice have none: they run Debian 12. */
  release: z.literal(releases).default(12),
  createdAt: z.string(),
  generations: perNode(z.int().positive()),
  /** How much slower the processor of a controller was than the reference at the last `up`. The budgets of drills grow with it. */
  slowness: z.number().min(1),
  /** The workspace that is on the controllers. */
  workspace: workspaceId.default(courseWorkspace),
  /** The snapshots of that workspace. The first one is its start, which cannot be deleted. */
  snapshots: z.array(snapshotSchema),
  /** All other workspaces. Each has a snapshot of the state in which the learner has left it. */
  parked: z.array(z.object({ id: workspaceId, snapshots: z.array(snapshotSchema) })).default([]),
  /** Set while a hand-in visits a workspace, or a new one is prepared. After a kill, the next command goes back to this one. */
  returnTo: workspaceId.optional(),
  /** The keys of snapshots that are in no list any more, and that the engine still has to delete. */
  dropped: z.array(z.string()).optional(),
  /** Only in version 1: the snapshots from before a running exam or challenge. */
  homework: z.array(snapshotSchema).optional(),
  /** The solved lab that the last repair began from. `digest` stands for the values and scripts that made it. */
  solvedForRepairs: z.object({ digest: z.string(), snapshot: snapshotSchema }).optional()
})
/** The lab of this home: `lab.json`. */
export type TestbedManifest = z.infer<typeof manifestSchema>

export const readManifest = (home: Home): Promise<TestbedManifest | undefined> =>
  readWithSpare(home.manifest, manifestSchema, 'accept')

/** A damaged record must not keep an answer out of the journal, so this reads only one key. */
export const readOpenWorkspace = async (home: Home): Promise<string> =>
  (await readJson(home.manifest, z.object({ workspace: workspaceId })).catch(() => undefined))?.workspace ??
  courseWorkspace

export const writeManifest = async (home: Home, manifest: TestbedManifest): Promise<void> => {
  await writeJson(home.manifest, manifest)
  await keepSpare(home.manifest, manifestSchema.safeParse(manifest, { jitless: true }).data ?? manifest)
}

/** The id of the controllers, if they have been set up. Such a home has had a seed and a journal. */
export const findTestbedId = async (home: Home): Promise<string | undefined> => {
  const manifest = await readManifest(home).catch(() => undefined)
  return manifest && listAllSnapshots(manifest).length > 0 ? manifest.id : undefined
}

export const removeManifest = (home: Home): Promise<void> => removeFile(home.manifest)

export const createManifest = (
  engine: EngineKind,
  prefix: string,
  { size = 'small', release = defaultRelease }: { size?: MachineSize | undefined; release?: Release } = {}
): TestbedManifest => ({
  version: 2,
  id: randomBytes(4).toString('hex'),
  engine,
  prefix,
  size,
  release,
  createdAt: new Date().toISOString(),
  generations: { controller1: 1, controller2: 1, controller3: 1 },
  slowness: 1,
  workspace: courseWorkspace,
  snapshots: [],
  parked: []
})

export type WorkspaceLists = Pick<TestbedManifest, 'workspace' | 'snapshots' | 'parked'>

/** All workspaces with their snapshots, the open one first. */
export const listWorkspaces = ({ workspace, snapshots, parked }: WorkspaceLists): TestbedManifest['parked'] => [
  { id: workspace, snapshots },
  ...parked
]

/** Undefined for a workspace that does not exist. */
export const findSnapshotsOf = (manifest: WorkspaceLists, id: string): readonly SavedSnapshot[] | undefined =>
  listWorkspaces(manifest).find((workspace) => workspace.id === id)?.snapshots

export const listAllSnapshots = (manifest: WorkspaceLists): readonly SavedSnapshot[] =>
  listWorkspaces(manifest).flatMap(({ snapshots }) => snapshots)

export const getTestbedIdentity = (manifest: TestbedManifest): TestbedIdentity => ({
  id: manifest.id,
  topology: topologyOf(manifest.prefix),
  release: manifest.release,
  size: manifest.size,
  generations: manifest.generations
})
