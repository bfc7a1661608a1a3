import { isDeepStrictEqual } from 'node:util'
import { nodeNames } from '../../base/topology.ts'
import type { Machine } from '../../probes/live/machine.ts'
import { getMainAnswer, keepParsedAnswers, type QueryAnswers, type Sample } from '../../probes/live/sample.ts'
import { getLiveSystem, type SystemId, systemIds } from '../../probes/live/systems.ts'
import type { PowerAction } from '../host-services/servers/power.ts'
import type { Change, LiveEvent, ServiceWord } from './change.ts'
import {
  findClusterView,
  findSample,
  type LiveNode,
  type LiveNodes,
  type LiveState,
  listVipHolders
} from './live-state.ts'

export const maxEvents = 50

/** Controllers report the same change one after the other. Reports within this many milliseconds are one event. */
const together = 6000

type Seen = Omit<LiveEvent, 'at'>

/** Lists the changes between two moments. A controller that answers for the first time has not changed. */
export const listEventsBetween = (before: LiveState, after: LiveState): readonly LiveEvent[] => {
  const ofNodes = nodeNames.flatMap((name): Seen[] =>
    changesOf(before.nodes[name], after.nodes[name]).map((change) => ({ nodes: [name], change }))
  )
  // The most important come last, because the newest events are shown first.
  const seen = [...changesOfCluster(before.nodes, after.nodes), ...ofNodes, ...changesOfVip(before.nodes, after.nodes)]
  return [...newFencing(before, after), ...seen.map((one) => ({ at: after.at, ...one })), ...newPages(before, after)]
}

/** Appends events, the newest last. An event that other controllers have just reported is merged with theirs. */
export const appendEvents = (known: readonly LiveEvent[], added: readonly LiveEvent[]): readonly LiveEvent[] => {
  let events = [...known]
  for (const news of added) {
    const event = withoutPassing(news, events)
    events = events.flatMap((one) => besideReason(one, news))
    if (event === undefined) continue
    const at = events.findLastIndex(
      (one) => event.at - one.at <= together && isDeepStrictEqual(one.change, event.change)
    )
    const same = events[at]
    const involved = [...(same?.nodes ?? []), ...event.nodes]
    // One line would claim the same moment for both, although one machine has been switched off or has booted since.
    const hasPowerChanged = events
      .slice(at + 1)
      .some(
        ({ change, nodes }) =>
          ['power', 'booted'].includes(change.kind) && nodes.some((name) => involved.includes(name))
      )
    // The same controller reports the change again, so the change has happened again.
    if (same === undefined || hasPowerChanged || event.nodes.some((name) => same.nodes.includes(name)))
      events.push(event)
    else events[at] = { ...same, nodes: nodeNames.filter((name) => involved.includes(name)) }
  }
  // The BMC and the pager report their own times, which may be earlier than the times of known events.
  return events.toSorted((first, second) => first.at - second.at).slice(-maxEvents)
}

/** A silence shorter than this many ms is no event. A busy host has many, and what matters would scroll away. */
const passing = 15_000

/** Tells whether an event ends what an earlier event began: a silence, or the freezing for a snapshot. */
const isEndOf = ({ change: last, at: end }: LiveEvent, { change: first, at }: LiveEvent): boolean => {
  if (first.kind === 'saving') return last.kind === 'answers' && last.answers
  if (end - at > passing) return false
  if (last.kind === 'answers') return last.answers && first.kind === 'answers' && !first.answers
  return (
    last.kind === 'daemon' &&
    last.answers &&
    first.kind === 'daemon' &&
    !first.answers &&
    last.service === first.service
  )
}

/** Removes from a new event the controllers on which the event only ends something short. */
const withoutPassing = (event: LiveEvent, events: readonly LiveEvent[]): LiveEvent | undefined => {
  const nodes = event.nodes.filter((name) => {
    const own = events.filter((one) => one.nodes.includes(name))
    // A snapshot explains only the silence that it began, not a later silence.
    const latest = own.findLast(({ change }) => ['saving', 'answers', 'power'].includes(change.kind))
    return !own.some((one) => isEndOf(event, one) && (one.change.kind !== 'saving' || one === latest))
  })
  return nodes.length === 0 && event.nodes.length > 0 ? undefined : { ...event, nodes }
}

