import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import {
  bad,
  type Cell as CellOf,
  type ClusterRow,
  good,
  type Phrase,
  quiet,
  warning
} from '../../probes/live/live-system.ts'
import { getMainAnswer, keepParsedAnswers } from '../../probes/live/sample.ts'
import { getLiveSystem, type SystemId, systemIds } from '../../probes/live/systems.ts'
import { isOpen } from '../../testbed/host-services/pager.ts'
import type { LiveEvent, ServiceWord } from '../../testbed/live/change.ts'
import { describePhrase, nameSystem } from '../../testbed/live/event-words.ts'
import { doesAnswer } from '../../testbed/live/live-events.ts'
import {
  findClusterView,
  findSample,
  type LiveNode,
  type LiveState,
  listVipHolders
} from '../../testbed/live/live-state.ts'

/** This cell is in the language of the learner. */
type Cell = CellOf<string>

/** A row of the table stands for something like a service or a resource. */
export interface TableRow {
  readonly id: string
  readonly title: string
  /** Rows with a lower rank stay when there is not enough room for all. */
  readonly rank: number
  readonly cells: Readonly<Record<NodeName, Cell>>
}

const nothing = quiet('')

const machineCell = (node: LiveNode, now: number, { machine, saving }: Language['messages']['live']): Cell => {
  if (node.kind === 'unseen') return quiet(machine.unseen)
  if (node.kind === 'answering') return good(machine.up)
  if (node.isSaving) return warning(saving)
  if (node.machine === undefined || node.machine === 'running') {
    // Until the engine has given the machine's state, the cause may be a busy host.
    return (node.machine === undefined ? warning : bad)(
      machine.silent(Math.max(0, Math.round((now - node.since) / 1000)))
    )
  }
  return bad(machine[node.machine])
}

const linksCell = (node: LiveNode, { links }: Language['messages']['live']): Cell => {
  const sample = findSample(node)
  if (sample === undefined) return nothing
  const { management, cluster } = sample.machine.links
  const which = (word: 'cut' | 'no-address'): keyof typeof links.cut | undefined => {
    if (management === word && cluster === word) return 'both'
    return management === word ? 'management' : cluster === word ? 'cluster' : undefined
  }
  const [cut, bare] = [which('cut'), which('no-address')]
  if (cut !== undefined) return bad(links.cut[cut])
  return bare === undefined ? good(links.up) : bad(links.noAddress[bare])
}

const translated = (system: SystemId, { tone, text }: CellOf<string | Phrase>, language: Language): Cell => ({
  tone,
  text: typeof text === 'string' ? text : describePhrase(system, text, language, (name) => name)
})

/** A service may take this many milliseconds after its process began to start or to join its cluster. */
const startingFor = 180_000

/** Finds what has happened last to the process of a service, if that was a short time ago. */
const findRecentChange = (system: SystemId, name: NodeName, { events, at }: LiveState): ServiceWord | undefined => {
  const last = events.findLast(
    ({ nodes, change }) => nodes.includes(name) && change.kind === 'services' && change.services.includes(system)
  )
  return last?.change.kind === 'services' && at - last.at < startingFor ? last.change.state : undefined
}

const systemCell = (system: SystemId, name: NodeName, liveState: LiveState, language: Language): Cell => {
  const { nodes } = liveState
  const { answers, services } = language.messages.live
  const { cell, cluster } = getLiveSystem(system)
  const sample = findSample(nodes[name])
  if (sample === undefined) {
    // The other members report on a member that does not answer.
    const view = findClusterView(system, nodes)
    return view && cluster ? translated(system, cluster.cell(view, name), language) : nothing
  }
  const { kind } = sample.machine.services[system]
  if (kind === 'absent') return nothing
  const recent = findRecentChange(system, name, liveState)
  // A package is unpacked some time before its service starts.
  if (kind === 'stopped' && recent === 'installed') return quiet(services.installed)
  if (kind !== 'running') return bad(services[kind])
  if (cell === undefined) return good(services.running)
  const finding = getMainAnswer(system, sample.answers)
  if (finding === undefined) return quiet(answers.waiting)
  if (typeof finding === 'string') return bad(answers[finding])
  const shown = cell(keepParsedAnswers(sample.answers[system]), name)
  if (shown === 'refuses' && (recent === 'running' || recent === 'restarted')) {
    const isAnswered = nodeNames.some((other) => {
      const answers = findSample(nodes[other])?.answers
      return other !== name && answers !== undefined && doesAnswer(system, answers) === true
    })
    return warning(isAnswered ? answers.joining : answers.starting)
  }
  return typeof shown === 'string' ? bad(answers[shown]) : translated(system, shown, language)
}

