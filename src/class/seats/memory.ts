import { dirname } from 'node:path'
import { nodeNames } from '../../common/topology.ts'
import { type Course, type CourseLab, isStandalone, listNeededLabs } from '../../course/course.ts'
import { builtInFolder } from '../../course/load/built-in.ts'

/** A desk and controllers with the labs up to `haproxy` use about 1.3 GiB. The rest is for caches and peaks. */
const baseMemory = 2.25

/** A course gets this many GiB if the needs of a lab are unknown. */
const cautiousMemory = 5

/** Computes the GiB for a learner from the `resources` of the labs that can be on the controllers together. */
export const computeSeatMemory = (course: Pick<Course, 'labs'>): number => {
  const { labs } = course
  const memoryOf = (together: readonly CourseLab[]): number =>
    baseMemory + (nodeNames.length * together.reduce((sum, lab) => sum + (lab.resources?.memory ?? 0), 0)) / 1024
  const isUnknown = labs.some((lab) => lab.resources === undefined && dirname(lab.folder) !== builtInFolder)
  const most = Math.max(
    isUnknown ? cautiousMemory : 0,
    memoryOf(labs.filter((lab) => !isStandalone(course, lab))),
    ...labs.map((lab) => memoryOf([lab, ...listNeededLabs(course, lab)]))
  )
  return Math.ceil(most * 2) / 2
}
