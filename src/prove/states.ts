import { callError } from '../common/errors.ts'
import { defaultRelease, type Release } from '../common/release.ts'
import { type Course, type CourseLab, isExperiment } from '../course/course.ts'
import type { MistakeDefinition } from '../course/schema/lab.ts'
import { nearest } from '../text/nearest.ts'

/**
 * A state of the controllers in which a proof runs the checks of a lab. `start` has only the labs solved that this one needs;
 * the two `-again` states are reached by a rollback, and `lesson` by typing the blocks of the lesson.
 */
export type State =
  'start' | 'solved' | 'start-again' | 'solved-again' | 'lesson' | `route.${string}` | `mistake.${string}`

export const routeState = (name: string): State => `route.${name}`
export const mistakeState = (name: string): State => `mistake.${name}`

/** The name of a state after `LAB/` on a command line. */
export const nameOfState = (state: State): string => state.replace(/^(?:route|mistake)\./, '')

/**
 * The extent of proofs. `short` is for a release on which the course was proved before: the solution, and the mistakes that
 * depend on the versions of the release.
 */
export type Extent = 'full' | 'short'

/** The release that new labs of a course run. Its proof is the full one. */
export const mainRelease = ({ file }: Course): Release => file.release ?? defaultRelease

/** Whether a mistake can be made on a release, and belongs to a proof of this extent. */
const isProvedOn = ({ release, dependsOnRelease }: MistakeDefinition, current: Release, extent: Extent): boolean =>
  (release ?? current) === current && (extent === 'full' || release !== undefined || dependsOnRelease === true)

/** The states that prove a lab. */
export const statesToProve = (lab: CourseLab, release: Release, extent: Extent): readonly State[] => [
  'start',
  'solved',
  ...(extent === 'full'
    ? (['start-again', 'solved-again', ...lab.routes.map(({ name }) => routeState(name))] as const)
    : []),
  ...lab.mistakes.filter((mistake) => isProvedOn(mistake, release, extent)).map(({ name }) => mistakeState(name))
]

/** The states that a lab may have recordings of. The proof of its lesson is optional. */
export const statesOfRecordings = (lab: CourseLab, release: Release): readonly State[] => [
  ...statesToProve(lab, release, 'full'),
  'lesson'
]

/** The states of a lab that have a name. @throws call error `state-unknown` */
export const statesNamed = (lab: CourseLab, name: string): readonly State[] => {
  const all: State[] = [...statesToProve({ ...lab, mistakes: [] }, defaultRelease, 'full'), 'lesson']
  all.push(...lab.mistakes.map((mistake) => mistakeState(mistake.name)))
  const found = all.filter((state) => nameOfState(state) === name)
  if (found.length > 0) return found
  throw callError('state-unknown', {
    lab: lab.id,
    name: name.slice(0, 80),
    nearest: nearest(name, all.map(nameOfState))
  })
}

/** The mistakes among some states, in the order of the lab. */
export const mistakesIn = (lab: CourseLab, states: readonly string[]): readonly MistakeDefinition[] =>
  lab.mistakes.filter(({ name }) => states.includes(mistakeState(name)))

/** The route among some states. */
export const routeIn = (lab: CourseLab, states: readonly string[]): string | undefined =>
  lab.routes.find(({ name }) => states.includes(routeState(name)))?.name

/**
 * The experiments that run in a state. They take long, so a mistake gets only those that have to catch it, without those that
 * they need: these have passed on the solved lab.
 */
export const experimentsIn = (
  lab: CourseLab,
  states: readonly State[]
): { readonly only?: readonly string[]; readonly passed?: readonly string[] } => {
  const mistakes = mistakesIn(lab, states)
  if (mistakes.length === 0 && !states.includes('solved-again')) return {}
  const only = mistakes.flatMap(({ fails }) => fails)
  return {
    only,
    passed: lab.checks.flatMap((check) => (isExperiment(check) && !only.includes(check.id) ? check.id : []))
  }
}
