import { version } from '../../common/version.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { computeCourseDigest, loadCourse } from '../../course/load/loader.ts'
import { findUnedited } from '../../course/load/unedited.ts'
import type { Locale, Messages } from '../../i18n/messages.ts'
import type { Home } from '../../lab/store/home.ts'
import type { GradingContext } from './regrade.ts'

/** Loads the instructor's own course for grading. */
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
  const [{ all: drills }, unedited] = await Promise.all([loadDrills(course), findUnedited(course)])
  return { course, drills, unedited, digest, messages, locale, now: Date.now() }
}
