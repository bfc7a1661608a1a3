// This module keeps the cluster's states after a fault, so that the learner can step through the states.

import { isDeepStrictEqual } from 'node:util'
import type { NodeName } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import { listNodes } from '../../render/picture/state.ts'
import { type ClusterState, listHolders } from '../live/cluster-state.ts'
import { describeChange } from '../live/cluster-words.ts'

/** An action is a fault with its title, or the end of all faults. */
export type LearnerAction = { readonly title: string; readonly victim: NodeName | undefined } | 'repair'

export interface Moment {
  /** The time is in milliseconds since the first fault. */
  readonly at: number
  readonly state: ClusterState
  readonly action?: LearnerAction
}

/** A cluster that keeps changing must not fill the memory. The oldest moments after the first fault are dropped. */
const maxMoments = 500

/** Services start one after another while a controller boots, and only the start of the last service is news. */
const isOnlyStartOfService = (last: ClusterState, next: ClusterState): boolean =>
  isDeepStrictEqual({ ...last, troubles: [] }, { ...next, troubles: [] }) &&
  next.troubles.length > 0 &&
  next.troubles.every((trouble) => last.troubles.some((known) => isDeepStrictEqual(known, trouble)))

/** Adds a moment if there is something new to say about it, in any language. */
export const addMoment = (moments: readonly Moment[], next: Moment, language: Language): readonly Moment[] => {
  const last = moments.at(-1)?.state
  const isNews =
    last === undefined ||
    next.action !== undefined ||
    (!isOnlyStartOfService(last, next.state) && describeChange(last, next.state, language) !== '')
  return isNews ? [...moments, next].toSpliced(1, moments.length < maxMoments ? 0 : 1) : moments
}

/** Says what has happened at a moment. */
export const describeMoment = (moments: readonly Moment[], index: number, language: Language): string => {
  const [before, moment] = [moments[index - 1], moments[index]]
  if (moment === undefined) return ''
  const { action, state } = moment
  const { faults } = language.messages
  if (action !== undefined) return action === 'repair' ? faults.repaired : faults.caused(action)
  return before ? describeChange(before.state, state, language) : ''
}

/** Counts what is wrong with a cluster, by kind. */
const countDefects = (state: ClusterState): readonly number[] => {
  const { sides } = state.picture
  const nodes = listNodes(state.picture)
  return [
    sides.length,
    sides.filter(({ hasQuorum }) => !hasQuorum).length,
    nodes.filter((node) => node.state !== 'running').length,
    nodes.filter(({ database }) => database === 'waits' || database === 'down').length,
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
