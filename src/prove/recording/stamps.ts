import { join } from 'node:path'
import * as z from 'zod'
import { builtInFolder } from '../../course/built-in.ts'
import type { Course } from '../../course/course.ts'
import { readRecording } from '../../course/recordings.ts'
import { recordingsFolder } from '../../course/sources.ts'
import { fill, findPlaceholders, type Values } from '../../course/variables.ts'
import type { Setting } from '../check-state.ts'
import { withoutComments } from './comments.ts'
import { digest } from './digests.ts'
import type { Part, Script } from './parts.ts'
import type { Changes } from './status.ts'

/** Digests by the name of their part. */
export type Stamps = Readonly<Record<string, string>>

export const stampOf = (part: Part, values: Values): string =>
  part.stamp(({ text }) => fill(withoutComments(text), values))

export const stampsOf = (parts: readonly Part[], values: Values): Stamps =>
  Object.fromEntries(parts.map((part) => [part.name, stampOf(part, values)]))

/** By their path; those without a path by the digest of their commands. */
type EarlierScripts = Readonly<Record<string, string>>

const earlierScripts = new WeakMap<Course, Promise<EarlierScripts | undefined>>()

/**
 * Earlier releases hashed scripts with their comments. This file has the scripts of that time, so that their stamps can be
 * computed after a comment has changed. It cannot make a stamp fit: a script counts only if it has today's commands.
 */
const readEarlierScripts = async (course: Course): Promise<EarlierScripts> => {
  const folder = join(course.file.extends ? builtInFolder : course.folder, recordingsFolder)
  const read =
    earlierScripts.get(course) ??
    readRecording(folder, 'earlier-scripts', z.record(z.string(), z.string())).catch(() => undefined)
  earlierScripts.set(course, read)
  return (await read) ?? {}
}

/** Whether a part would do the same on the controllers as when it was stamped. */
export const isUnchanged = async (
  { course, values }: Pick<Setting, 'course' | 'values'>,
  today: Part,
  recorded: Stamps
): Promise<boolean> => {
  const { part, ignored } = today.earlier ?? { part: today, ignored: [] }
  if (recorded[part.name] === part.stamp(({ text }) => fill(text, values))) return true
  if (recorded[today.name] === stampOf(today, values)) return true
  const scripts = await readEarlierScripts(course)
  const asItWas = (script: Script): string => {
    const commands = withoutComments(script.text)
    const earlier = scripts[script.path ?? digest(commands)] ?? script.text
    const counts = ignored.includes(script) || withoutComments(earlier) === commands
    return fill(counts && findPlaceholders(earlier).every((name) => name in values) ? earlier : script.text, values)
  }
  return recorded[part.name] === part.stamp(asItWas)
}

/** The parts that differ from their stamps, or that only one side has. */
export const findChanges = async (
  setting: Pick<Setting, 'course' | 'values'>,
  parts: readonly Part[],
  recorded: Stamps
): Promise<Changes> => {
  const changes: Changes = new Map()
  for (const part of parts) if (!(await isUnchanged(setting, part, recorded))) changes.set(part.name, part.kind)
  for (const name of Object.keys(recorded)) {
    if (!parts.some((part) => part.name === name)) changes.set(name, name.startsWith('solution ') ? 'below' : 'own')
  }
  return changes
}
