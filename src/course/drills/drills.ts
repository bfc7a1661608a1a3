import { callError } from '../../base/errors.ts'
import { findNearest } from '../../base/text/nearest.ts'
import type { Locale } from '../../i18n/messages.ts'
import { type Course, type CourseLab, listNeededLabs } from '../course.ts'
import { type CoursePlace, resolveCoursePath } from '../load/built-in.ts'
import { fillPlaceholders, type Values } from '../variables.ts'
import type { ClientSettings, DrillCommon, DrillFile } from './schema.ts'

/** This type has a validated drill, with the settings that all drills of its course share. */
export interface Drill extends DrillFile {
  readonly common: DrillCommon
}

/** The drills are in the order of the course. A course without drills has no `common`. */
export interface Drills {
  readonly all: readonly Drill[]
  readonly common: DrillCommon | undefined
}

export const getDrillFiles = (course: CoursePlace) => ({
  common: resolveCoursePath(course, 'drills', 'common.yaml'),
  drill: (id: string): string => resolveCoursePath(course, 'drills', id, 'drill.yaml'),
  review: (id: string, locale: Locale): string => resolveCoursePath(course, 'drills', id, `review.${locale}.md`),
  script: (name: string): string => resolveCoursePath(course, 'drills', 'scripts', `${name}.sh`)
})

/** Finds a drill, or a part of drills, by id. @throws call error `drill-name-unknown`, which lists the known ids */
export const requireDrillItem = <T extends { readonly id: string }>(
  of: 'drill' | 'fault' | 'system' | 'cause' | 'repair',
  all: readonly T[],
  id: string
): T => {
  const found = all.find((one) => one.id === id)
  if (found !== undefined) return found
  const known = all.map((one) => one.id)
  throw callError('drill-name-unknown', {
    of,
    id: id.slice(0, 80),
    nearest: findNearest(id, known),
    known: known.join(', ')
  })
}

/** Lists the causes of a system that a learner can choose from. The result is undefined for an unknown system. */
export const listOfferedCauses = (
  { systems }: DrillCommon,
  system: string | undefined
): DrillCommon['systems'][number]['causes'] | undefined =>
  systems.find(({ id }) => id === system)?.causes.filter(({ hidden }) => hidden !== true)

/** Offers each hidden answer that is right in one of the drills: an instructor's own drill may name any of them. */
export const offerRightAnswers = (common: DrillCommon, drills: readonly DrillFile[]): DrillCommon => {
  const right = drills
    .flatMap(({ causes }) => causes.filter((cause) => cause.kind === 'fault'))
    .flatMap(({ answer, alsoRight }) => [answer, ...answer.or, ...(alsoRight === undefined ? [] : [alsoRight])])
  const systems = common.systems.map(({ causes, ...system }) => ({
    ...system,
    causes: causes.map((one) =>
      right.some((answer) => answer.system === system.id && answer.cause === one.id) ? { ...one, hidden: false } : one
    )
  }))
  return { ...common, systems }
}

/** Lists the labs whose checks have to pass before and after a drill, in the order of the course. */
export const listDrillLabs = (of: Pick<Course, 'labs' | 'allLabs'>, { needs }: DrillFile): readonly CourseLab[] => {
  const course = { labs: of.allLabs ?? of.labs }
  const direct = course.labs.filter(({ id }) => needs.includes(id))
  const all = direct.flatMap((lab) => [lab, ...listNeededLabs(course, lab)])
  return course.labs.filter((lab) => all.includes(lab))
}

/** Fills the learner's values into the client's settings. */
export const fillClientSettings = ({ client }: DrillCommon, values: Values): ClientSettings =>
  JSON.parse(JSON.stringify(client), (_key, value) =>
    typeof value === 'string' ? fillPlaceholders(value, values) : value
  )
