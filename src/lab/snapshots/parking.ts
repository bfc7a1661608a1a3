// Moves workspaces between the open place and the parked ones. Each move is one write of the record, so a kill cannot split it.

import { findSnapshotsOf, type LabRecord, type SnapshotRecord, type WorkspaceLists } from '../store/record.ts'
import { courseWorkspace, isHomeworkId } from '../store/workspace-id.ts'
import { findReturnPoint } from './snapshot-names.ts'

/** Takes snapshots out of a workspace. `deleteDropped` removes them from the engine. */
export const withoutSnapshots = (
  record: LabRecord,
  workspace: string,
  doomed: readonly SnapshotRecord[]
): LabRecord => {
  const keep = (id: string, snapshots: readonly SnapshotRecord[]): SnapshotRecord[] =>
    snapshots.filter(({ name }) => id !== workspace || !doomed.some((snapshot) => snapshot.name === name))
  return {
    ...record,
    snapshots: keep(record.workspace, record.snapshots),
    parked: record.parked.map(({ id, snapshots }) => ({ id, snapshots: keep(id, snapshots) })),
    dropped: [...(record.dropped ?? []), ...doomed.map(({ key }) => key)]
  }
}

/** Takes a parked workspace out of the record, with all its snapshots. */
export const withoutWorkspace = (record: LabRecord, id: string): LabRecord => ({
  ...withoutSnapshots(record, id, findSnapshotsOf(record, id) ?? []),
  parked: record.parked.filter((workspace) => workspace.id !== id)
})

/** Parks the open workspace, and opens another one. A workspace that was not saved before is given up, except the course. */
export const withOpenWorkspace = (record: LabRecord, id: string, returnTo?: string): LabRecord => {
  const { workspace: left, snapshots } = record
  if (left === id) return { ...record, returnTo }
  const moved: LabRecord = {
    ...record,
    workspace: id,
    snapshots: [...(findSnapshotsOf(record, id) ?? [])],
    parked: [...record.parked.filter((workspace) => workspace.id !== id), { id: left, snapshots }],
    returnTo
  }
  return findReturnPoint(snapshots) || left === courseWorkspace ? moved : withoutWorkspace(moved, left)
}

/** The workspace of homework that the learner has left last. The end of a challenge or an exam leads there. */
export const findLastHomework = (record: WorkspaceLists): string => {
  const leftAt = (snapshots: readonly SnapshotRecord[]): string => findReturnPoint(snapshots)?.createdAt ?? ''
  const homework = record.parked.filter(({ id }) => isHomeworkId(id))
  return (
    homework.toSorted((a, b) => leftAt(a.snapshots).localeCompare(leftAt(b.snapshots))).at(-1)?.id ?? courseWorkspace
  )
}
