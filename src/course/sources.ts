import { readdir, readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import type { Problem } from './problem.ts'
import type { SourceFile } from './yaml.ts'

/** The `lab.yaml` of a folder `NN-<id>`. */
export interface LabSource extends SourceFile {
  readonly id: string
  /** Absolute path. */
  readonly folder: string
}

/** The text of all YAML files of a course. */
export interface CourseSources {
  readonly folder: string
  readonly course: SourceFile | undefined
  readonly labs: readonly LabSource[]
  /** The ids of all lab folders, also where `lab.yaml` could not be read. */
  readonly folders: readonly string[]
  readonly diagnoses: readonly SourceFile[]
  /** Files that could not be read. */
  readonly problems: readonly Problem[]
}

/** The folder of a course that has its recorded proofs. */
export const recordingsFolder = 'recordings'

const labFolder = /^\d\d-(?<id>.+)$/

/** Mends what editors and web pages leave behind: lines that end in CR alone, and a no-break space after a key. */
const asTyped = (text: string): string => text.replace(/\r(?!\n)/g, '\n').replace(/^([ -]*[\w-]+:)\u00a0/gm, '$1 ')

export const readSources = async (folder: string): Promise<CourseSources> => {
  const problems: Problem[] = []
  const read = async (file: string): Promise<SourceFile | undefined> => {
    try {
      return { file, text: asTyped(await readFile(file, 'utf8')) }
    } catch (error) {
      problems.push({ code: 'unreadable', reason: codeOf(error), place: { file } })
      return undefined
    }
  }
  const [course, labNames, diagnosisNames] = await Promise.all([
    read(join(folder, 'course.yaml')),
    namesIn(folder),
    namesIn(join(folder, 'diagnoses'))
  ])
  const folders = labNames.flatMap((name) => {
    const id = labFolder.exec(name)?.groups?.['id']
    return id === undefined ? [] : [{ name, id }]
  })
  const labs = await Promise.all(
    folders.map(async ({ name, id }): Promise<LabSource | undefined> => {
      const source = await read(join(folder, name, 'lab.yaml'))
      return source === undefined ? undefined : { ...source, id, folder: resolve(folder, name) }
    })
  )
  const diagnoses = await Promise.all(
    diagnosisNames.filter((name) => name.endsWith('.yaml')).map((name) => read(join(folder, 'diagnoses', name)))
  )
  const present = <T>(item: T | undefined): item is T => item !== undefined
  return {
    folder,
    course,
    labs: labs.filter(present),
    folders: folders.map(({ id }) => id),
    diagnoses: diagnoses.filter(present),
    problems
  }
}

/** The sorted names in a folder; none where it does not exist. */
export const namesIn = async (folder: string): Promise<readonly string[]> => {
  try {
    return (await readdir(folder)).sort()
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(codeOf(error))) return []
    throw error
  }
}

const codeOf = (error: unknown): string =>
  error instanceof Error && 'code' in error ? String(error.code) : String(error)
