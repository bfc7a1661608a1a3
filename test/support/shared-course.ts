// Parsing the built-in course takes longer than most tests, so the tests share the result.

import { remember } from '../../src/base/remember.ts'
import { version } from '../../src/base/version.ts'
import type { Course } from '../../src/course/course.ts'
import { loadCourse } from '../../src/course/load/loader.ts'

/** Loads a course that no test changes. The cache is the folder that `QUORATE_COURSE_CACHE` names. */
export const loadSharedCourse = remember(
  (folder: string): Promise<Course> => loadCourse(folder, { folder: '', version }),
  String
)
