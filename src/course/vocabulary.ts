// This module collects the words of a course. Quorate stores only these words of a learner's commands and files.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { once, remember } from '../runtime/remember.ts'
import { listPasswordNames } from '../secrets/redact.ts'
import type { KnownWords } from '../secrets/stored.ts'
import { buildVocabulary } from '../secrets/vocabulary.ts'
import type { Course } from './course.ts'
import { builtInFolder } from './load/built-in.ts'
import type { Values } from './variables.ts'

/** Translations are skipped because they repeat the commands, and mistakes because they have wrong passwords. */
const isSource = (path: string): boolean => /\.(?:md|sh|yaml)$/.test(path) && !/\.zh-CN\.|mistakes/.test(path)

/** An unreadable file is harmless: with fewer known words, Quorate only stores less. */
const readOrSkip = <T>(read: () => readonly T[]): readonly T[] => {
  try {
    return read()
  } catch {
    return []
  }
}

const readFolder = remember(
  (folder: string): string =>
    readOrSkip(() => readdirSync(folder, { recursive: true, encoding: 'utf8' }))
      .filter(isSource)
      .flatMap((path) => readOrSkip(() => [readFileSync(join(folder, path), 'utf8')]))
      .join('\n'),
  String
)

/** The files of the course are read only when the first word is looked up. */
export const findKnownWords = ({
  course,
  values
}: {
  readonly course: Course
  readonly values: Values
}): KnownWords => {
  const { variables } = course.file
  const vocabulary = once(() => {
    const passwords = listPasswordNames(variables, values)
    const shown = new Map(Object.entries(values).filter(([name]) => !passwords.includes(name)))
    const folders = [builtInFolder, join(course.folder, 'drills'), ...course.labs.map(({ folder }) => folder)]
    const texts = folders.filter((folder) => !folder.startsWith(join(builtInFolder, '/'))).map(readFolder)
    const filled = texts.join('\n').replace(/\{\{(\w+)\}\}/g, (whole, name: string) => String(shown.get(name) ?? whole))
    return buildVocabulary([filled, ...Object.keys(values), ...shown.values()].join('\n'))
  })
  return { variables, values, vocabulary }
}
