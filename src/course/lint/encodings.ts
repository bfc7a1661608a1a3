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

/** Lists a course's text files, each with its encoding if that was guessed. The lint reports unreadable files. */
export const listEncodings = (folder: string): readonly ReadFile[] =>
  globSync(courseFiles, { cwd: folder }).map((name) => {
    const path = join(folder, name)
    const content = readBytes(path)
    return { path, guessed: typeof content === 'string' ? undefined : decodeText(content).guessed }
  })
