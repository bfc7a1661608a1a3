import { isDeepStrictEqual } from 'node:util'
import type { QuorateError } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { KnownState } from '../../engines/engine.ts'
import type { PictureFacts } from '../../probes/live/live-system.ts'
import { keepParsedAnswers, type Sample } from '../../probes/live/sample.ts'
import { getLiveSystem, queries, type SystemId } from '../../probes/live/systems.ts'
import type { Page } from '../host-services/servers/pages.ts'
import type { PowerAction } from '../host-services/servers/power.ts'
import type { LiveEvent } from './change.ts'

/** The picture can show the votes of these systems. The first system that is set up counts. */
export const votingSystems = ['corosync', 'galera'] as const
export type VotingSystem = (typeof votingSystems)[number]

interface CountTimes {
  /** The first query that gave the present count was sent at this time. */
  readonly since: number
  /** The daemon was seen to start at this time, and has met no other member since. */
  readonly aloneSinceStart: number | undefined
}

/** The controllers answer at different moments, so the picture needs the times of their answers. */
export interface AnswerTimes {
  readonly asked: number
  /** The first answer with the VIP came at this time. */
  readonly vipSince: number | undefined
  readonly counts?: Readonly<Record<VotingSystem, CountTimes>>
}

export type LiveNode =
  /** The controller has not answered yet, or Quorate failed to read its answer. */
  | { readonly kind: 'unseen' }
  /** `askedAt` has the time of the last answer to each query. */
  | {
      readonly kind: 'answering'
      readonly sample: Sample
      readonly askedAt: ReadonlyMap<string, number>
      readonly times?: AnswerTimes
      /** This sample keeps the last answers of late daemons. Corosync is silent while it forms a new membership. */
      readonly steadySample?: Sample
    }
  /** The controller does not answer. `machine` is the state that the engine reports, `sample` the last answer. */
  | {
      readonly kind: 'silent'
      readonly since: number
      readonly machine: KnownState | undefined
      /** The controller is frozen because a snapshot is being saved. */
      readonly isSaving?: true
      readonly sample: Sample | undefined
    }

export type LiveNodes = Readonly<Record<NodeName, LiveNode>>

/** A live state is the cluster at one moment. Times are in milliseconds since 1970. */
export interface LiveState {
  readonly at: number
  readonly nodes: LiveNodes
  /** The actions of the virtual BMC are listed oldest first. */
  readonly fencing: readonly PowerAction[]
  /** The list is undefined while nothing has rung the pager. */
  readonly pages?: readonly Page[] | undefined
  /** Another command last worked on the controllers at this time. */
  readonly activeAt?: number | undefined
  /** This is the first error in Quorate's own code while it asked, or read an answer. */
  readonly defect?: QuorateError | undefined
  /** This machine is so busy that late answers are ignored. */
  readonly isOverloaded?: boolean
  /** The oldest event comes first. */
  readonly events: readonly LiveEvent[]
}

export const noNodes: LiveNodes = {
  controller1: { kind: 'unseen' },
  controller2: { kind: 'unseen' },
  controller3: { kind: 'unseen' }
}

export const noLiveState: LiveState = { at: 0, nodes: noNodes, fencing: [], events: [] }

export const findSample = (node: LiveNode): Sample | undefined => (node.kind === 'answering' ? node.sample : undefined)

/** Finds the last answer of a controller, with the earlier answers of its late daemons. */
export const findLastSample = (node: LiveNode): Sample | undefined =>
  node.kind === 'unseen' ? undefined : (node.kind === 'answering' && node.steadySample) || node.sample

export const readFacts = (system: SystemId, node: NodeName, sample: Sample | undefined): PictureFacts =>
  (sample && getLiveSystem(system).picture?.(keepParsedAnswers(sample.answers[system]), node)) ?? {}

/** Lists the controllers with the VIP. A silent controller keeps the VIP until another controller has it. */
export const listVipHolders = (nodes: LiveNodes): readonly NodeName[] => {
  const having = nodeNames.filter((name) => findSample(nodes[name])?.machine.holdsVip)
  if (having.length > 0) return having
  return nodeNames.filter((name) => {
    const node = nodes[name]
    return node.kind === 'silent' && node.sample?.machine.holdsVip === true
  })
}

/** Returns the state of a whole cluster: the newest report of a member with quorum, or else of any member. */
export const findClusterView = (system: SystemId, nodes: LiveNodes): object | undefined => {
  const { cluster } = getLiveSystem(system)
  if (cluster === undefined) return undefined
  const views = nodeNames.flatMap((name) => {
    const node = nodes[name]
    if (node.kind !== 'answering') return []
    const view = cluster.view(keepParsedAnswers(node.sample.answers[system]))
    return view === undefined ? [] : [{ view, at: node.askedAt.get(`${system}.${cluster.query}`) ?? 0 }]
  })
  const newest = views.toSorted((a, b) => b.at - a.at)
  return (newest.find(({ view }) => cluster.isQuorate(view)) ?? newest[0])?.view
}

const essence = (node: LiveNode): unknown => {
  if (node.kind === 'unseen') return node.kind
  if (node.kind === 'silent') return node.machine ?? node.kind
  const { machine, answers, labCells } = node.sample
  return [{ ...machine, known: undefined }, answers, ...labCells]
}

/** Tells whether a change may concern other controllers. A late answer is no news: more queries would only add load. */
export const hasNews = (before: Sample, after: Sample): boolean =>
  JSON.stringify({ ...before.machine, known: undefined }) !== JSON.stringify({ ...after.machine, known: undefined }) ||
  queries.some(({ system, name }) => {
    const [was, is] = [before.answers[system][name], after.answers[system][name]]
    return typeof was === 'object' && typeof is === 'object' && !isDeepStrictEqual(was, is)
  })

/** Returns a sample in which a daemon that has not answered in time keeps its earlier answer. */
export const keepEarlierAnswers = (before: Sample, after: Sample): Sample => {
  const answers = { ...after.answers }
  for (const { system, name } of queries) {
    if (answers[system][name] === 'silent')
      answers[system] = { ...answers[system], [name]: before.answers[system][name] }
  }
  const labCells = new Map(after.labCells)
  for (const [title, cell] of labCells) if (cell === 'silent') labCells.set(title, before.labCells.get(title))
  return { ...after, answers, labCells }
}

/** Returns a text that changes whenever something has changed that checks could find. */
export const makeFingerprint = ({ nodes, fencing }: LiveState): string =>
  [...nodeNames.map((name) => JSON.stringify(essence(nodes[name]))), fencing.at(-1)?.at ?? ''].join('\n')
