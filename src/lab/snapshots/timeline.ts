import type { JournalLine } from '../store/journal.ts'
import type { LabRecord, SnapshotRecord } from '../store/record.ts'
import { doneSnapshotName, startSnapshotName, untouched } from './snapshot-names.ts'

/** `learner` is for snapshots that the learner saved. Quorate saves the others. */
export type SnapshotRole = 'untouched' | 'start' | 'done' | 'learner'

/** A snapshot in the history of the controllers. */
export interface Milestone {
  readonly name: string
  readonly createdAt: string
  readonly role: SnapshotRole
  /** The lab of the course that it belongs to. For a learner's own snapshot, the lab that was open. */
  readonly lab: string | undefined
  /** Whether the present state of the controllers is based on it. */
  readonly isPassed: boolean
  /**
   * Checks that passed last, and did not when it was saved, as `<lab>.<check>`: a restore would lose them. Undefined where the
   * journal does not tell.
   */
  readonly lost: readonly string[] | undefined
}

export interface Timeline {
  /** Oldest first. */
  readonly milestones: readonly Milestone[]
  /** The newest snapshot on which the controllers are based; undefined where the journal does not tell, or it was deleted. */
  readonly now: { readonly from: string; readonly how: 'saved' | 'restored'; readonly at: string } | undefined
}

/** A saved state of the controllers. `before` is the state on which it is based. */
interface Point {
  readonly name: string
  readonly at: string
  readonly before: Point | undefined
  readonly passing: ReadonlySet<string>
  readonly opened: string | undefined
}

/** The history of the controllers up to a line of the journal. */
interface ControllerHistory {
  readonly points: ReadonlyMap<string, Point>
  readonly last: { readonly point: Point; readonly how: 'saved' | 'restored'; readonly at: string } | undefined
  readonly passing: ReadonlySet<string>
  readonly opened: string | undefined
}

const beginning: ControllerHistory = { points: new Map(), last: undefined, passing: new Set(), opened: undefined }

const afterLine = (history: ControllerHistory, line: JournalLine): ControllerHistory => {
  switch (line.event) {
    case 'lab-created':
      return { ...beginning, opened: history.opened }
    case 'opened':
      return { ...history, opened: line.lab }
    case 'checked': {
      const seen = Object.entries(line.checks).map(([check, outcome]) => [`${line.lab}.${check}`, outcome] as const)
      const others = [...history.passing].filter((id) => !seen.some(([known]) => known === id))
      return { ...history, passing: new Set([...others, ...seen.flatMap(([id, is]) => (is === 'pass' ? [id] : []))]) }
    }
    case 'snapshot-saved': {
      const { passing, opened, last } = history
      const point = { name: line.name, at: line.at, before: last?.point, passing, opened }
      return {
        ...history,
        points: new Map(history.points).set(line.name, point),
        last: { point, how: 'saved', at: line.at }
      }
    }
    case 'snapshot-restored': {
      const point = history.points.get(line.name)
      if (point === undefined) return { ...history, last: undefined, passing: new Set() }
      return { ...history, last: { point, how: 'restored', at: line.at }, passing: point.passing }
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

const roleOf = ({ name, lab }: SnapshotRecord): SnapshotRole => {
  if (name === untouched) return 'untouched'
  if (lab === undefined) return 'learner'
  return name === startSnapshotName({ id: lab }) ? 'start' : name === doneSnapshotName({ id: lab }) ? 'done' : 'learner'
}

/** Combines a lab's snapshots with its journal. */
export const buildTimeline = (record: LabRecord, journal: readonly JournalLine[]): Timeline => {
  const { points, last, passing } = journal.reduce(afterLine, beginning)
  const passed: Point[] = []
  // A deleted snapshot is still part of the history, but cannot be shown or restored.
  for (let point = last?.point; point !== undefined; point = point.before) {
    if (points.get(point.name) === point) passed.push(point)
  }
  const milestones = record.snapshots.map((snapshot): Milestone => {
    const { name, createdAt } = snapshot
    const role = roleOf(snapshot)
    const point = points.get(name)
    return {
      name,
      createdAt,
      role,
      lab: snapshot.lab ?? (role === 'learner' ? point?.opened : undefined),
      isPassed: point !== undefined && passed.includes(point),
      lost: point && [...passing].filter((id) => !point.passing.has(id))
    }
  })
  const [nearest] = passed
  if (nearest === undefined || last === undefined) return { milestones, now: undefined }
  const { how, at } = nearest === last.point ? last : { how: 'saved' as const, at: nearest.at }
  return { milestones, now: { from: nearest.name, how, at } }
}
