import * as z from 'zod'
import { nodeNames } from '../../base/topology.ts'
import { readJson, removeFile, writeJson } from './files.ts'
import type { Home } from './home.ts'

const pendingSchema = z.discriminatedUnion('action', [
  z.object({ action: z.literal('save'), name: z.string(), key: z.string() }),
  z.object({
    action: z.literal('restore'),
    name: z.string(),
    key: z.string(),
    /** The machines are restored and answer. The learner may be at work on them, so they are not restored again. */
    isStarted: z.literal(true).optional(),
    /** The machines have booted, too. Only their services are still awaited. */
    isUp: z.literal(true).optional()
  }),
  z.object({ action: z.literal('delete'), name: z.string(), key: z.string() }),
  z.object({ action: z.literal('destroy') }),
  z.object({
    action: z.literal('rebuild'),
    node: z.enum(nodeNames),
    /** The machine has its new disk, and may be fenced. */
    isRestored: z.literal(true).optional()
  }),
  z.object({
    action: z.literal('experiment'),
    /** This key has the id of the experiment within its lab. */
    check: z.string(),
    undoing: z.array(
      z.object({ nodes: z.array(z.enum(nodeNames)), script: z.string(), kept: z.record(z.string(), z.string()) })
    ),
    /** The learner's own faults may also have frozen machines, switched them off, or broken their BMCs. */
    revivesMachines: z.literal(true).optional()
  })
])

/**
 * An operation on the machines is stored before it begins. A command that finds a stored operation knows of an
 * interruption. The command undoes a save or an experiment, and completes a restore, a rebuild, a delete or a destroy.
 */
export type Pending = z.infer<typeof pendingSchema>

export const readPending = (home: Home): Promise<Pending | undefined> => readJson(home.pending, pendingSchema)
export const writePending = (home: Home, pending: Pending): Promise<void> => writeJson(home.pending, pending)
export const clearPending = (home: Home): Promise<void> => removeFile(home.pending)
