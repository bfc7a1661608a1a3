import { appendFile, mkdir, readFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as z from 'zod'
import { writePrivateFile } from '../../base/files/private-file.ts'
import { nodeNames } from '../../base/topology.ts'
import { isMissing } from '../../progress/store/files.ts'
import { type PowerAction, powerOutcomes, resetTypes } from './servers/power.ts'

const actionSchema = z.object({
  at: z.iso.datetime(),
  controller: z.enum(nodeNames),
  action: z.enum(resetTypes),
  by: z.string().max(60),
  outcome: z.enum(powerOutcomes),
  durationMs: z.number().nonnegative()
})

/** This many actions are kept. Older actions are removed when the file has twice as many lines. */
export const maxActions = 200

const parseLine = (line: string): PowerAction[] => {
  try {
    const parsed = actionSchema.safeParse(JSON.parse(line))
    return parsed.success ? [parsed.data] : []
  } catch {
    // A process that was killed left an incomplete line.
    return []
  }
}

const readText = async (path: string): Promise<string> => {
  try {
    return await readFile(path, 'utf8')
  } catch (error) {
    if (isMissing(error)) return ''
    throw error
  }
}

/** Reads the power actions of the virtual BMC, oldest first. Invalid lines are skipped. */
export const readFencing = async (path: string): Promise<readonly PowerAction[]> =>
  (await readText(path)).split('\n').flatMap(parseLine).slice(-maxActions)

const lineOf = (action: PowerAction): string => `${JSON.stringify(action)}\n`

/** Appends an action to the history. Only the process of the lab host's services may call this. */
export const recordFencing = async (path: string, action: PowerAction): Promise<void> => {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  const lines = (await readText(path)).split('\n')
  if (lines.length > 2 * maxActions) {
    const kept = [...lines.flatMap(parseLine), action].slice(-maxActions)
    await writePrivateFile(path, kept.map(lineOf).join(''))
    return
  }
  // An incomplete line of a killed process needs a line end.
  const gap = lines.at(-1) === '' ? '' : '\n'
  await appendFile(path, gap + lineOf(action), { mode: 0o600 })
}
