// The production page is the last page of a course, and leads from the labs to real clouds. It belongs to no lab.

import { existsSync } from 'node:fs'
import { type Locale, locales } from '../i18n/locales.ts'
import type { Lesson } from './course.ts'
import { parseLesson, readInLanguage } from './lesson/lesson.ts'
import { type CoursePlace, resolveCoursePath } from './load/built-in.ts'

/** `quorate read` takes this id in place of a lab's id. */
export const productionId = 'production'

const nameOf = (locale: Locale): string => `${productionId}.${locale}.md`

export const productionFiles: readonly string[] = locales.map(nameOf)

export const hasProductionPage = (course: CoursePlace): boolean =>
  productionFiles.some((name) => existsSync(resolveCoursePath(course, name)))

export const readProductionPage = async (course: CoursePlace, locale: Locale): Promise<Lesson> =>
  parseLesson(await readInLanguage((language) => resolveCoursePath(course, nameOf(language)), locale))
