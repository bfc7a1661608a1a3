import { join, resolve } from 'node:path'
import { callError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import type { Problem } from '../../i18n/subjects/course-problem.ts'
import { builtInFolder } from './built-in.ts'
import { describeUnreadable, listFolderNames, readCourseFileBytes } from './files.ts'
import type { SourceFile } from './yaml.ts'

/** A lab may keep each of these lists of `lab.yaml` in a separate file, `KEY.yaml`. */
export const labParts = ['checks', 'quiz', 'mistakes', 'repairs'] as const

/** This folder of a lab has the scripts that its YAML files name. */
export const scriptsFolder = 'scripts'

/** This folder has the lists that the experiments of all labs share, each in a file `KEY.yaml`. */
export const experimentsFolder = 'experiments'
export const experimentsParts = ['promises', 'faults', 'sequences'] as const

/** A group has YAML files that are read as one file, and the scripts that they may name. */
export interface SourceGroup extends SourceFile {
  readonly parts: Readonly<Record<string, SourceFile>>
  /** The key is the path in the lab, such as `scripts/stop.sh`. */
  readonly scripts: ReadonlyMap<string, SourceFile>
}

/** This group is the `lab.yaml` of a folder `NN-<id>`, with the files that belong to it. */
export interface LabSource extends SourceGroup {
  readonly id: string
  /** The path is absolute. */
  readonly folder: string
  readonly hasSheet?: boolean
}

/** The sources have the text of all YAML files of a course. */
export interface CourseSources {
  readonly folder: string
  readonly course: SourceFile | undefined
  /** The base is the `course.yaml` of the built-in course, if this course extends it. */
  readonly base?: SourceFile | undefined
  readonly labs: readonly LabSource[]
  /** The list has the ids of all lab folders, even if their `lab.yaml` could not be read. */
  readonly folders: readonly string[]
  readonly diagnoses: readonly SourceFile[]
  /** The map has each readable `drill.yaml`, by the name of its folder. */
  readonly drills: ReadonlyMap<string, SourceFile>
  /** This group has only parts. Its own text is an empty mapping. */
  readonly experiments: SourceGroup
  /** These problems name the files that could not be read. */
  readonly problems: readonly Problem[]
}

/** This folder of a course has its recorded proofs. */
export const recordingsFolder = 'recordings'

const labFolder = /^\d\d-(?<id>.+)$/

/** Mends what editors and web pages leave behind: lines that end in CR alone, and a no-break space after a key. */
const asTyped = (text: string): string => text.replace(/\r(?!\n)/g, '\n').replace(/^([ -]*[\w-]+:)\u00a0/gm, '$1 ')

/** Bash takes the line ends of Windows as parts of commands. */
const asScript = (text: string): string => text.replace(/\r\n?/g, '\n')

/** A listing has the folder of a lab, and says which of the optional files exist. */
interface LabListing {
  readonly path: string
  readonly id: string
  readonly parts: readonly string[]
  readonly scripts: readonly string[]
  readonly hasSheet: boolean
  readonly hasLabFile: boolean
}

const listLab = (folder: string, name: string, id: string, keys: readonly string[]): LabListing => {
  const names = listFolderNames(join(folder, name))
  const scripts = names.includes(scriptsFolder) ? listFolderNames(join(folder, name, scriptsFolder)) : []
  return {
    path: join(folder, name),
    id,
    parts: keys.filter((key) => names.includes(`${key}.yaml`)),
    scripts: scripts.filter((script) => script.endsWith('.sh')).map((script) => `${scriptsFolder}/${script}`),
    hasSheet: names.some((file) => /^sheet\.[\w-]+\.md$/.test(file)),
    hasLabFile: names.includes('lab.yaml')
  }
}

/** Each file has its bytes, or its problem. Decoding would take most of the time of a cached start. */
export interface CourseBytes {
  readonly folder: string
  readonly base: string | undefined
  readonly labs: readonly LabListing[]
  readonly diagnoses: readonly string[]
  readonly drills: readonly { readonly id: string; readonly path: string }[]
  readonly experiments: LabListing
  readonly files: ReadonlyMap<string, Buffer | Problem>
}

/** Reads the labs that a course chooses, if it extends the built-in course. Other courses do not load the parser. */
const readChosenLabs = async (file: string): Promise<readonly unknown[] | undefined> => {
  // In each encoding, the key has these ASCII bytes. UTF-16 puts a zero byte beside each of them.
  const content = readBytes(file)
  if (!Buffer.isBuffer(content) || !/extends["']?\s*:/.test(String(content).replaceAll('\0', ''))) return undefined
  const text = asTyped(await readText(file))
  const written = (await import('./yaml.ts')).parseYaml({ file, text })
  const { extends: base, labs } = Object(written.ok && written.value)
  return base === undefined ? undefined : Array.isArray(labs) ? labs : []
}

const listLabs = (folder: string, isWanted: (id: string) => boolean): readonly LabListing[] => {
  const all = listFolderNames(folder).flatMap((name) => {
    const id = labFolder.exec(name)?.groups?.['id']
    return id === undefined || !isWanted(id) ? [] : [listLab(folder, name, id, labParts)]
  })
  // After a lab got another number, Git keeps its old folder if an editor has left a file there.
  return all.filter((lab) => lab.hasLabFile || !all.some((other) => other.id === lab.id && other.hasLabFile))
}

const listDiagnoses = (folder: string): readonly string[] =>
  listFolderNames(join(folder, 'diagnoses'))
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => join(folder, 'diagnoses', name))

const listDrills = (folder: string): CourseBytes['drills'] =>
  listFolderNames(join(folder, 'drills')).map((id) => ({ id, path: join(folder, 'drills', id, 'drill.yaml') }))

const readBytes = (path: string): Buffer | Problem => {
  try {
    return readCourseFileBytes(path)
  } catch (error) {
    return describeUnreadable(path, error)
  }
}

export const readCourseBytes = async (folder: string): Promise<CourseBytes> => {
  // The `course.yaml` of an extending course may lie among other files, for example in a folder of downloads.
  const chosen = await readChosenLabs(join(folder, 'course.yaml'))
  const own = listLabs(folder, (id) => chosen?.includes(id) ?? true)
  const inherited = chosen
    ? listLabs(builtInFolder, (id) => chosen.includes(id) && !own.some((lab) => lab.id === id))
    : []
  const labs = [...inherited, ...own]
  const diagnoses = [...(chosen ? listDiagnoses(builtInFolder) : []), ...listDiagnoses(folder)]
  const drills = [...(chosen ? listDrills(builtInFolder) : []), ...listDrills(folder)]
  const experiments = listLab(chosen ? builtInFolder : folder, experimentsFolder, experimentsFolder, experimentsParts)
  const filesOf = ({ path, parts, scripts }: LabListing): readonly string[] =>
    [...parts.map((key) => `${key}.yaml`), ...scripts].map((name) => join(path, name))
  const ofLabs = labs.flatMap((lab) => [join(lab.path, 'lab.yaml'), ...filesOf(lab)])
  const base = chosen && join(builtInFolder, 'course.yaml')
  const paths = [
    join(folder, 'course.yaml'),
    ...(base ? [base] : []),
    ...ofLabs,
    ...diagnoses,
    ...drills.map(({ path }) => path),
    ...filesOf(experiments)
  ]
  return {
    folder,
    base,
    labs,
    diagnoses,
    drills,
    experiments,
    files: new Map(paths.map((path) => [path, readBytes(path)]))
  }
}

export const decodeSources = async ({
  folder,
  base,
  labs,
  diagnoses,
  drills,
  experiments,
  files
}: CourseBytes): Promise<CourseSources> => {
  const { decodeText } = await import('../../base/text/decode.ts')
  const problems: Problem[] = []
  const decode = (file: string, mend = asTyped): readonly SourceFile[] => {
    const content = files.get(file) ?? readBytes(file)
    if (!Buffer.isBuffer(content)) {
      problems.push(content)
      return []
    }
    const { text, hasBom } = decodeText(content)
    return [{ file, text: mend(text), hasBom }]
  }
  const decodeGroup = ({ path: group, parts, scripts }: LabListing): Pick<SourceGroup, 'parts' | 'scripts'> => ({
    parts: Object.fromEntries(parts.flatMap((key) => decode(join(group, `${key}.yaml`)).map((part) => [key, part]))),
    scripts: new Map(scripts.flatMap((path) => decode(join(group, path), asScript).map((script) => [path, script])))
  })
  return {
    folder,
    course: decode(join(folder, 'course.yaml'))[0],
    base: base === undefined ? undefined : decode(base)[0],
    labs: labs.flatMap((lab) =>
      decode(join(lab.path, 'lab.yaml')).map((source) => ({
        ...source,
        id: lab.id,
        folder: resolve(lab.path),
        hasSheet: lab.hasSheet,
        ...decodeGroup(lab)
      }))
    ),
    experiments: { file: experiments.path, text: '{}', ...decodeGroup(experiments) },
    folders: labs.map(({ id }) => id),
    diagnoses: diagnoses.flatMap((file) => decode(file)),
    // `readDrills` reports a drill that cannot be read, because only drills have to stop for it.
    drills: new Map(
      drills
        .filter(({ path }) => Buffer.isBuffer(files.get(path)))
        .flatMap(({ id, path }) => decode(path).map((source) => [id, source]))
    ),
    problems
  }
}

export const readSources = async (folder: string): Promise<CourseSources> =>
  decodeSources(await readCourseBytes(folder))

/** @throws call error `course-absent`. A `course.yaml` that is too large is there, and has a better explanation */
export const requireCourse = ({ folder, course, labs, problems }: CourseSources): void => {
  if (course === undefined && labs.length === 0 && !problems.some(({ code }) => code === 'too-large'))
    throw callError('course-absent', { folder })
}