/** Removes from an event the controllers whose silence a new event explains, or ends soon. */
const besideReason = (event: LiveEvent, later: LiveEvent): readonly LiveEvent[] => {
  const { at, nodes, change } = later
  const isSilence = event.change.kind === 'answers' && !event.change.answers
  const isExplained = (change.kind === 'power' || change.kind === 'saving') && isSilence && at - event.at <= together
  const isOver = event.change.kind !== 'saving' && isEndOf(later, event)
  if (!isExplained && !isOver) return [event]
  const left = event.nodes.filter((name) => !nodes.includes(name))
  return left.length === 0 ? [] : [{ ...event, nodes: left }]
}

const changesOf = (before: LiveNode, after: LiveNode): readonly Change[] => {
  if (after.kind === 'unseen') return []
  if (after.kind === 'silent') {
    const known = before.kind === 'silent' ? before.machine : 'running'
    const { machine } = after
    if (after.isSaving && !(before.kind === 'silent' && before.isSaving)) return [{ kind: 'saving' }]
    if (machine !== undefined && machine !== known) {
      // The state was unknown before, so `running` is no change.
      return known === undefined && machine === 'running' ? [] : [{ kind: 'power', state: machine }]
    }
    return before.kind === 'answering' ? [{ kind: 'answers', answers: false }] : []
  }
  const last = before.kind === 'unseen' ? undefined : before.sample
  const back: Change[] = before.kind === 'silent' ? [{ kind: 'answers', answers: true }] : []
  if (last === undefined) return back
  if (last.machine.bootedAt !== after.sample.machine.bootedAt) return [{ kind: 'booted' }]
  return [
    ...back,
    ...changesOfMachine(last.machine, after.sample.machine),
    ...listAnswerChanges(last.answers, after.sample.answers),
    ...changesOfLabRows(last.labCells, after.sample.labCells)
  ]
}

/** A late answer shows only in its cell, because a busy host has many late answers. */
const changesOfLabRows = (before: Sample['labCells'], after: Sample['labCells']): readonly Change[] =>
  [...after].flatMap(([title, is]): Change[] => {
    const was = before.get(title)
    const isNew = before.has(title) && was !== 'silent' && typeof is === 'object' && was?.text !== is.text
    return isNew ? [{ kind: 'lab-row', title, text: is.text }] : []
  })

const changesOfMachine = (before: Machine, after: Machine): readonly Change[] => {
  const networks = ['management', 'cluster'] as const
  const links = networks.flatMap((network): Change[] =>
    before.links[network] === after.links[network] ? [] : [{ kind: 'link', network, state: after.links[network] }]
  )
  const changed = systemIds.flatMap((service): { service: SystemId; state: ServiceWord }[] => {
    const [was, is] = [before.services[service], after.services[service]]
    if (was.kind === 'absent' && is.kind === 'stopped') return [{ service, state: 'installed' }]
    if (was.kind !== is.kind) return [{ service, state: is.kind }]
    const isAnother = was.kind === 'running' && is.kind === 'running' && was.startedAt !== is.startedAt
    return isAnother ? [{ service, state: 'restarted' }] : []
  })
  const byState = Map.groupBy(changed, ({ state }) => state)
  const services = [...byState].map(
    ([state, all]): Change => ({ kind: 'services', state, services: all.map(({ service }) => service) })
  )
  return [...links, ...services]
}

const listAnswerChanges = (before: QueryAnswers, after: QueryAnswers): readonly Change[] => [
  ...systemIds.flatMap((system) => changesOfDaemon(system, before, after)),
  ...systemIds.flatMap((system) => changesOfReport(system, before, after))
]

