import * as z from 'zod'
import { nodeNames } from '../../base/topology.ts'
import { type Remark, remarkKinds } from '../../checks/judge/outcome.ts'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'

const text = z.string().max(2000)

export const remarkSchema = z.strictObject({
  id: z.string().regex(/^[0-9a-f]{5}$/),
  kind: z.enum(remarkKinds),
  nodes: z.array(z.enum(nodeNames)).max(3).readonly(),
  place: text,
  number: z.int().exactOptional(),
  context: text.exactOptional(),
  line: text,
  isDismissed: z.literal(true).exactOptional()
})

/** The key is the id of the lab. `setup` is a hash of all input from which the remarks were found. */
const schema = z.record(z.string(), z.object({ setup: z.string(), remarks: z.array(remarkSchema).readonly() }))
export type KeptRemarks = z.infer<typeof schema>

/** A damaged file counts as empty, because the remarks can be found again. */
export const readRemarks = async (home: Home): Promise<KeptRemarks> =>
  (await readJson(home.remarks, schema).catch(() => undefined)) ?? {}

export const readDismissed = async (home: Home): Promise<readonly string[]> =>
  (await readJson(home.dismissed, z.array(z.string())).catch(() => undefined)) ?? []

export const dismissRemarks = async (home: Home, ids: readonly string[]): Promise<void> =>
  writeJson(home.dismissed, [...new Set([...(await readDismissed(home)), ...ids])])

export const markDismissed = (remarks: readonly Remark[], dismissed: readonly string[]): readonly Remark[] =>
  remarks.map((remark) => (dismissed.includes(remark.id) ? { ...remark, isDismissed: true } : remark))
