// A standalone lab replaces the learner's cluster. So Quorate saves that cluster first, and offers it back at the lab's end.

import { type Course, type CourseLab, isStandalone } from '../../course/course.ts'
import { freshName } from '../snapshots/snapshot-names.ts'
import type { Timeline } from '../snapshots/timeline.ts'
import type { Contents } from '../store/contents.ts'

const usualName = ({ id }: CourseLab): string => `before-${id}`

/** The name of the snapshot to save on the way to a lab; undefined where nothing has to be saved. */
export const nameSavedCluster = (
  course: Course,
  { present, milestones }: Timeline,
  holds: Contents | undefined,
  lab: CourseLab
): string | undefined => {
  const isEmpty = holds !== undefined && Object.keys(holds.labs).length === 0
  if (!isStandalone(course, lab) || present.wentTo === lab.id || isEmpty) return undefined
  const taken = milestones.map(({ name }) => name)
  return taken.includes(usualName(lab)) ? freshName(usualName(lab), taken) : usualName(lab)
}

/** The snapshot with the cluster that this lab has replaced, as long as the controllers are those of the lab. */
export const findSavedCluster = (timeline: Timeline, lab: CourseLab): string | undefined =>
  timeline.present.wentTo === lab.id
    ? timeline.milestones.findLast(({ name, before }) => before !== undefined && name.startsWith(usualName(lab)))?.name
    : undefined
