// This module keeps the states in which only reference solutions have run, so that each start is built once. These
// snapshots are in no workspace, because they are not the learner's work.

import { hash } from 'node:crypto'
import { readText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import { listSolutionScripts } from '../../course/scripts.ts'
import type { Values } from '../../course/variables.ts'
import { findSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import type { SolvedStart } from '../../progress/store/manifest.ts'
import { saveManifest, type Testbed } from '../../progress/store/testbed.ts'
import { dropSolvedStarts } from '../snapshots/room.ts'
import { deleteDroppedSnapshots, hasRoomForSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'

export interface StartContents {
  /** These labs get their reference solution. */
  readonly solved: readonly CourseLab[]
  /** The learner works on these labs. */
  readonly labs: readonly CourseLab[]
  readonly values: Values
}

/** Each stamp stands for one step of building a start. A stamp changes with the values, and with the step's scripts. */
export interface StartStamps {
  readonly ofSolved: ReadonlyMap<CourseLab, string>
  readonly all: readonly string[]
  readonly isOfChallenge: boolean
}

export const stampStart = async ({ solved, labs, values }: StartContents): Promise<StartStamps> => {
  // The packages of a challenge are installed with their manuals.
  const isOfChallenge = labs.some(({ challenge }) => challenge !== undefined)
  const stamp = (...parts: readonly unknown[]): string =>
    hash('sha256', JSON.stringify([values, isOfChallenge, ...parts])).slice(0, 16)
  const stampSolution = async (lab: CourseLab): Promise<readonly [CourseLab, string]> => {
    const scripts = await Promise.all((await listSolutionScripts(lab)).map(({ file }) => readText(file)))
    return [lab, stamp(lab.id, lab.packages, lab.defects, scripts)]
  }
  const ofSolved = new Map(await Promise.all(solved.map(stampSolution)))
  return { ofSolved, all: [...ofSolved.values(), ...labs.map(({ id }) => stamp(id))], isOfChallenge }
}

/** A moved or rebuilt seat may have lost a snapshot that the manifest still names. */
const isInEngine = async ({ controllers }: Testbed, { snapshot }: SolvedStart): Promise<boolean> =>
  (await Promise.all(nodeNames.map((node) => controllers.snapshots.keys(node)))).every((keys) =>
    keys.includes(snapshot.key)
  )

/** Finds the kept start with the most of the wanted steps, and with no other step. */
export const findLongestStart = async (open: Testbed, wanted: StartStamps): Promise<SolvedStart | undefined> => {
  const fitting = (open.manifest.solvedStarts ?? [])
    .filter(({ stamps }) => stamps.every((stamp) => wanted.all.includes(stamp)))
    .toSorted((one, other) => other.stamps.length - one.stamps.length)
  for (const start of fitting) if (await isInEngine(open, start)) return start
  return undefined
}

export const forgetStarts = async (open: Testbed, starts: readonly SolvedStart[]): Promise<Testbed> =>
  deleteDroppedSnapshots(await saveManifest(open, dropSolvedStarts(open.manifest, starts)))

/**
 * A start of homework shares its disk space with the workspace that began from it. The start of a repair has values of
 * its own, and stays after its workspace has gone.
 */
const maxStarts = { homework: 2, challenges: 1 } as const

const temporaryName = 'challenge/solved'

/** Saves the controllers as a start, in place of the oldest start of its kind. Without room, nothing is saved. */
export const keepSolvedStart = async (
  open: Testbed,
  { all, isOfChallenge }: StartStamps,
  job: Job
): Promise<Testbed> => {
  const alike = (open.manifest.solvedStarts ?? []).filter((start) => start.isOfChallenge === isOfChallenge)
  const cleared = await forgetStarts(
    open,
    alike.toReversed().slice(maxStarts[isOfChallenge ? 'challenges' : 'homework'] - 1)
  )
  if (!(await hasRoomForSnapshot(cleared))) return cleared
  const saved = await saveSnapshot(cleared, temporaryName, job)
  const start: SolvedStart = { stamps: [...all], isOfChallenge, snapshot: findSnapshot(saved, temporaryName) }
  return saveManifest(cleared, {
    ...saved,
    snapshots: saved.snapshots.filter(({ name }) => name !== temporaryName),
    solvedStarts: [...(saved.solvedStarts ?? []), start]
  })
}
