// A `course.yaml` may lie among other files, for example in a folder of downloads.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { glossaryFiles } from './glossary.ts'
import { experimentsFolder, listFolderNames, recordingsFolder } from './load/sources.ts'
import { productionFiles } from './production.ts'

/** Besides its labs, a course has only the files and folders with these names. */
export const coursePartNames: readonly string[] = [
  ...['course.yaml', 'commands.yaml', 'diagnoses', 'drills', recordingsFolder, experimentsFolder],
  ...productionFiles,
  ...glossaryFiles
]

/** Lists the paths of the files and folders that belong to the course in a folder. */
export const listCourseParts = async (folder: string): Promise<readonly string[]> =>
  (await listFolderNames(folder))
    .filter(
      (name) => coursePartNames.includes(name) || (/^\d\d-/.test(name) && existsSync(join(folder, name, 'lab.yaml')))
    )
    .map((name) => join(folder, name))
