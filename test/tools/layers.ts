// `npm run lint` checks every import of src against the order of the folders.

import { posix } from 'node:path'
import { listImports } from './sources.ts'

/** A folder imports only from itself and from the folders after it. docs/architecture.md has the job of each folder. */
export const folderOrder: readonly string[] = [
  'bin.ts',
  'cli',
  'tui',
  'class',
  'grading',
  'authoring',
  'testbed',
  'progress',
  'engines',
  'checks',
  'course',
  'probes',
  'render',
  'base',
  'i18n',
  'launch'
]

interface Guard {
  /** The pattern matches the name of a package, or the path of a file from the project's root. */
  readonly imported: RegExp
  readonly allowedIn: readonly string[]
  readonly why: string
}

/** The order alone would let a pure folder start a program, or use React. */
const guards: readonly Guard[] = [
  {
    imported: /^(?:execa|(?:node:)?child_process|@lydell\/node-pty)$/,
    allowedIn: ['base/programs', 'launch'],
    why: 'only src/base/programs starts programs'
  },
  {
    imported: /^src\/base\/programs\//,
    allowedIn: ['cli', 'tui', 'class', 'authoring', 'testbed', 'engines', 'base/programs'],
    why: 'parsing, judging and scoring start no program'
  },
  { imported: /^(?:react|ink|ink-[^/]+|@inkjs\/.+)(?:\/|$)/, allowedIn: ['tui'], why: 'only src/tui knows React' }
]

/** Returns the place of a file's folder in the order, or -1 for a file outside of these folders. */
const findRank = (path: string): number =>
  path.startsWith('src/') ? folderOrder.indexOf(path.split('/')[1] ?? '') : -1

/** Says why an import is not allowed, or returns undefined for an allowed import. */
const findObjection = (path: string, imported: string, isFile: boolean): string | undefined => {
  if (isFile && findRank(imported) < findRank(path))
    return `a folder imports only from the folders after it: ${folderOrder.slice(findRank(path)).join(', ')}`
  return guards.find(
    (guard) => guard.imported.test(imported) && !guard.allowedIn.some((folder) => path.startsWith(`src/${folder}/`))
  )?.why
}

/** Lists the imports of a file that are not allowed. `path` starts at the project's root, with forward slashes. */
export const findLayerFaults = (path: string, text: string): string[] => {
  if (findRank(path) < 0) return [`${path}: its folder has no place in the order of test/tools/layers.ts`]
  return listImports(text).flatMap(({ specifier, line }) => {
    const isFile = specifier.startsWith('.')
    const imported = isFile ? posix.join(posix.dirname(path), specifier) : specifier
    const why = findObjection(path, imported, isFile)
    return why === undefined ? [] : [`${path}:${line}: may not import ${imported}, because ${why}`]
  })
}
