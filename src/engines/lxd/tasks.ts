// The daemon goes on with a task after the program that began it is killed. The next command has to wait for the task.

import * as z from 'zod'
import { EngineRefusal } from './errors.ts'

const taskSchema = z.object({
  id: z.string(),
  class: z.string(),
  description: z.string(),
  resources: z.record(z.string(), z.array(z.string()).nullish()).nullish(),
  /** The newest versions of LXD name the subject of a task here. */
  metadata: z.object({ entity_url: z.string().optional() }).nullish()
})

/** The daemon lists the operations of a project by their status. */
const operationsSchema = z.object({ pending: z.array(taskSchema).optional(), running: z.array(taskSchema).optional() })

interface Reader {
  find(path: string, signal?: AbortSignal): Promise<unknown>
}

interface Task {
  readonly description: string
  /** The task works on these paths of the API. */
  readonly subjects: readonly string[]
}

/**
 * A refusal must not stop the change that waits. A cluster refuses the list when it has just lost a member.
 * The gate of a desk always refuses the list, and waits in place of the desk.
 */
const findUnlessRefused = (client: Reader, path: string, signal?: AbortSignal): Promise<unknown> =>
  client.find(path, signal).catch((error: unknown) => {
    if (!(error instanceof EngineRefusal)) throw error
  })

/** Waits until the matching unfinished tasks have succeeded or failed. */
export const waitForTasks = async (
  client: Reader,
  matches: (task: Task) => boolean,
  signal?: AbortSignal
): Promise<void> => {
  const listed = await findUnlessRefused(client, '/1.0/operations?recursion=1', signal)
  const { pending = [], running = [] } = operationsSchema.parse(listed ?? {})
  const tasks = [...pending, ...running].filter(({ class: kind, description, resources, metadata }) => {
    const subjects = [...Object.values(resources ?? {}), metadata?.entity_url].flatMap((paths) => paths ?? [])
    return kind === 'task' && matches({ description, subjects })
  })
  await Promise.all(tasks.map(({ id }) => findUnlessRefused(client, `/1.0/operations/${id}/wait?timeout=-1`, signal)))
}

const instanceIn = (path: string): string | undefined => /^\/1\.0\/instances\/([^/?]+)/.exec(path)?.[1]

/**
 * Holds back a call that would change an instance while the daemon makes a snapshot of the instance. The daemon does
 * not wait by itself. LXD 5.0.2 reads all folders of the instance then, and fails if a folder disappears, as after
 * a thaw. LXD then leaves a subvolume that it does not know, and can never remove the instance again.
 */
export const waitForSnapshots = async (
  client: Reader,
  { method, path }: { readonly method: string; readonly path: string },
  signal?: AbortSignal
): Promise<void> => {
  const instance = instanceIn(path)
  if (instance === undefined || (method !== 'PUT' && method !== 'DELETE')) return
  await waitForTasks(
    client,
    ({ description, subjects }) =>
      description === 'Snapshotting instance' && subjects.some((subject) => instanceIn(subject) === instance),
    signal
  )
}
