import { createHash } from 'node:crypto'
import { join } from 'node:path'
import * as z from 'zod'
import type { nodeNames } from '../../common/topology.ts'
import type { Description } from '../../compare/description.ts'
import { readJson, removeFile, writeJson } from './files.ts'
import type { Home } from './home.ts'
import type { TestbedManifest } from './manifest.ts'

/** Most times that are kept. */
const maxTimes = 40

const places = z.record(z.string(), z.string())

const schema = z.object({
  version: z.literal(1),
  /** The id of the lab that the setups are of. */
  lab: z.string(),
  /** Lines by their hash, because most stay the same. */
  lines: z.record(z.string(), z.array(z.string())),
  /** Oldest first. */
  times: z.array(
    z.object({
      at: z.string(),
      /** The checks that passed then. */
      passed: z.array(z.string()),
      nodes: z.object({ controller1: places, controller2: places, controller3: places })
    })
  )
})
type Stored = z.infer<typeof schema>

/** The setup of all controllers at a time, with the checks that passed. */
export interface PassedSetup {
  readonly at: string
  readonly passed: readonly string[]
  readonly nodes: Readonly<Record<(typeof nodeNames)[number], Description>>
}

type Owner = Pick<TestbedManifest, 'id' | 'workspace'>

/** Each workspace has a file of its own: the setups of another one would show as differences, with its right lines in them. */
export const passedSetupsFile = (home: Home, workspace: string): string =>
  join(home.passedSetups, `${workspace.replace('/', '.')}.json`)

/** The setups of the open workspace from times when checks passed, oldest first. A damaged file counts as none: it only explains. */
export const readPassedSetups = async (home: Home, { id: lab, workspace }: Owner): Promise<readonly PassedSetup[]> => {
  const stored = await readJson(passedSetupsFile(home, workspace), schema).catch(() => undefined)
  if (stored?.lab !== lab) return []
  const read = (of: Record<string, string>): Description =>
    Object.fromEntries(Object.entries(of).map(([place, hash]) => [place, stored.lines[hash] ?? []]))
  return stored.times.map(({ at, passed, nodes }) => ({
    at,
    passed,
    nodes: {
      controller1: read(nodes.controller1),
      controller2: read(nodes.controller2),
      controller3: read(nodes.controller3)
    }
  }))
}

/** For a restore: what differs from a setup before it is no change that the learner has made. */
export const forgetPassedSetups = (home: Home, workspace: string): Promise<void> =>
  removeFile(passedSetupsFile(home, workspace))

/** The times at which some check passed last. */
const lastOnes = (times: readonly PassedSetup[]): readonly PassedSetup[] =>
  times
    .filter(({ passed }, index) =>
      passed.some((check) => !times.slice(index + 1).some((later) => later.passed.includes(check)))
    )
    .slice(-maxTimes)

/** Keeps the setups of a lab from the last time that each check passed. @returns those that are kept */
export const writePassedSetups = async (
  home: Home,
  { id: lab, workspace }: Owner,
  times: readonly PassedSetup[]
): Promise<readonly PassedSetup[]> => {
  const kept = lastOnes(times)
  const lines: Stored['lines'] = {}
  const write = (description: Description): Record<string, string> =>
    Object.fromEntries(
      Object.entries(description).map(([place, its]) => {
        const hash = createHash('sha256').update(its.join('\n')).digest('hex').slice(0, 16)
        lines[hash] = [...its]
        return [place, hash]
      })
    )
  const stored: Stored = {
    version: 1,
    lab,
    lines,
    times: kept.map(({ at, passed, nodes }) => ({
      at,
      passed: [...passed],
      nodes: {
        controller1: write(nodes.controller1),
        controller2: write(nodes.controller2),
        controller3: write(nodes.controller3)
      }
    }))
  }
  await writeJson(passedSetupsFile(home, workspace), stored)
  return kept
}
