import { randomBytes } from 'node:crypto'
import * as z from 'zod'
import { defaultRelease, type Release, releases } from '../../base/release.ts'
import { buildTopology, type MachineSize, machineSizeNames } from '../../base/topology.ts'
import type { TestbedIdentity } from '../../engines/engine.ts'
import { type EngineKind, engineKinds } from '../../engines/engines.ts'
import { contentsSchema } from './contents.ts'
import { readJson, removeFile, writeJson } from './files.ts'
import type { Home } from './home.ts'
import { keepSpare, readWithSpare } from './spare.ts'
import { courseWorkspace, workspaceIdPattern } from './workspace-id.ts'

const perNode = <T extends z.ZodType>(value: T) =>
  z.object({ controller1: value, controller2: value, controller3: value })

const factScalar = z.union([z.string(), z.number(), z.boolean()])
const factValue = z.union([factScalar, z.array(factScalar).readonly()])

/** This schema has the identity and the services of the three controllers at one moment. */
export const machinesSchema = perNode(
  z.object({
    /** The machine id proves the identity of a machine after a restore. An unknown id is empty. */
    machineId: z.string(),
    hostName: z.string(),
    /** These services were running, and a restore waits for them. */
    services: z.array(z.string()),
    /** Some services can run without working. This object has the facts that show the health of each such service. */
    health: z.record(z.string(), z.record(z.string(), factValue)).default({})
  })
)
export type SavedMachines = z.infer<typeof machinesSchema>

const snapshotSchema = z.object({
  /** The learner chose this name, or Quorate did, as in `<lab>/start`. */
  name: z.string(),
  /** The engine knows the snapshot by this key, which is the same on all three machines. */
  key: z.string(),
  createdAt: z.string(),
  /** The snapshot belongs to this lab of the course. */
  lab: z.string().optional(),
  /** The contents are missing in snapshots of earlier versions, and if the checks could not run at the save. */
  holds: contentsSchema.optional(),
  /** An undo point names the command that replaced its state, such as `reset galera`. */
  before: z.string().optional(),
  machines: machinesSchema
})
/** A snapshot covers all three controllers. */
export type SavedSnapshot = z.infer<typeof snapshotSchema>

const workspaceId = z.string().regex(workspaceIdPattern)

const solvedStartSchema = z.object({
  stamps: z.array(z.string()),
  isOfChallenge: z.boolean(),
  snapshot: snapshotSchema
})
/** Only reference solutions have run in this snapshot. Each stamp stands for one step of its build. */
export type SolvedStart = z.infer<typeof solvedStartSchema>

const storedManifestSchema = z.object({
  /** `upgradeHome` turns version 1 into version 2. */
  version: z.literal([1, 2]),
  id: z.string().regex(/^[0-9a-f]{8}$/),
  engine: z.enum(engineKinds),
  prefix: z.string(),
  size: z.enum(machineSizeNames).default('small'),
  /** Testbeds from before the choice of a release lack this key, and run Debian 12. */
  release: z.literal(releases).default(12),
  createdAt: z.string(),
  generations: perNode(z.int().positive()),
  /** `up` measured how much slower a controller's processor is than the reference. Drills scale their budgets by it. */
  slowness: z.number().min(1),
  /** This workspace is on the controllers. */
  workspace: workspaceId.default(courseWorkspace),
  /** These snapshots belong to the open workspace. The first snapshot is its start, which cannot be deleted. */
  snapshots: z.array(snapshotSchema),
  /** Each parked workspace has a snapshot of the state in which the learner has left it. */
  parked: z.array(z.object({ id: workspaceId, snapshots: z.array(snapshotSchema) })).default([]),
  /** During a hand-in or while a workspace is built, the next command after a kill returns to this workspace. */
  returnTo: workspaceId.optional(),
  /** The snapshots with these keys are in no list any more, and the engine still has to delete them. */
  dropped: z.array(z.string()).optional(),
  /** Only version 1 has this key, with the snapshots from before a running exam or challenge. */
  homework: z.array(snapshotSchema).optional(),
  /** New workspaces begin from these snapshots. The oldest comes first. */
  solvedStarts: z.array(solvedStartSchema).optional(),
  /** Up to version 0.13.0, this key had the only solved start. Its digest is no stamp, so that start is never used. */
  solvedForRepairs: z.object({ digest: z.string(), snapshot: snapshotSchema }).optional()
})

export const manifestSchema = storedManifestSchema.transform(({ solvedForRepairs: old, ...manifest }) =>
  old
    ? { ...manifest, solvedStarts: [{ stamps: [old.digest], isOfChallenge: true, snapshot: old.snapshot }] }
    : manifest
)
/** The manifest is the content of `lab.json`. */
export type TestbedManifest = Omit<z.infer<typeof storedManifestSchema>, 'solvedForRepairs'>

export const readManifest = (home: Home): Promise<TestbedManifest | undefined> =>
  readWithSpare(home.manifest, manifestSchema, 'accept')

/** A damaged manifest must not keep an answer out of the journal, so this function reads only one key. */
export const readOpenWorkspace = async (home: Home): Promise<string> =>
  (await readJson(home.manifest, z.object({ workspace: workspaceId })).catch(() => undefined))?.workspace ??
  courseWorkspace

export const writeManifest = async (home: Home, manifest: TestbedManifest): Promise<void> => {
  await writeJson(home.manifest, manifest)
  await keepSpare(home.manifest, manifestSchema.safeParse(manifest, { jitless: true }).data ?? manifest)
}

/** Finds the id of the testbed, if the testbed has been set up. Such a home has had a seed and a journal. */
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

/** Lists all workspaces with their snapshots, beginning with the open workspace. */
export const listWorkspaces = ({ workspace, snapshots, parked }: WorkspaceLists): TestbedManifest['parked'] => [
  { id: workspace, snapshots },
  ...parked
]

/** The result is undefined if the workspace does not exist. */
export const findWorkspaceSnapshots = (manifest: WorkspaceLists, id: string): readonly SavedSnapshot[] | undefined =>
  listWorkspaces(manifest).find((workspace) => workspace.id === id)?.snapshots

export const listAllSnapshots = (manifest: WorkspaceLists): readonly SavedSnapshot[] =>
  listWorkspaces(manifest).flatMap(({ snapshots }) => snapshots)

export const getTestbedIdentity = (manifest: TestbedManifest): TestbedIdentity => ({
  id: manifest.id,
  topology: buildTopology(manifest.prefix),
  release: manifest.release,
  size: manifest.size,
  generations: manifest.generations
})
