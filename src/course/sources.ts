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

/** The files of a course as bytes, or why one cannot be read. Decoding them takes most of the time of a cached start. */
export interface CourseBytes {
  readonly folder: string
  readonly labs: readonly { readonly name: string; readonly id: string }[]
  readonly diagnoses: readonly string[]
  readonly files: ReadonlyMap<string, Buffer | string>
}

export const readCourseBytes = async (folder: string): Promise<CourseBytes> => {
  const [labNames, diagnosisNames] = await Promise.all([namesIn(folder), namesIn(join(folder, 'diagnoses'))])
  const labs = labNames.flatMap((name) => {
    const id = labFolder.exec(name)?.groups?.['id']
    return id === undefined ? [] : [{ name, id }]
  })
  const diagnoses = diagnosisNames
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => join(folder, 'diagnoses', name))
  const paths = [join(folder, 'course.yaml'), ...labs.map(({ name }) => join(folder, name, 'lab.yaml')), ...diagnoses]
  const files = await Promise.all(paths.map(async (path) => [path, await readFile(path).catch(codeOf)] as const))
  return { folder, labs, diagnoses, files: new Map(files) }
}

export const decodeSources = ({ folder, labs, diagnoses, files }: CourseBytes): CourseSources => {
  const problems: Problem[] = []
  const decode = (file: string): readonly SourceFile[] => {
    const content = files.get(file) ?? 'ENOENT'
    if (typeof content !== 'string') return [{ file, text: asTyped(content.toString('utf8')) }]
    problems.push({ code: 'unreadable', reason: content, place: { file } })
    return []
  }
  return {
    folder,
    course: decode(join(folder, 'course.yaml'))[0],
    labs: labs.flatMap(({ name, id }) =>
      decode(join(folder, name, 'lab.yaml')).map((source) => ({ ...source, id, folder: resolve(folder, name) }))
    ),
    folders: labs.map(({ id }) => id),
    diagnoses: diagnoses.flatMap(decode),
    problems
  }
}

export const readSources = async (folder: string): Promise<CourseSources> =>
  decodeSources(await readCourseBytes(folder))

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
