import { callError } from '../../base/errors.ts'
import { defaultRelease, type Release } from '../../base/release.ts'
import { findNearest } from '../../base/text/nearest.ts'
import { type Course, type CourseLab, isExperiment } from '../../course/course.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'

/**
 * A proof runs the checks of a lab in these states of the controllers. In `start`, only the needed labs are solved. The
 * two `-again` states are reached by a rollback, and `lesson` by typing the blocks of the lesson.
 */
export type State =
  'start' | 'solved' | 'start-again' | 'solved-again' | 'lesson' | `route.${string}` | `mistake.${string}`

export const nameRouteState = (name: string): State => `route.${name}`
export const nameMistakeState = (name: string): State => `mistake.${name}`

/** Returns the name of a state after `LAB/` on a command line. */
export const getStateName = (state: State): string => state.replace(/^(?:route|mistake)\./, '')

/**
 * A `short` proof is for a release on which the course was proved before. It covers the solution, and the mistakes that
 * depend on the versions of the release.
 */
export type Extent = 'full' | 'short'

/** Returns the release that new testbeds of a course run. That release gets the full proof. */
export const getMainRelease = ({ file }: Course): Release => file.release ?? defaultRelease

/** Tells whether a mistake can be made on a release, and belongs to a proof of this extent. */
const isProvedOn = ({ release, dependsOnRelease }: MistakeDefinition, current: Release, extent: Extent): boolean =>
  (release ?? current) === current && (extent === 'full' || release !== undefined || dependsOnRelease === true)

export const listStatesToProve = (lab: CourseLab, release: Release, extent: Extent): readonly State[] => [
  'start',
  'solved',
  ...(extent === 'full'
    ? (['start-again', 'solved-again', ...lab.routes.map(({ name }) => nameRouteState(name))] as const)
    : []),
  ...lab.mistakes.filter((mistake) => isProvedOn(mistake, release, extent)).map(({ name }) => nameMistakeState(name))
]

/** Lists the states that a lab may have recordings of. The proof of its lesson is optional. */
export const listRecordableStates = (lab: CourseLab, release: Release): readonly State[] => [
  ...listStatesToProve(lab, release, 'full'),
  'lesson'
]

/** @throws call error `state-unknown` */
export const requireStates = (lab: CourseLab, name: string): readonly State[] => {
  const all: State[] = [...listStatesToProve({ ...lab, mistakes: [] }, defaultRelease, 'full'), 'lesson']
  all.push(...lab.mistakes.map((mistake) => nameMistakeState(mistake.name)))
  const found = all.filter((state) => getStateName(state) === name)
  if (found.length > 0) return found
  throw callError('state-unknown', {
    lab: lab.id,
    name: name.slice(0, 80),
    nearest: findNearest(name, all.map(getStateName))
  })
}

/** Lists the mistakes among some states, in the order of the lab. */
export const listMistakes = (lab: CourseLab, states: readonly string[]): readonly MistakeDefinition[] =>
  lab.mistakes.filter(({ name }) => states.includes(nameMistakeState(name)))

export const findRoute = (lab: CourseLab, states: readonly string[]): string | undefined =>
  lab.routes.find(({ name }) => states.includes(nameRouteState(name)))?.name

/**
 * Selects the experiments that run in a state. Experiments take long, so a mistake gets only the experiments that have
 * to catch it. The experiments that these need are skipped, because they have passed on the solved lab.
 */
export const selectStateExperiments = (
  lab: CourseLab,
  states: readonly State[]
): { readonly only?: readonly string[]; readonly passed?: readonly string[] } => {
  const mistakes = listMistakes(lab, states)
  if (mistakes.length === 0 && !states.includes('solved-again')) return {}
  const only = mistakes.flatMap(({ fails }) => fails)
  return {
    only,
    passed: lab.checks.flatMap((check) => (isExperiment(check) && !only.includes(check.id) ? check.id : []))
  }
}
