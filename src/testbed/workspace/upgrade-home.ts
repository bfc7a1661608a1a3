// This module upgrades a home of version 0.9.0 or earlier, in which all activities shared one list of snapshots.

import { mkdir, rename } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { version } from '../../base/version.ts'
import { type Course, type CourseLab, isStandalone, listNeededLabs } from '../../course/course.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { listLinesOfWorkspace } from '../../progress/journal/attempts.ts'
import { appendJournal, readAllLines } from '../../progress/journal/journal.ts'
import type { JournalEvent, JournalLine } from '../../progress/journal/journal-line.ts'
import { oldReturnPoint } from '../../progress/journal/upgrade-journal.ts'
import { leftPoint, nameEndSnapshot, nameStartSnapshot, untouched } from '../../progress/snapshots/snapshot-names.ts'
import { buildTimeline } from '../../progress/snapshots/timeline.ts'
import type { Contents } from '../../progress/store/contents.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { waitForLock } from '../../progress/store/lock.ts'
import {
  listWorkspaces,
  readManifest,
  type SavedSnapshot,
  type TestbedManifest,
  writeManifest
} from '../../progress/store/manifest.ts'
import { getPassedSetupsFile } from '../../progress/store/passed-setups.ts'
import { courseWorkspace, makeWorkspaceId, parseWorkspaceId } from '../../progress/store/workspace-id.ts'
import { findLastHomework } from '../snapshots/parking.ts'

type Stored = TestbedManifest['parked'][number]

interface Upgrade {
  readonly manifest: TestbedManifest
  /** These events give each workspace's timeline its state, because the old lines are common to all homework. */
  readonly events: readonly JournalEvent[]
}

/** Makes a snapshot the state in which a workspace was left. The snapshot stays listed, unless it was internal. */
const leaveAt = ({ id, snapshots }: Stored, state: SavedSnapshot | undefined, events: JournalEvent[]): Stored => {
  if (state === undefined) return { id, snapshots }
  events.push(
    { event: 'snapshot-restored', name: state.name, workspace: id },
    { event: 'snapshot-saved', name: leftPoint, workspace: id }
  )
  const left = { ...state, name: leftPoint, lab: undefined, before: undefined, holds: undefined }
  return { id, snapshots: [...snapshots.filter(({ name }) => name !== oldReturnPoint), left] }
}

/** Finds the workspace of the exam or the challenge that is on the controllers. */
const findOldSitting = ({ homework }: TestbedManifest, lines: readonly JournalLine[]): string | undefined => {
  const begun = homework && lines.findLast(({ event }) => event === 'exam-begun' || event === 'challenge-begun')
  return begun?.event === 'exam-begun' ? makeWorkspaceId('exam', begun.exam) : begun?.workspace
}

/** Tells whether the learner continued the course on a standalone lab's cluster, which then stays in the course. */
const hasCarriedTheCourse = (course: Course, lab: CourseLab, states: readonly Contents[]): boolean => {
  const holds = (other: CourseLab, isOfLab: boolean): boolean =>
    states.some(({ labs, wentTo }) => (wentTo === lab.id) === isOfLab && labs[other.id] !== undefined)
  const needs = listNeededLabs(course, lab)
  return course.labs.some(
    (other) => !isStandalone(course, other) && !needs.includes(other) && holds(other, true) && !holds(other, false)
  )
}

