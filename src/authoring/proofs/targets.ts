import { callError } from '../../base/errors.ts'
import { type Release, releases } from '../../base/release.ts'
import { type Course, type CourseLab, isOfQuestions } from '../../course/course.ts'
import { isInherited } from '../../course/load/built-in.ts'
import { getLabRecordingsFolder, listRecordingNames } from '../../course/recordings.ts'
import { requireCourseLab } from '../../progress/study/study.ts'
import {
  type Extent,
  getMainRelease,
  getStateName,
  listRecordableStates,
  listStatesToProve,
  requireStates,
  type State
} from './states.ts'

/** A selection is a whole lab, or with `named` some of its states. */
export interface Selection {
  readonly lab: CourseLab
  readonly named: readonly State[]
}

/** A target has the states of a lab that are to be proved on one release. */
export interface Target extends Selection {
  readonly release: Release
  readonly states: readonly State[]
}

/**
 * Reads `LAB` and `LAB/NAME`. No names mean all labs that the course does not inherit.
 * @returns each lab once, in the order of the course
 */
export const selectLabs = (course: Course, names: readonly string[]): readonly Selection[] => {
  const asked = names.map((text): Selection => {
    const [id = '', ...rest] = text.split('/')
    const lab = requireCourseLab(course, id)
    // A shell completes the name of a folder with a slash.
    return { lab, named: rest.join('') === '' ? [] : requireStates(lab, rest.join('/')) }
  })
  return course.labs.flatMap((lab) => {
    const ofLab = asked.filter((one) => one.lab === lab)
    if (ofLab.length === 0 && (names.length > 0 || isInherited(course, lab.folder))) return []
    return [{ lab, named: ofLab.some(({ named }) => named.length === 0) ? [] : ofLab.flatMap(({ named }) => named) }]
  })
}

/** @throws call error `state-not-on-release` */
export const makeTarget = ({ lab, named }: Selection, release: Release, extent: Extent): Target => {
  const all = [...listStatesToProve(lab, release, extent), ...named.filter((state) => state === 'lesson')]
  const foreign = named.find((state) => !all.includes(state))
  if (foreign !== undefined) {
    throw callError('state-not-on-release', { name: `${lab.id}/${getStateName(foreign)}`, release })
  }
  return { lab, named, release, states: named.length === 0 ? all : all.filter((state) => named.includes(state)) }
}

/**
 * Lists what recordings have to prove: each lab in full on the main release of the course, and in short form on another
 * release that has recordings of the lab. `asked` limits the targets to one release.
 */
export const listRecordedTargets = async (
  course: Course,
  selections: readonly Selection[],
  { release: asked, short }: { readonly release?: Release | undefined; readonly short?: boolean | undefined } = {}
): Promise<readonly Target[]> => {
  const main = getMainRelease(course)
  const on = async (selection: Selection, release: Release): Promise<Target> => {
    const target = makeTarget(selection, release, short || release !== main ? 'short' : 'full')
    // A lesson belongs to the proof of its lab as soon as it has been recorded once.
    const hasLesson =
      !short &&
      selection.named.length === 0 &&
      (await listRecordingNames(getLabRecordingsFolder(course, release, selection.lab.id))).includes('lesson')
    return hasLesson ? { ...target, states: [...target.states, 'lesson'] } : target
  }
  const labs = selections.filter(({ lab }) => !isOfQuestions(lab))
  if (asked !== undefined) return Promise.all(labs.map((selection) => on(selection, asked)))
  const targets: Target[] = []
  for (const release of [main, ...releases.filter((other) => other !== main)]) {
    for (const selection of labs) {
      const { lab, named } = selection
      // A named state is taken from the main release, unless it can be made only on the other release.
      const isOnMain = named.every((state) => listRecordableStates(lab, main).includes(state))
      const isWanted =
        named.length > 0
          ? isOnMain === (release === main)
          : release === main || (await listRecordingNames(getLabRecordingsFolder(course, release, lab.id))).length > 0
      if (isWanted) targets.push(await on(selection, release))
    }
  }
  return targets
}