/** Tells whether a daemon answers. The result is undefined if it was not asked, or was not understood. */
export const doesAnswer = (system: SystemId, answers: QueryAnswers): boolean | undefined => {
  const finding = getMainAnswer(system, answers)
  if (finding === undefined || finding === 'unclear') return undefined
  return finding !== 'silent' && getLiveSystem(system).answers?.(keepParsedAnswers(answers[system])) !== false
}

const changesOfDaemon = (service: SystemId, before: QueryAnswers, after: QueryAnswers): readonly Change[] => {
  const [did, does] = [doesAnswer(service, before), doesAnswer(service, after)]
  return did === undefined || does === undefined || did === does ? [] : [{ kind: 'daemon', service, answers: does }]
}

const changesOfReport = (system: SystemId, before: QueryAnswers, after: QueryAnswers): readonly Change[] => {
  const { changes } = getLiveSystem(system)
  const phrases = changes?.(keepParsedAnswers(before[system]), keepParsedAnswers(after[system])) ?? []
  return phrases.map((phrase) => ({ kind: 'report', system, phrase }))
}

const changesOfVip = (before: LiveNodes, after: LiveNodes): readonly Seen[] => {
  const [from, to] = [listVipHolders(before), listVipHolders(after)]
  // The place of the VIP is unknown before the first answer, and while an answer cannot be read.
  const isFirst = nodeNames.some((name) => before[name].kind === 'unseen' && findSample(after[name])?.machine.holdsVip)
  if (isFirst || from.some((name) => after[name].kind === 'unseen') || isDeepStrictEqual(from, to)) return []
  return [{ nodes: to.length > 0 ? to : from, change: { kind: 'vip', from, to } }]
}

/** Lists the changes that the members of a cluster report about each other. */
const changesOfCluster = (before: LiveNodes, after: LiveNodes): readonly Seen[] =>
  systemIds.flatMap((system) => {
    const { cluster } = getLiveSystem(system)
    const [was, is] = [findClusterView(system, before), findClusterView(system, after)]
    if (cluster === undefined || was === undefined || is === undefined || was === is) return []
    return cluster.changes(was, is).map(
      ({ nodes, ...change }): Seen => ({
        nodes: nodeNames.filter((name) => nodes.includes(name)),
        change: { kind: 'report', system, ...change }
      })
    )
  })

/** Lists the new actions of the virtual BMC, with the times in its history. */
const newFencing = (before: LiveState, after: LiveState): readonly LiveEvent[] => {
  const last = before.fencing.at(-1)
  // This is the first state of the live view.
  if (before.at === 0) return []
  const from = last === undefined ? 0 : after.fencing.findLastIndex((one) => isDeepStrictEqual(one, last)) + 1
  const isShutdown = (one?: PowerAction): boolean => one?.action === 'GracefulShutdown' && one.outcome === 'done'
  // An orderly shutdown with a start after it is a reboot, not a fencing. The machine's own events show the reboot.
  const isFencing = (one: PowerAction): boolean => {
    const own = after.fencing.filter(({ controller }) => controller === one.controller)
    return !isShutdown(one.action === 'On' && one.outcome === 'done' ? own[own.indexOf(one) - 1] : one)
  }
  return after.fencing
    .slice(from)
    .filter(isFencing)
    .map(({ at, controller, action, by, outcome }) => ({
      at: Date.parse(at),
      nodes: [controller],
      change: { kind: 'fenced', controller, action, by, outcome }
    }))
}

/** Lists the pages that were opened or resolved. A page from before the live view began counts only if open. */
const newPages = (before: LiveState, after: LiveState): readonly LiveEvent[] =>
  (after.pages ?? []).flatMap(({ key, what, openedAt, resolvedAt }): LiveEvent[] => {
    const known = before.pages?.find((page) => page.key === key && page.openedAt === openedAt)
    const isResolved = resolvedAt !== undefined
    const isNews = known ? known.resolvedAt !== resolvedAt : !isResolved || before.pages !== undefined
    return isNews ? [{ at: resolvedAt ?? openedAt, nodes: [], change: { kind: 'page', what, isResolved } }] : []
  })
