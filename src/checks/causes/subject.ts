// This module selects the systems and files that are described when a check of a lab fails.

import { type CourseLab, listCheckFacts, listFactChecks } from '../../course/course.ts'
import { listProbes, type ProbeId } from '../../probes/registry.ts'
import type { Subject } from './description.ts'

export const listComparedProbes = (lab: CourseLab): readonly ProbeId[] => [
  ...new Set(listFactChecks(lab).flatMap((check) => listProbes(listCheckFacts(check))))
]

export const getSubject = (labs: readonly CourseLab[]): Subject => ({
  probes: [...new Set(labs.flatMap(listComparedProbes))],
  files: labs.flatMap(({ files = [] }) => files)
})
