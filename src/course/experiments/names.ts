// This module finds names of sequences, faults and promises that do not exist. A course with such a name does not load,
// because it would test less than its author has written, and still give the points.

import type { Problem, Referent } from '../../i18n/subjects/course-problem.ts'
import { isExperiment } from '../course.ts'
import { describeUnknown } from '../load/report-problem.ts'
import type { Path, Places } from '../load/yaml.ts'
import type { SharedExperiments } from '../schema/experiments.ts'
import type { LabFile } from '../schema/lab.ts'

const lists = { promise: 'promises', fault: 'faults', sequence: 'sequences' } as const satisfies Partial<
  Record<Referent, keyof SharedExperiments>
>

const referTo =
  (shared: SharedExperiments, places: Places) =>
  (of: keyof typeof lists, name: string, ...path: Path): readonly Problem[] => {
    const known = shared[lists[of]].map(({ id }) => id)
    return known.includes(name) ? [] : [{ ...describeUnknown(of, name, known), place: places.of(path) }]
  }

export const findUnknownNames = (lab: LabFile, shared: SharedExperiments, places: Places): readonly Problem[] => {
  const refer = referTo(shared, places)
  return lab.checks.flatMap((check, index): readonly Problem[] => {
    const path = ['checks', index]
    const promises = (check.promises ?? []).flatMap((name, at) => refer('promise', name, ...path, 'promises', at))
    if (!isExperiment(check)) return promises
    const { experiment, use = [], faults = [] } = check
    if (experiment.length + use.length + faults.length === 0)
      return [{ code: 'missing-key', key: 'experiment', place: places.of(path) }]
    return [
      ...promises,
      ...use.flatMap((name, at) => refer('sequence', name, ...path, 'use', at)),
      ...faults.flatMap(({ fault, victim }, at) => [
        ...refer('fault', fault, ...path, 'faults', at, 'fault'),
        ...refer('sequence', victim, ...path, 'faults', at, 'victim')
      ])
    ]
  })
}

export const findUnknownPromises = (shared: SharedExperiments, places: Places): readonly Problem[] =>
  shared.faults.flatMap(({ without, breaks, within }, index) =>
    Object.entries({ without, breaks, within: Object.keys(within) }).flatMap(([key, names]) =>
      names.flatMap((name) => referTo(shared, places)('promise', name, 'faults', index, key))
    )
  )
