// This file with the goals of scenes needs neither Node nor a terminal, because the site's script uses it, too.

import { countQuorums, listReactions, type Settings, type World } from './rules.ts'

const countHolders = (world: World): number => world.nodes.filter(({ holdsVip }) => holdsVip).length

/** A scene can ask for one of these states. */
export const goals = {
  failover: (world: World) => countHolders(world) === 1 && world.nodes[0]?.holdsVip === false,
  'two-holders': (world: World) => countHolders(world) > 1,
  'two-quorums': (world: World) => countQuorums(world) > 1,
  'fencing-fails': (world: World) => world.nodes.some(({ fence }) => fence?.hasFailed)
} as const

export interface Scene {
  readonly settings: Settings
  readonly until: keyof typeof goals
  readonly goal: string
  /** A plain scene comes before the lesson has explained votes and fencing, so it shows and names neither. */
  readonly isPlain: boolean
}

/** Only a state that lasts reaches a goal. */
export const isGoalReached = ({ until }: Scene, world: World): boolean =>
  listReactions(world).length === 0 && goals[until](world)