const vipCell = (name: NodeName, { nodes }: LiveState, { vip }: Language['messages']['live']): Cell => {
  const holders = listVipHolders(nodes)
  if (!holders.includes(name)) return nothing
  if (nodes[name].kind === 'silent') return warning(vip.last)
  return holders.length > 1 ? bad(vip.twice) : good(vip.here)
}

const forEach = (cell: (name: NodeName) => Cell): TableRow['cells'] => ({
  controller1: cell('controller1'),
  controller2: cell('controller2'),
  controller3: cell('controller3')
})

/** Returns the additional rows of a system. */
const rowsOfCluster = (system: SystemId, { nodes }: LiveState, language: Language): readonly TableRow[] => {
  const view = findClusterView(system, nodes)
  const rows: readonly ClusterRow[] = (view && getLiveSystem(system).cluster?.rows(view)) ?? []
  return rows.map(({ id, title, rank, cell }) => ({
    id,
    title,
    rank,
    cells: forEach((name) => {
      const shown = cell(name, nodes[name].kind === 'silent')
      return shown === undefined ? nothing : translated(system, shown, language)
    })
  }))
}

/** Returns the open lab's own rows, except the rows that are empty on all controllers. */
const rowsOfLab = ({ nodes }: LiveState, { answers }: Language['messages']['live']): readonly TableRow[] => {
  const titles = new Set(nodeNames.flatMap((name) => [...(findSample(nodes[name])?.labCells.keys() ?? [])]))
  return [...titles].flatMap((title) => {
    const cells = forEach((name) => {
      const cell = findSample(nodes[name])?.labCells.get(title) ?? nothing
      return cell === 'silent' ? bad(answers.silent) : cell
    })
    return nodeNames.every((name) => cells[name] === nothing) ? [] : { id: `lab ${title}`, title, rank: 1, cells }
  })
}

/** Counts the open pages under the controllers that they name. A page that names no controller concerns all. */
const rowOfPager = ({ pages }: LiveState, { messages: { live } }: Language): readonly TableRow[] => {
  if (pages === undefined) return []
  const open = pages.filter(isOpen)
  const cells = forEach((name) => {
    const { length } = open.filter(
      ({ what }) => what.includes(name) || !nodeNames.some((other) => what.includes(other))
    )
    // The cell is not green, because a monitor that has died is quiet, too.
    return length === 0 ? quiet(live.pages.none) : bad(live.pages.open(length))
  })
  return [{ id: 'pager', title: live.rows.pager, rank: 1, cells }]
}

/** Builds the rows of the table. A service that is not installed anywhere has no row. */
export const buildTable = (liveState: LiveState, now: number, language: Language): readonly TableRow[] => {
  const { nodes } = liveState
  const words = language.messages.live
  const known = nodeNames.flatMap((name) => {
    const node = nodes[name]
    return node.kind === 'unseen' ? [] : (node.sample ?? [])
  })
  const present = systemIds.filter((id) => known.some(({ machine }) => machine.services[id].kind !== 'absent'))
  const ofSystems = present.map(
    (id): TableRow => ({
      id,
      title: nameSystem(id, language),
      rank: getLiveSystem(id).rank,
      cells: forEach((name) => systemCell(id, name, liveState, language))
    })
  )
  const hasVip = listVipHolders(nodes).length > 0 || present.some((id) => getLiveSystem(id).movesVip)
  const ofVip: TableRow = {
    id: 'vip',
    title: words.rows.vip,
    rank: 2,
    cells: forEach((name) => vipCell(name, liveState, words))
  }
  return [
    {
      id: 'machine',
      title: words.rows.machine,
      rank: 0,
      cells: forEach((name) => machineCell(nodes[name], now, words))
    },
    {
      id: 'links',
      title: words.rows.links,
      rank: 8,
      cells: forEach((name) => linksCell(nodes[name], words))
    },
    ...ofSystems,
    ...rowsOfLab(liveState, words),
    ...(hasVip ? [ofVip] : []),
    ...rowOfPager(liveState, language),
    ...systemIds.flatMap((id) => rowsOfCluster(id, liveState, language))
  ]
}

/** Finds the ids of the rows that an event is about. */
export const findEventRows = ({ change }: LiveEvent): readonly string[] => {
  switch (change.kind) {
    case 'answers':
    case 'power':
    case 'saving':
    case 'booted':
    case 'damage':
    case 'fenced':
      return ['machine']
    case 'link':
      return ['links']
    case 'services':
      return change.services
    case 'daemon':
      return [change.service]
    case 'report':
      return [change.row ?? change.system]
    case 'lab-row':
      return [`lab ${change.title}`]
    case 'vip':
      return ['vip']
    case 'page':
      return ['pager']
  }
}
