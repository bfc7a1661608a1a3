import { type JournalLine, listPassedChecks } from '../journal/journal-line.ts'
import { type Contents, type LabWork, noContents, noWork } from '../store/contents.ts'
import type { SavedSnapshot, TestbedManifest } from '../store/manifest.ts'
import {
  adoptedPrefix,
  gradePoint,
  handInPoint,
  isUndoPoint,
  leftPoint,
  nameBestSnapshot,
  nameDoneSnapshot,
  nameStartSnapshot,
  untouched
} from './snapshot-names.ts'

/** The role `learner` is for snapshots that the learner saved. Quorate saves the other snapshots. */
export type SnapshotRole = 'untouched' | 'start' | 'done' | 'best' | 'undo' | 'learner'

/** A milestone is a snapshot in the history of the controllers. */
export interface Milestone {
  readonly name: string
  readonly createdAt: string
  readonly role: SnapshotRole
  /** The snapshot belongs to this lab. A learner's own snapshot belongs to the lab that was open. */
  readonly lab: string | undefined
  /** The value is true if the present state of the controllers is based on the snapshot. */
  readonly isPassed: boolean
  /** The contents are undefined if neither the snapshot nor the journal tells them. */
  readonly holds: Contents | undefined
  /** All labs were checked when the snapshot was saved. If not, it may hold more or less than `holds` says. */
  readonly isChecked?: boolean
  /** This command replaced the state, and `undo` can bring the state back. */
  readonly before?: string | undefined
  /** The snapshot is based on this snapshot, if that still exists and is no undo point, as those are not listed. */
  readonly origin?: string | undefined
}

export interface Timeline {
  /** The controllers have this id, if there are any controllers. */
  readonly controllers?: string | undefined
  /** The oldest milestone comes first. */
  readonly milestones: readonly Milestone[]
  /** The controllers are based on this snapshot. It is undefined if the journal does not tell, or it was deleted. */
  readonly now: { readonly from: string; readonly how: 'saved' | 'restored'; readonly at: string } | undefined
  /** The controllers hold this work, as far as checks have seen it. */
  readonly present: Contents
}

/** A point is a saved state of the controllers. `before` is the state on which the point is based. */
interface Point {
  readonly name: string
  readonly at: string
  readonly before: Point | undefined
  readonly holds: Contents
  readonly opened: string | undefined
}

/** This history of the controllers reaches up to one line of the journal. */
interface ControllerHistory {
  readonly points: ReadonlyMap<string, Point>
  readonly last: { readonly point: Point; readonly how: 'saved' | 'restored'; readonly at: string } | undefined
  readonly present: Contents
  readonly opened: string | undefined
}

const beginning: ControllerHistory = { points: new Map(), last: undefined, present: noContents, opened: undefined }

const withWork = (contents: Contents, lab: string, work: LabWork): Contents => ({
  ...contents,
  labs: { ...contents.labs, [lab]: work }
})

const afterChecks = (contents: Contents, line: Extract<JournalLine, { event: 'checked' }>): Contents => {
  const { lab, checks, at } = line
  const passed = listPassedChecks(line)
  const work = contents.labs[lab]
  if (work === undefined && passed.length === 0) return contents
  const { reached, passing, solved } = work ?? noWork
  // A run of all checks that repeats the result before it changes nothing, and a long journal has many such runs.
  if (passing === passed) return contents
  const others = passing.filter((id) => checks[id] === undefined)
  return withWork(contents, lab, {
    reached: passed.every((id) => Object.hasOwn(reached, id))
      ? reached
      : { ...Object.fromEntries(passed.map((id) => [id, at])), ...reached },
    passing: others.length === 0 ? passed : [...others, ...passed],
    solved
  })
}

/** An adoption renames the snapshots. The journal has the old name in the first line after the snapshot's time. */
const findPoint = (
  points: ControllerHistory['points'],
  snapshots: readonly SavedSnapshot[],
  name: string
): Point | undefined => {
  const adopted = snapshots.find((snapshot) => snapshot.name === name && name.startsWith(adoptedPrefix))
  if (adopted === undefined || points.has(name)) return points.get(name)
  const isRenamed = (point: Point): boolean =>
    !snapshots.some((snapshot) => snapshot.name === point.name && snapshot.createdAt <= point.at)
  return [...points.values()]
    .toSorted((first, second) => first.at.localeCompare(second.at))
    .find((point) => isRenamed(point) && point.at >= adopted.createdAt)
}

