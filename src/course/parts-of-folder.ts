// A `course.yaml` may lie among other files, for example in a folder of downloads.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { glossaryFiles } from './glossary.ts'
import { listFilesBelow, listFolderNames } from './load/files.ts'
import { experimentsFolder, recordingsFolder } from './load/sources.ts'
import { productionFiles } from './production.ts'

/** Besides its labs, a course has only the files and folders with these names. */
export const coursePartNames: readonly string[] = [
  ...['course.yaml', 'commands.yaml', 'diagnoses', 'drills', recordingsFolder, experimentsFolder],
  ...productionFiles,
  ...glossaryFiles
]

/** Lists the paths of the files and folders that belong to the course in a folder. */
const listCourseParts = (folder: string): readonly string[] =>
  listFolderNames(folder)
    .filter(
      (name) => coursePartNames.includes(name) || (/^\d\d-/.test(name) && existsSync(join(folder, name, 'lab.yaml')))
    )
    .map((name) => join(folder, name))

export const listCourseFiles = (folder: string): readonly string[] =>
  listCourseParts(folder).flatMap((part) => listFilesBelow(part))
