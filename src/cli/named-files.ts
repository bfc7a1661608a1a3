// This module runs before each command that writes a named file, so that no output replaces an input.

import { existsSync, readlinkSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, sep } from 'node:path'
import { callError } from '../base/errors.ts'
import { builtInFolder } from '../course/load/built-in.ts'
import { listCourseFiles } from '../course/parts-of-folder.ts'
import { readBounded } from '../grading/gradebook/intake.ts'
import { getSparePath } from '../progress/store/files.ts'
import type { Home } from '../progress/store/home.ts'
import type { NamedFile } from './definition.ts'

/** The system follows no longer chain of links. */
const maxLinks = 40

/** Follows all links, also a link to a file that does not exist yet. */
const findRealPath = (path: string, linksLeft = maxLinks): string => {
  if (existsSync(path)) return realpathSync.native(path)
  if (dirname(path) === path) return path
  const folder = findRealPath(dirname(path), linksLeft)
  const own = join(folder, basename(path))
  try {
    const target = readlinkSync(own)
    return linksLeft === 0 ? own : findRealPath(isAbsolute(target) ? target : folder + sep + target, linksLeft - 1)
  } catch {
    return own
  }
}

/** A device or a pipe, such as `/dev/stdout`, has no content that an output could replace. */
const isStream = (path: string): boolean =>
  existsSync(path) && !statSync(path).isFile() && !statSync(path).isDirectory()

/** Two names of one file get the same text. New names ignore case, as the disks of Windows and macOS do. */
const identify = (path: string): string => {
  if (!existsSync(path)) return findRealPath(path).normalize().toLowerCase()
  const { dev, ino } = statSync(path, { bigint: true })
  // Some network drives give the number 0 to all files.
  return ino === 0n ? findRealPath(path) : `${dev}:${ino}`
}

const listFoldersAbove = (path: string): readonly string[] =>
  dirname(path) === path ? [] : [dirname(path), ...listFoldersAbove(dirname(path))]

/** A folder of submissions may also hold the outputs of an earlier run. Only submissions are packed with gzip. */
const isSubmission = (path: string): boolean => {
  const content = readBounded(path)
  return path.endsWith('.quorate') || (content instanceof Uint8Array && content[0] === 0x1f && content[1] === 0x8b)
}

/** Every command reads the course and the home, although the call does not name their files. */
const listOwnInputs = (courseFolder: string, { folder, ...files }: Home): readonly string[] => [
  // A file of the course may be a link to a file elsewhere.
  ...listCourseFiles(courseFolder),
  builtInFolder,
  ...Object.values(files).flatMap((file) => [file, getSparePath(file)]),
  join(folder, 'class')
]

/** @throws call errors `outputs-same-file` and `output-over-input` */
export const requireSeparateOutputs = (
  files: readonly NamedFile[],
  { courseFolder, home }: { readonly courseFolder: string; readonly home: Home }
): void => {
  const named = files.filter(({ path }) => !isStream(path))
  const outputs = named.filter(({ use }) => use !== 'read')
  for (const [first, second] of Map.groupBy(outputs, ({ path }) => identify(path)).values())
    if (first && second) throw callError('outputs-same-file', { path: second.path, names: [first.name, second.name] })

  const indexByIdentity = (paths: readonly string[]): ReadonlyMap<string, string> =>
    new Map(paths.filter((path) => existsSync(path)).map((path) => [identify(path), path]))
  const inputs = indexByIdentity(named.filter(({ use }) => use === 'read').map(({ path }) => path))
  const ownInputs = indexByIdentity(listOwnInputs(courseFolder, home))
  // A table that is filled in may also be the roster, because its earlier state is kept.
  for (const { name, path } of outputs.filter(({ use, path }) => use === 'write' && existsSync(path))) {
    const realPath = findRealPath(path)
    const [itself, above] = [identify(path), listFoldersAbove(realPath).map(identify)]
    const isNamedInput = inputs.has(itself) || (above.some((folder) => inputs.has(folder)) && isSubmission(realPath))
    if (isNamedInput || [itself, ...above].some((one) => ownInputs.has(one)))
      throw callError('output-over-input', { name, path, isOwn: !isNamedInput })
  }
}