const afterLine = (
  history: ControllerHistory,
  line: JournalLine,
  snapshots: readonly SavedSnapshot[]
): ControllerHistory => {
  const { present, opened, last } = history
  switch (line.event) {
    case 'lab-created':
    case 'lab-destroyed':
      return { ...beginning, opened }
    case 'opened':
      return { ...history, opened: line.lab }
    case 'went-to':
      return { ...history, present: { ...present, wentTo: line.lab } }
    case 'checked':
      return { ...history, present: afterChecks(present, line) }
    case 'solved': {
      const work = present.labs[line.lab] ?? noWork
      const solved = [...new Set([...work.solved, line.task])]
      return { ...history, present: withWork(present, line.lab, { ...work, solved }) }
    }
    case 'snapshot-saved': {
      const point = { name: line.name, at: line.at, before: last?.point, holds: present, opened }
      const points = new Map(history.points).set(line.name, point)
      // After an adoption, a new snapshot can get the old name of an adopted snapshot.
      const namesake = history.points.get(line.name)
      if (namesake) points.set(`${namesake.name} ${namesake.at}`, namesake)
      return {
        ...history,
        points,
        last: { point, how: 'saved', at: line.at },
        present: [gradePoint, leftPoint, handInPoint].includes(line.name) ? present : { ...present, from: line.name }
      }
    }
    case 'snapshot-restored': {
      const point = findPoint(history.points, snapshots, line.name)
      // The results of a grade are about the state that it has saved, so its rollback keeps them.
      if ([gradePoint, leftPoint].includes(line.name) && last?.point === point) return history
      // A later snapshot may have the name of a deleted snapshot.
      const stored = snapshots.find(({ name, createdAt }) => name === line.name && createdAt <= line.at)
      return {
        ...history,
        last: point && { point, how: 'restored', at: line.at },
        present: { ...(stored?.holds ?? point?.holds ?? noContents), from: line.name }
      }
    }
    case 'snapshot-deleted': {
      const points = new Map(history.points)
      points.delete(line.name)
      return { ...history, points }
    }
    default:
      return history
  }
}

const roleOf = ({ name, lab }: SavedSnapshot): SnapshotRole => {
  if (name === untouched) return 'untouched'
  if (isUndoPoint({ name })) return 'undo'
  if (lab === undefined) return 'learner'
  if (name.startsWith(nameStartSnapshot({ id: lab }))) return 'start'
  if (name.startsWith(nameBestSnapshot({ id: lab }))) return 'best'
  return name === nameDoneSnapshot({ id: lab }) ? 'done' : 'learner'
}

/** Tells whether a snapshot holds the learner's work, and is no part of a grade, a drill, an exam or a proof. */
export const isOfHomework = ({ role, name }: Milestone): boolean => role !== 'learner' || !name.includes('/')

/** The journal may have missed work, so only checks can tell that a snapshot holds no work. */
export const findShownContents = (milestone: Milestone | undefined): Contents | undefined =>
  milestone?.isChecked || Object.keys(milestone?.holds?.labs ?? {}).length > 0 ? milestone?.holds : undefined

/** Works out what each snapshot holds, and what the controllers hold now. */
export const buildTimeline = (
  manifest: Pick<TestbedManifest, 'snapshots'> & { readonly id?: string },
  journal: readonly JournalLine[]
): Timeline => {
  const controllers = manifest.id
  // After an adoption, only the imported lines know what `goto` has solved on these controllers.
  const isAdopted =
    controllers !== undefined &&
    journal.some((line) => line.isImported && line.event === 'solved' && line.controllers === controllers)
  const { points, last, present } = journal.reduce(
    (history, line) => (line.isImported && !isAdopted ? history : afterLine(history, line, manifest.snapshots)),
    beginning
  )
  const passed: Point[] = []
  // A deleted snapshot is still part of the history, but cannot be shown or restored.
  for (let point = last?.point; point !== undefined; point = point.before) {
    if (points.get(point.name) === point) passed.push(point)
  }
  const milestones = manifest.snapshots.map((snapshot): Milestone => {
    const { name, createdAt } = snapshot
    const role = roleOf(snapshot)
    const point = findPoint(points, manifest.snapshots, name)
    const from = (snapshot.holds ?? point?.holds)?.from
    return {
      name,
      createdAt,
      role,
      lab: snapshot.lab ?? (role === 'learner' ? point?.opened : undefined),
      isPassed: point !== undefined && passed.includes(point),
      holds: role === 'untouched' ? noContents : (snapshot.holds ?? point?.holds),
      isChecked: role === 'untouched' || snapshot.holds !== undefined,
      before: snapshot.before,
      origin: manifest.snapshots.find((other) => other.name === from && !isUndoPoint(other))?.name
    }
  })
  const [nearest] = passed
  if (nearest === undefined || last === undefined) return { controllers, milestones, now: undefined, present }
  const { how, at } = nearest === last.point ? last : { how: 'saved' as const, at: nearest.at }
  return { controllers, milestones, now: { from: nearest.name, how, at }, present }
}
