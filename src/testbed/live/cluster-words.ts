// This module says in plain sentences what happens in a real cluster, and gives the line of a tool that shows it.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import {
  quoteGaleraStatus,
  quoteOffline,
  quoteProcess,
  quoteQuorate,
  quoteTotalVotes,
  quoteUnclean
} from '../../render/picture/evidence.ts'
import { type Evidence, findSide, type PictureNode, type Vote } from '../../render/picture/state.ts'
import { type ClusterState, getNodeName } from './cluster-state.ts'
import { nameSystem } from './event-words.ts'

export interface Statement {
  readonly text: string
  readonly evidence?: Evidence | undefined
  /** The statement is news only if one of these keys is new. Without keys, the text is the key. */
  readonly keys?: readonly string[]
  /** A statement with a topic is news only if it differs from the last statement about that topic. */
  readonly topic?: string
}

type Describe = (state: ClusterState, language: Language) => readonly Statement[]

const getNumber = (name: string): number => nodeNames.indexOf(name as NodeName) + 1

/** A controller that the cluster does not expect, such as a witness, is not missing. */
const isWhole = ({ picture: { nodes, sides } }: ClusterState): boolean =>
  sides.length === 1 &&
  nodes.every(({ state, vote }) => vote?.verdict === 'quorum' || state === 'witness') &&
  nodes.every(({ isBeingFenced }) => !isBeingFenced)

const quoteVote = ({ votingSystem }: ClusterState, number: number, { votes, verdict }: Vote): Evidence => {
  if (votingSystem === 'corosync')
    return verdict === 'no-quorum' ? quoteQuorate(number, false) : quoteTotalVotes(number, votes)
  return verdict === 'no-quorum'
    ? quoteGaleraStatus(number, 'wsrep_cluster_status', 'non-Primary')
    : quoteGaleraStatus(number, 'wsrep_cluster_size', votes)
}

/** `crm_mon` has another line for an unclean controller that is still a member. */
const findUncleanLine = ({ answers, picture }: ClusterState, name: NodeName): Evidence | undefined => {
  const [number, lost] = [answers.findIndex((one) => one.awaitedFencing?.includes(name)) + 1, getNumber(name)]
  const isMember = picture.sides.some((side) => side.includes(number) && side.includes(lost))
  return number === 0 || isMember ? undefined : quoteUnclean(number, lost)
}

const findOfflineLine = ({ answers }: ClusterState, name: NodeName): Evidence | undefined => {
  const index = answers.findIndex(({ offline }) => offline?.includes(name))
  const offline = answers[index]?.offline
  return offline && quoteOffline(index + 1, offline.map(getNumber))
}

/** Members of one side with the same count share a statement. The largest group comes first. */
const describeVotes: Describe = (state, language) => {
  const { faults, picture: pictureWords } = language.messages
  const words = faults.states
  const { nodes } = state.picture
  const awaited = nodes.filter(({ isBeingFenced }) => isBeingFenced).map(getNodeName)
  const groups = [...Map.groupBy(nodes, (node) => JSON.stringify([findSide(state.picture, node), node.vote])).values()]
  if (nodes.every(({ state: machine }) => machine !== 'running' && machine !== 'silent'))
    return [{ text: words.noMembers }]
  return groups
    .toSorted((one, other) => other.length - one.length)
    .flatMap((members): Statement | [] => {
      const [{ number, vote } = { number: 0, vote: undefined }] = members
      if (vote === undefined) return []
      const names = members.map(getNodeName)
      const system = nameSystem(state.votingSystem, language)
      const facts = { ...vote, system, side: pictureWords.joinNames(names), isOne: names.length === 1 }
      const evidence = quoteVote(state, number, vote)
      const [lost] = awaited.filter((name) => !names.includes(name))
      // The members of a side notice a change one after another, and only the first of them is news.
      const keys = [`${vote.votes} ${vote.verdict}`]
      if (vote.verdict === 'behind') return { text: words.unnoticed(facts), evidence, keys: ['behind'] }
      if (isWhole(state) && names.length === nodes.length)
        return { text: words.whole(system), evidence, keys: [...keys, 'whole'] }
      if (vote.verdict === 'quorum' && lost !== undefined)
        return {
          text: words.waits({ ...facts, node: lost }),
          evidence: findUncleanLine(state, lost),
          keys: [`waits for ${lost}`]
        }
      return { text: words.votes(facts), evidence, keys }
    })
}

