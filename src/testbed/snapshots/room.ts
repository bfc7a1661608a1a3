// This module finds the snapshots that can be deleted when the disk is full, or a seat has too many snapshots.

import { getChallengeName } from '../../course/challenge/kinds.ts'
import { listLinesOfWorkspace } from '../../progress/journal/attempts.ts'
import { findChallengeRun } from '../../progress/journal/challenges.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { buildTimeline, isOfHomework, type Milestone } from '../../progress/snapshots/timeline.ts'
import { noWork } from '../../progress/store/contents.ts'
import {
  listWorkspaces,
  type SavedSnapshot,
  type SolvedStart,
  type TestbedManifest
} from '../../progress/store/manifest.ts'
import { courseWorkspace, parseWorkspaceId } from '../../progress/store/workspace-id.ts'
import { dropSnapshots, dropWorkspace } from './parking.ts'

/** Tells whether other snapshots have at least the same result in each lab, whatever points the course gives. */
const isCovered = ({ holds }: Milestone, others: readonly Milestone[]): boolean =>
  holds !== undefined &&
  Object.entries(holds.labs).every(([lab, { passing, solved }]) =>
    others.some((other) => {
      const work = other.holds?.labs[lab] ?? noWork
      return passing.every((id) => work.passing.includes(id)) && work.solved.every((task) => solved.includes(task))
    })
  )

/** Lists the older undo points and the starts of passed labs, unless they have the best result of a lab. */
const listFinished = (snapshots: SavedSnapshot[], lines: readonly JournalLine[]): readonly SavedSnapshot[] => {
  let kept = buildTimeline({ snapshots }, lines).milestones.filter(isOfHomework)
  const isPassed = (lab: string | undefined): boolean =>
    kept.some((other) => other.role === 'done' && other.lab === lab)
  const candidates = [
    ...kept.filter(({ role }) => role === 'undo').slice(0, -1),
    ...kept.slice(1).filter(({ role, lab }) => role === 'start' && isPassed(lab))
  ]
  return snapshots.filter(({ name }) => {
    const candidate = candidates.find((milestone) => milestone.name === name)
    const others = kept.filter((milestone) => milestone !== candidate)
    if (candidate === undefined || !isCovered(candidate, others)) return false
    kept = others
    return true
  })
}

/** Takes solved starts out of the manifest. Without a list, it takes all of them. */
export const dropSolvedStarts = (
  manifest: TestbedManifest,
  starts: readonly SolvedStart[] = manifest.solvedStarts ?? []
): TestbedManifest => {
  const keys = starts.map(({ snapshot }) => snapshot.key)
  const solvedStarts = manifest.solvedStarts?.filter(({ snapshot }) => !keys.includes(snapshot.key))
  return { ...manifest, solvedStarts, dropped: [...(manifest.dropped ?? []), ...keys] }
}

/** Drops the passed challenges, and the finished snapshots of each workspace. */
export const dropFinishedSnapshots = (manifest: TestbedManifest, lines: readonly JournalLine[]): TestbedManifest =>
  listWorkspaces(manifest).reduce<TestbedManifest>(
    (smaller, { id, snapshots }) =>
      ![manifest.workspace, manifest.returnTo].includes(id) && findChallengeRun(lines, id)?.passedAt
        ? dropWorkspace(smaller, id)
        : dropSnapshots(smaller, id, listFinished(snapshots, listLinesOfWorkspace(id, lines))),
    manifest
  )

/** Returns the name by which a learner knows a workspace: `course`, `power`, `galera.build` or `midterm`. */
export const nameWorkspace = (id: string, lines: readonly JournalLine[]): string => {
  const run = findChallengeRun(lines, id)
  return run ? getChallengeName(run) : parseWorkspaceId(id).name || id
}

/** Lists what only the learner may delete, as the arguments of `snapshot delete`. */
export const listDeletableSnapshots = (manifest: TestbedManifest, lines: readonly JournalLine[]): readonly string[] => [
  ...manifest.snapshots.slice(1).flatMap(({ name }) => (name.includes('/') ? [] : name)),
  ...manifest.parked.flatMap(({ id }) =>
    [courseWorkspace, manifest.returnTo].includes(id) ? [] : `--workspace ${nameWorkspace(id, lines)}`
  )
]
