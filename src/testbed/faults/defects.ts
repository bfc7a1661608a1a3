// This module tells whether a cluster has got over a fault.

import { type ClusterState, listHolders } from '../live/cluster-state.ts'

/** Counts what is wrong with a cluster, by kind. */
const countDefects = (state: ClusterState): readonly number[] => {
  const { sides, nodes } = state.picture
  const isServing = (word: string | undefined): boolean => word === undefined || word === 'runs' || word === 'writes'
  return [
    sides.length,
    nodes.filter(({ vote }) => vote?.verdict !== 'quorum').length,
    nodes.filter(({ services }) => !isServing(services?.galera)).length,
    Math.abs(listHolders(state).length - 1),
    Math.abs(state.writers.length - 1),
    state.troubles.length
  ]
}

/** Tells whether a cluster works at least as well as in an earlier state. The VIP and the writes may have moved. */
export const worksAsBefore = (before: ClusterState, now: ClusterState): boolean => {
  const earlier = countDefects(before)
  return countDefects(now).every((count, kind) => count <= (earlier[kind] ?? 0))
}
