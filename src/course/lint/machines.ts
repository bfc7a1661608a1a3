import { join } from 'node:path'
import { callError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import { prepareProblemsForDisplay } from '../load/problem.ts'
import type { CourseFile } from '../schema/course.ts'

/**
 * Reads the release of Debian and the boxes that a course names for new testbeds. Only `course.yaml` is read, so that
 * mistakes in labs do not keep anybody from starting the controllers.
 * @throws call error `course-broken` if `course.yaml` has mistakes
 */
export const readMachineSettings = async (folder: string): Promise<Pick<CourseFile, 'release' | 'boxes'>> => {
  const file = join(folder, 'course.yaml')
  const text = await readText(file).catch(() => undefined)
  if (text === undefined) return {}
  const { readCourseFile } = await import('../load/course-file.ts')
  const read = readCourseFile({ file, text })
  if (!read.ok) throw callError('course-broken', { problems: prepareProblemsForDisplay(read.problems) })
  return read.value
}
