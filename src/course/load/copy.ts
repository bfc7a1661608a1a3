// This module copies a course, for a class and for the virtual machine.

import { rename, rm } from 'node:fs/promises'
import { basename, join, relative } from 'node:path'
import { parse, stringify } from 'yaml'
import { makePrivateFolder, writePrivateFile } from '../../base/files/private-file.ts'
import { readText } from '../../base/files/read-text.ts'
import { releases } from '../../base/release.ts'
import type { Course } from '../course.ts'
import { loadDrills } from '../drills/read.ts'
import { glossaryFiles } from '../glossary.ts'
import { productionFiles } from '../production.ts'
import { getLabRecordingsFolder, isOnlyForAuthors } from '../recordings.ts'
import { builtInFolder, isInherited, resolveCoursePath } from './built-in.ts'
import { listFilesBelow, readCourseFileBytes } from './files.ts'
import { loadCourse } from './loader.ts'
import { experimentsFolder, readCourseBytes } from './sources.ts'

/** Writes a YAML file anew with other values for some keys, which also drops its comments. */
export const rewriteYaml = async (file: string, changes: object): Promise<void> =>
  writePrivateFile(file, stringify({ ...parse(await readText(file)), ...changes }, { aliasDuplicateObjects: false }))

/** Copies a file or a folder, if it exists, and follows links. `name` is the path that the part gets in the copy. */
const copyPart = async (from: string, copy: string, name: string): Promise<void> => {
  for (const file of listFilesBelow(from)) {
    const path = join(name, relative(from, file))
    if (!isOnlyForAuthors(path)) await writePrivateFile(join(copy, path), readCourseFileBytes(file), { fsync: false })
  }
}

/** Makes a self-contained copy of a course that extends the built-in course. */
const copyWithInherited = async (course: Course, diagnoses: readonly string[], copy: string): Promise<void> => {
  const { folder, file, labs } = course
  await writePrivateFile(
    join(copy, 'course.yaml'),
    stringify({ ...file, extends: undefined }, { aliasDuplicateObjects: false })
  )
  await copyPart(join(builtInFolder, experimentsFolder), copy, experimentsFolder)
  for (const name of [...productionFiles, ...glossaryFiles]) await copyPart(resolveCoursePath(course, name), copy, name)
  for (const path of diagnoses)
    await copyPart(path, copy, join('diagnoses', `${isInherited(course, path) ? 'built-in' : 'own'}-${basename(path)}`))
  for (const lab of labs) {
    await copyPart(lab.folder, copy, basename(lab.folder))
    for (const release of releases)
      await copyPart(
        getLabRecordingsFolder(course, release, lab.id),
        copy,
        getLabRecordingsFolder({ ...course, folder: '', labs: [] }, release, lab.id)
      )
  }
  const { common } = await loadDrills(course)
  if (common === undefined) return
  for (const name of ['common.yaml', 'scripts', ...(file.drills ?? [])])
    for (const from of [builtInFolder, folder]) await copyPart(join(from, 'drills', name), copy, join('drills', name))
  const safeguards = common.safeguards.filter((check) => labs.some(({ id }) => check.startsWith(`${id}.`)))
  await rewriteYaml(join(copy, 'drills', 'common.yaml'), { safeguards })
}

/** Copies a course with all that it inherits, lets `change` work on the copy, and then replaces the folder. */
export const copyCourse = async (
  source: string,
  folder: string,
  change?: (copy: string) => Promise<void>
): Promise<void> => {
  const aside = `${folder}.new`
  await rm(aside, { recursive: true, force: true })
  await makePrivateFolder(aside)
  const { base, diagnoses } = await readCourseBytes(source)
  await (base === undefined
    ? copyPart(source, aside, '')
    : copyWithInherited(await loadCourse(source), diagnoses, aside))
  await change?.(aside)
  await rm(folder, { recursive: true, force: true })
  await rename(aside, folder)
}