const describeLostMembers: Describe = (state, { messages: { faults } }) =>
  state.picture.nodes.flatMap((node) => {
    if (node.state === 'running') return []
    const name = getNodeName(node)
    const isFenced = node.state === 'off' && state.fenced.includes(name)
    const text = (isFenced ? faults.states.fenced : faults.states.machines[node.state])(name)
    return { text, evidence: node.state === 'joining' ? undefined : findOfflineLine(state, name) }
  })

const findVipLine = ({ answers }: ClusterState, { number }: PictureNode): Evidence | undefined => {
  const line = answers[number - 1]?.vipLine
  const [address] = line?.match(/[\d.]+\//) ?? []
  return line && address ? { node: number, command: `ip address | grep ${address}`, line: `    ${line}` } : undefined
}

const describeVip: Describe = (state, { messages: { faults } }) => {
  const { nodes, vip } = state.picture
  const [holder, second] = nodes.filter(({ holdsVip }) => holdsVip)
  if (holder === undefined) {
    const [lost] = nodes.filter(({ isBeingFenced }) => isBeingFenced).map(getNodeName)
    const mayHaveQuorum = nodes.some(({ state: machine, vote }) =>
      vote ? vote.verdict !== 'no-quorum' : machine === 'running' || machine === 'silent'
    )
    const text = faults.states.noHolder[lost ? 'fencing' : mayHaveQuorum ? 'unknown' : 'quorum']
    return vip === 'free' ? [{ text, evidence: lost && findUncleanLine(state, lost) }] : []
  }
  const mustLetGo = holder.state === 'hung' || holder.vote?.verdict === 'no-quorum'
  const text = (mustLetGo ? faults.states.stillHolds : faults.states.holds)(getNodeName(holder))
  return second ? [] : [{ text, evidence: findVipLine(state, holder) }]
}

/** A controller that boots has a statement already, which the list of its stopped services would only hide. */
const describeServices: Describe = ({ picture, troubles: all }, language) =>
  picture.nodes.flatMap((node) =>
    (node.state === 'running' ? [true, false] : [true]).flatMap((isHung) => {
      const name = getNodeName(node)
      const troubles = all.filter((one) => one.node === name && one.isHung === isHung)
      const [systems, process] = [troubles.map(({ system }) => system), troubles[0]?.process]
      if (systems.length === 0) return []
      const services = language.messages.picture.joinNames(systems.map((system) => nameSystem(system, language)))
      return {
        text: language.messages.faults.states.trouble({ node: name, services, isHung, isOne: systems.length === 1 }),
        evidence: process === undefined ? undefined : quoteProcess(node.number, process, isHung),
        // Services start one after another while a controller boots, and a shorter list of them is no news.
        keys: systems.map((system) => `${name} ${system} ${isHung}`)
      }
    })
  )

const describeWriters: Describe = ({ picture, answers }, { messages: { faults } }) => {
  const all = answers.flatMap(({ writers = [] }) => writers)
  return answers.flatMap(({ writers = [] }, index) =>
    writers.map(({ node, line }) => {
      const database = picture.nodes[getNumber(node) - 1]?.services?.galera
      const command = 'echo show stat | socat - /run/haproxy/admin.sock | cut -d, -f1,2,18'
      const isDown =
        picture.nodes[getNumber(node) - 1]?.state === 'off' || !['writes', 'unknown'].includes(database ?? '')
      return {
        text: faults.states.writer({ node, serves: !isDown }),
        evidence: { node: index + 1, command, line },
        topic: all.length > 1 ? `writer ${index} ${node}` : 'writer'
      }
    })
  )
}

const describeDataServices: Describe = ({ picture: { nodes } }, { messages: { faults } }) => {
  const words = faults.states
  const areAllReady = nodes.every(({ services }) => services?.galera === 'runs' || services?.galera === 'writes')
  return [
    ...nodes.flatMap(({ number, services }): readonly Statement[] => {
      const name = getNodeName({ number })
      const evidence = quoteGaleraStatus(number, 'wsrep_cluster_status', 'non-Primary')
      return [
        ...(services?.galera === 'nonPrimary' ? [{ text: words.databaseWaits(name), evidence }] : []),
        ...(services?.rabbitmq === 'paused' ? [{ text: words.brokerPaused(name) }] : [])
      ]
    }),
    ...(areAllReady ? [{ text: words.databasesReady, evidence: quoteGaleraStatus(1, 'wsrep_ready', 'ON') }] : [])
  ]
}

/** Names only the resources that run on one controller, because the copies of a clone do not move. */
const describeResources: Describe = ({ picture: { nodes } }, { messages: { faults } }) =>
  nodes.flatMap((node) =>
    (node.vote?.verdict === 'quorum' ? (node.resources ?? []) : []).flatMap((name) => {
      if (nodes.some((other) => other !== node && other.resources?.includes(name))) return []
      const line = `resource ${name} is running on: ${getNodeName(node)}`
      const evidence = { node: node.number, command: `crm_resource --locate --resource ${name}`, line }
      return { text: faults.states.resource({ name, node: getNodeName(node) }), evidence, topic: `resource ${name}` }
    })
  )

const describeDangers: Describe = (state, { messages: { faults, picture } }) => {
  const holders = state.picture.nodes.filter(({ holdsVip }) => holdsVip)
  const names = picture.joinNames(holders.map(getNodeName))
  const [evidence] = holders.flatMap((holder) => findVipLine(state, holder) ?? [])
  return [
    ...(holders.length > 1
      ? [{ text: faults.states.twoHolders({ nodes: names, isWhole: isWhole(state) }), evidence }]
      : []),
    ...state.unfenceable.map((name) => ({
      text: faults.states.unfenceable(name),
      evidence: findUncleanLine(state, name)
    }))
  ]
}

/** Lists all statements that are true in a state, the most urgent statement first. */
export const listStatements: Describe = (state, language) => {
  const { faults, picture } = language.messages
  const { users, nodes } = state.picture
  const isWaiting = nodes.some(({ isBeingFenced }) => isBeingFenced)
  const order = isWhole(state)
    ? [describeServices, describeVotes, describeVip, describeLostMembers]
    : [
        ...(isWaiting ? [describeVotes, describeLostMembers] : [describeLostMembers, describeVotes]),
        describeVip,
        describeServices
      ]
  const areAllRunning = nodes.every(({ services = {} }) =>
    Object.values(services).every((word) => word === undefined || word === 'runs' || word === 'writes')
  )
  return [
    ...[describeDangers, ...order, describeWriters, describeDataServices, describeResources].flatMap((describe) =>
      describe(state, language)
    ),
    ...(isWhole(state) && state.troubles.length === 0 && areAllRunning ? [{ text: faults.states.servicesRun }] : []),
    ...(users === undefined || users === 'unknown' ? [] : [{ text: picture.users[users] }])
  ]
}

/** Joins statements into one. Its evidence is that of the first statement that has any. */
export const joinStatements = (statements: readonly Statement[], { messages }: Language): Statement => ({
  text: messages.cli.sentences([...new Set(statements.map(({ text }) => text))]),
  evidence: statements.find(({ evidence }) => evidence)?.evidence
})

/** More than two statements would not be read while the cluster changes. */
export const listUrgent = (statements: readonly Statement[]): readonly Statement[] => statements.slice(0, 2)

/** Says what is most urgent in a state. */
export const describeState = (state: ClusterState, language: Language): Statement =>
  joinStatements(listUrgent(listStatements(state, language)), language)
