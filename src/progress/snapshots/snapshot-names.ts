import { hash } from 'node:crypto'
import { callError } from '../../base/errors.ts'
import { findNearest } from '../../base/text/nearest.ts'
import {
  findWorkspaceSnapshots,
  type SavedSnapshot,
  type TestbedManifest,
  type WorkspaceLists
} from '../store/manifest.ts'
import { courseWorkspace } from '../store/workspace-id.ts'

/** This snapshot of the new controllers cannot be deleted. */
export const untouched = 'untouched'

export const nameStartSnapshot = (lab: { readonly id: string }): string => `${lab.id}/start`

/** Quorate saves this snapshot when a lab of the course is passed for the first time. */
export const nameDoneSnapshot = (lab: { readonly id: string }): string => `${lab.id}/done`

/** A grade rolls the controllers back to this snapshot, which exists only until then. */
export const gradePoint = 'grade/before'

/** A drill rolls the controllers back to this snapshot, which exists only until then. */
export const drillPoint = 'drill/before'

/** The learner has left a workspace in this state. The snapshot exists only until the learner is back. */
export const leftPoint = 'workspace/left'

/** Finds the snapshot with the present work of a workspace, while the controllers hold something else. */
export const findReturnPoint = (snapshots: readonly SavedSnapshot[] = []): SavedSnapshot | undefined =>
  snapshots.find(({ name }) => [gradePoint, drillPoint, leftPoint].includes(name))

/** An undo point is kept under this name if no other snapshot has so many points of this lab. */
export const nameBestSnapshot = (lab: { readonly id: string }): string => `${lab.id}/best`

/** An interrupted hand-in was grading this state. The snapshot stays until the next hand-in. */
export const handInPoint = 'hand-in/interrupted'

/** The names of the snapshots for `undo` begin like this. A number follows. */
export const undoPrefix = 'undo/'

export const isUndoPoint = ({ name }: { readonly name: string }): boolean => name.startsWith(undoPrefix)

/** The names of the snapshots of an adopted testbed begin like this. A number follows. */
export const adoptedPrefix = 'adopted-'

/** An exam is graded on this snapshot. */
export const nameEndSnapshot = (exam: { readonly id: string }): string => `${exam.id}/end`

/** An instructor saves the end of each sitting under such a key. A desk can restore it, but not make or delete it. */
export const sittingKeyPrefix = 'exam-'

export const makeSittingKey = (exam: string, sitting: number): string =>
  `${sittingKeyPrefix}${hash('sha256', exam).slice(0, 8)}-${sitting}`

/** A name has letters and digits of any script, and `.`, `_` and `-`. A name with a slash is Quorate's own. */
const namePattern = /^[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}$/u

/** @returns a name that learners may use @throws call error `snapshot-name` */
export const checkSnapshotName = (name: string): string => {
  if (!namePattern.test(name)) throw callError('snapshot-name', { name: name.slice(0, 80) })
  return name
}

/** Finds a snapshot by its name. @throws call error `snapshot-unknown` with the most similar name */
export const findSnapshot = (manifest: Pick<TestbedManifest, 'snapshots'>, name: string): SavedSnapshot => {
  const found = manifest.snapshots.find((snapshot) => snapshot.name === name)
  if (found !== undefined) return found
  const names = manifest.snapshots.map((snapshot) => snapshot.name)
  throw callError('snapshot-unknown', { name: name.slice(0, 80), nearest: findNearest(name, names) })
}

/** Finds the snapshot of the new controllers, from which every workspace is built. */
export const findPristine = (manifest: WorkspaceLists): SavedSnapshot =>
  findSnapshot({ snapshots: [...(findWorkspaceSnapshots(manifest, courseWorkspace) ?? [])] }, untouched)

export interface SnapshotAct<Kind = 'save' | 'restore' | 'delete'> {
  readonly kind: Kind
  readonly name: string
}

/** Checks the name of a new snapshot. @throws call error `snapshot-name` or `snapshot-exists` */
export const checkNewName = (name: string): void => {
  checkSnapshotName(name)
  if (name === untouched) throw callError('snapshot-exists', { name })
}

/** Checks an action before the learner is asked to confirm it. @throws call errors with the reason against it */
export const checkAct = (manifest: TestbedManifest, { kind, name }: SnapshotAct): void => {
  switch (kind) {
    case 'save':
      checkNewName(name)
      if (manifest.snapshots.some((snapshot) => snapshot.name === name)) throw callError('snapshot-exists', { name })
      return
    case 'restore':
      findSnapshot(manifest, name)
      return
    case 'delete':
      findSnapshot(manifest, name)
      if (name === untouched || name === manifest.snapshots[0]?.name) throw callError('snapshot-kept', { name })
  }
}

export const findFreeName = (lab: string, taken: readonly string[]): string => {
  for (let number = 1; ; number += 1) {
    const name = `${lab}-${number}`
    if (!taken.includes(name)) return name
  }
}

export interface SnapshotSummary {
  readonly name: string
  readonly createdAt: string
  readonly lab?: string
}

/** Lists the snapshots without the undo points, oldest first. */
export const summarizeSnapshots = (manifest: TestbedManifest): SnapshotSummary[] =>
  manifest.snapshots
    .filter((snapshot) => !isUndoPoint(snapshot))
    .map(({ name, createdAt, lab }) => ({ name, createdAt, ...(lab === undefined ? {} : { lab }) }))
