import { createHash, randomBytes } from 'node:crypto'
import * as z from 'zod'
import { isInDesk } from '../../base/desk.ts'
import { environmentError, internalError, QuorateError } from '../../base/errors.ts'
import { createJson, writeJson } from './files.ts'
import type { Home } from './home.ts'
import { findTestbedId } from './manifest.ts'
import { isDamaged, keepSpare, readWithSpare } from './spare.ts'

export const learnerSchema = z.object({
  version: z.literal(1),
  /** The seed determines the learner's values. It outlives the machines, so that lessons stay the same. */
  seed: z.string().min(1)
})
export type Learner = z.infer<typeof learnerSchema>

export const writeLearner = async (home: Home, learner: Learner): Promise<void> => {
  await writeJson(home.learner, learner)
  await keepSpare(home.learner, learner)
}

/** Makes the error for a seed or a journal that no spare copy can mend. */
export const makeProgressLostError = async (home: Home, path: string): Promise<QuorateError> =>
  isInDesk()
    ? environmentError('desk-damaged', {})
    : environmentError('progress-lost', { path, lab: await findTestbedId(home) })

/**
 * Reads the learner of this home. The first call creates the seed. The host services of a new testbed may call this
 * function at the same time as the program. Both get the same seed, or else the password in the lesson would not fit
 * the virtual BMC.
 * @throws environment error `state-unwritable`, `progress-lost` or `desk-damaged`
 */
export const ensureLearner = async (home: Home): Promise<Learner> => {
  const known = await readWithSpare(home.learner, learnerSchema, 'mend').catch(async (error: unknown) => {
    throw isDamaged(error) ? await makeProgressLostError(home, home.learner) : error
  })
  if (known !== undefined) return known
  // A new seed would give values that differ from the controllers' values, and in a class from the instructor's.
  if (isInDesk() || (await findTestbedId(home)) !== undefined) throw await makeProgressLostError(home, home.learner)
  const drawn: Learner = { version: 1, seed: randomBytes(16).toString('hex') }
  await createJson(home.learner, drawn)
  const first = await readWithSpare(home.learner, learnerSchema, 'mend')
  if (first === undefined) throw internalError('a file that was just there is not')
  return first
}

/**
 * Reads the learner of this home. If the home cannot be written, lessons can still be read: the seed is then derived
 * from the path of the home, so that all pages of a lesson have the same values.
 */
export const readLearner = async (home: Home): Promise<Learner> => {
  try {
    return await ensureLearner(home)
  } catch (error) {
    if (!(error instanceof QuorateError && error.code === 'state-unwritable')) throw error
    return { version: 1, seed: createHash('sha256').update(home.folder).digest('hex') }
  }
}