/** Sorts the snapshots of the homework into the course, the standalone labs and the ended exams. */
const sortHomework = (course: Course, old: TestbedManifest, lines: readonly JournalLine[], events: JournalEvent[]) => {
  const all = old.homework ?? old.snapshots
  const { milestones, present } = buildTimeline(
    { ...old, snapshots: all },
    listLinesOfWorkspace(courseWorkspace, lines)
  )
  const states = [present, ...milestones.flatMap(({ holds }) => holds ?? [])]
  const apart = course.labs.filter((lab) => isStandalone(course, lab) && !hasCarriedTheCourse(course, lab, states))
  const workspaceWith = (holds: Contents | undefined): string =>
    holds?.wentTo && apart.some(({ id }) => id === holds.wentTo)
      ? makeWorkspaceId('lab', holds.wentTo)
      : courseWorkspace
  const ownerOf = ({ name }: SavedSnapshot): string =>
    name.endsWith(nameEndSnapshot({ id: '' }))
      ? makeWorkspaceId('exam', name.replace(/\/.*/, ''))
      : workspaceWith(milestones.find((milestone) => milestone.name === name)?.holds)
  const returnPoint = all.find(({ name }) => name === oldReturnPoint)
  const lastOpen = returnPoint ? ownerOf(returnPoint) : workspaceWith(present)
  const pristine = all.filter(({ name }) => name === untouched)
  const workspaces = [...new Set([courseWorkspace, lastOpen, ...all.map(ownerOf)])].map((id): Stored => {
    const own = all.filter((snapshot) => ownerOf(snapshot) === id)
    const { kind, name } = parseWorkspaceId(id)
    // Without its start, `reset` builds a standalone lab from the new controllers.
    const lacksStart = kind === 'lab' && own[0]?.name !== nameStartSnapshot({ id: name })
    const workspace = { id, snapshots: lacksStart ? [...pristine, ...own] : own }
    // Every command saved the controllers before replacing them, so a workspace's newest snapshot is its last state.
    return leaveAt(workspace, id === lastOpen ? returnPoint : own.at(-1), events)
  })
  return { workspaces, lastOpen }
}

export const upgradeManifest = (course: Course, old: TestbedManifest, lines: readonly JournalLine[]): Upgrade => {
  const events: JournalEvent[] = []
  const { workspaces, lastOpen } = sortHomework(course, old, lines, events)
  const sitting = findOldSitting(old, lines)
  const workspace = sitting ?? lastOpen
  const snapshots = sitting ? old.snapshots : (workspaces.find(({ id }) => id === lastOpen)?.snapshots ?? [])
  const parked = workspaces.filter(({ id }) => id !== workspace)
  // The room of a class takes the open workspace from the last line.
  if (events.length > 0) events.push({ event: 'snapshot-deleted', name: oldReturnPoint, workspace })
  return { manifest: { ...old, version: 2, homework: undefined, workspace, snapshots, parked }, events }
}

const oldHandInSchema = z.looseObject({ saved: z.object({ key: z.string() }) })

/** Upgrades an interrupted hand-in, which had one snapshot. Its results are of another version, and are not used. */
const upgradeHandIn = async (home: Home, manifest: TestbedManifest): Promise<void> => {
  const old = await readJson(home.handIn, oldHandInSchema).catch(() => undefined)
  if (old === undefined) return
  const { key } = old.saved
  const owner = listWorkspaces(manifest).find(({ snapshots }) => snapshots.some((snapshot) => snapshot.key === key))
  await writeJson(home.handIn, { ...old, graded: owner && [{ workspace: owner.id, key }] })
}

/** Moves the passed setups to their workspaces. A failure does not matter, because they only serve explanations. */
const movePassedSetups = async (home: Home, manifest: TestbedManifest): Promise<void> => {
  await mkdir(home.passedSetups, { recursive: true, mode: 0o700 })
  const owners = { 'earlier.json': manifest.workspace, 'earlier.json.homework': findLastHomework(manifest) }
  for (const [name, workspace] of Object.entries(owners))
    await rename(join(home.folder, name), getPassedSetupsFile(home, workspace)).catch(() => undefined)
}

/** Upgrades a home of version 1. The manifest is written last, so the next call repeats an interrupted upgrade. */
export const upgradeHome = async (home: Home, courseFolder: string): Promise<void> => {
  if ((await readManifest(home))?.version !== 1) return
  await using _lock = await waitForLock(home.lock, 'upgrade')
  const [course, stored, lines] = await Promise.all([
    loadCourse(courseFolder, { folder: home.cache, version }),
    readManifest(home),
    readAllLines(home)
  ])
  if (stored?.version !== 1) return
  const { manifest, events } = upgradeManifest(course, stored, lines)
  await upgradeHandIn(home, manifest)
  await movePassedSetups(home, manifest)
  await appendJournal(home, ...events)
  await writeManifest(home, manifest)
}
