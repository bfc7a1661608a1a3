// These rules list the calls that a desk may make. No call is passed on as it came: each allowed call is rebuilt from
// the few values that it needs (docs/decisions/020-gate.md).

import * as z from 'zod'
import { keys, madeBy, nameNetworks, poolName } from '../../engines/lxd/names.ts'
import { buildRecipe } from '../../engines/lxd/template.ts'
import { sittingKeyPrefix } from '../../progress/snapshots/snapshot-names.ts'
import { cardSpeed, diskSpeed, learnerLimits } from '../limits.ts'

export interface GateSeat {
  /** This hash identifies the recipe that the template is made from. */
  readonly template: string
  /** This id names the two bridges. */
  readonly networks: string
}

export interface Call {
  readonly method: string
  /** The path includes the query. */
  readonly path: string
  readonly body?: unknown
}

export type Decision =
  | { readonly kind: 'refuse' }
  /** The gate answers by itself. */
  | { readonly kind: 'answer'; readonly metadata: unknown }
  /** `cost` is the engine's work, in plain queries. `snapshotOf` is the controller that would get another snapshot. */
  | { readonly kind: 'pass'; readonly call: Call; readonly cost: number; readonly snapshotOf?: string }

const controller = 'q-[0-9a-f]{8}-g\\d{1,3}-controller[123]'
const instance = `/1\\.0/instances/${controller}`
const snapshotName = '[a-z0-9][a-z0-9-]{0,62}'
const ownSnapshotName = `(?!${sittingKeyPrefix})${snapshotName}`
const operation = '/1\\.0/operations/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}'

const whole = (pattern: string): RegExp => new RegExp(`^${pattern}$`)

/** The values that Quorate writes into these keys are names, addresses and digests. */
const values = z.object(
  Object.fromEntries(Object.values(keys).map((key) => [key, z.string().regex(/^[\w. \n]{1,300}$/)]))
)

const creation = z.object({ name: z.string().regex(whole(controller)), config: values })

const stateChange = z.object({
  action: z.enum(['start', 'stop', 'freeze', 'unfreeze']),
  timeout: z.int().min(-1).max(300),
  force: z.boolean().optional()
})

const size = z.int().min(0).max(10_000).optional()

const command = z.object({
  command: z.array(z.string()).min(1).max(1000),
  'wait-for-websocket': z.literal(true),
  interactive: z.boolean(),
  environment: z.record(z.string().regex(/^\w{1,100}$/), z.string()),
  width: size,
  height: size
})

const newController = ({ template, networks }: GateSeat) =>
  creation.transform(({ name, config }) => {
    const recipe = buildRecipe(template)
    const { management, cluster } = nameNetworks({ id: networks })
    return {
      name,
      description: madeBy,
      profiles: [],
      config: { ...config, ...recipe.config, ...learnerLimits },
      devices: {
        ...recipe.devices,
        root: { ...recipe.devices['root'], ...diskSpeed },
        eth0: { type: 'nic', name: 'eth0', network: management, ...cardSpeed },
        eth1: { type: 'nic', name: 'eth1', network: cluster, ...cardSpeed }
      },
      source: { type: 'copy', source: recipe.source }
    }
  })

interface Rule {
  readonly method: string
  /** This pattern has to match the whole path, with its query. */
  readonly path: string
  readonly cost: number
  /** The schema drops all keys that it does not name. */
  readonly body?: (seat: GateSeat) => z.ZodType
}

const cost = { query: 1, command: 10, change: 20 } as const

const rules: readonly Rule[] = [
  { method: 'GET', path: `/1\\.0/storage-pools/${poolName}/resources`, cost: cost.query },
  { method: 'GET', path: '/1\\.0/instances\\?recursion=1', cost: cost.query },
  { method: 'GET', path: `${instance}(?:\\?recursion=1|/snapshots(?:/${snapshotName})?)?`, cost: cost.query },
  // The gate allows these calls only for this desk's operations. Events would show the instructor's operations, too.
  { method: 'GET', path: `${operation}/(?:wait\\?timeout=-1|websocket\\?secret=[0-9a-f]{1,128})`, cost: 0.2 },
  { method: 'POST', path: `${instance}/exec`, cost: cost.command, body: () => command },
  { method: 'POST', path: '/1\\.0/instances', cost: cost.change, body: newController },
  { method: 'PUT', path: `${instance}/state`, cost: cost.change, body: () => stateChange },
  {
    method: 'POST',
    path: `${instance}/snapshots`,
    cost: cost.change,
    body: () => z.object({ name: z.string().regex(whole(ownSnapshotName)), stateful: z.literal(false) })
  },
  {
    method: 'PUT',
    path: instance,
    cost: cost.change,
    body: () => z.object({ restore: z.string().regex(whole(snapshotName)) })
  },
  { method: 'DELETE', path: `${instance}(?:/snapshots/${ownSnapshotName})?`, cost: cost.change }
]

const refusal: Decision = { kind: 'refuse' }

/** Decides on a call. The path of a passed call names no project, because the gate adds the project of its seat. */
export const decideCall = (seat: GateSeat, { method, path: asked, body }: Call): Decision => {
  // The client names a project last, in every call.
  const path = asked.replace(/[?&]project=[\w-]{1,64}$/, '')
  // The bridges of a seat exist already, and stay when its testbed is removed.
  if (method === 'GET' && path === '/1.0/networks?recursion=1') return { kind: 'answer', metadata: [] }
  if (method === 'POST' && path === '/1.0/networks') return { kind: 'answer', metadata: {} }
  const rule = rules.find((one) => one.method === method && whole(one.path).test(path))
  if (rule === undefined) return refusal
  const made = rule.body?.(seat).safeParse(body)
  if (made?.success === false) return refusal
  const snapshotOf = method === 'POST' ? /^(.*)\/snapshots$/.exec(path)?.[1] : undefined
  return { kind: 'pass', call: { method, path, body: made?.data }, cost: rule.cost, ...(snapshotOf && { snapshotOf }) }
}
