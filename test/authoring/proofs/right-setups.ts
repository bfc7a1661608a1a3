import { remember } from '../../../src/base/remember.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { readRightSetups } from '../../../src/testbed/explaining/right-setups.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

/** Reads the right setups of a built-in lab on Debian 13, once for all tests. */
export const rightSetupsOf = remember(async (id: string) => {
  const course = await loadSharedCourse('labs')
  return readRightSetups(course, requireCourseLab(course, id), 13)
}, String)
