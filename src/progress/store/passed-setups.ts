import { createHash } from 'node:crypto'
import { join } from 'node:path'
import * as z from 'zod'
import type { nodeNames } from '../../base/topology.ts'
import type { Description } from '../../checks/causes/description.ts'
import { readJson, removeFile, writeJson } from './files.ts'
import type { Home } from './home.ts'
import type { TestbedManifest } from './manifest.ts'

/** At most this number of passed setups is kept. */
const maxTimes = 40

const places = z.record(z.string(), z.string())

const schema = z.object({
  version: z.literal(1),
  /** The setups belong to the testbed with this id. */
  lab: z.string(),
  /** The lines of each place are stored once, under their hash, because most places stay the same. */
  lines: z.record(z.string(), z.array(z.string())),
  /** The oldest setup comes first. */
  times: z.array(
    z.object({
      at: z.string(),
      /** These checks passed at that time. */
      passed: z.array(z.string()),
      nodes: z.object({ controller1: places, controller2: places, controller3: places })
    })
  )
})
type Stored = z.infer<typeof schema>

/** A passed setup describes all controllers at one time, with the checks that passed then. */
export interface PassedSetup {
  readonly at: string
  readonly passed: readonly string[]
  readonly nodes: Readonly<Record<(typeof nodeNames)[number], Description>>
}

type Owner = Pick<TestbedManifest, 'id' | 'workspace'>

/** Each workspace has its own file. The setups of another workspace would show as differences, and reveal answers. */
export const getPassedSetupsFile = (home: Home, workspace: string): string =>
  join(home.passedSetups, `${workspace.replace('/', '.')}.json`)

/** Reads the open workspace's passed setups, oldest first. They only explain, so a damaged file counts as empty. */
export const readPassedSetups = async (home: Home, { id: lab, workspace }: Owner): Promise<readonly PassedSetup[]> => {
  const stored = await readJson(getPassedSetupsFile(home, workspace), schema).catch(() => undefined)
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

/** A restore calls this function, because differences from an older setup would not be the learner's changes. */
export const forgetPassedSetups = (home: Home, workspace: string): Promise<void> =>
  removeFile(getPassedSetupsFile(home, workspace))

/** Keeps the setups in which some check passed for the last time. */
const keepLastPasses = (times: readonly PassedSetup[]): readonly PassedSetup[] =>
  times
    .filter(({ passed }, index) =>
      passed.some((check) => !times.slice(index + 1).some((later) => later.passed.includes(check)))
    )
    .slice(-maxTimes)

/** Stores the setup from the last time that each check passed. @returns the setups that are kept */
export const writePassedSetups = async (
  home: Home,
  { id: lab, workspace }: Owner,
  times: readonly PassedSetup[]
): Promise<readonly PassedSetup[]> => {
  const kept = keepLastPasses(times)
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
  await writeJson(getPassedSetupsFile(home, workspace), stored)
  return kept
}
