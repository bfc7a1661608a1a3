// This module computes the memory and the disk space that a class reserves for each learner.

import { dirname } from 'node:path'
import { nodeNames } from '../../base/topology.ts'
import { type Course, type CourseLab, isOfQuestions, isStandalone, listNeededLabs } from '../../course/course.ts'
import { listExams } from '../../course/grading/exam.ts'
import { builtInFolder } from '../../course/load/built-in.ts'

/** A desk and controllers with the labs up to `haproxy` use about 1.3 GiB. The rest is for caches and peaks. */
const baseMemory = 2.25

/** A course gets this many GiB if the needs of a lab are unknown. */
const cautiousMemory = 5

const hasUnknownNeeds = (lab: CourseLab): boolean =>
  lab.resources === undefined && dirname(lab.folder) !== builtInFolder

/** Computes the GiB for a learner from the `resources` of the labs that can be on the controllers together. */
export const computeSeatMemory = (course: Pick<Course, 'labs'>): number => {
  const { labs } = course
  const memoryOf = (together: readonly CourseLab[]): number =>
    baseMemory + (nodeNames.length * together.reduce((sum, lab) => sum + (lab.resources?.memory ?? 0), 0)) / 1024
  const isUnknown = labs.some(hasUnknownNeeds)
  const most = Math.max(
    isUnknown ? cautiousMemory : 0,
    memoryOf(labs.filter((lab) => !isStandalone(course, lab))),
    ...labs.map((lab) => memoryOf([lab, ...listNeededLabs(course, lab)]))
  )
  return Math.ceil(most * 2) / 2
}

/** The desk, the logs and the untouched controllers take this many GiB. */
const baseDisk = 0.5

/** A lab without `resources` takes this many MB on each controller. */
const usualDisk = { builtIn: 100, unknown: 300 } as const

/** The other workspaces keep far fewer snapshots than the course's workspace, and take this share of its disk. */
const shareOfOtherWorkspace = 0.55

/**
 * Computes the GiB for a learner at the end of a course: the course's workspace, each standalone lab, each exam, and
 * the largest challenge. A passed challenge needs no controllers. The figures fit the term of `docs/figures.md`.
 */
export const computeSeatDisk = (course: Pick<Course, 'file' | 'labs' | 'parts'>): number => {
  const labs = course.labs.filter((lab) => !isOfQuestions(lab))
  const diskOfLab = (lab: CourseLab): number =>
    lab.resources?.disk ?? usualDisk[hasUnknownNeeds(lab) ? 'unknown' : 'builtIn']
  const diskOfWorkspace = (ids: readonly string[]): number => {
    const together = new Set(
      labs.filter(({ id }) => ids.includes(id)).flatMap((lab) => [lab, ...listNeededLabs(course, lab)])
    )
    return (nodeNames.length * [...together].reduce((sum, lab) => sum + diskOfLab(lab), 0)) / 1024
  }
  const { true: standalone = [], false: shared = [] } = Object.groupBy(labs, (lab) => `${isStandalone(course, lab)}`)
  const challenges = course.parts.filter(({ kind, isGraded }) => isGraded && (kind === 'build' || kind === 'repair'))
  const others = [
    ...standalone.map(({ id }) => diskOfWorkspace([id])),
    ...listExams(course).map((exam) => diskOfWorkspace(exam.labs)),
    Math.max(0, ...challenges.map(({ source }) => diskOfWorkspace([source])))
  ]
  const sumOfOthers = others.reduce((sum, disk) => sum + disk, 0)
  return Math.ceil(baseDisk + diskOfWorkspace(shared.map(({ id }) => id)) + shareOfOtherWorkspace * sumOfOthers)
}
