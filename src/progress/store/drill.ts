import * as z from 'zod'
import { environmentError } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'
import { findHolder } from './lock.ts'

const currentSchema = z.object({
  run: z.string(),
  /** The name is the id of a drill, or of the fault of a measurement. */
  name: z.string(),
  /** Only `running` outlives its command. After a kill in another phase, the next command rolls back. */
  phase: z.enum(['beginning', 'running', 'ending']),
  operations: z.array(z.string()),
  /** The cause and the controllers were drawn from this seed. `attempt` counts the learner's own draws from 0. */
  draw: z.object({ seed: z.string(), attempt: z.int(), edition: z.int().optional(), isOfExam: z.boolean().optional() }),
  /** The steps have kept these values. */
  kept: z.record(z.string(), z.string()),
  startedAt: z.number(),
  /** An incident of a shift has a number, and the time at which the learner got the users' report. */
  incident: z.object({ number: z.int(), reportedAt: z.number() }).optional()
})

/** This type describes the drill or measurement that is under way. */
export type CurrentDrill = z.infer<typeof currentSchema>

/** This name stands for the id of an incident's drill, which the learner is not told. */
export const onCall = 'on-call'

export const nameDrillForLearner = ({ name, incident }: CurrentDrill): string =>
  incident === undefined ? name : onCall

export const readCurrentDrill = (home: Home): Promise<CurrentDrill | undefined> => readJson(home.drill, currentSchema)
export const writeCurrentDrill = (home: Home, drill: CurrentDrill): Promise<void> => writeJson(home.drill, drill)

/** Reads the drill that the learner works on, but only while its client measures. */
export const readLiveDrill = async (home: Home): Promise<CurrentDrill | undefined> => {
  const drill = await readCurrentDrill(home)
  return drill?.phase === 'running' && (await findHolder(home.drillLock)) !== undefined ? drill : undefined
}

/** @throws environment error `drill-running`: checks would name the cause, and a snapshot would keep the fault */
export const refuseDuringDrill = async (home: Home): Promise<void> => {
  const drill = await readLiveDrill(home)
  if (drill !== undefined) throw environmentError('drill-running', { name: nameDrillForLearner(drill) })
}

const deadSchema = z.array(z.enum(nodeNames))

export const readDeadBmcs = async (home: Home): Promise<readonly NodeName[]> =>
  (await readJson(home.deadBmcs, deadSchema)) ?? []

export const writeDeadBmcs = (home: Home, nodes: readonly NodeName[]): Promise<void> => writeJson(home.deadBmcs, nodes)
