// This module opens and parks workspaces. Each move is one write of the manifest, so a kill cannot split the move.

import { findReturnPoint } from '../../progress/snapshots/snapshot-names.ts'
import {
  findWorkspaceSnapshots,
  type SavedSnapshot,
  type TestbedManifest,
  type WorkspaceLists
} from '../../progress/store/manifest.ts'
import { courseWorkspace, isHomeworkId } from '../../progress/store/workspace-id.ts'

/** Takes snapshots out of a workspace. `deleteDroppedSnapshots` removes them from the engine. */
export const dropSnapshots = (
  manifest: TestbedManifest,
  workspace: string,
  doomed: readonly SavedSnapshot[]
): TestbedManifest => {
  const keep = (id: string, snapshots: readonly SavedSnapshot[]): SavedSnapshot[] =>
    snapshots.filter(({ name }) => id !== workspace || !doomed.some((snapshot) => snapshot.name === name))
  return {
    ...manifest,
    snapshots: keep(manifest.workspace, manifest.snapshots),
    parked: manifest.parked.map(({ id, snapshots }) => ({ id, snapshots: keep(id, snapshots) })),
    dropped: [...(manifest.dropped ?? []), ...doomed.map(({ key }) => key)]
  }
}

/** Takes a parked workspace out of the manifest, with all its snapshots. */
export const dropWorkspace = (manifest: TestbedManifest, id: string): TestbedManifest => ({
  ...dropSnapshots(manifest, id, findWorkspaceSnapshots(manifest, id) ?? []),
  parked: manifest.parked.filter((workspace) => workspace.id !== id)
})

/** Parks the open workspace, and opens another. An unsaved workspace is given up, unless it is the course. */
export const setOpenWorkspace = (manifest: TestbedManifest, id: string, returnTo?: string): TestbedManifest => {
  const { workspace: left, snapshots } = manifest
  if (left === id) return { ...manifest, returnTo }
  const moved: TestbedManifest = {
    ...manifest,
    workspace: id,
    snapshots: [...(findWorkspaceSnapshots(manifest, id) ?? [])],
    parked: [...manifest.parked.filter((workspace) => workspace.id !== id), { id: left, snapshots }],
    returnTo
  }
  return findReturnPoint(snapshots) || left === courseWorkspace ? moved : dropWorkspace(moved, left)
}

/** Finds the homework workspace that the learner has left last. The end of a challenge or an exam leads there. */
export const findLastHomework = (manifest: WorkspaceLists): string => {
  const leftAt = (snapshots: readonly SavedSnapshot[]): string => findReturnPoint(snapshots)?.createdAt ?? ''
  const homework = manifest.parked.filter(({ id }) => isHomeworkId(id))
  return (
    homework.toSorted((a, b) => leftAt(a.snapshots).localeCompare(leftAt(b.snapshots))).at(-1)?.id ?? courseWorkspace
  )
}
