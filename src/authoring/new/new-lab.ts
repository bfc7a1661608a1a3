import { mkdir, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { isNode, isSeq, parseDocument, stringify } from 'yaml'
import { callError, isSystemError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import { rootFolder } from '../../base/root.ts'
import { getSheetFile } from '../../course/challenge/sheet.ts'
import { getLessonFile } from '../../course/lesson/lesson.ts'
import { readCourseFile } from '../../course/load/course-file.ts'
import { listFolderNames } from '../../course/load/files.ts'
import { type CourseSources, readSources } from '../../course/load/sources.ts'
import { readYaml, type SourceFile } from '../../course/load/yaml.ts'
import { commandsSchema } from '../../course/schema/course.ts'
import { diagnosesSchema } from '../../course/schema/diagnosis.ts'
import { labSchema } from '../../course/schema/lab.ts'
import { locales } from '../../i18n/locales.ts'
import {
  buildExampleCourse,
  buildExampleDiagnoses,
  buildExampleLab,
  buildExampleLessons,
  type Catalogues,
  exampleCommand,
  exampleDiagnosisCode,
  exampleScripts
} from './example-lab.ts'
import { jsonSchemas, toJsonSchema } from './json-schema.ts'

export interface NewLab {
  readonly folder: string
  readonly created: readonly string[]
  readonly changed: readonly string[]
}

/** The JSON Schemas for Quorate's own course are in `docs`. Every other course gets a copy. */
const ownCourse = join(rootFolder, 'labs')
const ownSchemas = join(rootFolder, 'docs', 'schemas')

/**
 * Writes a small complete lab as a starting point for its author, and adds it to the course. If the folder has no
 * course, a course is created. No file is overwritten, and the new files are removed again if a write fails.
 *
 * @throws call errors `lab-id-wrong`, `lab-exists`, `file-exists`, and `course-broken` if course.yaml cannot be read
 */
export const createLab = async (courseFolder: string, id: string, catalogues: Catalogues): Promise<NewLab> => {
  if (!labSchema.shape.id.safeParse(id).success) throw callError('lab-id-wrong', { id: id.slice(0, 60) })
  const course = resolve(courseFolder)
  const sources = await readSources(course)
  if (sources.folders.includes(id)) throw callError('lab-exists', { id, folder: course })

  const schemas = course === ownCourse ? ownSchemas : join(course, '.schema')
  const created = new Map<string, string>()
  const add = (file: string, schema: keyof typeof jsonSchemas, text: string): void => {
    const path = relative(dirname(file), join(schemas, `${schema}.json`)).replaceAll('\\', '/')
    created.set(file, `# yaml-language-server: $schema=${path}\n${text}`)
  }
  const changed = new Map<string, string>()
  const change = (file: string, text: string | undefined): void => {
    if (text !== undefined) changed.set(file, text)
  }

  const folder = join(course, `${await nextNumber(course)}-${id}`)
  add(join(folder, 'lab.yaml'), 'lab', buildExampleLab(id, catalogues))
  for (const [locale, text] of buildExampleLessons(catalogues)) created.set(getLessonFile({ folder }, locale), text)
  for (const locale of locales)
    created.set(getSheetFile({ folder }, locale), `${catalogues.all[locale].course.example.sheet}\n`)
  for (const [path, text] of Object.entries(exampleScripts)) created.set(join(folder, path), text)

  const courseFile = join(course, 'course.yaml')
  if (sources.course === undefined) add(courseFile, 'course', buildExampleCourse(idOf(course), id, catalogues))
  else change(courseFile, withLab(sources.course, id))

  if (!knowsDiagnosis(sources)) {
    const isTaken = sources.diagnoses.some(({ file }) => basename(file) === 'memcached.yaml')
    add(join(course, 'diagnoses', `${isTaken ? id : 'memcached'}.yaml`), 'diagnoses', buildExampleDiagnoses(catalogues))
  }

  const commandsFile = join(course, 'commands.yaml')
  const commands = await readText(commandsFile).catch(() => undefined)
  if (commands !== undefined) change(commandsFile, withCommand({ file: commandsFile, text: commands }))
  // The controllers have the same commands in every course.
  else if (sources.base === undefined) add(commandsFile, 'commands', await readText(join(ownCourse, 'commands.yaml')))

  // Existing schemas may be from another version.
  for (const [name, schema] of schemas === ownSchemas ? [] : Object.entries(jsonSchemas)) {
    const file = join(schemas, `${name}.json`)
    const text = toJsonSchema(schema)
    const old = await readText(file).catch(() => undefined)
    if (old === undefined) created.set(file, text)
    else if (old !== text) changed.set(file, text)
  }

  await write(folder, created, changed)
  return { folder, created: [...created.keys()], changed: [...changed.keys()] }
}

const nextNumber = async (course: string): Promise<string> => {
  const numbers = listFolderNames(course)
    .flatMap((name) => /^\d\d(?=-)/.exec(name) ?? [])
    .map(Number)
  return String(Math.min(99, Math.max(0, ...numbers) + 1)).padStart(2, '0')
}

/** Makes an id for a course from the name of its folder. */
const idOf = (course: string): string =>
  basename(course)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^[^a-z]+|-$/g, '') || 'course'

/** Adds a lab to the list in course.yaml, and changes nothing else. Returns undefined if the lab is listed. */
const withLab = (source: SourceFile, id: string): string | undefined => {
  const { text, file } = source
  const before = readCourseFile(source)
  if (!before.ok) throw callError('course-broken', { problems: before.problems })
  if (before.value.labs.includes(id)) return undefined
  const edited = afterLast(text, stringify(id).trim())
  const after = readCourseFile({ file, text: edited })
  const isRight = after.ok && after.value.labs.join() === [...before.value.labs, id].join()
  if (!isRight) throw callError('lab-not-listed', { id, file })
  return edited
}

const afterLast = (text: string, item: string): string => {
  const list = parseDocument(text).get('labs')
  const last = isSeq(list) ? list.items.at(-1) : undefined
  if (!isSeq(list) || !isNode(last) || !last.range) return text
  const [start, end] = last.range
  if (list.flow) return `${text.slice(0, end)}, ${item}${text.slice(end)}`
  const indent = text.slice(text.lastIndexOf('\n', start) + 1, start)
  const lineEnd = /\r?\n|$/.exec(text.slice(end))?.index ?? 0
  return `${text.slice(0, end + lineEnd)}\n${indent}${item}${text.slice(end + lineEnd)}`
}

const knowsDiagnosis = ({ diagnoses }: CourseSources): boolean =>
  diagnoses.some((source) => {
    const reading = readYaml(source, diagnosesSchema)
    return reading.ok && reading.value.some(({ code }) => code === exampleDiagnosisCode)
  })

/** Adds the example's command to commands.yaml. Returns undefined if the command is listed or the file is invalid. */
const withCommand = (source: SourceFile): string | undefined => {
  const before = readYaml(source, commandsSchema)
  if (!before.ok || Object.values(before.value).flat().includes(exampleCommand)) return undefined
  const text = `${source.text.trimEnd()}\n${exampleCommand}: [${exampleCommand}]\n`
  return readYaml({ ...source, text }, commandsSchema).ok ? text : undefined
}

/** Writes the new files, and then the changed files. After an error, the new files are removed again. */
const write = async (
  folder: string,
  created: ReadonlyMap<string, string>,
  changed: ReadonlyMap<string, string>
): Promise<void> => {
  const { default: writeFileAtomic } = await import('write-file-atomic')
  const written: string[] = []
  try {
    await mkdir(dirname(folder), { recursive: true })
    await mkdir(folder)
    written.push(folder)
    for (const [file, text] of created) {
      await mkdir(dirname(file), { recursive: true })
      await writeFile(file, text, { flag: 'wx' })
      written.push(file)
    }
    for (const [file, text] of changed) await writeFileAtomic(file, text)
  } catch (error) {
    for (const path of written) await rm(path, { recursive: true, force: true })
    if (isSystemError(error) && error.code === 'EEXIST') throw callError('file-exists', { path: error.path ?? folder })
    throw error
  }
}
