// This module reads from the controllers what the review of a challenge shows.

import { QuorateError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import { redact } from '../../base/secrets/redact.ts'
import { type ByNode, forEachNode, nodeNames } from '../../base/topology.ts'
import { type Description, readDescription } from '../../checks/causes/description.ts'
import { hasPlace, listReviewedPlaces, listReviewedSettings } from '../../checks/causes/remarks/reviewed.ts'
import { pairSettings } from '../../checks/causes/review.ts'
import { getSubject } from '../../checks/causes/subject.ts'
import { findBuiltTask } from '../../course/challenge/challenge.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { listSolutionScripts } from '../../course/scripts.ts'
import type { Values } from '../../course/variables.ts'
import { buildOriginalsScript } from '../../probes/setup/setup.ts'
import { addToReview } from '../../progress/store/reviews.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { askNode, describeNode } from './differences.ts'
import { readSetups } from './right-setups.ts'
import { hasAllAnswered, readSetup, reviewLab } from './second-look.ts'

/** Describes the places that a lab's mistake can change. Ports and states of services only follow from a mistake. */
export const describeForChanges = (
  open: Testbed,
  { file }: Course,
  lab: CourseLab,
  values: Values
): Promise<ByNode<Description>> =>
  forEachNode(async (node) => {
    const raw = await describeNode(open, node, getSubject([lab]), false)
    const isSetup = (place: string): boolean =>
      place.startsWith('/') || place === 'units' || hasPlace(listReviewedPlaces([lab]), place)
    const description = readDescription(raw, (text) => redact(text, file.variables, values))
    return Object.fromEntries(Object.entries(description).filter(([place]) => isSetup(place)))
  })

/** Stores the learner's settings beside the reference, and the remarks. Silent controllers give neither. */
export const keepWorkForReview = async (
  open: Testbed,
  { challenge: run, whole: { course }, values }: Study
): Promise<void> => {
  const lab = course.labs.find(({ id }) => id === run?.lab)
  if (run === undefined || lab === undefined) return
  const { release } = open.manifest
  const reviewed = listReviewedPlaces([lab])
  const read: typeof listReviewedSettings = (setup, mask) =>
    listReviewedSettings(setup, mask).filter(({ place }) => hasPlace(reviewed, place))
  try {
    const [raw, [right], scripts] = await Promise.all([
      readSetup(open, reviewed),
      readSetups(course, lab, release, { most: 1, read }),
      listSolutionScripts(lab)
    ])
    if (right === undefined || !hasAllAnswered(raw)) return
    const built = scripts.filter(({ task }) => run.task === undefined || findBuiltTask(lab, task) === run.task)
    const solution = (await Promise.all(built.map(({ file }) => readText(file)))).join('\n')
    const [node] = nodeNames
    const own = { values, settings: read(raw[node], (text) => redact(text, course.file.variables, values)) }
    const remarks = await reviewLab(lab, {
      course,
      values,
      release,
      raw,
      readOriginals: (other, paths) => askNode(open, other, buildOriginalsScript(paths))
    })
    await addToReview(open.home, run.id, { settings: pairSettings(node, own, right, solution), remarks })
  } catch (error) {
    // A review must not keep a challenge from being passed or left, for example on a full disk.
    if (!(error instanceof QuorateError)) throw error
  }
}
