import { version } from '../../base/version.ts'
import type { Course } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { requireTimeZone } from '../../course/grading/due.ts'
import { computeCourseDigest, loadCourse } from '../../course/load/loader.ts'
import { findUnedited, type Unedited } from '../../course/load/unedited.ts'
import type { Language, Locale, Messages } from '../../i18n/messages.ts'
import type { Allowance } from '../../progress/score/reductions.ts'
import type { Home } from '../../progress/store/home.ts'
import type { EditDecision } from '../finding.ts'

/** The context has the instructor's own course, with the language and the time of grading. */
export interface GradingContext extends Language {
  readonly course: Course
  readonly edits?: readonly EditDecision[] | undefined
  readonly drills: readonly Drill[]
  readonly digest: string
  readonly unedited: Unedited
  /** The time of grading is in milliseconds since 1970. */
  readonly now: number
  /** An allowance is given only when all files belong to one student. */
  readonly allowance?: Allowance | undefined
}

/** Loads the instructor's own course for grading. @throws call error `time-zone-missing` */
export const loadGradingContext = async (
  home: Home,
  courseFolder: string,
  messages: Messages,
  locale: Locale
): Promise<GradingContext> => {
  const [course, digest] = await Promise.all([
    loadCourse(courseFolder, { folder: home.cache, version }),
    computeCourseDigest(courseFolder)
  ])
  requireTimeZone(course)
  const [{ all: drills }, unedited] = await Promise.all([loadDrills(course), findUnedited(course)])
  return { course, drills, unedited, digest, messages, locale, now: Date.now() }
}
