import { globSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText, type ReadFile } from '../../text/decode.ts'
import { readBytes } from '../load/sources.ts'

/** A `course.yaml` may lie among other files, for example in a folder of downloads. */
const courseFiles: readonly string[] = [
  '{course,commands}.yaml',
  'production.*.md',
  'glossary.*.md',
  '{diagnoses,drills,experiments,[0-9][0-9]-*}/**/*.{yaml,md,sh}'
]

/** The text files of a course, each with its encoding if that had to be guessed. The lint itself names unreadable files. */
export const listEncodings = (folder: string): readonly ReadFile[] =>
  globSync(courseFiles, { cwd: folder }).map((name) => {
    const path = join(folder, name)
    const content = readBytes(path)
    return { path, guessed: typeof content === 'string' ? undefined : decodeText(content).guessed }
  })
