// This module finds the unedited parts of the built-in course. It compares texts, because a class has a copy.

import { isDeepStrictEqual } from 'node:util'
import type { Course } from '../course.ts'
import { builtInFolder } from './built-in.ts'
import { readCourseFile } from './course-file.ts'
import { readSources, type SourceGroup } from './sources.ts'

export interface Unedited {
  /** The labs with these ids are as this Quorate has them. */
  readonly labs: readonly string[]
  /** The course draws these built-in variables in another way. */
  readonly ownVariables: readonly string[]
}

const textsOf = ({ text, parts, scripts }: SourceGroup): readonly string[] => [
  text,
  ...[...Object.values(parts), ...scripts.values()].map((file) => file.text)
]

export const findUnedited = async ({ folder, file }: Course): Promise<Unedited> => {
  const [own, builtIn] = await Promise.all([readSources(folder), readSources(builtInFolder)])
  const isSame = (group: SourceGroup, original: SourceGroup): boolean =>
    isDeepStrictEqual(textsOf(group), textsOf(original))
  // Any lab may take the steps of its experiments from the shared experiments.
  const labs = isSame(own.experiments, builtIn.experiments) ? own.labs : []
  const original = builtIn.course && readCourseFile(builtIn.course)
  return {
    labs: labs
      .filter((lab) => builtIn.labs.some((other) => other.id === lab.id && isSame(lab, other)))
      .map(({ id }) => id),
    ownVariables: Object.entries(original?.ok ? original.value.variables : {})
      .filter(([name, definition]) => name in file.variables && !isDeepStrictEqual(file.variables[name], definition))
      .map(([name]) => name)
  }
}
