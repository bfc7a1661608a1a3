// The glossary has the terms of a course for its site. Each term is a second-level heading above its meaning.

import { existsSync } from 'node:fs'
import { type Locale, locales } from '../i18n/locales.ts'
import type { Lesson } from './course.ts'
import { parseLesson, readInLanguage } from './lesson/lesson.ts'
import { type CoursePlace, resolveCoursePath } from './load/built-in.ts'

const nameGlossaryFile = (locale: Locale): string => `glossary.${locale}.md`

export const glossaryFiles: readonly string[] = locales.map(nameGlossaryFile)

/** Reads one section for each term. A course without a glossary has no terms. */
export const readGlossary = async (course: CoursePlace, locale: Locale): Promise<Lesson> => {
  if (!glossaryFiles.some((name) => existsSync(resolveCoursePath(course, name)))) return []
  const text = await readInLanguage((language) => resolveCoursePath(course, nameGlossaryFile(language)), locale)
  return parseLesson(text).filter(({ markdown }) => markdown.startsWith('## '))
}
