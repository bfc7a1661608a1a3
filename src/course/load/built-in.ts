// A course with `extends: built-in` takes every file that it lacks from the course that comes with Quorate.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from '../../base/root.ts'

export const builtInFolder = join(rootFolder, 'labs')

export interface CoursePlace {
  readonly folder: string
  readonly file?: { readonly extends?: 'built-in' | undefined }
}

/** Returns the path of a course's file, which may be inherited. A missing file gets a path in the own folder. */
export const resolveCoursePath = ({ folder, file }: CoursePlace, ...names: readonly string[]): string => {
  const [own, inherited] = [join(folder, ...names), join(builtInFolder, ...names)]
  return file?.extends && !existsSync(own) && existsSync(inherited) ? inherited : own
}

export const isInherited = ({ file }: Pick<CoursePlace, 'file'>, path: string): boolean =>
  file?.extends !== undefined && path.startsWith(join(builtInFolder, '/'))
